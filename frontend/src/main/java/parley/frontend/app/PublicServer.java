package parley.frontend.app;

import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Listens on the public ports for gRPC and HTTP. */
final class PublicServer implements AutoCloseable {
  /** After this time and {@link #answerNanos}, gRPC notices a client with a pulled cable. */
  private static final int KEEP_ALIVE_S = 10;

  /** A client that connects and sends nothing is disconnected after this time. */
  private static final int HANDSHAKE_S = 10;

  /**
   * A client may send this much before the frontend reads it. Each connection may cost this memory.
   */
  private static final int WINDOW_BYTES = 64 << 10;

  /** Empties the kernel's queue in a few rounds, so that a crowd does not overflow it. */
  private static final int ACCEPTS_PER_ROUND = 1_024;

  private static final boolean EPOLL = Epoll.isAvailable();

  /**
   * These threads serve clients only. Links to timeline services have others, so clients cannot
   * stop them.
   */
  private final EventLoopGroup threads;

  private final long answerNanos;
  private final ClientMemory clients;

  private final List<Server> servers = new ArrayList<>();
  private final GrpcServices services;
  private final Consumer<Channel> onListener;
  private final List<Channel> httpSockets = new ArrayList<>();
  private final FiniteCalls finiteCalls = new FiniteCalls();
  private volatile BiPredicate<InetAddress, InetSocketAddress> admits = (client, port) -> true;
  private volatile Consumer<Channel> onHttpAccepted = client -> {};

  PublicServer(int answerMs, ClientMemory clients, GrpcServices services) {
    this(answerMs, clients, services, listener -> {});
  }

  /**
   * @param answerMs how long a client may take to answer a ping
   * @param onListener takes each listening socket before it is bound
   */
  PublicServer(
      int answerMs, ClientMemory clients, GrpcServices services, Consumer<Channel> onListener) {
    this.onListener = onListener;
    // The odd nanosecond lets ClientEventLoop tell this timeout from other timers.
    answerNanos = TimeUnit.MILLISECONDS.toNanos(answerMs) + 1;
    threads = newThreads(answerNanos);
    this.clients = clients;
    this.services = services;
  }

  private static EventLoopGroup newThreads(long timeoutNanos) {
    return new MultiThreadIoEventLoopGroup(
        Runtime.getRuntime().availableProcessors(),
        new DefaultThreadFactory("client-io", true),
        EPOLL ? EpollIoHandler.newFactory() : NioIoHandler.newFactory()) {
      @Override
      protected IoEventLoop newChild(Executor executor, IoHandlerFactory io, Object... unused) {
        return new ClientEventLoop(this, executor, io, timeoutNanos);
      }
    };
  }

  /**
   * Listens for gRPC.
   *
   * @param credentials plaintext, or the certificate for clients
   * @throws IOException if the address cannot be used
   */
  void listen(InetSocketAddress address, ServerCredentials credentials) throws IOException {
    NettyServerBuilder transport =
        NettyServerBuilder.forAddress(address, credentials)
            .bossEventLoopGroup(threads)
            .workerEventLoopGroup(threads)
            .channelFactory(() -> listening(clients))
            .addStreamTracerFactory(clients.tracers())
            .addStreamTracerFactory(finiteCalls)
            .addTransportFilter(clients.filter())
            .flowControlWindow(WINDOW_BYTES)
            .handshakeTimeout(HANDSHAKE_S, TimeUnit.SECONDS)
            .keepAliveTime(KEEP_ALIVE_S, TimeUnit.SECONDS)
            .keepAliveTimeout(answerNanos, TimeUnit.NANOSECONDS)
            // gRPC times pings when it reads them, so after a late read the next one looks early.
            // Three of those would end a quiet stream, even if they were days apart.
            .permitKeepAliveTime(0, TimeUnit.SECONDS)
            .permitKeepAliveWithoutCalls(true);
    Server server = services.build(transport);
    servers.add(server);
    try {
      server.start();
    } catch (IOException e) {
      throw taken(address, e.getCause() == null ? e : e.getCause());
    }
  }

  /**
   * Closes each new connection that fails a test, before anything is read from it.
   *
   * @param test takes the client's address, and the one to which it has connected; must not block
   */
  void admitOnly(BiPredicate<InetAddress, InetSocketAddress> test) {
    admits = test;
  }

