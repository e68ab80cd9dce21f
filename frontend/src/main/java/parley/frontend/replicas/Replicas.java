package parley.frontend.replicas;

import com.google.protobuf.Message;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import parley.frontend.loop.FrontendLoop;
import parley.log.EntryCodec;
import parley.log.NeededFormat;
import parley.proto.store.StatusUpdate;
import parley.proto.store.StoreGrpc;
import parley.proto.store.WatchRequest;

/**
 * Watches all timeline services. Knows which replica is primary, which are up to date, and which
 * are silent.
 *
 * <p>Each replica reports only what it believes. So use this to choose a replica to ask, never as a
 * proof. Owned by the loop.
 */
public final class Replicas {
  private static final int TICK_MS = 200;
  private static final int RETRY_MS = 150;

  /** The calls that a silent replica has delayed are answered within this time of its return. */
  private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final FrontendLoop loop;
  private final int ownHost;
  private final long silentNanos;
  private final Map<Integer, ManagedChannel> channels;

  /** Includes removed hosts, to which calls under way may still refer. They look dead. */
  private final Map<Integer, Watch> watches = new LinkedHashMap<>();

  private final List<Runnable> listeners = new ArrayList<>();
  private final ClusterTime time;
  private List<Integer> hosts;
  private boolean hasHeardPrimary;
  private int logFormat = EntryCodec.FLOOR_FORMAT;

  /**
   * The primary, as a replica has reported it.
   *
   * @param serving whether the primary itself has reported that it serves
   */
  public record Primary(long epoch, int host, boolean serving) {}

  /**
   * @param ownHost this frontend's host, whose replica is preferred
   * @param channels by host; may be a view that changes on the loop
   * @param silentMs after this time without a status, a replica counts as silent; after this time
   *     without a primary, its data counts as old
   */
  public Replicas(
      FrontendLoop loop, int ownHost, SortedMap<Integer, ManagedChannel> channels, int silentMs) {
    this.loop = loop;
    this.time = new ClusterTime(loop::nanoTime);
    this.ownHost = ownHost;
    this.channels = channels;
    this.silentNanos = TimeUnit.MILLISECONDS.toNanos(silentMs);
    hosts = ownFirst();
    hosts.forEach(host -> watches.put(host, new Watch(host, channels.get(host))));
  }

  private List<Integer> ownFirst() {
    return channels.keySet().stream()
        .sorted(Comparator.comparing(host -> host != ownHost))
        .toList();
  }

  /** Begins to watch. */
  public void start() {
    watches.values().forEach(Watch::open);
    loop.every(TICK_MS, this::tick);
  }

  private void tick() {
    channels.forEach((host, channel) -> {
      Watch watch = watches.get(host);
      if (watch == null) {
        watches.put(host, new Watch(host, channel));
        watches.get(host).open();
      } else {
        watch.channel = channel;
      }
    });
    hosts = ownFirst();
    watches.values().forEach(Watch::checkSilence);
  }

  /** Runs the listener after each status update. */
  public void onStatus(Runnable listener) {
    listeners.add(listener);
  }

  /** Returns all hosts, this frontend's own first. */
  public List<Integer> hosts() {
    return hosts;
  }

  /** Returns the host of this frontend. */
  public int ownHost() {
    return ownHost;
  }

  ManagedChannel channel(int host) {
    return watches.get(host).channel;
  }

  /**
   * Returns the primary, as living replicas report it. It prefers a replica that says itself that
   * it serves, and then the highest epoch. The order matters: a candidate that cannot hear the
   * primary may name it in a higher epoch.
   */
  public Optional<Primary> primary() {
    return watches.values().stream()
        .filter(watch ->
            isAlive(watch.host)
                && hasFloor(watch.statusUpdate)
                && watches.containsKey(watch.statusUpdate.getPrimaryHost()))
        .map(watch ->
            new Primary(
                watch.statusUpdate.getEpoch(),
                watch.statusUpdate.getPrimaryHost(),
                watch.statusUpdate.getServing()
                    && watch.statusUpdate.getPrimaryHost() == watch.host))
        .max(Comparator.comparing(Primary::serving).thenComparingLong(Primary::epoch));
  }

  /** No frontend serves below the floor, so no other code asks for an older format (R18). */
  static boolean hasFloor(StatusUpdate status) {
    return status.getFormat() >= EntryCodec.FLOOR_FORMAT;
  }

