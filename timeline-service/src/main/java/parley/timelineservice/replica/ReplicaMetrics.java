package parley.timelineservice.replica;

import com.google.common.primitives.Ints;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import parley.timelineservice.paxos.AcceptedBatch;

/**
 * Measures a replica: how long commits and syncs take, how large batches are, and why it became
 * primary. It records once for each slot or sync, never for each post.
 *
 * <p>The replica's loop and its disk thread record. Any thread may read. {@code
 * design/operators/monitoring.md} explains each name.
 */
public final class ReplicaMetrics {

  private static final double NANOS = 1e9;
  private static final long UNKNOWN = -1;

  /** A replica that is further behind copies the slots that it has missed. */
  private static final int SLOTS_BEHIND_MAX = 64;

  /** Ten heartbeats. After a longer silence the cluster may have continued without this replica. */
  private static final long HEARD_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

  /** 0.1 ms to 1.6 s, each bound twice the one before. */
  private static final double SHORTEST = 1e-4;

  private static final int TIMES = 15;

  /** More slots than can be in flight at once. */
  private static final int SLOTS = 256;

  /** The newest sync counts one eighth in the mean that people see. */
  private static final int NEWEST_SHARE = 8;

  /** A write that takes longer is a problem, however slow the disk is. */
  private static final long HUNG_SECONDS = 10;

  private static final long NO_WRITE = 0;

  private static final long SLOW_WRITE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The calls that a slow write has delayed are answered within this time after it. */
  private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(2);

  private record SlowWrite(long nanos, long endNanos) {}

  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final Histogram commits =
      Histogram.builder()
          .name("parley_commit_seconds")
          .help("From the proposal of a batch until it was committed and applied; at the primary.")
          .classicOnly()
          .classicExponentialUpperBounds(SHORTEST, 2, TIMES)
          .withoutExemplars()
          .register(registry);
  private final Histogram syncs =
      Histogram.builder()
          .name("parley_log_sync_seconds")
          .help("Time of a write to the log until it was on the disk.")
          .classicOnly()
          .classicExponentialUpperBounds(SHORTEST, 2, TIMES)
          .withoutExemplars()
          .register(registry);
  private final Histogram batchCommands =
      Histogram.builder()
          .name("parley_batch_commands")
          .help("Commands in each batch that was applied while this host was up to date.")
          .classicOnly()
          .classicExponentialUpperBounds(1, 4, 7)
          .withoutExemplars()
          .register(registry);
  private final Histogram batchBytes =
      Histogram.builder()
          .name("parley_batch_bytes")
          .help("Size of each batch that was applied while this host was up to date.")
          .classicOnly()
          .classicExponentialUpperBounds(256, 4, 6)
          .withoutExemplars()
          .register(registry);
  private final Counter elections =
      Counter.builder()
          .name("parley_elections_total")
          .help("How often this host became primary, and why the one before it no longer was.")
          .labelNames("reason")
          .register(registry);

  /** When the primary proposed each of the newest slots. Only the loop uses it. */
  private final long[] proposedSlots = new long[SLOTS];

  private final long[] proposedNanos = new long[SLOTS];

  /** {@link #UNKNOWN} while the replica is not up to date. */
  private volatile long posts = UNKNOWN;

  /** The committed slot that a primary has told last. */
  private volatile long committedSlot = Long.MAX_VALUE;

  private volatile long copiedFromSlot;

  private long heardNanos;

  private volatile long syncNanos;

  /** When the write under way began. */
  private volatile long writingSinceNanos = NO_WRITE;

  /** Null before the first one. */
  private volatile SlowWrite slowWrite;

  private volatile Lead lead;

  /** Why a replica became primary. */
  public enum Reason {
    START("the cluster has just started"),
    CONNECTION("host %d stopped or lost its network connection"),
    SILENCE("host %d had been silent"),
    AGAIN("it was primary before, and had lost its majority or met another candidate");

    private final String words;

    Reason(String words) {
      this.words = words;
    }
  }

  /**
   * The last time that this replica became primary.
   *
   * @param because the reason, for people
   * @param nanos when, on the monotonic clock
   */
  public record Lead(String because, long nanos) {}

  public ReplicaMetrics() {
    CounterWithCallback.builder()
        .name("parley_posts_committed_total")
        .help("Posts of the whole cluster that are committed; only while this host is up to date.")
        .callback(this::tellPosts)
        .register(registry);
    for (Reason reason : Reason.values()) {
      elections.initLabelValues(label(reason));
    }
  }

