package parley.acceptance.evaluation;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.ServiceProcess;
import parley.acceptance.cluster.Table;
import parley.acceptance.evaluation.reading.Idleness;
import parley.acceptance.load.PauseMeter;
import parley.common.config.ProcessKind;

/**
 * Measures hosts with an installation's defaults right after they have all started, while their JIT
 * compilers are busy. For one thread.
 */
final class ColdStart {
  private static final int REPETITIONS = 5;
  private static final int POSTS_PER_SECOND = 60;
  private static final int SECONDS_BEFORE_KILL = 8;
  private static final int SECONDS_AFTER_KILL = 6;
  private static final int WINDOW_SECONDS = 10;
  private static final int WARMING_SECONDS = 300;
  private static final ProgressWait PATIENCE = new ProgressWait(Duration.ofSeconds(60));

  private record Failover(double pauseMs, double recoverySeconds) {}

  private ColdStart() {}

  /** Compares two builds, which take turns to start, to take posts, and to lose their primary. */
  static void compare(LocalCluster hosts, Path baseline, Report report)
      throws IOException, InterruptedException {
    ListMultimap<String, Double> before = LinkedListMultimap.create();
    ListMultimap<String, Double> now = LinkedListMultimap.create();
    try (LocalCluster others = LocalCluster.create(baseline)) {
      install(others);
      install(hosts);
      for (int repetition = 1; repetition <= REPETITIONS; repetition++) {
        startAndKill(others, "cold" + repetition + ".", before);
        startAndKill(hosts, "cold" + repetition + ".", now);
        report.say("repetition %d of %d", repetition, REPETITIONS);
      }
    }
    Table table = new Table("median (range)", "baseline", "this build", "ratio");
    for (String row : now.keySet()) {
      table.row(
          row,
          new Table.Spread(before.get(row)),
          new Table.Spread(now.get(row)),
          Table.median(now.get(row)) / Table.median(before.get(row)));
    }
    report.add("cold", table);
  }

  /** Starts the hosts once, so that they have their class archive. */
  private static void install(LocalCluster hosts) throws IOException, InterruptedException {
    hosts.useInstallationDefaults();
    hosts.start();
    hosts.awaitServing();
    new Idleness(hosts).await();
    hosts.stop();
  }

  private static void startAndKill(
      LocalCluster hosts, String name, ListMultimap<String, Double> figures)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    hosts.start();
    hosts.awaitServing();
    figures.put("all hosts start, s", secondsSince(startNanos));
    try (Posting posting = new Posting(hosts, name)) {
      List<Writers.Client> writers = posting.writers(LocalCluster.COUNT);
      PauseMeter first = Writers.steady(writers, POSTS_PER_SECOND, SECONDS_BEFORE_KILL);
      figures.put("a post before the kill, median ms", first.delayMs(0.5));
      Failover failover = killPrimary(hosts, writers);
      figures.put("the killed primary serves again, s", failover.recoverySeconds);
      figures.put("the longest wait for a post meanwhile, ms", failover.pauseMs);
    }
    figures.put("nine processes, resident MiB", residentMib(hosts));
    hosts.stop();
  }

  private static Failover killPrimary(LocalCluster hosts, List<Writers.Client> writers)
      throws IOException, InterruptedException {
    ServiceProcess primary = hosts.running(ProcessKind.TIMELINE_SERVICE, hosts.awaitPrimary());
    FutureTask<PauseMeter> load =
        new FutureTask<>(() -> Writers.steady(writers, POSTS_PER_SECOND, SECONDS_AFTER_KILL));
    new Thread(load, "writers").start();
    hosts.kill(primary);
    long killNanos = System.nanoTime();
    PATIENCE.await("the primary has ended", () -> primary.resources().isEmpty());
    hosts.awaitServing();
    double recoverySeconds = secondsSince(killNanos);
    try {
      return new Failover(load.get().delayMs(1), recoverySeconds);
    } catch (ExecutionException e) {
      throw new IOException("posting failed after the kill: " + e.getCause(), e);
    }
  }

  /**
   * Follows the rate of three writers for five minutes, and then kills the warm primary.
   *
   * @throws IOException also if a process was restarted, for example because it counted as hung
   */
  static void warming(LocalCluster hosts, Report report) throws IOException, InterruptedException {
    install(hosts);
    hosts.start();
    hosts.awaitServing();
    Set<ServiceProcess> started = Set.copyOf(hosts.processes());
    Table table =
        new Table("seconds", "posts so far", "posts/s", "longest wait, ms", "resident MiB");
    try (Posting posting = new Posting(hosts, "warming")) {
      List<Writers.Client> writers = posting.writers(LocalCluster.COUNT);
      long posts = 0;
      for (int end = WINDOW_SECONDS; end <= WARMING_SECONDS; end += WINDOW_SECONDS) {
        PauseMeter window = Writers.busy(writers, WINDOW_SECONDS);
        posts += window.count();
        table.row(
            end, posts, window.count() / window.seconds(), window.delayMs(1), residentMib(hosts));
      }
      if (!started.equals(Set.copyOf(hosts.processes()))) {
        throw new IOException(
            "a process was restarted: %s became %s".formatted(started, hosts.processes()));
      }
      report.say("after killing the warm primary: %s", killPrimary(hosts, writers));
    }
    report.add(
        "warming",
        table,
        new Plot("Three writers after all hosts have started", "seconds", "posts per second")
            .linearX()
            .line("Parley", table.column(0), table.column(2)));
  }

  private static double residentMib(LocalCluster hosts) {
    return hosts.processes().stream()
        .flatMap(process -> process.resources().stream())
        .mapToDouble(use -> use.residentKib() / 1024.0)
        .sum();
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }
}
