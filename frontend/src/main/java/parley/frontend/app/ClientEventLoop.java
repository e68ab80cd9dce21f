package parley.frontend.app;

import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Serves clients' connections, and does not count its own stalls toward gRPC's keepalive timeout.
 *
 * <p>After a stall, a plain timer can fire while the answer to a ping waits unread in the socket.
 * So this loop counts the timeout in steps, and reads its sockets between them. A stall of any
 * length costs one step.
 *
 * <p>gRPC has no option for this timer, so the loop recognizes it by its delay ({@code
 * KeepAliveTest}).
 */
final class ClientEventLoop extends SingleThreadIoEventLoop {
  private static final int STEPS = 50;

  private final long timeoutNanos;

  ClientEventLoop(
      IoEventLoopGroup group, Executor executor, IoHandlerFactory io, long timeoutNanos) {
    super(group, executor, io);
    this.timeoutNanos = timeoutNanos;
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    if (unit.toNanos(delay) != timeoutNanos || !inEventLoop()) {
      return super.schedule(task, delay, unit);
    }
    Countdown countdown = new Countdown(task);
    countdown.timer = scheduleWithFixedDelay(countdown, delay / STEPS, delay / STEPS, unit);
    return countdown.timer;
  }

  private static final class Countdown implements Runnable {
    private final Runnable task;
    private ScheduledFuture<?> timer;
    private int stepsLeft = STEPS;

    Countdown(Runnable task) {
      this.task = task;
    }

    @Override
    public void run() {
      if (--stepsLeft == 0) {
        timer.cancel(false);
        task.run();
      }
    }
  }
}