  /** Returns whether a replica leads, but has yet to raise a log with data to the floor. */
  public boolean awaitsFloor() {
    for (int host : hosts) {
      StatusUpdate status = watches.get(host).statusUpdate;
      if (isAlive(host)
          && status.getServing()
          && status.getAppliedIndex() > 0
          && !hasFloor(status)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the clock that primaries set. */
  public ClusterTime time() {
    return time;
  }

  /** Returns whether the replica has reported its status lately. */
  public boolean isAlive(int host) {
    Watch watch = watches.get(host);
    return watch.statusUpdate != null && !watch.gone && watch.silence() < silentNanos;
  }

  /** Returns the replicas to ask. The preferred one comes first, even if it is silent. */
  List<Integer> answering(int preferred) {
    List<Integer> answering = new ArrayList<>(hosts.size());
    for (int host : hosts) {
      if (host == preferred || isAlive(host)) {
        answering.add(host == preferred ? 0 : answering.size(), host);
      }
    }
    return answering;
  }

  /** Returns whether a replica's release knows all fields of a query. Another would ignore some. */
  boolean understands(int host, Message query) {
    StatusUpdate status = watches.get(host).statusUpdate;
    int known = Math.max(logFormat, status == null ? 0 : status.getKnownFormat());
    return known >= EntryCodec.FORMAT || known >= NeededFormat.of(query);
  }

  /**
   * Returns whether the replica is the primary, or has heard from one lately. Neither counts until
   * its log has risen to the floor.
   */
  public boolean isFresh(int host) {
    Watch watch = watches.get(host);
    return isAlive(host)
        && hasFloor(watch.statusUpdate)
        && watch.statusUpdate.getPrimaryHost() != 0
        && watch.silence() + TimeUnit.MILLISECONDS.toNanos(watch.statusUpdate.getPrimarySilentMs())
            < silentNanos;
  }

  /**
   * Returns the newest index that the replica has reported to have applied; 0 if it has reported
   * none.
   */
  public long appliedIndex(int host) {
    StatusUpdate statusUpdate = watches.get(host).statusUpdate;
    return statusUpdate == null ? 0 : statusUpdate.getAppliedIndex();
  }

  /**
   * Returns the cluster's time in milliseconds since 1970, as replicas report it; 0 before the
   * first report.
   */
  public long timeMs() {
    return watches.values().stream()
        .filter(watch -> watch.statusUpdate != null && watch.statusUpdate.getTimeMs() > 0)
        .min(Comparator.comparingLong(Watch::silence))
        .map(w ->
            w.statusUpdate.getTimeMs()
                + TimeUnit.NANOSECONDS.toMillis(loop.nanoTime() - w.statusNanos))
        .orElse(0L);
  }

  /**
   * Returns the digest of the founders' record, which identifies the timeline that the replica has.
   */
  long cluster(int host) {
    return watches.get(host).statusUpdate.getCluster();
  }

  /**
   * Names the hosts that may have delayed a call just now, for people: those with a slow write to
   * their log, and silent ones. Each part begins with a semicolon. Empty if there are none.
   */
  public String suspects() {
    return named(
            "; slow disk at ",
            watch -> isAlive(watch.host) && watch.statusUpdate.getSlowWriteMs() > 0)
        + named("; no answer from ", Watch::wasSilent);
  }

  private String named(String prefix, Predicate<Watch> isNamed) {
    String names =
        hosts.stream()
            .filter(host -> isNamed.test(watches.get(host)))
            .sorted()
            .map(host -> "host " + host)
            .collect(Collectors.joining(" and "));
    return names.isEmpty() ? "" : prefix + names;
  }

  /** Returns whether some replica has no memory for further users and follows. */
  public boolean isFull() {
    return watches.values().stream()
        .anyMatch(watch -> isAlive(watch.host) && watch.statusUpdate.getFull());
  }

  /**
   * Returns the newest format of the log that a replica has reported, and at least the floor.
   * Commands may use all of its fields. It only grows.
   */
  public int logFormat() {
    return logFormat;
  }

  void onLogFormat(int reported) {
    logFormat = Math.max(logFormat, reported);
  }

  private final class Watch {
    final int host;
    private ManagedChannel channel;
    private LoopCall<WatchRequest, StatusUpdate> call;
    private StatusUpdate statusUpdate;
    private boolean gone;
    private long statusNanos;
    private long suspectUntilNanos = loop.nanoTime();

    // Both are in the time of FrontendLoop.responsiveNanos.
    private long heardNanos;
    private long openedNanos;

    Watch(int host, ManagedChannel channel) {
      this.host = host;
      this.channel = channel;
    }

    void open() {
      openedNanos = loop.responsiveNanos();
      call =
          new LoopCall<>(loop, LoopCall.AUTOMATIC) {
            @Override
            void onMessage(StatusUpdate message) {
              if (statusUpdate != null && !isAlive(host)) {
                suspectUntilNanos = loop.nanoTime() + RECENT_NANOS;
              }
              statusUpdate = message;
              gone = false;
              statusNanos = loop.nanoTime();
              heardNanos = loop.responsiveNanos();
              onLogFormat(statusUpdate.getFormat());
              hasHeardPrimary |= statusUpdate.getServing();
              // A frontend may reach the primary only through others, and still needs a time.
              if (statusUpdate.getServing() || !hasHeardPrimary && isFresh(host)) {
                time.heard(statusUpdate.getTimeMs());
              }
              listeners.forEach(Runnable::run);
            }

            @Override
            void onEnd(Status status) {
              gone = true;
              reopenSoon();
            }
          };
      StoreGrpc.newStub(channel).watch(WatchRequest.getDefaultInstance(), call);
    }

    void checkSilence() {
      long now = loop.responsiveNanos();
      if (!call.hasEnded()
          && now - openedNanos > silentNanos
          && (statusUpdate == null || silence() > silentNanos)) {
        call.cancel("the replica is silent");
        reopenSoon();
      }
    }

    boolean wasSilent() {
      return !isAlive(host) || loop.nanoTime() - suspectUntilNanos < 0;
    }

    long silence() {
      return loop.responsiveNanos() - heardNanos;
    }

    private void reopenSoon() {
      loop.after(RETRY_MS + loop.random().nextInt(RETRY_MS), this::open);
    }
  }
}
