package parley.acceptance.objects;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ManualPlatform;
import parley.frontend.fake.Simulation;

/**
 * Three frontends of a {@link FakeCluster}, with lagging replicas, slow questions and failovers.
 */
final class SimulatedHosts implements Hosts {
  private static final Duration FAULT_TIME = Duration.ofMillis(100);

  private final ManualPlatform platform = Simulation.platform();
  private final Executor threads = platform.newBlockingPool("clients", 16, 0);
  private final FakeStore store;
  private final List<Browser> browsers;
  private final Random random;

  SimulatedHosts(FakeCluster cluster, long seed) {
    store = cluster.store();
    browsers = IntStream.rangeClosed(1, 3).mapToObj(cluster::browser).toList();
    random = new Random(seed);
  }

  /** Runs a task that may block, without faults. */
  void run(Runnable task) {
    Simulation.finished(CompletableFuture.runAsync(task, threads)).join();
  }

  /** Does the same with another fault every 100 ms. */
  void runWithFaults(Runnable task) {
    store.delayQuestions(() -> Duration.ofMillis(random.nextInt(8) == 0 ? random.nextInt(100) : 0));
    CompletableFuture<Void> done = CompletableFuture.runAsync(task, threads);
    while (!done.isDone()) {
      int fault = random.nextInt(20);
      if (fault < 14) {
        store.stopTails(1 + fault % 3);
      } else if (fault < 16) {
        store.holdCommits();
      } else if (fault == 16) {
        store.fail(random.nextInt(12));
      }
      Simulation.advance(FAULT_TIME);
      store.resumeTails();
      store.release();
      Simulation.settle();
    }
    store.delayQuestions(() -> Duration.ZERO);
    done.join();
  }

  @Override
  public HttpRequest.Builder request(int host, String path) {
    return browsers.get(host - 1).request(path);
  }

  @Override
  public HttpResponse<String> send(int host, HttpRequest request) throws IOException {
    try {
      return platform.await(
          CompletableFuture.supplyAsync(
                  () ->
                      browsers
                          .get(host - 1)
                          .client()
                          .sendAsync(request, HttpResponse.BodyHandlers.ofString()),
                  platform.timers())
              .thenCompose(response -> response));
    } catch (CompletionException e) {
      throw new IOException(e.getCause());
    }
  }

  @Override
  public void runAll(List<Runnable> clients) {
    platform.await(
        CompletableFuture.allOf(
            clients.stream()
                .map(client -> CompletableFuture.runAsync(client, threads))
                .toArray(CompletableFuture<?>[]::new)));
  }

  @Override
  public void pause(int ms) {
    CompletableFuture<Void> end = new CompletableFuture<>();
    var _ = platform.timers().schedule(() -> end.complete(null), ms, TimeUnit.MILLISECONDS);
    platform.await(end);
  }

  @Override
  public String operator(int host) {
    return FakeCluster.OPERATOR;
  }
}
