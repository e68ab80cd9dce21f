package parley.frontend.loop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * Gives the frontend its clock, its threads and its jitter. Tests supply a platform on which all
 * work runs on their own thread, and time passes only when they say so. Any thread may call.
 */
public interface Platform {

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

  /** Creates such a pool for tasks that call {@link #await}. */
  Executor newBlockingPool(String name, int threads, int queuedMax);

  /**
   * Blocks a task of a {@linkplain #newBlockingPool blocking pool} until the future is done.
   * Returns and throws as {@link CompletableFuture#join} does. To free the thread, cancel the
   * future.
   */
  <T> T await(CompletableFuture<T> future);

  /** Returns bcrypt's cost: a password hash takes 2 to this power of rounds, from 4 on. */
  int passwordCost();

  /** Keeps the loop turning until it is closed. */
  void drive(FrontendLoop loop);
}
