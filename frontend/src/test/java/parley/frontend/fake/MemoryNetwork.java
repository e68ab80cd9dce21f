package parley.frontend.fake;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.nimbusds.oauth2.sdk.http.HTTPRequestSender;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import parley.common.config.Settings;
import parley.common.host.KeyMode;
import parley.frontend.app.Environment;
import parley.frontend.app.Frontend;
import parley.frontend.app.HostFiles;
import parley.frontend.app.Tls;
import parley.frontend.call.Connections;
import parley.frontend.preview.PageSource;
import parley.frontend.push.MemoryPushTransport;
import parley.frontend.replicas.OwnHost;
import parley.frontend.replicas.ReplicaChannels;

/** gRPC's in-process transport and Netty's embedded channels, driven by the {@link Simulation}. */
public final class MemoryNetwork implements TestNetwork {
  /** All clients seem to come from this machine. */
  static final InetSocketAddress CLIENT = new InetSocketAddress("127.0.0.1", 50_000);

  private static final int FIRST_WEB_PORT = 8_055;

  private record Endpoints(
      String name, Server grpc, Server forHosts, MemoryHttpClient http, int webPort) {}

  private final Simulation simulation = new Simulation();
  private final ManualPlatform platform = Simulation.platform();
  private final Map<InetSocketAddress, String> storeNames = new HashMap<>();
  private final Map<Frontend, Endpoints> frontends = new HashMap<>();

  /** With a host's id, this names the server at which the other frontends reach its present one. */
  private final String network = InProcessServerBuilder.generateName();

  private final List<ServerInterceptor> interceptors = new ArrayList<>();
  private final FakePushService pushService;
  private final HTTPRequestSender provider;
  private FakeMailServer mailServer = new FakeMailServer();
  private Tls tls = Tls.NONE;
  private PageSource pages =
      link -> {
        throw new IOException("this network has no sites");
      };

  public MemoryNetwork() {
    this(FakePushService.inMemory());
  }

  MemoryNetwork(FakePushService pushService) {
    this(
        pushService,
        request -> {
          throw new IOException("this network has no OpenID provider");
        });
  }

  MemoryNetwork(FakePushService pushService, HTTPRequestSender provider) {
    this.provider = provider;
    this.pushService = pushService;
  }

  void useMailServer(FakeMailServer server) {
    mailServer = server;
  }

  void intercept(ServerInterceptor interceptor) {
    interceptors.add(interceptor);
  }

  void useKeyMode(KeyMode mode) {
    tls = new Tls(tls.stores(), tls.hostName(), tls.clients(), tls.ports(), mode, tls.admits());
  }

  void usePages(PageSource source) {
    pages = source;
  }

  /** Starts a store without frontends. It closes this network when it closes. */
  public FakeStore store() {
    return new FakeStore(this);
  }

  /** Connects to the hosts of a store. */
  public ReplicaChannels channels(Map<Integer, InetSocketAddress> stores) {
    return new ReplicaChannels(
        Maps.transformValues(stores, address -> channel(storeNames.get(address)).build()));
  }

  @Override
  public long nanoTime() {
    return platform.nanoTime();
  }

  @Override
  public void await(CompletableFuture<?> future) {
    platform.await(future);
  }

