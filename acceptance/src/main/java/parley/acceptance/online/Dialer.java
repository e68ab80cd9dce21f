package parley.acceptance.online;

import com.google.common.net.InetAddresses;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import parley.acceptance.cluster.Wires;
import parley.client.ServerAddress;

/** Opens the connections of a crowd, all on one event loop. */
final class Dialer implements AutoCloseable {
  private static final int FIRST_LOOPBACK_ADDRESS = 0x7f_ff_00_01;

  private final EventLoopGroup thread =
      new MultiThreadIoEventLoopGroup(
          1, Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
  private final Frontends frontends;
  private final Optional<Https> https;

  Dialer(Frontends frontends, Optional<Https> https) {
    this.frontends = frontends;
    this.https = https;
  }

  EventLoop loop() {
    return thread.next();
  }

  Frontends frontends() {
    return frontends;
  }

  /** Returns the origin of a page that this host has served. */
  String origin(int host) {
    return (https.isPresent() ? "https://" : "http://") + address(host);
  }

  private ServerAddress address(int host) {
    ServerAddress web = frontends.web(host);
    return https.isPresent() ? new ServerAddress(web.host(), Https.PORT) : web;
  }

  /**
   * Connects to a host. Each client has an address of its own, if there are any. Call on the loop.
   */
  Connection connect(int client, int host, Connection.Listener listener) {
    ServerAddress address = address(host);
    Channel channel = Epoll.isAvailable() ? new EpollSocketChannel() : new NioSocketChannel();
    channel.config().setConnectTimeoutMillis(0);
    https.ifPresent(tls -> channel.pipeline().addLast(tls.handler(channel, client, host)));
    Connection connection =
        https.isPresent()
            ? new Http2Connection(channel, address, listener)
            : new Http1Connection(channel, address, listener);
    channel.pipeline().addLast(connection);
    InetAddress remote = InetAddresses.forString(address.host());
    InetSocketAddress local =
        remote.isLoopbackAddress()
            ? new InetSocketAddress(InetAddresses.fromInteger(FIRST_LOOPBACK_ADDRESS + client), 0)
            : frontends.hasCrowdAddresses()
                ? new InetSocketAddress(Wires.crowdAddress(client), 0)
                : null;
    loop().register(channel);
    // Later, so that the caller has the connection before its listener hears of it.
    loop().execute(() -> connection.connect(new InetSocketAddress(remote, address.port()), local));
    return connection;
  }

  @Override
  public void close() {
    thread.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
  }
}
