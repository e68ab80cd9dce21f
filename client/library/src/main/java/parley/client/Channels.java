package parley.client;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.stub.MetadataUtils;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import parley.client.base.DaemonThreads;
import parley.common.HostNameResolver;

/** Opens gRPC channels with settings that detect a dead or silent server within seconds. */
public final class Channels {

  private static final int CONNECT_TIMEOUT_MS = 1_000;
  // gRPC raises any shorter time to 10 s.
  private static final long KEEP_ALIVE_S = 10;
  private static final long KEEP_ALIVE_TIMEOUT_S = 5;

  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  /** The network threads of all channels; null before the first channel. */
  private static EventLoopGroup network;

  private Channels() {}

  /**
   * Ends the network threads of all channels. Call this when the program is about to exit.
   * Otherwise the JVM waits 0.3 s for a thread that reads from the network.
   */
  public static synchronized void endAll() {
    if (network != null) {
      network.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }
  }

  private static synchronized EventLoopGroup network() {
    if (network == null) {
      ThreadFactory threads = task -> DaemonThreads.named("parley-network", task);
      network = new MultiThreadIoEventLoopGroup(2, threads, NioIoHandler.newFactory());
    }
    return network;
  }

  static ManagedChannel open(ServerAddress address, Trust trust) {
    return builder(address, trust).build();
  }

  /**
   * Opens a channel whose answers run on the given executor.
   *
   * @param trust decides which servers are accepted
   */
  public static ManagedChannel open(ServerAddress address, Trust trust, Executor executor) {
    return builder(address, trust).executor(executor).build();
  }

  /** Returns a channel that sends an authorization with each call, unless it is empty. */
  public static Channel authorized(Channel channel, String authorization) {
    if (authorization.isEmpty()) {
      return channel;
    }
    Metadata headers = new Metadata();
    headers.put(AUTHORIZATION, authorization);
    return ClientInterceptors.intercept(
        channel, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private static NettyChannelBuilder builder(ServerAddress address, Trust trust) {
    return NettyChannelBuilder.forTarget(
            HostNameResolver.target(address.toString()), trust.credentials())
        .intercept(trust.letsSecretsOut() ? List.of() : List.of(new PlaintextGuard(address)))
        .eventLoopGroup(network())
        .channelType(NioSocketChannel.class)
        // A fixed window turns off the pings with which gRPC measures the bandwidth.
        .flowControlWindow(NettyChannelBuilder.DEFAULT_FLOW_CONTROL_WINDOW)
        .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MS)
        .keepAliveTime(KEEP_ALIVE_S, TimeUnit.SECONDS)
        .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_S, TimeUnit.SECONDS)
        // gRPC must not repeat a call by itself, because a lost call may have had an effect.
        .disableRetry();
  }

  static void close(ManagedChannel channel) {
    channel.shutdownNow();
  }
}
