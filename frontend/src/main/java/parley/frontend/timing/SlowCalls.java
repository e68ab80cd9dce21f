package parley.frontend.timing;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.joining;

import com.google.common.base.Ascii;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.host.HostHistory;
import parley.frontend.loop.FrontendLoop;
import parley.proto.store.HostEvent;

/**
 * Tells operators why calls were slow: in the log, in a metric, and in the host's history. A call's
 * longest wait is its cause. Each cause has its own limit of lines, so none hides another. Owned by
 * the loop.
 */
public final class SlowCalls {
  private static final Logger LOG = LoggerFactory.getLogger(SlowCalls.class);

  /** A cause gets one line, and one update of the history, in this time. */
  private static final int REPORT_MS = 1_000;

  /** A period ends after so long without a slow call of its cause. */
  private static final long CALM_NANOS = SECONDS.toNanos(3);

  private final FrontendLoop loop;
  private final long slowNanos;
  private final Supplier<String> suspects;
  private final HostHistory history;
  private final Map<Wait, Period> periods = new EnumMap<>(Wait.class);
  private final Counter count =
      Counter.builder()
          .name("parley_slow_calls_total")
          .help("Calls that took call.slow.ms or longer, by their longest wait; and such pauses.")
          .labelNames("cause")
          .withoutExemplars()
          .build();

  /** The sum of the loop's pauses at the last look. */
  private long pausesNanos;

  /**
   * @param slowMs a call is slow if it takes at least so long
   * @param suspects names the hosts that are slow or silent now, as the end of a sentence
   */
  public SlowCalls(FrontendLoop loop, int slowMs, Supplier<String> suspects, HostHistory history) {
    this.loop = loop;
    this.slowNanos = MILLISECONDS.toNanos(slowMs);
    this.suspects = suspects;
    this.history = history;
    for (Wait cause : Wait.values()) {
      count.initLabelValues(label(cause));
    }
  }

  /** Begins to report long pauses, which also delay the requests that nobody has read yet. */
  public void watchPauses() {
    // The time before the loop's first turn is no pause.
    loop.execute(() -> {
      pausesNanos = loop.pausesNanos(loop.nanoTime());
      loop.every(REPORT_MS, this::reportPause);
    });
  }

  private void reportPause() {
    long nanos = loop.pastPausesNanos() - pausesNanos;
    pausesNanos += nanos;
    if (isSlow(nanos)) {
      LOG.warn("This JVM has paused for {} ms.", NANOSECONDS.toMillis(nanos));
      count.labelValues(label(Wait.PAUSE)).inc();
      period(Wait.PAUSE, loop.nanoTime() - nanos).addPause(nanos);
    }
  }

  /** Any thread may call. */
  boolean isSlow(long nanos) {
    return nanos >= slowNanos;
  }

  /** Any thread may call. */
  MetricSnapshot metric() {
    return count.collect();
  }

  void report(CallTimer call, CallOutcome outcome) {
    Wait cause = call.longestFirst().getFirst();
    count.labelValues(label(cause)).inc();
    period(cause, loop.nanoTime() - call.totalNanos()).add(call, outcome);
  }

  private Period period(Wait cause, long startNanos) {
    Period last = periods.get(cause);
    if (last == null || startNanos - last.endNanos > CALM_NANOS) {
      periods.put(cause, new Period(cause, startNanos));
    }
    return periods.get(cause);
  }

  private static String label(Wait cause) {
    return Ascii.toLowerCase(cause.name());
  }

  private static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.1f s", NANOSECONDS.toMillis(nanos) / 1e3);
  }

  /** Slow calls of one cause that follow each other closely. It is one event of the history. */
  private final class Period {
    private final String id = UUID.randomUUID().toString();
    private final Wait cause;
    private final long startNanos;
    private long endNanos;
    private long calls;
    private long longestNanos;
    private String slowest = "";
    private long pausedNanos;
    private long unlogged;
    private long nextLineNanos = loop.nanoTime();
    private boolean isSaved = true;

    Period(Wait cause, long startNanos) {
      this.cause = cause;
      this.startNanos = startNanos;
    }

    void add(CallTimer call, CallOutcome outcome) {
      calls++;
      if (call.totalNanos() > longestNanos) {
        longestNanos = call.totalNanos();
        slowest = "%s took %s%s".formatted(call.method(), seconds(longestNanos), suspects());
      }
      if (loop.nanoTime() - nextLineNanos < 0) {
        unlogged++;
      } else {
        log(call, outcome);
      }
      onChanged();
    }

    void addPause(long nanos) {
      pausedNanos += nanos;
      onChanged();
    }

    private void log(CallTimer call, CallOutcome outcome) {
      LOG.warn(
          "Slow call: {} ({}, {}) took {} ms: {}{}.{}",
          call.method(),
          call.api.label,
          outcome.label,
          NANOSECONDS.toMillis(call.totalNanos()),
          call.longestFirst().stream()
              .filter(wait -> NANOSECONDS.toMillis(call.waitedNanos(wait)) > 0)
              .map(wait -> NANOSECONDS.toMillis(call.waitedNanos(wait)) + " ms for " + wait.words)
              .collect(joining(", ")),
          suspects(),
          unlogged == 0 ? "" : " Not logged before, with the same cause: " + unlogged + ".");
      unlogged = 0;
      nextLineNanos = loop.nanoTime() + MILLISECONDS.toNanos(REPORT_MS);
    }

    private String suspects() {
      return cause.dependsOnHosts() ? suspects.get() : "";
    }

    private void onChanged() {
      endNanos = loop.nanoTime();
      if (isSaved) {
        isSaved = false;
        loop.after(REPORT_MS, this::save);
      }
    }

    private void save() {
      isSaved = true;
      long ageMs = NANOSECONDS.toMillis(loop.nanoTime() - startNanos);
      history.put(HostEvent.Kind.SLOW_CALLS, id, ageMs, text());
    }

    private String text() {
      String length = seconds(endNanos - startNanos);
      String paused =
          pausedNanos == 0
              ? ""
              : "The frontend's JVM paused for %s. ".formatted(seconds(pausedNanos));
      if (calls == 0) {
        return paused.strip();
      }
      return paused
          + (calls == 1
              ? "1 slow call waited for %s: %s.".formatted(cause.words, slowest)
              : "%d slow calls in %s waited for %s. The slowest: %s."
                  .formatted(calls, length, cause.words, slowest));
    }
  }
}
