package parley.client;

import static io.grpc.Metadata.ASCII_STRING_MARSHALLER;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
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
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import parley.client.v1.ConnectionEvent;
import parley.proto.v1.ParleyGrpc;

/**
 * Stands in front of a frontend, so that tests can kill it, hang it, and let it lose answers. It
 * passes all messages of parley.v1 on unread, and answers only questions about its health itself.
 * Tests of connections need no frontend behind it.
 *
 * <p>Thread-safe; one thread runs all calls.
 */
public final class FrontendProxy implements AutoCloseable {

  /** The header in which a frontend names its host. */
  public static final Metadata.Key<String> HOST =
      Metadata.Key.of("parley-host", ASCII_STRING_MARSHALLER);

  private static final long END_S = 20;

  // Daemon threads, so that they never keep this JVM running. With epoll, because it closes a port
  // at once. NIO waits for the thread's next select, and a restart would find the port taken.
  private static final EventLoopGroup THREADS =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("frontend-proxy-io", true), EpollIoHandler.newFactory());

  private final Gate gate = new Gate();
  private final HealthStatusManager health = new HealthStatusManager();
  private final AtomicInteger connections = new AtomicInteger();
  private final AtomicInteger connectionsEver = new AtomicInteger();
  private final AtomicInteger answers = new AtomicInteger();
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final List<Long> refusedAt = new CopyOnWriteArrayList<>();
  private final Multiset<MethodDescriptor<?, ?>> answersToLose = ConcurrentHashMultiset.create();
  private final Set<PassedCall<?, ?>> open = ConcurrentHashMap.newKeySet();

  private final String host;
  private final int port;
  private final ServerCredentials credentials;
  private Server server;
  private volatile Optional<ManagedChannel> behind = Optional.empty();
  private volatile Status refusal = Status.UNIMPLEMENTED;
  private volatile boolean dropsAcknowledgements;

  /** Begins to serve in plaintext, at an address of its own. */
  public FrontendProxy() {
    this(ownHost(), InsecureServerCredentials.create());
  }

  /** Begins to serve at a free port. */
  public FrontendProxy(String host, ServerCredentials credentials) {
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
    var parley = ServerServiceDefinition.builder(ParleyGrpc.SERVICE_NAME);
    ParleyGrpc.getServiceDescriptor().getMethods().forEach(method -> add(parley, method));
    try {
      return NettyServerBuilder.forAddress(new InetSocketAddress(host, port), credentials)
          .channelType(EpollServerSocketChannel.class)
          .bossEventLoopGroup(THREADS)
          .workerEventLoopGroup(THREADS)
          .executor(gate)
          .addService(parley.build())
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

  private <Q, A> void add(ServerServiceDefinition.Builder service, MethodDescriptor<Q, A> method) {
    service.addMethod(
        method,
        (call, headers) -> {
          Status status = refusal;
          if (status.isOk()) {
            calls.add(method.getBareMethodName());
            return new PassedCall<>(call).start(headers);
          }
          refusedAt.add(System.nanoTime());
          call.close(status, new Metadata());
          return new ServerCall.Listener<>() {};
        });
  }

  /** Passes calls to the frontend at this port of 127.0.0.1. Until then it knows no call. */
  public void passTo(int frontendPort) {
    behind =
        Optional.of(
            Grpc.newChannelBuilderForAddress(
                    "127.0.0.1", frontendPort, InsecureChannelCredentials.create())
                .executor(gate)
                .build());
    refusal = Status.OK;
  }

  /** Returns the address, also after {@link #kill}. */
  public ServerAddress address() {
    return new ServerAddress(host, port);
  }

  /** Returns the event of a client that has connected to it. */
  public ConnectionEvent.Connected connected(boolean again) {
    return new ConnectionEvent.Connected(address(), Optional.of(name()), again);
  }

  /** Returns the name of its host. */
  public String name() {
    return "host-at-" + host + "-" + port;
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
    breakCalls();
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

  /** Returns the times of all refused calls, by the monotonic clock, in order. */
  public List<Long> refusedAt() {
    return refusedAt;
  }

  /** Sets whether the answers of StreamPosts vanish, while their streams stay open. */
  public void dropAcknowledgements(boolean drops) {
    dropsAcknowledgements = drops;
  }

  /** Loses the next answers of a method. Each ends its call as a broken connection does. */
  public void loseAnswers(MethodDescriptor<?, ?> method, int count) {
    answersToLose.setCount(method, count);
  }

  /** Ends all open calls as a broken connection does. */
  public void breakCalls() {
    List<PassedCall<?, ?>> broken = List.copyOf(open);
    gate.execute(() -> broken.forEach(PassedCall::breakOff));
  }

  /** Returns the names of the methods of all passed calls, in order. */
  public List<String> calls() {
    return calls;
  }

  /** Returns how many answers it has passed to clients. */
  public int answers() {
    return answers.get();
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
    behind.ifPresent(ManagedChannel::shutdownNow);
    gate.close();
  }

  /** Joins a client's call with its copy at the frontend. Neither side waits for the other. */
  private final class PassedCall<Q, A> extends ClientCall.Listener<A> {
    private final ServerCall<Q, A> client;
    private final MethodDescriptor<Q, A> method;
    private final ClientCall<Q, A> frontend;

    PassedCall(ServerCall<Q, A> client) {
      this.client = client;
      this.method = client.getMethodDescriptor();
      this.frontend = behind.orElseThrow().newCall(method, CallOptions.DEFAULT);
    }

    ServerCall.Listener<Q> start(Metadata headers) {
      open.add(this);
      frontend.start(this, headers);
      frontend.request(Integer.MAX_VALUE);
      client.request(Integer.MAX_VALUE);
      // If the client cancels, gRPC's context cancels the copy.
      return new ServerCall.Listener<>() {
        @Override
        public void onMessage(Q request) {
          ifOpen(() -> frontend.sendMessage(request));
        }

        @Override
        public void onHalfClose() {
          ifOpen(frontend::halfClose);
        }
      };
    }

    @Override
    public void onHeaders(Metadata headers) {
      ifOpen(() -> client.sendHeaders(headers));
    }

    @Override
    public void onMessage(A answer) {
      ifOpen(() -> pass(answer));
    }

    private void pass(A answer) {
      if (answersToLose.remove(method)) {
        breakOff();
      } else if (!(dropsAcknowledgements && method.equals(ParleyGrpc.getStreamPostsMethod()))) {
        client.sendMessage(answer);
        answers.incrementAndGet();
      }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      if (open.remove(this)) {
        client.close(status, trailers);
      }
    }

    void breakOff() {
      onClose(Status.UNAVAILABLE.withDescription("the test broke the call"), new Metadata());
      frontend.cancel("the test broke the call", null);
    }

    private void ifOpen(Runnable step) {
      if (open.contains(this)) {
        step.run();
      }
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
              answer.put(HOST, name());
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
