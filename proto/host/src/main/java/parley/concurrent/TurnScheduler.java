package parley.concurrent;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * Runs the turns of a single-threaded state machine on a network thread. A message that arrives
 * there is then handled and answered without waking another thread. Any thread may call it.
 */
public final class TurnScheduler implements AutoCloseable {
  private enum State {
    IDLE,
    /** A turn will begin, which sees all work that was added so far. */
    DUE,
    RUNNING
  }

  private final BooleanSupplier turn;
  private final Runnable run = this::run;
  private final AtomicReference<State> state = new AtomicReference<>(State.DUE);
  private volatile ScheduledExecutorService thread;
  private volatile boolean closed;
  private Future<?> alarm = CompletableFuture.completedFuture(null);

  /**
   * Creates a scheduler that begins with {@link #start}.
   *
   * @param turn does a bounded amount of work, and returns whether more is left. It must not throw
   */
  public TurnScheduler(BooleanSupplier turn) {
    this.turn = turn;
  }

  /** Runs the first turn on this single thread, which must outlive the scheduler. */
  public void start(ScheduledExecutorService thread) {
    this.thread = thread;
    thread.execute(run);
  }

  /** Ensures that a turn begins after this call. Calls before that turn share it. */
  public void wake() {
    if (state.getAndSet(State.DUE) == State.IDLE && !closed) {
      thread.execute(run);
    }
  }

  /**
   * Sets the time of the next turn that needs no {@link #wake}, in place of the last. Only a turn
   * may call.
   */
  public void wakeAfter(long nanos) {
    cancelAlarm();
    alarm = thread.schedule(this::wake, nanos, TimeUnit.NANOSECONDS);
  }

  /** Withdraws {@link #wakeAfter}. Only a turn may call. */
  public void cancelAlarm() {
    if (!alarm.isDone()) {
      alarm.cancel(false);
    }
  }

  private synchronized void run() {
    if (closed) {
      return;
    }
    state.set(State.RUNNING);
    if (turn.getAsBoolean() || !state.compareAndSet(State.RUNNING, State.IDLE)) {
      // Netty reads its sockets before a scheduled task, but not between plain ones.
      var _ = thread.schedule(run, 0, TimeUnit.NANOSECONDS);
    }
  }

  /** Ends the turns, and waits for the current one unless that is the caller. */
  @Override
  public void close() {
    closed = true;
    synchronized (this) {
      state.set(State.DUE);
    }
  }
}
