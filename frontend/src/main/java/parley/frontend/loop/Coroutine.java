package parley.frontend.loop;

import com.google.common.base.Throwables;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Code that can pause in the middle. It has a thread only for its stack: it runs while the caller
 * of {@link #resume} waits, and at no other time. So it may use all state that this caller owns,
 * and everything between two pauses is atomic.
 *
 * <p>The owner must limit the number of coroutines, and resume each one until it ends.
 */
public final class Coroutine {
  private static final Executor THREADS =
      Executors.newCachedThreadPool(SystemPlatform.daemons("coroutine"));

  private final Semaphore resumed = new Semaphore(0);
  private final Semaphore paused = new Semaphore(0);
  private final Consumer<Coroutine> body;
  private boolean isStarted;
  private boolean isPaused;
  private Throwable failure;

  /** Creates a coroutine, which starts with the first {@link #resume}. */
  public Coroutine(Consumer<Coroutine> body) {
    this.body = body;
  }

  /**
   * Runs the body until it pauses or ends, and throws what it throws. Does nothing if the body is
   * running or has ended.
   */
  public void resume() {
    if (!isStarted) {
      isStarted = true;
      THREADS.execute(this::run);
    } else if (isPaused) {
      isPaused = false;
      resumed.release();
    } else {
      return;
    }
    paused.acquireUninterruptibly();
    if (failure != null) {
      Throwables.throwIfUnchecked(failure);
    }
  }

  /** Pauses until a {@link #resume} finds the condition true. Only the body may call. */
  public void pauseUntil(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      isPaused = true;
      paused.release();
      resumed.acquireUninterruptibly();
    }
  }

  private void run() {
    try {
      body.accept(this);
    } catch (RuntimeException | Error e) {
      failure = e;
    } finally {
      paused.release();
    }
  }
}
