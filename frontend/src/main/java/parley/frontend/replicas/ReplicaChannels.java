package parley.frontend.replicas;

import io.grpc.ChannelCredentials;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import parley.common.HostNameResolver;
import parley.common.host.PerHost;

/**
 * Keeps one channel to each timeline service, or to each other frontend. Its settings make gRPC
 * notice a broken network, and try again.
 */
public final class ReplicaChannels implements AutoCloseable {
  private static final int CONNECT_TIMEOUT_MS = 1_000;
  private static final int MESSAGE_BYTES_MAX = 16 << 20;
  private static final int WINDOW_BYTES = 4 << 20;

  private final PerHost<?, ManagedChannel> channels;

  /**
   * @param thread from {@link #newThread}
   * @param addresses by host id, and may change; host names are resolved again at each connection
   *     attempt
   * @param credentials this host's certificate, and the authority that it trusts
   * @param name the name in the certificates of all hosts
   */
  public ReplicaChannels(
      EventLoopGroup thread,
      Map<Integer, InetSocketAddress> addresses,
      ChannelCredentials credentials,
      String name) {
    channels =
        new PerHost<>(
            addresses,
            (host, address) -> open(thread, address, credentials, name),
            ManagedChannel::shutdownNow);
  }

  /** Takes over channels that are open, by host id. */
  public ReplicaChannels(Map<Integer, ManagedChannel> open) {
    channels =
        new PerHost<>(Map.copyOf(open), (host, channel) -> channel, ManagedChannel::shutdownNow);
  }

  /**
   * Creates the thread for channels. The frontend's loop shares it, so that commands and their
   * answers need no handover.
   */
  public static EventLoopGroup newThread() {
    return new MultiThreadIoEventLoopGroup(
        1,
        new DefaultThreadFactory("frontend-loop"),
        Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
  }

  /** Returns a view of the channels by host id, which {@link #retryBroken} may change. */
  public SortedMap<Integer, ManagedChannel> byHost() {
    return channels.byHost();
  }

  /**
   * Connects again to hosts that have moved or could not be reached. Call it some times a second.
   * gRPC's own pauses grow to two minutes, but a host should be used as soon as it is back.
   */
  public void retryBroken() {
    channels.update();
    for (ManagedChannel channel : byHost().values()) {
      if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
        channel.resetConnectBackoff();
      }
    }
  }

  @Override
  public void close() {
    channels.close();
  }

  private static ManagedChannel open(
      EventLoopGroup thread,
      InetSocketAddress address,
      ChannelCredentials credentials,
      String name) {
    return NettyChannelBuilder.forTarget(
            HostNameResolver.target(address.getHostString() + ":" + address.getPort()), credentials)
        .overrideAuthority(name)
        .eventLoopGroup(thread)
        .channelType(Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class)
        // A fixed window turns off the pings with which gRPC measures the bandwidth.
        .flowControlWindow(WINDOW_BYTES)
        .directExecutor()
        .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MS)
        .keepAliveTime(10, TimeUnit.SECONDS)
        .keepAliveTimeout(1, TimeUnit.SECONDS)
        .maxInboundMessageSize(MESSAGE_BYTES_MAX)
        .disableRetry()
        .build();
  }
}
