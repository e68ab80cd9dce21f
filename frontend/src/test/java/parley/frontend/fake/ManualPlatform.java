package parley.frontend.fake;

import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.local.LocalIoHandler;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import parley.frontend.loop.Coroutine;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.loop.Platform;

/** Runs loops, pools and timers on the test's thread, by a clock that only the test advances. */
public final class ManualPlatform implements Platform {
  private static final long SEED = 1;
  private static final ThreadLocal<Coroutine> RUNNING = new ThreadLocal<>();

  private final MockTicker ticker = Ticker.newMockTicker();
  private final ManualIoEventLoop executor =
      new ManualIoEventLoop(null, Thread.currentThread(), LocalIoHandler.newFactory(), ticker);
  private final SplittableRandom random = new SplittableRandom(SEED);
  private final List<BooleanSupplier> actors = new CopyOnWriteArrayList<>();
  private final List<Runnable> pumps = new CopyOnWriteArrayList<>();

  @Override
  public long nanoTime() {
    return ticker.nanoTime();
  }

  @Override
  public RandomGenerator newRandom() {
    return random.split();
  }

  @Override
  public Executor newPool(String name, int threads, int queuedMax) {
    return executor;
  }

  @Override
  public Executor newBlockingPool(String name, int threads, int queuedMax) {
    return new BlockingPool(threads, queuedMax);
  }

  @Override
  public <T> T await(CompletableFuture<T> future) {
    Coroutine task =
        Objects.requireNonNull(RUNNING.get(), "only tasks of a blocking pool may wait");
    var _ = future.whenComplete((value, failure) -> executor.execute(task::resume));
    task.pauseUntil(future::isDone);
    return future.join();
  }

  @Override
  public int passwordCost() {
    return 4;
  }

  @Override
  public void drive(FrontendLoop loop) {
    addActor(loop::runUntilIdle);
  }

  public ScheduledExecutorService timers() {
    return executor;
  }

  Ticker ticker() {
    return ticker;
  }

  /** Adds something that runs in each step, and returns whether it had work. */
  void addActor(BooleanSupplier actor) {
    actors.add(actor);
  }

  void removeActor(BooleanSupplier actor) {
    actors.remove(actor);
  }

  /**
   * Adds something that runs only when all actors are idle. Replicas send their timelines this way,
   * so a frontend always lags as far as it can, and a missing read barrier always shows.
   */
  void addPump(Runnable pump) {
    pumps.add(pump);
  }

  /** Runs waiting work without advancing the clock. Returns false if there was none. */
  boolean step() {
    if (runActors()) {
      return true;
    }
    pumps.forEach(Runnable::run);
    return runActors();
  }

  private boolean runActors() {
    boolean wasBusy = executor.runNonBlockingTasks(0) > 0;
    for (BooleanSupplier actor : actors) {
      wasBusy |= actor.getAsBoolean();
    }
    return wasBusy;
  }

  /** Advances the clock without running anything. */
  public void skip(Duration time) {
    ticker.advance(time.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Has the limits of a real pool, but a task runs only while the test's thread waits for it. */
  private final class BlockingPool implements Executor {
    private final Queue<Runnable> queued = new ArrayDeque<>();
    private final int queuedMax;
    private int idle;

    BlockingPool(int threads, int queuedMax) {
      this.idle = threads;
      this.queuedMax = queuedMax;
    }

    @Override
    public void execute(Runnable task) {
      if (idle > 0) {
        idle--;
        executor.execute(new Coroutine(self -> run(self, task))::resume);
      } else if (queued.size() < queuedMax) {
        queued.add(task);
      } else {
        throw new RejectedExecutionException(queuedMax + " tasks are waiting");
      }
    }

    private void run(Coroutine self, Runnable task) {
      RUNNING.set(self);
      try {
        task.run();
      } finally {
        RUNNING.remove();
        idle++;
        if (!queued.isEmpty()) {
          execute(queued.remove());
        }
      }
    }
  }
}
