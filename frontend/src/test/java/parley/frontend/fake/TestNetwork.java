package parley.frontend.fake;

import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import parley.common.config.Settings;
import parley.frontend.app.Frontend;
import parley.frontend.app.HostFiles;

/** Connects the stores, frontends and clients of a {@link FakeCluster}. */
public interface TestNetwork extends AutoCloseable {
  /** A timeline service that accepts calls. */
  record Store(Server server, InetSocketAddress address) {}

  long nanoTime();

  /** Blocks a task of a frontend's blocking pool until the future is done. */
  void await(CompletableFuture<?> future);

  Store startStore(ServerServiceDefinition service) throws IOException;

  /** Calls the pump again and again, until the network closes. */
  void keepPumping(Runnable pump);

  Frontend startFrontend(
      int host,
      Map<Integer, InetSocketAddress> stores,
      Settings settings,
      HostFiles files,
      Frontend.Listener listener)
      throws IOException;

  void stop(Frontend frontend);

  /** Opens a connection of its own for a gRPC client. */
  ManagedChannel connect(Frontend frontend, ClientInterceptor... interceptors);

  Browser browser(Frontend frontend);

  @Override
  void close();
}
