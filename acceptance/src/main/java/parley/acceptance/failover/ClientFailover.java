package parley.acceptance.failover;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import parley.acceptance.cluster.Equipment;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.ProcessCounter;
import parley.acceptance.cluster.Progress;
import parley.acceptance.cluster.Table;
import parley.acceptance.failover.Deployment.Setup;
import parley.acceptance.failover.Deployment.Trial;

/**
 * The cells {@code clients-SETUP-FAULT} of {@code make faults}. Each setup has one cluster. For one
 * thread.
 */
public final class ClientFailover {
  private static final Duration LIMIT = Duration.ofSeconds(25);

  private final List<Cell> cells;
  private final int repetitions;
  private final boolean keep;
  private final Progress progress;

  private record Cell(Setup setup, HostFault fault) {
    String id() {
      return ("clients-" + setup + "-" + fault).toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Selects cells by name.
   *
   * @param keep whether the hosts' data and logs are kept after a correct run too
   */
  public ClientFailover(
      Predicate<String> chosen, int repetitions, boolean keep, Progress progress) {
    this.cells =
        Stream.of(Setup.values())
            .flatMap(setup -> Stream.of(HostFault.values()).map(fault -> new Cell(setup, fault)))
            .filter(cell -> chosen.test(cell.id()))
            .toList();
    this.repetitions = repetitions;
    this.keep = keep;
    this.progress = progress;
  }

  /** Returns the names of the selected cells. */
  public List<String> cells() {
    return cells.stream().map(Cell::id).toList();
  }

  /**
   * Measures a build, and prints a table for each setup.
   *
   * @param libraries this build's {@code target/acceptance}
   * @return false if an acknowledged post was lost, or more than ten processes ran
   */
  public boolean measure(Path home, Path libraries) throws IOException, InterruptedException {
    boolean good = true;
    for (Setup setup : cells.stream().map(Cell::setup).distinct().toList()) {
      progress.say("clients of %s, setup %s", home, setup);
      try (LocalCluster hosts =
          LocalCluster.create(home, Network.ofThisProcess(), Equipment.PLAIN)) {
        Optional<String> obstacle =
            setup == Setup.ADDRESS
                    && !Files.readString(home.resolve("zk-conf/parley.conf"))
                        .contains("service.address")
                ? Optional.of("this build has no service.address")
                : Deployment.obstacle(hosts);
        if (obstacle.isPresent()) {
          progress.say("left out: %s", obstacle.get());
        } else {
          good &= measure(hosts, setup, libraries);
        }
      }
    }
    return good;
  }

  private boolean measure(LocalCluster hosts, Setup setup, Path libraries)
      throws IOException, InterruptedException {
    boolean good = false;
    try (Deployment deployment = new Deployment(hosts, setup, libraries)) {
      hosts.useInstallationDefaults();
      deployment.start();
      Map<Cell, List<Trial>> trials = new LinkedHashMap<>();
      for (int repetition = 0; repetition < repetitions; repetition++) {
        for (Cell cell : cells) {
          if (cell.setup() == setup) {
            trials.computeIfAbsent(cell, key -> new ArrayList<>()).add(run(deployment, cell));
          }
        }
      }
      Multiset<String> stored = deployment.storedTexts();
      System.out.println(table(trials, stored));
      ProcessCounter processes = deployment.processes();
      progress.say(
          "at most %d processes; violations: %s", processes.highest(), processes.violations());
      good =
          processes.violations().isEmpty()
              && trials.values().stream()
                  .flatMap(List::stream)
                  .flatMap(trial -> trial.clients().values().stream())
                  .allMatch(client -> client.lost(stored) == 0);
      return good;
    } finally {
      if (keep || !good) {
        hosts.keep().ifPresent(folder -> progress.say("data and logs are in %s", folder));
      }
    }
  }

  private Trial run(Deployment deployment, Cell cell) throws IOException, InterruptedException {
    Trial trial = deployment.run(cell.fault(), LIMIT);
    progress.say(
        "%s, at the host of %s, load average %.1f",
        cell.id(),
        trial.atPrimary() ? "the primary" : "a standby",
        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    trial
        .clients()
        .forEach((name, client) ->
            progress.say(
                "  %-12s %s %s",
                name, longestWait(List.of(trial), name), HashMultiset.create(client.errors())));
    return trial;
  }

  private static Table table(Map<Cell, List<Trial>> cells, Multiset<String> stored) {
    Table table =
        new Table(
            "fault",
            "client",
            "runs",
            "longest wait, s",
            "errors",
            "hung requests",
            "posts",
            "duplicates",
            "lost");
    cells.forEach((cell, trials) -> {
      for (String name : trials.get(0).clients().keySet()) {
        List<Experience> runs = trials.stream().map(trial -> trial.clients().get(name)).toList();
        table.row(
            cell.id(),
            name,
            runs.size(),
            longestWait(trials, name),
            runs.stream().mapToInt(run -> run.errors().size()).sum(),
            runs.stream().mapToInt(Experience::hung).sum(),
            runs.stream().mapToInt(Experience::posts).sum(),
            runs.stream().mapToInt(run -> run.duplicates(stored)).sum(),
            runs.stream().mapToInt(run -> run.lost(stored)).sum());
      }
    });
    return table;
  }

  private static String longestWait(List<Trial> trials, String client) {
    List<Double> seconds =
        trials.stream()
            .map(trial -> trial.clients().get(client).longestWait().toMillis() / 1e3)
            .toList();
    return Table.worst(seconds) > LIMIT.toSeconds()
            || trials.stream().anyMatch(trial -> trial.unserved().contains(client))
        ? "over " + LIMIT.toSeconds()
        : new Table.Spread(seconds).toString();
  }
}