  /**
   * Leaves the counter out while the number is unknown. Prometheus takes a lower number for a
   * counter that began again. It would then count all posts once more at the next one.
   */
  private void tellPosts(CounterWithCallback.Callback callback) {
    long known = posts;
    if (known != UNKNOWN) {
      callback.call(known);
    }
  }

  /** Notes the committed slot that a primary has told. */
  void heardOfCommitted(long slot, long nanos) {
    committedSlot = slot;
    heardNanos = nanos;
  }

  void copiedFrom(long peersAppliedSlot) {
    copiedFromSlot = Math.max(copiedFromSlot, peersAppliedSlot);
  }

  /** Returns the highest applied slot of a peer from which this process has copied slots. */
  public long copiedFromSlot() {
    return copiedFromSlot;
  }

  /** Returns the committed slot that a primary has told last; 0 if none has. */
  public long primarysCommittedSlot() {
    long slot = committedSlot;
    return slot == Long.MAX_VALUE ? 0 : slot;
  }

  /**
   * Notes how far this replica has applied the log. Posts and batches count only while it is up to
   * date. A replica that copies missed slots does so at its own speed, which would look like load.
   *
   * @param posts how many are applied, including removed ones
   */
  void reached(boolean serving, long appliedSlot, long posts, long nanos) {
    boolean hears = nanos - heardNanos <= HEARD_NANOS_MAX;
    boolean upToDate = serving || hears && committedSlot - appliedSlot <= SLOTS_BEHIND_MAX;
    this.posts = upToDate ? posts : UNKNOWN;
  }

  private static String label(Reason reason) {
    return reason.name().toLowerCase(java.util.Locale.ROOT);
  }

  void proposed(long slot, long nanos) {
    int position = (int) (slot % SLOTS);
    proposedSlots[position] = slot;
    proposedNanos[position] = nanos;
  }

  void applied(AcceptedBatch chosen, long nanos) {
    int position = (int) (chosen.slot() % SLOTS);
    if (proposedSlots[position] == chosen.slot()) {
      commits.observe((nanos - proposedNanos[position]) / NANOS);
    }
    if (posts != UNKNOWN) {
      batchCommands.observe(chosen.batch().count());
      batchBytes.observe(chosen.batch().bytes().length);
    }
  }

  void beginsWrite(long nanos) {
    writingSinceNanos = nanos;
  }

  void endsWrite(long nanos) {
    if (nanos - writingSinceNanos >= SLOW_WRITE_NANOS) {
      slowWrite = new SlowWrite(nanos - writingSinceNanos, nanos);
    }
    writingSinceNanos = NO_WRITE;
  }

  /**
   * Returns the milliseconds of a slow write that is under way or has just ended; 0 for none.
   *
   * @param nowNanos by the monotonic clock
   */
  public int slowWriteMs(long nowNanos) {
    long since = writingSinceNanos;
    SlowWrite last = slowWrite;
    long nanos =
        Math.max(
            since == NO_WRITE ? 0 : nowNanos - since,
            last == null || nowNanos - last.endNanos > RECENT_NANOS ? 0 : last.nanos);
    return nanos < SLOW_WRITE_NANOS ? 0 : Ints.saturatedCast(TimeUnit.NANOSECONDS.toMillis(nanos));
  }

  /**
   * Tells people of a disk that hangs. The replica still answers then.
   *
   * @param nowNanos by the monotonic clock
   */
  public Optional<String> diskProblem(long nowNanos) {
    long since = writingSinceNanos;
    long seconds = since == NO_WRITE ? 0 : TimeUnit.NANOSECONDS.toSeconds(nowNanos - since);
    return seconds < HUNG_SECONDS
        ? Optional.empty()
        : Optional.of("its disk has not finished a write for %d s".formatted(seconds));
  }

  void synced(long nanos) {
    syncs.observe(nanos / NANOS);
    long mean = syncNanos;
    syncNanos = mean == 0 ? nanos : mean + (nanos - mean) / NEWEST_SHARE;
  }

  void led(Reason reason, int hostBefore, long nanos) {
    elections.labelValues(label(reason)).inc();
    lead = new Lead(reason.words.formatted(hostBefore), nanos);
  }

  /** Returns the mean time of the newest writes to the log; 0 before the first one. */
  public long syncNanos() {
    return syncNanos;
  }

  /** Returns null if this replica has not led since its start. */
  public Lead lead() {
    return lead;
  }

  /** Returns all metrics in the text format of Prometheus. */
  public String text() {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try {
      PrometheusTextFormatWriter.create().write(text, registry.scrape());
    } catch (IOException e) {
      throw new UncheckedIOException("memory does not fail", e);
    }
    return text.toString(StandardCharsets.UTF_8);
  }
}
