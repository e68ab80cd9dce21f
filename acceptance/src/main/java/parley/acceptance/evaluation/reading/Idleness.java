package parley.acceptance.evaluation.reading;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.ServiceProcess;

/** Waits until hosts have no background work that would disturb a measurement. For one thread. */
public record Idleness(LocalCluster hosts) {
  // Idle hosts use less. Merging an index takes a whole processor.
  private static final double IDLE_MS_PER_SECOND = 500;
  private static final String SEARCH_LAG = "parley_search_lag_commands ";
  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofMinutes(5)).lookingEvery(Duration.ofMillis(500));

  /** Waits until no host catches up, builds or merges an index, or makes a class archive. */
  public void await() {
    hosts.awaitLevel();
    PATIENCE.await("the search indexes are complete", () -> searchLag() == 0, this::searchLag);
    PATIENCE.await(
        "the hosts are idle",
        () ->
            onlyServicesRun()
                && msPerSecond(2, process -> true) < IDLE_MS_PER_SECOND
                && onlyServicesRun());
  }

  private long searchLag() throws IOException {
    double lag = 0;
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      URI metrics = URI.create("http://" + hosts.web(host) + "/metrics");
      try (InputStream in = metrics.toURL().openStream()) {
        lag +=
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith(SEARCH_LAG))
                .mapToDouble(line -> Double.parseDouble(line.substring(SEARCH_LAG.length())))
                .sum();
      }
    }
    return (long) lag;
  }

  private boolean onlyServicesRun() {
    return hosts.startedProcesses().size() == hosts.processes().size();
  }

  /** Measures the processor time of some processes for a while. */
  double msPerSecond(int seconds, Predicate<ServiceProcess> which) throws InterruptedException {
    ProcessorTime before = ProcessorTime.of(hosts);
    TimeUnit.SECONDS.sleep(seconds);
    ProcessorTime after = ProcessorTime.of(hosts);
    return after.msSince(before, which) / after.secondsSince(before);
  }
}
