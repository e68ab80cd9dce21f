package parley.frontend.replicas;

import com.google.common.collect.Maps;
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
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import parley.common.HostNameResolver;

/**
 * Keeps one channel to each timeline service, or to each other frontend. Its settings make gRPC
 * notice a broken network, and try again.
 */
public final class ReplicaChannels implements AutoCloseable {
  private static final int CONNECT_TIMEOUT_MS = 1_000;
  private static final int MESSAGE_BYTES_MAX = 16 << 20;
  private static final int WINDOW_BYTES = 4 << 20;

  private final SortedMap<Integer, ManagedChannel> channels = new TreeMap<>();

  /**
   * @param thread from {@link #newThread}
   * @param addresses by host id; host names are resolved again at each connection attempt
   * @param credentials this host's certificate, and the authority that it trusts
   * @param name the name in the certificates of all hosts
   */
  public ReplicaChannels(
      EventLoopGroup thread,
      Map<Integer, InetSocketAddress> addresses,
      ChannelCredentials credentials,
      String name) {
    this(Maps.transformValues(addresses, address -> open(thread, address, credentials, name)));
  }

  /** Takes over channels that are open, by host id. */
  public ReplicaChannels(Map<Integer, ManagedChannel> open) {
    channels.putAll(open);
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

  /** Returns the channels by host id. */
  public SortedMap<Integer, ManagedChannel> byHost() {
    return Collections.unmodifiableSortedMap(channels);
  }

  /**
   * Connects again to hosts that could not be reached. Call it some times a second. gRPC's own
   * pauses grow to two minutes, but a host should be used as soon as it is back.
   */
  public void retryBroken() {
    for (ManagedChannel channel : channels.values()) {
      if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
        channel.resetConnectBackoff();
      }
    }
  }

  @Override
  public void close() {
    channels.values().forEach(ManagedChannel::shutdownNow);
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
