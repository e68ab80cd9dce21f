package parley.timelineservice.rpc;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import parley.common.host.RepeatedTask;

/**
 * The threads for the network traffic of a process. {@code rpc-io} moves the bytes of all
 * connections and runs the replica's loop. {@code rpc-timer} runs short timed tasks. Nothing may
 * block on either.
 */
public final class RpcThreads implements AutoCloseable {

  private static final long SHUTDOWN_MILLIS = 1_000;

  private final boolean epoll = Epoll.isAvailable();
  private final EventLoopGroup io =
      new MultiThreadIoEventLoopGroup(
          1,
          new DefaultThreadFactory("rpc-io", true),
          epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, new DefaultThreadFactory("rpc-timer", true));

  /** Creates the threads. Close everything that uses them before you close them. */
  public RpcThreads() {
    timer.setRemoveOnCancelPolicy(true);
    timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    timer.setContinueExistingPeriodicTasksAfterShutdownPolicy(false);
  }

  /** Returns the single network thread. */
  public EventLoopGroup io() {
    return io;
  }

  /**
   * Returns epoll's channel if there is one. Only there a keep-alive time-out also bounds
   * unanswered TCP data.
   */
  Class<? extends Channel> clientChannel() {
    return epoll ? EpollSocketChannel.class : NioSocketChannel.class;
  }

  /** Returns a socket that listens, with a filter for new connections. */
  ServerChannel listening(ChannelHandler filter) {
    ServerChannel socket = epoll ? new EpollServerSocketChannel() : new NioServerSocketChannel();
    socket.pipeline().addLast(filter);
    return socket;
  }

  /** Repeats a task that follows the hosts of zoo.cfg, until the result is cancelled. */
  Future<?> followHosts(Runnable task) {
    return timer.scheduleWithFixedDelay(
        new RepeatedTask("following the hosts of zoo.cfg", task), 200, 200, TimeUnit.MILLISECONDS);
  }

  ScheduledExecutorService timer() {
    return timer;
  }

  /** Ends the threads. Waits for that, but at most one second. */
  @Override
  public void close() {
    timer.shutdown();
    io.shutdownGracefully(0, SHUTDOWN_MILLIS, TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(SHUTDOWN_MILLIS);
  }
}
