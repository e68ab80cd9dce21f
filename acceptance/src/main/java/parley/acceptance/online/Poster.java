package parley.acceptance.online;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Posts over plain HTTP, with the web UI's timeout, hedging, failover and idempotency keys. It
 * stands for many tabs, so its hedges have no budget. Thread-safe.
 */
public final class Poster {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Executor THREADS =
      Executors.newCachedThreadPool(new ThreadFactoryBuilder().setDaemon(true).build());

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
        hedge(host, key, text);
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

  /** Sends a post to a host, and also to another one if the first is late. */
  private void hedge(int host, String key, String text) throws IOException {
    CompletionService<Void> attempts = new ExecutorCompletionService<>(THREADS);
    var _ = attempts.submit(() -> send(host, key, text));
    try {
      Future<Void> first = attempts.poll(HostOrder.LATE_MS, TimeUnit.MILLISECONDS);
      if (first != null) {
        first.get();
      } else if (frontends.shareAddress()) {
        attempts.take().get();
      } else {
        THREADS.execute(() -> leaveIfSilent(host));
        var unusedHedge = attempts.submit(() -> send(order.others(host).getFirst(), key, text));
        try {
          attempts.take().get();
        } catch (ExecutionException oneHasFailed) {
          attempts.take().get();
        }
      }
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the post was interrupted");
    }
  }

  private void leaveIfSilent(int host) {
    try {
      open(host, "/livez", HostOrder.LATE_MS).getInputStream().close();
    } catch (IOException silent) {
      order.leave(host);
    }
  }

  private HttpURLConnection open(int host, String path, int timeoutMs) throws IOException {
    URI uri = URI.create("http://" + frontends.web(frontends.reach(host)) + path);
    HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
    request.setConnectTimeout(timeoutMs);
    request.setReadTimeout(timeoutMs);
    return request;
  }

  private Void send(int host, String key, String text) throws IOException {
    HttpURLConnection request =
        open(host, "/v1/users/" + author.name() + "/posts", HostOrder.ANSWER_S * 1_000);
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
    return null;
  }
}
