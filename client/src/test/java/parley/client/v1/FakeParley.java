package parley.client.v1;

import static io.grpc.Metadata.ASCII_STRING_MARSHALLER;

import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.InsecureServerCredentials;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import parley.client.ServerAddress;

/**
 * Serves a {@link FakeCluster} through a real gRPC server on this machine. Tests can kill it, hang
 * it, and let it lose answers. Several of them may share one cluster. Thread-safe; one thread runs
 * all calls.
 */
public final class FakeParley implements AutoCloseable {

  private static final long END_S = 20;

  // Daemon threads, so that they never keep this JVM running. With epoll, because it closes a port
  // at once. NIO waits for the thread's next select, and a restart would find the port taken.
  private static final EventLoopGroup THREADS =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("fake-parley-io", true), EpollIoHandler.newFactory());

  private final Gate gate = new Gate();
  private final FakeParleyService service;
  private final HealthStatusManager health = new HealthStatusManager();
  private final AtomicInteger connections = new AtomicInteger();
  private final AtomicInteger connectionsEver = new AtomicInteger();

  private final String host;
  private final int port;
  private final List<Long> refusedAt = new CopyOnWriteArrayList<>();
  private volatile Status refusal = Status.OK;
  private volatile String operatorKey = "";
  private Server server;

  private final ServerCredentials credentials;

  /** Begins to serve in plaintext, at an address of its own. */
  public FakeParley(FakeCluster cluster) {
    this(cluster, ownHost(), InsecureServerCredentials.create());
  }

  /** Begins to serve at a free port. */
  public FakeParley(FakeCluster cluster, String host, ServerCredentials credentials) {
    service = new FakeParleyService(cluster, cluster.addHost(host), gate);
    this.host = host;
    this.credentials = credentials;
    serving(true);
    server = start(0);
    port = server.getPort();
  }

  /** Draws a host: else another server could get the port of a killed one, and its clients. */
  private static String ownHost() {
    int number = ThreadLocalRandom.current().nextInt(1 << 16, 1 << 24);
    return "127.%d.%d.%d".formatted(number >> 16, number >> 8 & 255, number & 255);
  }

  private Server start(int port) {
    try {
      return NettyServerBuilder.forAddress(new InetSocketAddress(host, port), credentials)
          .channelType(EpollServerSocketChannel.class)
          .bossEventLoopGroup(THREADS)
          .workerEventLoopGroup(THREADS)
          .executor(gate)
          .addService(
              ServerInterceptors.intercept(service.definition(), new Refusing(), new Identifying()))
          .addService(ServerInterceptors.intercept(health.getHealthService(), new Named()))
          .addTransportFilter(new Counting())
          .permitKeepAliveTime(1, TimeUnit.SECONDS)
          .permitKeepAliveWithoutCalls(true)
          .build()
          .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the address, also after {@link #kill}. */
  public ServerAddress address() {
    return new ServerAddress(host, port);
  }

  /** Returns the event of a client that has connected to it. */
  ConnectionEvent.Connected connected(boolean again) {
    return new ConnectionEvent.Connected(address(), Optional.of(name()), again);
  }

  /** Returns the name of its host. */
  public String name() {
    return "host-of-" + port;
  }

  /** Sets the answer of its health service. */
  public void serving(boolean serving) {
    health.setStatus("", serving ? ServingStatus.SERVING : ServingStatus.NOT_SERVING);
  }

  /** Closes all connections, and accepts no more. */
  public void kill() throws InterruptedException {
    server.shutdownNow();
    if (!server.awaitTermination(END_S, TimeUnit.SECONDS)) {
      throw new IllegalStateException("the server at " + address() + " does not end");
    }
    gate.drop();
    gate.goOn();
  }

  /** Serves again after {@link #kill}, at the same port, with the same health. */
  public void restart() {
    server = start(port);
  }

  /** Accepts connections and calls, but answers none, not even about its health. */
  public void hang() {
    gate.stop();
  }

  /** Continues after {@link #hang} with all calls that have arrived meanwhile. */
  public void resume() {
    gate.goOn();
  }

  /** Ends each new call at once with a status. {@link Status#OK} accepts calls again. */
  public void refuse(Status status) {
    refusal = status;
  }

  /** Sets the operator's key. Other frontends do not know it. */
  public void operatorKey(String key) {
    operatorKey = key;
  }

  /** Returns the times of all refused calls, by the monotonic clock, in order. */
  public List<Long> refusedAt() {
    return refusedAt;
  }

  /**
   * Does not acknowledge the next posts of StreamPosts. Ends the stream after the last of them, as
   * if the connection had broken.
   */
  public void dropAcknowledgements(int posts) {
    service.dropAcknowledgements(posts);
  }

  /** Executes the next unary calls, but answers UNAVAILABLE. */
  public void loseAnswers(int calls) {
    service.loseAnswers(calls);
  }

  /** Ends all open streams. */
  public void breakStreams(Status status) {
    service.breakStreams(status);
  }

  /** Returns the names of all called methods in order, without those of the health service. */
  public List<String> calls() {
    return service.calls();
  }

  /** Returns how many connections are open. */
  public int connections() {
    return connections.get();
  }

  /** Returns how many connections were ever opened. */
  public int connectionsEver() {
    return connectionsEver.get();
  }

  @Override
  public void close() {
    server.shutdownNow();
    gate.close();
  }

  /** Refuses calls before they reach the service. */
  private final class Refusing implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
      Status status = refusal;
      if (status.isOk()) {
        return next.startCall(call, headers);
      }
      refusedAt.add(System.nanoTime());
      call.close(status, new Metadata());
      return new ServerCall.Listener<>() {};
    }
  }

  /** Passes the caller's authorization to the service. */
  private final class Identifying implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
      String shown =
          Objects.requireNonNullElse(
              headers.get(Metadata.Key.of("authorization", ASCII_STRING_MARSHALLER)), "");
      boolean operator = !operatorKey.isEmpty() && shown.equals("Operator " + operatorKey);
      return Contexts.interceptCall(
          Context.current()
              .withValue(FakeParleyService.CALLER, operator ? FakeAccounts.OPERATOR : shown),
          call,
          headers,
          next);
    }
  }

  /** Adds the name of the host to answers about its health. */
  private final class Named implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
      return next.startCall(
          new SimpleForwardingServerCall<>(call) {
            @Override
            public void sendHeaders(Metadata answer) {
              answer.put(Metadata.Key.of("parley-host", ASCII_STRING_MARSHALLER), name());
              super.sendHeaders(answer);
            }
          },
          headers);
    }
  }

  private final class Counting extends ServerTransportFilter {
    @Override
    public Attributes transportReady(Attributes attributes) {
      connections.incrementAndGet();
      connectionsEver.incrementAndGet();
      return attributes;
    }

    @Override
    public void transportTerminated(Attributes attributes) {
      connections.decrementAndGet();
    }
  }
}