  @Override
  public Store startStore(ServerServiceDefinition service) throws IOException {
    String name = InProcessServerBuilder.generateName();
    InetSocketAddress address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), storeNames.size() + 1);
    storeNames.put(address, name);
    return new Store(server(name).addService(service).build().start(), address);
  }

  @Override
  public void keepPumping(Runnable pump) {
    platform.addPump(pump);
  }

  @Override
  public Frontend startFrontend(
      int host,
      Map<Integer, InetSocketAddress> stores,
      Settings settings,
      HostFiles files,
      Frontend.Listener listener)
      throws IOException {
    Environment environment =
        new Environment(
            platform,
            channels(stores),
            otherFrontends(host, stores.keySet()),
            push -> new MemoryPushTransport(push, pushService, platform.timers()),
            () -> provider,
            mail -> mailServer,
            (rule, contact) -> pages);
    Frontend frontend =
        new Frontend(
            environment,
            host,
            stores,
            stores.keySet(),
            settings,
            files,
            FakeCluster.OPERATOR_KEY,
            tls,
            OwnHost.UNSEEN,
            listener);
    String name = InProcessServerBuilder.generateName();
    var forClients = server(name).addTransportFilter(new LocalClient());
    interceptors.forEach(forClients::intercept);
    Server grpc = frontend.grpcServer(forClients).start();
    Server forHosts =
        frontend.grpcServer(server(network + host).addTransportFilter(new LocalClient())).start();
    frontends.put(
        frontend,
        new Endpoints(name, grpc, forHosts, new MemoryHttpClient(frontend), FIRST_WEB_PORT + host));
    frontend.start();
    return frontend;
  }

  private ReplicaChannels otherFrontends(int host, Set<Integer> hosts) {
    return new ReplicaChannels(
        Maps.toMap(
            Sets.difference(hosts, Set.of(host)),
            other -> channel(network + other).intercept(new SimulatedDeadlines()).build()));
  }

  @Override
  public void stop(Frontend frontend) {
    Endpoints endpoints = frontends.remove(frontend);
    frontend.close();
    endpoints.grpc().shutdownNow();
    endpoints.forHosts().shutdownNow();
    endpoints.http().disconnect();
  }

  @Override
  public ManagedChannel connect(Frontend frontend, ClientInterceptor... interceptors) {
    return channel(frontends.get(frontend).name())
        .overrideAuthority("127.0.0.1:3055")
        .intercept(interceptors)
        .build();
  }

  @Override
  public Browser browser(Frontend frontend) {
    return new Browser(frontends.get(frontend).http(), frontends.get(frontend).webPort());
  }

  @Override
  public void close() {
    simulation.close();
  }

  private InProcessServerBuilder server(String name) {
    return InProcessServerBuilder.forName(name)
        .directExecutor()
        .scheduledExecutorService(platform.timers());
  }

  private InProcessChannelBuilder channel(String name) {
    return InProcessChannelBuilder.forName(name)
        .directExecutor()
        .scheduledExecutorService(platform.timers())
        .disableRetry()
        .intercept(new SimulatedCalls());
  }

  /** Gives a connection the attributes that a socket would have. */
  private static final class LocalClient extends ServerTransportFilter {
    @Override
    public Attributes transportReady(Attributes attributes) {
      return attributes.toBuilder()
          .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, CLIENT)
          .set(Connections.HELD, bytes -> {})
          .build();
    }
  }

  /** Cancels a call when its deadline, rounded up to seconds, has passed in simulated time. */
  private final class SimulatedDeadlines implements ClientInterceptor {
    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
        MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
      ClientCall<Q, R> call = next.newCall(method, options);
      long seconds = options.getDeadline().timeRemaining(TimeUnit.SECONDS) + 1;
      var _ =
          platform
              .timers()
              .schedule(() -> call.cancel("deadline", null), seconds, TimeUnit.SECONDS);
      return call;
    }
  }

  /**
   * Lets a blocking call run the simulation. Removes deadlines, because gRPC measures them in real
   * time; the fake store answers each such call at once.
   */
  private static final class SimulatedCalls implements ClientInterceptor {
    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
        MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
      // Only blocking stubs bring an executor.
      boolean blocks =
          options.getExecutor() != null && method.getType() == MethodDescriptor.MethodType.UNARY;
      if (!blocks) {
        return next.newCall(method, options.withDeadline(null));
      }
      return new SimpleForwardingClientCall<>(
          next.newCall(method, options.withDeadline(null).withExecutor(null))) {
        private boolean isClosed;

        @Override
        public void start(Listener<R> listener, Metadata headers) {
          super.start(
              new SimpleForwardingClientCallListener<>(listener) {
                @Override
                public void onClose(Status status, Metadata trailers) {
                  isClosed = true;
                  super.onClose(status, trailers);
                }
              },
              headers);
        }

        @Override
        public void halfClose() {
          super.halfClose();
          Simulation.stepUntil(() -> isClosed);
        }
      };
    }
  }
}
