package parley.acceptance.evaluation.million;

import java.io.IOException;
import java.nio.file.Path;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.evaluation.million.generator.Population;
import parley.common.config.ProcessKind;

/**
 * Measures what a long history costs a single host with 1,000 members and an installation's
 * options. For one thread.
 *
 * @param communities keeps the generated data between runs
 * @param slots the length of the younger log. The older one is ten times as long
 */
record AgeCosts(Path communities, Path build, long slots, Figures figures, double unitSeconds) {
  private static final int AGE_FACTOR = 10;
  private static final int TURNS = 3;

  /** Enough to build the community, and for each member to visit. */
  private static final long SLOTS_MIN = 30_000;

  /** Gives the older log as many slots as the large community has posts. */
  static long slotsFor(Population population) {
    return Math.max(SLOTS_MIN, population.posts() / AGE_FACTOR);
  }

  void starts() throws IOException, InterruptedException {
    try (LocalCluster younger = LocalCluster.create(build);
        LocalCluster older = LocalCluster.create(build)) {
      fill(younger, slots);
      fill(older, AGE_FACTOR * slots);
      for (int turn = 0; turn < TURNS; turn++) {
        double youngerSeconds = startSeconds(younger, slots);
        figures.note(
            "age: older ÷ younger", startSeconds(older, AGE_FACTOR * slots) / youngerSeconds);
      }
    }
  }

  void backups() throws IOException, InterruptedException {
    try (LocalCluster hosts = LocalCluster.create(build)) {
      fill(hosts, AGE_FACTOR * slots);
      new BackupCosts(hosts, figures, prefix(AGE_FACTOR * slots)).measure();
    }
  }

  private void fill(LocalCluster hosts, long length) throws IOException, InterruptedException {
    kept(length).copyAgedTo(hosts, length);
    hosts.useInstallationDefaults();
  }

  /**
   * Times a restart, because the other two processes would dominate a host's start. Stops the host
   * afterwards, so that its background work does not slow the other one.
   */
  private double startSeconds(LocalCluster hosts, long length)
      throws IOException, InterruptedException {
    try {
      Testbed.startAlone(hosts, figures);
      Testbed.settle(hosts, Testbed.SETTLING_UNITS_MAX * unitSeconds);
      KilledReplica killed = KilledReplica.kill(hosts, 1);
      KilledReplica.PATIENCE.await(
          "a new timeline service runs",
          () ->
              hosts
                  .process(ProcessKind.TIMELINE_SERVICE, 1)
                  .filter(process -> process.pid() != killed.process().pid())
                  .isPresent());
      long start = System.nanoTime();
      killed.awaitVote();
      double seconds = Testbed.secondsSince(start);
      figures.note(prefix(length) + "from the process's start until it votes, s", seconds);
      hosts.stop(1).orThrow();
      return seconds;
    } finally {
      kept(length).saveLogs(hosts, "logs");
    }
  }

  private KeptCommunity kept(long length) {
    return new KeptCommunity(communities.resolve("aged-" + length), build);
  }

  private static String prefix(long length) {
    return "age, %,d slots: ".formatted(length);
  }
}
