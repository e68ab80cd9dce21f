package parley.frontend.app;

import com.google.common.net.InetAddresses;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPromise;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.unix.IntegerUnixChannelOption;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import parley.common.config.ClusterConfig;
import parley.coordinator.address.ServiceAddress;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.replicas.ConnectionReports;
import parley.frontend.replicas.ReplicaChannels;

/**
 * The frontend's side of {@code service.address}: its sockets there, and its lines for the status.
 * Thread-safe.
 */
final class ServiceSockets implements ServiceAddress.Server {
  /** Linux drops packets with a lower time to live. Clients send 64 or 128. */
  private static final ChannelOption<Integer> IP_MINTTL =
      new IntegerUnixChannelOption("IP_MINTTL", 0, 21);

  private static final int TTL_MAX = 255;
  private static final int CLOSE_MS_MAX = 150;
  private static final int RESET_MS_MAX = 700;
  private static final int HOLDER_WAIT_S = 30;

  private final String address;
  private final Optional<HttpsPorts> https;
  private final CompletableFuture<Void> held = new CompletableFuture<>();
  private final ChannelGroup listeners = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
  private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
  private final ConnectionReports reports;
  private volatile boolean holds;
  private volatile Runnable finishRequests = () -> {};
  private volatile boolean available;
  private volatile String notice = "";
  private volatile String problem = "";

  /** Takes the service address, which is empty if there is none. */
  ServiceSockets(
      String address, Optional<HttpsPorts> https, FrontendLoop loop, ReplicaChannels stores) {
    this.https = https;
    this.address = address;
    reports = new ConnectionReports(loop, stores, () -> holds, this::reset);
    if (!address.isEmpty()) {
      reports.start();
    }
  }

  /**
   * Lets a new listener bind to the address while another host holds it, and tracks its
   * connections.
   */
  void prepare(Channel listener) {
    if (address.isEmpty()) {
      return;
    }
    listener.config().setOption(EpollChannelOption.IP_FREEBIND, true);
    listener
        .pipeline()
        .addLast(
            new ChannelDuplexHandler() {
              @Override
              public void close(ChannelHandlerContext context, ChannelPromise closed) {
                if (listener.isActive() && isHttps(listener) && isHeldHere()) {
                  // The host sends its clients away, but they have nowhere to go until the address
                  // moves.
                  listener.config().setOption(IP_MINTTL, TTL_MAX);
                  listeners.remove(listener);
                  closeWhenMoved(context);
                  closed.setSuccess();
                } else {
                  context.close(closed);
                }
              }

              @Override
              public void channelActive(ChannelHandlerContext context) {
                if (isAtAddress(listener)
                    || ((InetSocketAddress) listener.localAddress())
                        .getAddress()
                        .isAnyLocalAddress()) {
                  listeners.add(listener);
                }
                context.fireChannelActive();
              }

              @Override
              public void channelRead(ChannelHandlerContext context, Object accepted) {
                // A connection inherits the option if its handshake was under way.
                Channel client = (Channel) accepted;
                client.config().setOption(IP_MINTTL, 0);
                // This assigns the connection's event loop.
                context.fireChannelRead(accepted);
                if (isAtAddress(client)) {
                  track(client);
                }
              }
            });
  }

  private void track(Channel client) {
    connections.add(client);
    long connection =
        ConnectionResets.encode(
            (InetSocketAddress) client.remoteAddress(),
            ((InetSocketAddress) client.localAddress()).getPort());
    reports.opened(connection);
    client.closeFuture().addListener(closed -> reports.closed(connection));
  }

  private void reset(List<Long> stranded) {
    for (Channel listener : listeners) {
      ConnectionResets.start(listener, InetAddresses.forString(address), stranded);
    }
  }

  private void closeWhenMoved(ChannelHandlerContext listener) {
    var _ =
        listener
            .executor()
            .schedule(
                () -> {
                  if (isHeldHere() && !available) {
                    closeWhenMoved(listener);
                  } else {
                    listener.close();
                  }
                },
                CLOSE_MS_MAX,
                TimeUnit.MILLISECONDS);
  }

  private boolean isHttps(Channel listener) {
    return https
        .filter(ports ->
            ports.https().getPort() == ((InetSocketAddress) listener.localAddress()).getPort())
        .isPresent();
  }

  /** Returns whether this machine has the address now. */
  private boolean isHeldHere() {
    return !address.isEmpty() && ClusterConfig.isOwn(InetAddresses.forString(address));
  }

  private boolean isAtAddress(Channel socket) {
    return socket.localAddress() instanceof InetSocketAddress local
        && local.getAddress().getHostAddress().equals(address);
  }

  /**
   * Ignores attempts to connect meanwhile. A refused client would report an error, because it has
   * no other address. An ignored one repeats its SYN a second later, and reaches the successor.
   */
  @Override
  public void vacate(Runnable removal) {
    holds = false;
    setMinimumTtl(TTL_MAX);
    finishRequests.run();
    connections.close().awaitUninterruptibly(CLOSE_MS_MAX);
    // gRPC has only sent GOAWAY, and would wait for its streams.
    for (Channel client : connections) {
      Optional.ofNullable(client.pipeline().firstContext()).ifPresent(ChannelHandlerContext::close);
    }
    connections.newCloseFuture().awaitUninterruptibly(RESET_MS_MAX);
    removal.run();
    setMinimumTtl(0);
  }

  /** Sets a bounded wait that {@link #vacate} runs before it ends the connections. */
  void finishRequestsBy(Runnable wait) {
    finishRequests = wait;
  }

  boolean hasConnections() {
    return !connections.isEmpty();
  }

  private void setMinimumTtl(int ttl) {
    for (Channel listener : listeners) {
      // Only its own thread knows that the socket is still open.
      listener
          .eventLoop()
          .submit(() -> listener.isOpen() && listener.config().setOption(IP_MINTTL, ttl))
          .awaitUninterruptibly(CLOSE_MS_MAX);
    }
  }

  void setAvailable(boolean available) {
    this.available = available;
  }

  @Override
  public boolean isAvailable() {
    return available;
  }

  @Override
  public void report(String notice, String problem) {
    this.notice = notice;
    this.problem = problem;
  }

  @Override
  public boolean hasCertificate() {
    return https.map(ports -> ports.httpsOpened().isDone()).orElse(true);
  }

  @Override
  public void onTaken() {
    holds = true;
  }

  @Override
  public void onHeld() {
    held.complete(null);
  }

  /** Completes when a certificate authority can reach the address, or after a bounded wait. */
  CompletableFuture<Void> reachable() {
    return address.isEmpty()
        ? CompletableFuture.completedFuture(null)
        : held.completeOnTimeout(null, HOLDER_WAIT_S, TimeUnit.SECONDS);
  }

  String notice() {
    return notice;
  }

  String problem() {
    return problem;
  }
}
