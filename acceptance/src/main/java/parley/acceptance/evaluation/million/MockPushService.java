package parley.acceptance.evaluation.million;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import parley.acceptance.evaluation.million.generator.Population;

/** Accepts the push notifications of all generated members on loopback. Thread-safe. */
final class MockPushService implements AutoCloseable {
  private final Map<String, Long> newestNanosByPath = new ConcurrentHashMap<>();
  private final AtomicLong received = new AtomicLong();
  private final HttpServer server;

  MockPushService() throws IOException {
    URI origin = URI.create(Population.PUSH_SERVICE);
    server = HttpServer.create(new InetSocketAddress(origin.getHost(), origin.getPort()), 256);
    server.createContext("/", this::accept);
    server.start();
  }

  private void accept(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
      newestNanosByPath.put(exchange.getRequestURI().getPath(), System.nanoTime());
      received.incrementAndGet();
      exchange.sendResponseHeaders(HttpURLConnection.HTTP_CREATED, -1);
    }
  }

  /** Returns how long after a moment a member's newest notification came; empty if none has. */
  Optional<Double> secondsAfter(long nanos, int member) {
    return Optional.ofNullable(newestNanosByPath.get("/" + member))
        .map(at -> (at - nanos) / 1e9)
        .filter(seconds -> seconds > 0);
  }

  long received() {
    return received.get();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
