package parley.frontend.timing;

import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.function.LongSupplier;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.timing.CallTimer.Api;

/**
 * Counts and times the calls of all interfaces for Prometheus, and hands the slow ones to {@link
 * SlowCalls}. Any thread may call its public methods.
 */
public final class CallMeter {
  /** The method of an HTTP request without a route, such as one for a file of the web UI. */
  public static final String NO_ROUTE = "(other paths)";

  private static final double NANOS_PER_SECOND = 1e9;

  private final FrontendLoop loop;
  private final LongSupplier primaryAbsentNanos;
  private final SlowCalls slowCalls;
  private final Histogram times =
      Histogram.builder()
          .name("parley_call_seconds")
          .help("Time of the calls at this frontend, and of each post on a stream.")
          .labelNames("interface", "method", "outcome")
          .classicOnly()
          .classicUpperBounds(0.001, 0.005, 0.025, 0.1, 0.25, 0.5, 1, 2.5, 10)
          .withoutExemplars()
          .build();

  /**
   * @param primaryAbsentNanos returns the sum of all times without a primary that answers; called
   *     on the loop
   */
  public CallMeter(FrontendLoop loop, LongSupplier primaryAbsentNanos, SlowCalls slowCalls) {
    this.loop = loop;
    this.primaryAbsentNanos = primaryAbsentNanos;
    this.slowCalls = slowCalls;
    // Prometheus then knows the metric before the first call.
    times.initLabelValues(Api.HTTP.label, NO_ROUTE, CallOutcome.FAILED.label);
  }

  /**
   * Starts to time a call.
   *
   * @param method see {@link CallTimer#setMethod}
   * @param isStream whether the client decides how long the call takes, as in an upload. Then its
   *     time is the sum of its waits
   */
  public CallTimer start(Api api, String method, boolean isStream) {
    return new CallTimer(this, api, method, isStream, loop.nanoTime(), loop.pastPausesNanos());
  }

  /** Returns the present values of the metrics. */
  public List<MetricSnapshot> metrics() {
    return List.of(times.collect(), slowCalls.metric());
  }

  /** Only the loop may read a timer's waits. Most calls need none of them, and so no task. */
  void onFinished(CallTimer timer, CallOutcome outcome) {
    long endNanos = loop.nanoTime();
    long nanos = endNanos - timer.startNanos;
    if (!timer.isStream && !slowCalls.isSlow(nanos)) {
      count(timer, outcome, nanos);
      return;
    }
    loop.execute(() -> {
      timer.divideUntil(endNanos);
      count(timer, outcome, timer.totalNanos());
      if (slowCalls.isSlow(timer.totalNanos()) && !timer.isExcused()) {
        slowCalls.report(timer, outcome);
      }
    });
  }

  private void count(CallTimer timer, CallOutcome outcome, long nanos) {
    times
        .labelValues(timer.api.label, timer.method(), outcome.label)
        .observe(nanos / NANOS_PER_SECOND);
  }

  long nanos() {
    return loop.nanoTime();
  }

  long pausedNanos(long nowNanos) {
    return loop.pausesNanos(nowNanos);
  }

  long primaryAbsentNanos() {
    return primaryAbsentNanos.getAsLong();
  }
}
