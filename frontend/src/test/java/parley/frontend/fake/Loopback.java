package parley.frontend.fake;

import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import parley.common.config.Settings;
import parley.frontend.app.Frontend;
import parley.frontend.app.HostFiles;
import parley.frontend.app.Tls;
import parley.frontend.replicas.OwnHost;

/** Real sockets, threads and timers, for the tests of {@code make system}. */
public final class Loopback implements TestNetwork {
  static {
    Awaitility.setDefaultTimeout(Duration.ofSeconds(40));
    Awaitility.setDefaultPollInterval(Duration.ofMillis(10));
  }

  private static final InetSocketAddress ANY_PORT = new InetSocketAddress("127.0.0.1", 0);

  /** Small, so that a client which takes nothing is soon full. */
  private static final int WINDOW_BYTES = 65_535;

  /** One for all: each has threads of its own. */
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private Future<?> pumping;

  private Loopback() {}

  public static FakeCluster cluster() {
    return cluster(Map.of());
  }

  /**
   * @param settings see {@link FakeCluster#settings(Map)}
   */
  public static FakeCluster cluster(Map<String, Object> settings) {
    return new FakeCluster(new Loopback(), settings);
  }

  public static FakeStore store() {
    return new FakeStore(new Loopback());
  }

  public static ManagedChannel channel(int port, ClientInterceptor... interceptors) {
    return NettyChannelBuilder.forAddress("127.0.0.1", port)
        .usePlaintext()
        .flowControlWindow(WINDOW_BYTES)
        .intercept(interceptors)
        .build();
  }

  public static Browser browser(int port) {
    return new Browser(HTTP, port);
  }

  @Override
  public Browser browser(Frontend frontend) {
    return browser(frontend.webPort());
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public void await(CompletableFuture<?> future) {
    future.join();
  }

  @Override
  public Store startStore(ServerServiceDefinition service) throws IOException {
    Server server =
        NettyServerBuilder.forAddress(ANY_PORT)
            .directExecutor()
            .addService(service)
            .build()
            .start();
    return new Store(
        server, new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getPort()));
  }

  @Override
  public void keepPumping(Runnable pump) {
    pumping = thread.scheduleWithFixedDelay(pump, 0, 5, TimeUnit.MILLISECONDS);
  }

  @Override
  public Frontend startFrontend(
      int host,
      Map<Integer, InetSocketAddress> stores,
      Settings settings,
      HostFiles files,
      Frontend.Listener listener)
      throws IOException {
    return new Frontend(
        host,
        stores,
        stores.keySet(),
        ANY_PORT,
        ANY_PORT,
        settings,
        files,
        FakeCluster.OPERATOR_KEY,
        Tls.NONE,
        OwnHost.UNSEEN,
        listener);
  }

  @Override
  public void stop(Frontend frontend) {
    frontend.close();
  }

  @Override
  public ManagedChannel connect(Frontend frontend, ClientInterceptor... interceptors) {
    return channel(frontend.port(), interceptors);
  }

  @Override
  public void close() {
    boolean pumpedToTheEnd = !pumping.isDone();
    thread.shutdownNow();
    if (!pumpedToTheEnd) {
      throw new AssertionError("status and timelines stopped before the test's end: " + pumping);
    }
  }
}
