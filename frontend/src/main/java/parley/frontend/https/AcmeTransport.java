package parley.frontend.https;

import com.google.common.io.Closeables;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.DefaultConnection;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.exception.AcmeProtocolException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;
import parley.frontend.trust.WebTrust;

/**
 * Carries requests to an authority. It reads times in answers by the authority's clock, because
 * this host's clock may be wrong. For one thread at a time.
 */
final class AcmeTransport extends GenericAcmeProvider {
  private static final long PAUSE_MS_MAX = TimeUnit.DAYS.toMillis(1);
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int SERVER_ERROR = 500;

  private long pauseMs;
  private Optional<Instant> time = Optional.empty();

  /** The authority has answered that it cannot serve now. The message names the HTTP status. */
  static final class Busy extends IOException {
    Busy(int status) {
      super("HTTP " + status);
    }
  }

  /**
   * Returns how long the last answer asks to wait, in milliseconds, up to a day; 0 if it does not.
   */
  long pauseMs() {
    return pauseMs;
  }

  /** Returns the authority's time at its last answer; empty if the answer has none. */
  Optional<Instant> time() {
    return time;
  }

  private void read(HttpHeaders headers) {
    time = headers.firstValue("Date").flatMap(AcmeTransport::time);
    pauseMs =
        headers
            .firstValue("Retry-After")
            .map(after -> Math.max(0, Math.min(pauseMs(after.strip()), PAUSE_MS_MAX)))
            .orElse(0L);
  }

  private long pauseMs(String after) {
    if (after.matches("\\d{1,9}")) {
      return TimeUnit.SECONDS.toMillis(Long.parseLong(after));
    }
    return time(after)
        .flatMap(end -> time.map(now -> Duration.between(now, end).toMillis()))
        .orElse(0L);
  }

  private static Optional<Instant> time(String text) {
    try {
      return Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  @Override
  public Connection connect(URI authority, NetworkSettings settings, HttpClient client) {
    return new DefaultConnection(createHttpConnector(settings, client)) {
      @Override
      protected void sendRequest(Session session, URL url, Consumer<HttpRequest.Builder> body)
          throws IOException {
        pauseMs = 0;
        super.sendRequest(session, url, body);
        closeAfter(settings.getTimeout(), lastResponse.body());
        read(lastResponse.headers());
        int status = lastResponse.statusCode();
        boolean isExplained =
            lastResponse.headers().firstValue("Content-Type").orElse("").contains("problem+json");
        if (!isExplained && (status >= SERVER_ERROR || status == TOO_MANY_REQUESTS)) {
          lastResponse.body().close();
          throw new Busy(status);
        }
      }

      @Override
      public Optional<Instant> getRetryAfter() {
        return Optional.empty(); // The library would compare it with this host's clock.
      }
    };
  }

  /** Java's time-out ends with the headers. A body that never ends would stop all renewals. */
  private static void closeAfter(Duration timeout, InputStream body) {
    CompletableFuture.delayedExecutor(timeout.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
        .execute(() -> Closeables.closeQuietly(body));
  }

  @Override
  public HttpClient createHttpClient(NetworkSettings settings) {
    try {
      return HttpClient.newBuilder()
          .connectTimeout(settings.getTimeout())
          .proxy(ProxySelector.getDefault())
          .sslContext(WebTrust.context())
          .build();
    } catch (IOException e) {
      throw new AcmeProtocolException(e.getMessage(), e);
    }
  }
}
