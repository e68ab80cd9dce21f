package parley.frontend.cost;

import com.google.common.math.Quantiles;
import io.grpc.Attributes;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import parley.common.host.HostHistory;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.loop.SystemPlatform;
import parley.frontend.timing.CallMeter;
import parley.frontend.timing.CallOutcome;
import parley.frontend.timing.CallTimer;
import parley.frontend.timing.SlowCalls;
import parley.frontend.timing.Wait;

/**
 * Measures what timing adds to one HTTP request, with the real clock. A comparison of whole hosts
 * is too noisy to show it.
 */
final class MeterPrice {
  private static final int CALLS = 200_000;
  private static final int TURNS = 7;

  /** More than a page or a post has. */
  private static final int WAITS = 6;

  private MeterPrice() {}

  /** Returns the median of several turns. */
  static double micros() {
    try (ScheduledExecutorService unused = Executors.newSingleThreadScheduledExecutor()) {
      FrontendLoop loop = new FrontendLoop(new SystemPlatform(unused), 1, broken -> {});
      loop.after(Integer.MAX_VALUE, () -> {});
      SlowCalls slow = new SlowCalls(loop, Integer.MAX_VALUE, () -> "", HostHistory.NONE);
      CallMeter meter = new CallMeter(loop, loop::responsiveNanos, slow);
      return Quantiles.median()
          .compute(IntStream.range(0, TURNS).mapToDouble(_ -> micros(meter)).toArray());
    }
  }

  private static double micros(CallMeter meter) {
    long begun = System.nanoTime();
    for (int call = 0; call < CALLS; call++) {
      CallTimer started = meter.start(CallTimer.Api.HTTP, CallMeter.NO_ROUTE, false);
      CallTimer timer =
          Attributes.newBuilder().set(CallTimer.KEY, started).build().get(CallTimer.KEY);
      timer.setMethod("GET /v1/users/{user}/home");
      for (int wait = 0; wait < WAITS; wait++) {
        timer.during(Wait.REPLICA, () -> {}).run();
      }
      timer.finish(CallOutcome.OK);
    }
    return (System.nanoTime() - begun) / 1e3 / CALLS;
  }
}
