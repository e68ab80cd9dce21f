package parley.timelineservice.rpc;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import parley.log.EntryCodec;
import parley.timelineservice.replica.PeerCheck;
import parley.timelineservice.state.PeerCheckStorage;

/** The past of a replica that holds nothing, but remembers what others tell. */
final class FakePast implements PeerCheckStorage {

  private final Map<Long, Long> heard = new ConcurrentHashMap<>();
  volatile long records;

  /** Of one of the hosts 1 and 2, with the incarnation 10 or 20, which has met the other one. */
  static PeerCheck history(int host) {
    return history(host, new FakePast());
  }

  static PeerCheck history(int host, FakePast past) {
    PeerCheck peerCheck = unchecked(host, past);
    peerCheck.onAnswer(3 - host, 0, Optional.empty());
    return peerCheck;
  }

  /** The same, before the other host has replied. */
  static PeerCheck unchecked(int host, FakePast past) {
    return new PeerCheck(
        host,
        10L * host,
        new TreeSet<>(List.of(1, 2)),
        new TreeSet<>(),
        0,
        EntryCodec.FORMAT,
        past,
        (why, cause) -> {
          throw new AssertionError(why, cause);
        });
  }

  @Override
  public LogFingerprint fingerprint() {
    return new LogFingerprint(records, 0, 0);
  }

  @Override
  public OptionalLong digest(long index) {
    return OptionalLong.empty();
  }

  @Override
  public void heard(long incarnation, long writes) {
    heard.merge(incarnation, writes, Math::max);
  }

  @Override
  public long mostHeard(long incarnation) {
    return heard.getOrDefault(incarnation, 0L);
  }

  @Override
  public void forgotten(long writes) {
    throw new AssertionError("nothing is ever forgotten here");
  }
}
