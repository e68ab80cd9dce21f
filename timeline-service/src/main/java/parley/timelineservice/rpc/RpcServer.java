package parley.timelineservice.rpc;

import io.grpc.Server;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import parley.common.host.StrictRequests;
import parley.proto.store.StoreGrpc;
import parley.timelineservice.pictures.PictureStore;
import parley.timelineservice.replica.Replica;
import parley.timelineservice.state.StateSource;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * The timeline service's gRPC server. Frontends use the store, other replicas use replication, and
 * monitors use health. Health says SERVING as long as calls are answered at all.
 */
public final class RpcServer implements AutoCloseable {

  private static final long PERMIT_KEEP_ALIVE_SECONDS = 5;
  private static final long SHUTDOWN_MILLIS = 1_000;

  /** Long enough for the names of all users whom a user may follow. */
  private static final int REQUEST_BYTES_MAX = 4 << 20;

  private final Server server;
  private final StoreService store;
  private final Future<?> dismissals;
  private final HealthStatusManager health = new HealthStatusManager();

  private RpcServer(
      RpcThreads threads,
      InetSocketAddress address,
      RpcSettings settings,
      Replica replica,
      Executor readers,
      ClusterClock clock,
      Access access,
      StoreService store,
      StateCopyService stateCopy) {
    this.store = store;
    ConnectionFilter filter = new ConnectionFilter(access);
    dismissals = threads.followHosts(filter::dismissFormerHosts);
    server =
        NettyServerBuilder.forAddress(address, access.server())
            .bossEventLoopGroup(threads.io())
            .workerEventLoopGroup(threads.io())
            .channelFactory(() -> threads.listening(filter))
            .flowControlWindow(RpcSettings.WINDOW_BYTES)
            .directExecutor()
            .maxInboundMessageSize(settings.maxMessageBytes())
            // If the network was cut, no packet ever tells that a peer has given up. So ask it.
            .keepAliveTime(settings.keepAliveMillis(), TimeUnit.MILLISECONDS)
            .keepAliveTimeout(settings.keepAliveMillis(), TimeUnit.MILLISECONDS)
            .permitKeepAliveTime(PERMIT_KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
            .permitKeepAliveWithoutCalls(true)
            .intercept(new Forwarded())
            .addService(StrictRequests.of(store, REQUEST_BYTES_MAX))
            .addService(
                StrictRequests.of(
                    new ReplicationService(replica, readers, clock), settings.maxMessageBytes()))
            .addService(StrictRequests.of(new HandoverService(), REQUEST_BYTES_MAX))
            .addService(StrictRequests.of(stateCopy, REQUEST_BYTES_MAX))
            .addService(StrictRequests.of(health.getHealthService(), REQUEST_BYTES_MAX))
            .build();
  }

  /**
   * Begins to serve.
   *
   * @param address where to listen; port 0 for any free one
   * @param exports begins a copy of the state for a newcomer; may block on the disk
   * @param pictures the files of this host
   * @param readers runs what may block on the disk: few threads, a bounded queue that rejects
   * @param access decides which callers are served
   * @throws IOException one line for people, if the server cannot listen on the address
   */
  public static RpcServer start(
      RpcThreads threads,
      InetSocketAddress address,
      RpcSettings settings,
      Replica replica,
      TimelineReads reads,
      Supplier<StateSource> exports,
      PictureStore pictures,
      Executor readers,
      ClusterClock clock,
      Access access)
      throws IOException {
    StoreService store =
        new StoreService(threads, settings, replica, reads, pictures, readers, clock, access);
    RpcServer rpc =
        new RpcServer(
            threads,
            address,
            settings,
            replica,
            readers,
            clock,
            access,
            store,
            new StateCopyService(replica, exports));
    try {
      rpc.server.start();
    } catch (IOException e) {
      rpc.close();
      throw new IOException(whyNot(address, e), e);
    }
    rpc.health.setStatus(StoreGrpc.SERVICE_NAME, ServingStatus.SERVING);
    return rpc;
  }

  private static String whyNot(InetSocketAddress address, IOException failure) {
    Throwable cause = failure;
    while (cause.getCause() != null && !(cause instanceof BindException)) {
      cause = cause.getCause();
    }
    return "Cannot listen on %s:%d (%s): is another process using it, or is it not this host's?"
        .formatted(address.getHostString(), address.getPort(), cause.getMessage());
  }

  /** Returns the port that the server listens on. */
  public int port() {
    return server.getPort();
  }

  /** Ends all calls and stops listening. Waits for that, but at most one second. */
  @Override
  public void close() {
    dismissals.cancel(false);
    health.enterTerminalState();
    server.shutdownNow();
    try {
      server.awaitTermination(SHUTDOWN_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    store.close();
  }
}
