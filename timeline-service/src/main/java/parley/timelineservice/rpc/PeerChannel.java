package parley.timelineservice.rpc;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import parley.common.HostNameResolver;
import parley.common.host.RepeatedTask;

/**
 * A connection to another replica. It gives up a dead peer within about a second, and tries again
 * four times a second. gRPC's own pauses grow to minutes. A healed network would stay unused for so
 * long.
 */
final class PeerChannel implements AutoCloseable {

  private static final int CONNECT_TIMEOUT_MILLIS = 1_000;
  // The shortest time that gRPC allows. With epoll, the time-out also bounds unanswered TCP data.
  private static final long KEEP_ALIVE_SECONDS = 10;
  private static final long KEEP_ALIVE_TIMEOUT_SECONDS = 1;
  private static final long RETRY_MILLIS = 250;

  private final ManagedChannel channel;
  private final ScheduledFuture<?> retry;

  PeerChannel(RpcThreads threads, String address, int maxMessageBytes, Access access) {
    channel =
        NettyChannelBuilder.forTarget(HostNameResolver.target(address), access.channels())
            .overrideAuthority(access.name())
            .eventLoopGroup(threads.io())
            .channelType(threads.clientChannel())
            .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
            .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
            .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .maxInboundMessageSize(maxMessageBytes)
            .flowControlWindow(RpcSettings.WINDOW_BYTES)
            .directExecutor()
            .disableRetry()
            .build();
    retry =
        threads
            .timer()
            .scheduleWithFixedDelay(
                new RepeatedTask("connecting to " + address, this::retrySoon),
                RETRY_MILLIS,
                RETRY_MILLIS,
                TimeUnit.MILLISECONDS);
  }

  ManagedChannel channel() {
    return channel;
  }

  private void retrySoon() {
    if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
      channel.resetConnectBackoff();
    }
  }

  @Override
  public void close() {
    retry.cancel(false);
    channel.shutdownNow();
  }
}
