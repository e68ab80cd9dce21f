package parley.concurrent;

import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Stops a query whose answer is no longer wanted. It replaces the thread's interrupt flag, because
 * an interrupt closes H2's and Lucene's files. Each thread has its own state.
 */
public final class Cancellation {
  private static final ThreadLocal<BooleanSupplier> CURRENT =
      ThreadLocal.withInitial(() -> () -> false);

  private Cancellation() {}

  /**
   * Runs a query on this thread, and returns its result.
   *
   * @param isCancelled must be cheap: each {@link #check} calls it
   * @throws CancellationException if the query is cancelled before it starts, or at a check
   */
  public static <T> T run(BooleanSupplier isCancelled, Supplier<T> query) {
    BooleanSupplier outer = CURRENT.get();
    CURRENT.set(isCancelled);
    try {
      check();
      return query.get();
    } finally {
      CURRENT.set(outer);
    }
  }

  /**
   * Throws {@link CancellationException} if this thread runs a cancelled query. Does nothing
   * outside {@link #run}. Call it in long loops, but never in the middle of a change to shared
   * state.
   */
  public static void check() {
    if (CURRENT.get().getAsBoolean()) {
      throw new CancellationException("The caller has gone, or the deadline has passed");
    }
  }
}
