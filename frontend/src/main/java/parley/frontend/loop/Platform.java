package parley.frontend.loop;

import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * Gives the frontend its clock, its threads and its jitter. Tests supply a platform on which all
 * work runs on their own thread, and time passes only when they say so. Any thread may call.
 */
public interface Platform {
  /** The clock and the threads of this JVM. */
  Platform SYSTEM = new SystemPlatform();

  /** Returns monotonic time in nanoseconds. Only differences have a meaning. */
  long nanoTime();

  /** Returns a generator for jitter, for use by one thread. It is not suitable for secrets. */
  RandomGenerator newRandom();

  /**
   * Creates a pool for work that would block the loop. Idle threads end, so it needs no shutdown.
   *
   * @param queuedMax the pool throws {@code RejectedExecutionException} when this many tasks wait
   */
  Executor newPool(String name, int threads, int queuedMax);

  /** Keeps the loop turning until it is closed. */
  void drive(FrontendLoop loop);
}
