package parley.frontend.fake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/**
 * Runs the clusters of the current test. They share one {@link ManualPlatform}, and do nothing
 * between two calls of this class. Blocking clients call it themselves.
 */
public final class Simulation implements AutoCloseable {
  private static final Duration TICK = Duration.ofMillis(10);

  /** In simulated time. */
  private static final Duration WAIT_MAX = Duration.ofSeconds(40);

  private static ManualPlatform platform;
  private static int open;

  /** Joins the simulation that is open, or starts one at time 0. */
  public Simulation() {
    join();
  }

  private static void join() {
    if (open++ == 0) {
      platform = new ManualPlatform();
    }
  }

  @Override
  public void close() {
    open--;
  }

  /** Closes the simulation. Returns how many of its users had not done so, minus repetitions. */
  static int closeAll() {
    int unclosed = open;
    open = 0;
    return unclosed;
  }

  public static ManualPlatform platform() {
    assertThat(open).as("open simulations").isPositive();
    return platform;
  }

  /** Runs everything that can happen without time passing. */
  public static void settle() {
    boolean isBusy = true;
    while (isBusy) {
      isBusy = platform().step();
    }
  }

  /** Runs everything that happens within this time. */
  public static void advance(Duration time) {
    settle();
    for (long ticks = time.dividedBy(TICK); ticks > 0; ticks--) {
      platform().skip(TICK);
      settle();
    }
  }

  /** Settles, and then advances time until the condition holds. Fails if it never does. */
  public static void runUntil(Callable<Boolean> condition) {
    runUntil(condition, holds -> holds);
  }

  /** Does the same for a value, and returns it. */
  public static <T> T runUntil(Callable<T> value, Predicate<? super T> isExpected) {
    long startNanos = platform().nanoTime();
    while (true) {
      settle();
      T found = assertDoesNotThrow(value::call);
      if (isExpected.test(found)) {
        return found;
      }
      tick(startNanos, found);
    }
  }

  /** Does the same until the assertions pass. */
  public static void runUntilAsserted(ThrowingCallable assertions) {
    runUntil(() -> catchThrowable(assertions), Objects::isNull);
  }

  /** Runs no further than needed for the condition, as for a client that waits for its answer. */
  public static void stepUntil(BooleanSupplier condition) {
    long startNanos = platform().nanoTime();
    while (!condition.getAsBoolean()) {
      if (!platform.step()) {
        tick(startNanos, "no answer");
      }
    }
  }

  private static void tick(long startNanos, Object state) {
    if (platform.nanoTime() - startNanos > WAIT_MAX.toNanos()) {
      throw new AssertionError(
          "after %d simulated seconds: %s".formatted(WAIT_MAX.toSeconds(), state));
    }
    platform.skip(TICK);
  }

  /** Runs until the future is done, and returns it. On sockets, real threads complete it. */
  public static <F extends Future<?>> F finished(F future) {
    if (open > 0) {
      stepUntil(future::isDone);
    }
    return future;
  }
}
