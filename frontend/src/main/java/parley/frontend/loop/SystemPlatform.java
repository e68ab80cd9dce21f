package parley.frontend.loop;

import java.util.SplittableRandom;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** The only class of the frontend that reads the JVM's clock. */
final class SystemPlatform implements Platform {
  private static final int IDLE_S = 10;

  @Override
  public long nanoTime() {
    return System.nanoTime();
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

  @Override
  public void drive(FrontendLoop loop) {
    loop.startThread();
  }

  static ThreadFactory daemons(String name) {
    return task -> {
      Thread thread = new Thread(task, name);
      thread.setDaemon(true);
      return thread;
    };
  }
}
