package parley.frontend.loop;

import java.util.SplittableRandom;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * The clock and the threads of this JVM. No other class of the frontend reads that clock.
 *
 * <p>Any thread may call.
 */
public final class SystemPlatform implements Platform {
  private static final int IDLE_S = 10;

  private final ScheduledExecutorService loopThread;

  /** Takes the single thread on which the loop will run. */
  public SystemPlatform(ScheduledExecutorService loopThread) {
    this.loopThread = loopThread;
  }

  /** Returns that thread, which the caller shuts down after the loop. */
  public ScheduledExecutorService loopThread() {
    return loopThread;
  }

  /** Returns monotonic nanoseconds, for code that only runs with real sockets. */
  public static long now() {
    return System.nanoTime();
  }

  @Override
  public long nanoTime() {
    return now();
  }

  @Override
  public RandomGenerator newRandom() {
    return new SplittableRandom();
  }

  @Override
  public Executor newPool(String name, int threads, int queuedMax) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            threads,
            threads,
            IDLE_S,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(queuedMax),
            daemons(name));
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  @Override
  public Executor newBlockingPool(String name, int threads, int queuedMax) {
    return newPool(name, threads, queuedMax);
  }

  @Override
  public <T> T await(CompletableFuture<T> future) {
    return future.join();
  }

  /** One hash takes about 50 ms on a machine of 2020. */
  @Override
  public int passwordCost() {
    return 10;
  }

  @Override
  public void drive(FrontendLoop loop) {
    loop.runOn(loopThread);
  }

  static ThreadFactory daemons(String name) {
    return task -> {
      Thread thread = new Thread(task, name);
      thread.setDaemon(true);
      return thread;
    };
  }
}
