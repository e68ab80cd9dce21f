package parley.acceptance.objects;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import parley.acceptance.cluster.LocalCluster;
import parley.common.config.HostFolder;
import parley.common.config.OperatorKey;

/**
 * Plays the models against real hosts in the background, one round after another. It leaves out
 * push subscriptions, which need a push service. One thread calls it.
 */
public final class ObjectLoad implements Hosts, AutoCloseable {
  /** Shorter than most partitions, so that some writes stay unanswered. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final LocalCluster cluster;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(
          new ThreadFactoryBuilder().setNameFormat("objects-%d").setDaemon(true).build());
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).executor(threads).build();
  private final List<Workload> workloads;
  private final CompletableFuture<Void> rounds;
  private volatile boolean isOver;

  /**
   * Creates the objects, and begins the rounds. Hosts on other addresses than loopback need {@code
   * web.plaintext=yes}.
   */
  public ObjectLoad(LocalCluster cluster, long seed) {
    this.cluster = cluster;
    workloads = Workload.ofAll(this, seed, Map.of());
    workloads.forEach(Workload::prepare);
    rounds = CompletableFuture.runAsync(this::playRounds, threads);
  }

  private void playRounds() {
    for (int i = 0; !isOver; i++) {
      workloads.get(i % workloads.size()).playRound();
      pause(200); // A round ends at once while its host refuses connections.
    }
  }

  /** Ends the rounds, and returns the anomalies that are no known exceptions. */
  public List<String> finish() {
    isOver = true;
    rounds.join();
    return workloads.stream().flatMap(it -> it.anomalies().stream()).toList();
  }

  /** Returns how many requests were sent. */
  public long requests() {
    return workloads.stream().mapToLong(Workload::requests).sum();
  }

  @Override
  public HttpRequest.Builder request(int host, String path) {
    return HttpRequest.newBuilder(URI.create("http://" + cluster.web(host) + path))
        .timeout(TIMEOUT);
  }

  @Override
  public HttpResponse<String> send(int host, HttpRequest request) throws IOException {
    try {
      return http.send(request, HttpResponse.BodyHandlers.ofString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the load is closed");
    }
  }

  @Override
  public void runAll(List<Runnable> clients) {
    clients.stream()
        .map(client -> CompletableFuture.runAsync(client, threads))
        .toList()
        .forEach(CompletableFuture::join);
  }

  @Override
  public void pause(int ms) {
    Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(ms));
  }

  /** Reads the key each time, because a restarted frontend has a new one. */
  @Override
  public String operator(int host) {
    try {
      return "Operator " + OperatorKey.read(HostFolder.of(cluster.data(host), host)).key();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    isOver = true;
    threads.shutdownNow();
  }
}
