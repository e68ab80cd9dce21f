package parley.frontend.app;

import io.grpc.InsecureServerCredentials;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import parley.common.config.Settings;
import parley.frontend.https.PublicCertificate;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.replicas.CommandProducer;
import parley.frontend.web.Web;

/** Opens the ports for clients, and closes them without losing a request. */
final class Ports {
  private static final int DRAIN_LOOK_MS = 10;

  /** Calls and connections that were on the network when the ports closed arrive in this time. */
  private static final int IN_FLIGHT_MS = 250;

  /** An orderly stop waits this long for requests, which leaves time to commit what it holds. */
  private static final int REQUESTS_MS_MAX = 4_000;

  /** Limits each of the two waits before the service address moves. */
  private static final int HANDOVER_MS_MAX = 1_100;

  private final FrontendLoop loop;
  private final PublicServer server;
  private final ServiceSockets serviceSockets;
  private final Tls tls;
  private final Optional<Web> web;

  Ports(
      FrontendLoop loop,
      PublicServer server,
      ServiceSockets serviceSockets,
      Tls tls,
      Optional<Web> web) {
    this.loop = loop;
    this.server = server;
    this.serviceSockets = serviceSockets;
    this.tls = tls;
    this.web = web;
  }

  void open(InetSocketAddress listen, InetSocketAddress listenForHttp, Settings settings)
      throws IOException {
    server.admitOnly(tls.admits());
    server.listen(listen, InsecureServerCredentials.create());
    if (tls.clients().isPresent()) {
      int port = listen.getPort() == 0 ? 0 : settings.tlsPort();
      // A client of gRPC uses the certificate's name, which leads to the address of HTTPS.
      InetAddress address = tls.ports().map(HttpsPorts::https).orElse(listen).getAddress();
      server.listen(new InetSocketAddress(address, port), tls.clients().get().forGrpc());
    }
    if (web.isPresent()) {
      server.onHttpAccepted(web.get()::onAccepted);
      Optional<SslContext> shown = tls.clients().map(PublicCertificate::forHttp);
      if (settings.webPort() != 0) {
        server.listenForHttp(
            listenForHttp,
            tls.ports().isPresent() ? Optional.empty() : shown,
            web.orElseThrow()::serve);
      }
      tls.ports()
          .ifPresent(ports ->
              ports.open(loop, server, tls.clients().orElseThrow(), web.orElseThrow()::serve));
    }
    if (settings.service().hasAddress()) {
      listenAtServiceAddress(settings);
    }
  }

  /**
   * Opens a second socket for each port that is bound to the host's own address. Those of HTTPS are
   * bound to all addresses.
   */
  private void listenAtServiceAddress(Settings settings) throws IOException {
    String address = settings.service().address();
    Optional<PublicCertificate> certificate = tls.clients().filter(any -> tls.ports().isEmpty());
    server.listen(new InetSocketAddress(address, port()), InsecureServerCredentials.create());
    if (certificate.isPresent()) {
      server.listen(new InetSocketAddress(address, tlsPort()), certificate.get().forGrpc());
    }
    if (settings.webPort() != 0) {
      server.listenForHttp(
          new InetSocketAddress(address, webPort()),
          certificate.map(PublicCertificate::forHttp),
          web.orElseThrow()::serve);
    }
  }

  int port() {
    return server.ports().get(0);
  }

  int tlsPort() {
    return server.ports().get(1);
  }

  int webPort() {
    return server.httpPorts().get(0);
  }

  /**
   * Prepares an orderly move of the service address, which no connection survives. Blocks while
   * keep-alive connections end, and still accepts new ones. The move then waits only for the
   * requests under way.
   */
  void prepareHandover() {
    awaitForHandover(web.map(Web::endKeepAlive).orElse(() -> true));
    serviceSockets.finishRequestsBy(
        () -> awaitForHandover(() -> isHttpDrained() && !server.hasFiniteCalls()));
  }

  private void awaitForHandover(BooleanSupplier condition) {
    when(() -> !serviceSockets.hasConnections() || condition.getAsBoolean(), HANDOVER_MS_MAX)
        .completeOnTimeout(null, HANDOVER_MS_MAX, TimeUnit.MILLISECONDS) // the loop may hang
        .join();
  }

  private boolean isHttpDrained() {
    return web.map(Web::isDrained).orElse(true);
  }

  /** Implements {@link Frontend#drain}. */
  CompletableFuture<Void> drain(CommandProducer producer) {
    CompletableFuture<Void> closed =
        CompletableFuture.runAsync(() -> tls.ports().ifPresent(HttpsPorts::stopAccepting), loop)
            // This blocks until the ports are closed, so it leaves the loop.
            .thenRunAsync(server::stopAccepting)
            .thenRun(() -> web.ifPresent(Web::endKeepAlive))
            .thenCompose(done -> when(() -> false, IN_FLIGHT_MS));
    // gRPC does not wait for HTTP: an hw2 user cannot log in elsewhere while connected here.
    return CompletableFuture.allOf(
            closed
                .thenCompose(done -> when(() -> !server.hasFiniteCalls(), REQUESTS_MS_MAX))
                .thenRun(server::closeGrpc),
            closed.thenCompose(done -> when(this::isHttpDrained, REQUESTS_MS_MAX)))
        .thenRun(this::close)
        .thenCompose(done -> when(() -> producer.underWay() == 0, Integer.MAX_VALUE));
  }

  /** Completes on the loop when the condition holds there, or when the time is over. */
  private CompletableFuture<Void> when(BooleanSupplier condition, int withinMs) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    loop.execute(() -> {
      loop.after(withinMs, () -> done.complete(null));
      poll(condition, done);
    });
    return done;
  }

  private void poll(BooleanSupplier condition, CompletableFuture<Void> done) {
    if (condition.getAsBoolean()) {
      done.complete(null);
    } else if (!done.isDone()) {
      loop.after(DRAIN_LOOK_MS, () -> poll(condition, done));
    }
  }

  void close() {
    server.close();
  }
}
