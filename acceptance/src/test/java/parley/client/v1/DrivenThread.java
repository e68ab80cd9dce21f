package parley.client.v1;

import java.time.Duration;
import java.util.PriorityQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import parley.client.base.DaemonThreads;

/** Runs tasks on one thread, with a clock that only the test moves. So minutes pass in a moment. */
final class DrivenThread extends ScheduledThreadPoolExecutor {

  // Guarded by this.
  private final PriorityQueue<Later> waiting = new PriorityQueue<>();
  private long now;
  private long scheduled;

  DrivenThread() {
    super(1, task -> DaemonThreads.named("driven", task));
  }

  /** Also receives tasks without a delay. */
  @Override
  public synchronized ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    if (delay <= 0) {
      return super.schedule(task, 0, unit);
    }
    Later later = new Later(task, now + unit.toNanos(delay), scheduled++);
    waiting.add(later);
    return later;
  }

  /** Moves the clock, and runs all tasks that become due, in their order. */
  void pass(Duration time) throws InterruptedException, ExecutionException {
    long end = now() + time.toNanos();
    for (Later next = next(end); next != null; next = next(end)) {
      submit(next).get();
    }
  }

  /** Returns how much time has passed. */
  Duration passed() {
    return Duration.ofNanos(now());
  }

  private synchronized long now() {
    return now;
  }

  private synchronized Later next(long end) {
    boolean due = !waiting.isEmpty() && waiting.peek().at <= end;
    now = due ? waiting.peek().at : end;
    return due ? waiting.remove() : null;
  }

  private final class Later extends FutureTask<Void> implements ScheduledFuture<Void> {
    private final long at;
    private final long number;

    Later(Runnable task, long at, long number) {
      super(task, null);
      this.at = at;
      this.number = number;
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(at - now(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      Later that = (Later) other;
      return at == that.at ? Long.compare(number, that.number) : Long.compare(at, that.at);
    }
  }
}
