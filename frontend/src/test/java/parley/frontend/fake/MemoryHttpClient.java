package parley.frontend.fake;

import io.netty.channel.Channel;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import parley.frontend.app.Frontend;

/** Java's HTTP client interface over {@link MemoryConnection}s, which it keeps alive and reuses. */
final class MemoryHttpClient extends HttpClient {
  private final Frontend frontend;
  private final List<MemoryConnection> all = new ArrayList<>();
  private final Deque<Channel> idle = new ArrayDeque<>();

  MemoryHttpClient(Frontend frontend) {
    this.frontend = frontend;
  }

  Channel connect() {
    MemoryConnection connection = new MemoryConnection(frontend);
    all.add(connection);
    return connection.client();
  }

  void disconnect() {
    all.forEach(MemoryConnection::close);
  }

  void failNextWrites() {
    all.forEach(MemoryConnection::failNextWrite);
  }

  @Override
  public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> handler) {
    return Simulation.finished(sendAsync(request, handler)).join();
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> handler) {
    idle.removeIf(channel -> !channel.isOpen());
    Channel channel = idle.isEmpty() ? connect() : idle.pop();
    MemoryExchange<T> exchange =
        new MemoryExchange<>(request, handler, channel, () -> idle.push(channel));
    return exchange.start();
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, BodyHandler<T> handler, HttpResponse.PushPromiseHandler<T> pushes) {
    return sendAsync(request, handler);
  }

  @Override
  public Redirect followRedirects() {
    return Redirect.NEVER;
  }

  @Override
  public Version version() {
    return Version.HTTP_1_1;
  }

  @Override
  public SSLContext sslContext() {
    throw new AssertionError("connections in memory have no TLS");
  }

  @Override
  public SSLParameters sslParameters() {
    return new SSLParameters();
  }

  @Override
  public Optional<CookieHandler> cookieHandler() {
    return Optional.empty();
  }

  @Override
  public Optional<Duration> connectTimeout() {
    return Optional.empty();
  }

  @Override
  public Optional<ProxySelector> proxy() {
    return Optional.empty();
  }

  @Override
  public Optional<Authenticator> authenticator() {
    return Optional.empty();
  }

  @Override
  public Optional<Executor> executor() {
    return Optional.empty();
  }
}
