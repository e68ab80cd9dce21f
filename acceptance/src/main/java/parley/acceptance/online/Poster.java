package parley.acceptance.online;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import parley.client.ServerAddress;

/** Posts over plain HTTP, with the web UI's timeout, failover and idempotency keys. Thread-safe. */
public final class Poster {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final Frontends frontends;
  private final Login author;
  private final HostOrder order;

  public Poster(Frontends frontends, Login author, int firstHost) {
    this.frontends = frontends;
    this.author = author;
    order = new HostOrder(firstHost, firstHost);
  }

  /**
   * Returns when a host has acknowledged the post.
   *
   * @throws IOException if no host has done so for two minutes
   */
  public void post(String text) throws IOException {
    String key = UUID.randomUUID().toString();
    Stopwatch watch = Stopwatch.createStarted();
    for (int attempt = 0; ; attempt++) {
      int host = order.current();
      try {
        send(frontends.web(frontends.reach(host)), key, text);
        return;
      } catch (IOException e) {
        if (watch.elapsed().compareTo(PATIENCE) > 0 || Thread.currentThread().isInterrupted()) {
          throw e;
        }
      }
      order.leave(host);
      Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(order.pauseMs(attempt)));
    }
  }

  private void send(ServerAddress host, String key, String text) throws IOException {
    URI uri = URI.create("http://" + host + "/v1/users/" + author.name() + "/posts");
    HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
    request.setConnectTimeout(HostOrder.ANSWER_S * 1_000);
    request.setReadTimeout(HostOrder.ANSWER_S * 1_000);
    request.setRequestProperty("Accept", "*/*");
    request.setRequestProperty("Authorization", "Bearer " + author.token());
    request.setRequestProperty("Content-Type", "application/json");
    request.setRequestProperty("Idempotency-Key", key);
    request.setDoOutput(true);
    try (OutputStream out = request.getOutputStream()) {
      out.write(("{\"text\":" + new JsonPrimitive(text) + "}").getBytes(StandardCharsets.UTF_8));
    }
    try (InputStream in = request.getInputStream()) {
      in.transferTo(OutputStream.nullOutputStream());
    }
  }
}
