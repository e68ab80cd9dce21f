package parley.client.v1;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.client.base.DaemonThreads;

/**
 * Runs all tasks of a client on one thread, {@code parley-client}. This thread owns all state that
 * changes, so most classes need no locks. gRPC's answers are tasks, too. Any thread may call these
 * methods, and none of them blocks.
 */
final class Loop implements Executor {
  private static final Logger log = LoggerFactory.getLogger(Loop.class);

  private static final int AT_ONCE = 256;

  private final ScheduledExecutorService thread;

  /**
   * The tasks to run soon. Flow control bounds them: each subscription requests 256 messages at
   * most. The executor sorts its own queue by time, which takes longer than most tasks while
   * thousands of them wait.
   */
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

  private final AtomicBoolean isRunning = new AtomicBoolean();
  private Consumer<Throwable> owner = fault -> {};

  Loop() {
    this(ownThread());
  }

  /**
   * @param thread runs one task at a time, and measures time
   */
  Loop(ScheduledExecutorService thread) {
    this.thread = thread;
  }

  private static ScheduledExecutorService ownThread() {
    ScheduledThreadPoolExecutor own =
        new ScheduledThreadPoolExecutor(1, task -> DaemonThreads.named("parley-client", task));
    own.setRemoveOnCancelPolicy(true);
    return own;
  }

  /** Sets the listener for tasks that throw. Call this before the first task. */
  void onFault(Consumer<Throwable> listener) {
    owner = listener;
  }

  /** Runs a task soon. Ignores it after {@link #close}, when nobody waits for it any more. */
  @Override
  public void execute(Runnable task) {
    maybeExecute(task);
  }

  /**
   * Runs a task of gRPC soon, or on the caller's thread after {@link #close}. Such a task must run,
   * because it releases pooled network buffers. Its call has ended by then.
   */
  void executeEvenIfClosed(Runnable task) {
    if (!maybeExecute(task)) {
      task.run();
    }
  }

  /** Runs a task soon. Returns false, and ignores the task, after {@link #close}. */
  boolean maybeExecute(Runnable task) {
    if (thread.isShutdown()) {
      return false;
    }
    tasks.add(task);
    return isRunning.getAndSet(true) || start();
  }

  private boolean start() {
    try {
      thread.execute(this::runTasks);
      return true;
    } catch (RejectedExecutionException closed) {
      return false;
    }
  }

  /** Runs the tasks in order. Lets timers run in between, unless the loop is closed. */
  private void runTasks() {
    for (int run = 0; run < AT_ONCE || thread.isShutdown() || !start(); run++) {
      Runnable task = tasks.poll();
      if (task != null) {
        guarded(task);
        continue;
      }
      isRunning.set(false);
      if (tasks.isEmpty() || isRunning.getAndSet(true)) {
        return;
      }
    }
  }

  /** Runs a task after a time, unless the loop is closed before. */
  Future<?> schedule(long ms, Runnable task) {
    try {
      return thread.schedule(() -> guarded(task), ms, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException closed) {
      return CompletableFuture.completedFuture(null);
    }
  }

  /** Returns the thread for libraries that need a timer. */
  ScheduledExecutorService timer() {
    return thread;
  }

  /** Ends the thread after the tasks that were added before. */
  void close() {
    thread.shutdown();
  }

  private void guarded(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      fail(e);
    }
  }

  /**
   * Reports an unexpected failure. The client must end, because the task may have changed only half
   * of the state.
   */
  void fail(Throwable fault) {
    log.error("A task of the client has failed", fault);
    owner.accept(fault);
  }
}
