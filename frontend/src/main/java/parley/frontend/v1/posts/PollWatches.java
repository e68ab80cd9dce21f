package parley.frontend.v1.posts;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.protobuf.ByteString;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.PendingCall;
import parley.frontend.call.Principal;
import parley.proto.v1.Poll;
import parley.proto.v1.WatchHomeTimelineResponse.WatchedPoll;

/**
 * Repeats a GetPoll for a minute, and sends each new result to the streams of the same token. These
 * reads share their calls to a replica, so they cost a fraction of a client's own. They have the
 * stream's reader, so no rule about access or changes is needed here. Owned by the loop.
 *
 * <p>Example ({@code LivePollsTest}):
 *
 * <ol>
 *   <li>Bob's tab reads sheet 500. Its stream gets the same sheet, with 60 s left. The tab now
 *       knows that it need not ask.
 *   <li>Nobody writes, so no replica is asked.
 *   <li>Ten members answer. Within 2 s, the stream gets one message with the new counts.
 *   <li>Bob's stream moves to another host, which knows no watch. The tab reads the sheet again.
 * </ol>
 */
public final class PollWatches {
  public static final int PERIOD_MS = 2_000;
  private static final int PROMISED_MS = 60_000;

  // A client beyond these limits gets no message, and so keeps asking.
  private static final int WATCHES_MAX = 1_000;
  private static final int PER_TOKEN_MAX = 8;

  /** An open home timeline. It must end with its token. */
  public interface Watcher extends PendingCall {
    /** Returns whether the client can take a message without a queue. */
    boolean isReady();

    void deliverPoll(WatchedPoll poll);
  }

  private record Key(Watcher watcher, long post) {}

  private final FrontendServices services;
  private final SetMultimap<ByteString, Watcher> byToken = LinkedHashMultimap.create();
  private final SetMultimap<ByteString, Key> keysByToken = LinkedHashMultimap.create();
  private final Map<Key, Watch> watches = new LinkedHashMap<>();

  public PollWatches(FrontendServices services) {
    this.services = services;
  }

  /** Adds a stream, if it has a token. */
  public void add(Watcher watcher) {
    if (watcher.caller() instanceof Principal.SignedIn user) {
      byToken.put(user.token(), watcher);
    }
  }

  /** Removes a stream, if it was added. */
  public void remove(Watcher watcher) {
    if (watcher.caller() instanceof Principal.SignedIn user
        && byToken.remove(user.token(), watcher)) {
      List.copyOf(keysByToken.get(user.token())).stream()
          .filter(key -> key.watcher.equals(watcher))
          .map(watches::get)
          .forEach(Watch::end);
    }
  }

  /** Begins or renews the watches of a poll that a user has just read. */
  void onRead(Principal.SignedIn user, Tally tally) {
    for (Watcher watcher : List.copyOf(byToken.get(user.token()))) {
      Key key = new Key(watcher, tally.post().index());
      boolean hasRoom =
          watches.size() < WATCHES_MAX && keysByToken.get(user.token()).size() < PER_TOKEN_MAX;
      if (hasRoom || watches.containsKey(key)) {
        Watch watch = new Watch(key, user, tally);
        watches.put(key, watch);
        keysByToken.put(user.token(), key);
        watcher.guard(watch::maybeSend);
      }
    }
  }

  /** Serves all watches. Call it every {@link #PERIOD_MS}. */
  public void tick() {
    for (Watch watch : List.copyOf(watches.values())) {
      watch.key.watcher.guard(watch::step);
    }
  }

  private final class Watch {
    private final Key key;
    private final Principal.SignedIn user;
    private final long startNanos = services.platform().nanoTime();

    /** The last read; empty if the reader no longer finds the poll. */
    private Optional<Tally> tally;

    private Optional<Poll> sent = Optional.empty();
    private boolean isReading;

    Watch(Key key, Principal.SignedIn user, Tally tally) {
      this.key = key;
      this.user = user;
      this.tally = Optional.of(tally);
    }

    void step() {
      long asOf = services.timeline().appliedIndex();
      if (leftMs() <= -PERIOD_MS) {
        end(); // Only now has a step seen the last change within the promised time.
      } else if (tally.filter(last -> last.checkedIndex() < asOf).isEmpty()) {
        maybeSend(); // A poll also ends without a write.
      } else if (!isReading && key.watcher.isReady()) {
        isReading = true;
        key.watcher.ask(
            key.watcher.reader(),
            Tally.lookup(key.post),
            found -> {
              isReading = false;
              tally = Tally.in(found, key.post, asOf);
              maybeSend();
            });
      }
    }

    /** A slow client gets no queue: a later step sends the result of that moment. */
    void maybeSend() {
      if (!isCurrent() || !key.watcher.isReady()) {
        return;
      }
      Optional<Poll> poll = tally.map(last -> last.encode(key.watcher, user.name()));
      var message = WatchedPoll.newBuilder().setIndex(key.post);
      if (poll.isEmpty()) {
        end();
        key.watcher.deliverPoll(message.build());
      } else if (!poll.equals(sent)) {
        // Later messages are equal for many readers, which lets them share their JSON.
        message
            .setPoll(poll.get())
            .setRemainingMs(sent.isEmpty() ? (int) Math.max(0, leftMs()) : 0);
        sent = poll;
        key.watcher.deliverPoll(message.build());
      }
    }

    private long leftMs() {
      return PROMISED_MS
          - TimeUnit.NANOSECONDS.toMillis(services.platform().nanoTime() - startNanos);
    }

    private boolean isCurrent() {
      return equals(watches.get(key));
    }

    void end() {
      watches.remove(key);
      keysByToken.remove(user.token(), key);
    }
  }
}