  /** Reports each connection of the HTTP ports that open from now on, when it is accepted. */
  void onHttpAccepted(Consumer<Channel> listener) {
    onHttpAccepted = listener;
  }

  /**
   * Listens for HTTP. The threads and the limits for memory are those of gRPC.
   *
   * @param tls the certificate for clients; empty for plaintext
   * @param serve takes a new connection, and the function that counts its memory
   * @throws IOException if the address cannot be used
   */
  void listenForHttp(
      InetSocketAddress address, Optional<SslContext> tls, BiConsumer<Channel, LongConsumer> serve)
      throws IOException {
    ChannelFuture bound = http(tls, serve).bind(address).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw taken(address, bound.cause());
    }
    httpSockets.add(bound.channel());
  }

  /** Returns what {@link #listenForHttp} binds to an address, for callers that do so later. */
  ServerBootstrap http(Optional<SslContext> tls, BiConsumer<Channel, LongConsumer> serve) {
    return new ServerBootstrap()
        .group(threads)
        .channelFactory(this::listeningForHttp)
        .option(
            ChannelOption.RECVBUF_ALLOCATOR,
            new ServerChannelRecvByteBufAllocator().maxMessagesPerRead(ACCEPTS_PER_ROUND))
        // Without keep-alive, a client that is cut off while it sends posts would stay for ever.
        .childOption(ChannelOption.SO_KEEPALIVE, true)
        .childHandler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel client) {
                tls.ifPresent(own -> client.pipeline().addLast(own.newHandler(client.alloc())));
                serve.accept(client, client.pipeline().get(ClientConnection.class)::hold);
              }
            });
  }

  private static IOException taken(InetSocketAddress address, Throwable why) {
    return new IOException(
        "%s:%d (%s)".formatted(address.getHostString(), address.getPort(), why.getMessage()), why);
  }

  private ServerChannel listeningForHttp() {
    Consumer<Channel> onAccepted = onHttpAccepted;
    return listening(
        clients,
        new ChannelInboundHandlerAdapter() {
          @Override
          public void channelRead(ChannelHandlerContext listening, Object client) {
            onAccepted.accept((Channel) client);
            listening.fireChannelRead(client);
          }
        });
  }

  private ServerChannel listening(ChannelHandler... handlers) {
    ServerChannel socket = EPOLL ? new EpollServerSocketChannel() : new NioServerSocketChannel();
    socket.pipeline().addLast(handlers);
    onListener.accept(socket);
    socket.pipeline().addFirst(new AddressFilter());
    return socket;
  }

  private final class AddressFilter extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext listening, Object accepted) {
      SocketChannel client = (SocketChannel) accepted;
      InetSocketAddress from = client.remoteAddress();
      InetSocketAddress to = client.localAddress();
      if (from != null && to != null && admits.test(from.getAddress(), to)) {
        listening.fireChannelRead(client);
      } else {
        // The channel has no event loop yet, which an ordinary close needs.
        client.unsafe().closeForcibly();
      }
    }
  }

  /** Returns the ports for gRPC, in the order of the calls of {@link #listen}. */
  List<Integer> ports() {
    return servers.stream().map(Server::getPort).toList();
  }

  /** Returns the ports for HTTP, in the order of the calls of {@link #listenForHttp}. */
  List<Integer> httpPorts() {
    return httpSockets.stream()
        .map(socket -> ((InetSocketAddress) socket.localAddress()).getPort())
        .toList();
  }

  /** Closes the ports, and tells gRPC clients to start their next calls elsewhere (GOAWAY). */
  void stopAccepting() {
    httpSockets.forEach(socket -> socket.close().awaitUninterruptibly());
    servers.forEach(Server::shutdown);
  }

  /** Returns whether a gRPC call is under way that ends by itself. */
  boolean hasFiniteCalls() {
    return !finiteCalls.isEmpty();
  }

  /** Ends all gRPC connections at once. */
  void closeGrpc() {
    servers.forEach(Server::shutdownNow);
  }

  /** Ends all connections at once. */
  @Override
  public void close() {
    closeGrpc();
    threads.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
