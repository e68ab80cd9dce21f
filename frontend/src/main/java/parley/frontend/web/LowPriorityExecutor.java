package parley.frontend.web;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs the callbacks of live streams on an event loop in slices, so that a request does not wait
 * for a whole fan-out. Tasks keep their order. Each gRPC call has at most one here, which bounds
 * the queue. Any thread may call it.
 */
final class LowPriorityExecutor implements Executor {
  /** A few milliseconds of writes to sockets. */
  static final int TASKS_PER_SLICE = 64;

  private final ScheduledExecutorService loop;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean isScheduled = new AtomicBoolean();

  LowPriorityExecutor(ScheduledExecutorService loop) {
    this.loop = loop;
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    if (!isScheduled.getAndSet(true)) {
      loop.execute(this::runSlice);
    }
  }

  private void runSlice() {
    try {
      for (int i = 0; i < TASKS_PER_SLICE && !tasks.isEmpty(); i++) {
        tasks.remove().run();
      }
    } finally {
      isScheduled.set(false);
      if (!tasks.isEmpty() && !isScheduled.getAndSet(true)) {
        // Netty reads its sockets before a scheduled task, but not between plain ones.
        var _ = loop.schedule(this::runSlice, 0, TimeUnit.NANOSECONDS);
      }
    }
  }
}
