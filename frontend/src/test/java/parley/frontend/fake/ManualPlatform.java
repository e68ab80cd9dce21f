package parley.frontend.fake;

import io.grpc.netty.shaded.io.netty.channel.ManualIoEventLoop;
import io.grpc.netty.shaded.io.netty.channel.local.LocalIoHandler;
import io.grpc.netty.shaded.io.netty.util.concurrent.MockTicker;
import io.grpc.netty.shaded.io.netty.util.concurrent.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.loop.Platform;

/** Runs loops, pools and timers on the test's thread, by a clock that only the test advances. */
public final class ManualPlatform implements Platform {
  private static final long SEED = 1;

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
}
