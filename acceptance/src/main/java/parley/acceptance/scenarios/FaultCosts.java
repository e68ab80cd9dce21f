package parley.acceptance.scenarios;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import parley.acceptance.cluster.Equipment;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.ProcessCounter;
import parley.acceptance.cluster.Progress;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.ProgressWait.StallException;
import parley.acceptance.cluster.WarmUp;
import parley.acceptance.failover.ClientFailover;
import parley.acceptance.history.HistoryCheck.Findings;
import parley.acceptance.load.Judge;
import parley.acceptance.load.Load;
import parley.acceptance.load.UserPlans;
import parley.client.ReplicaStatus;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/**
 * Measures cells one after the other, each under a load of its own whose history is judged. Cells
 * that need the same equipment share their hosts as long as all goes well. Otherwise data and logs
 * are kept. For one thread.
 */
public final class FaultCosts {
  private static final int WRITERS = 3; // At each frontend.
  private static final Duration LOOK_EVERY = Duration.ofMillis(100);
  private static final Duration COUNT_EVERY = Duration.ofMillis(500);
  private static final long POSTS_MAX = 1_000_000;
  private static final OperatingSystemMXBean MACHINE =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

  @Option(
      names = "--cells",
      split = ",",
      defaultValue = "*",
      paramLabel = "CELL",
      description =
          "Only these faults, named as in --list; STOP* means all that begin so. For kills,"
              + " million, requests and online, only these rows.")
  private List<String> chosen;

  @Option(
      names = "--repetitions",
      paramLabel = "N",
      description = "Of each fault (10; for clients-* 1). For online, the frontend kills (6).")
  private Optional<Integer> repetitions = Optional.empty();

  @Option(
      names = "--libraries",
      defaultValue = "target/acceptance",
      paramLabel = "DIR",
      description = "Where the build has put the libraries for clients-* (${DEFAULT-VALUE}).")
  private Path libraries;

  @Option(
      names = "--rate",
      defaultValue = "60",
      paramLabel = "N",
      description =
          "Posts per second and frontend during faults (${DEFAULT-VALUE}). More than the machine"
              + " has room for, and it is the queue for its processors that is measured.")
  private int rate;

  @Option(names = "--cold", description = "Do not wait minutes for the hosts' JIT compilers.")
  private boolean cold;

  @Option(names = "--keep", description = "Keep configuration, data and logs, and say where.")
  private boolean keep;

  @Option(names = "--list", description = "Name all faults, and measure none.")
  private boolean list;

  private final Progress progress = new Progress();
  private final ProgressWait progressWait =
      new ProgressWait(Duration.ofSeconds(90)).lookingEvery(LOOK_EVERY);
  private final CostTable table = new CostTable();
  private boolean good = true;

  /**
   * Measures the chosen cells that can be tried here, and prints a table.
   *
   * @param home the built Parley
   * @param baseline another build, for the cells of {@link ClientFailover}
   * @return whether every history was right
   */
  public boolean measure(Path home, Optional<Path> baseline, CommandLine command)
      throws IOException, InterruptedException {
    List<Cell> cells = Matrix.cells().stream().filter(cell -> isChosen(cell.id())).toList();
    ClientFailover clients =
        new ClientFailover(this::isChosen, repetitions.orElse(1), keep, progress);
    if ((cells.isEmpty() && clients.cells().isEmpty()) || repetitions() < 1 || rate < 1) {
      throw new CommandLine.ParameterException(
          command, "--repetitions and --rate must be positive, and --cells some of --list");
    }
    if (list) {
      cells.forEach(cell -> System.out.printf("%-40s %s%n", cell.id(), cell.name()));
      clients.cells().forEach(System.out::println);
      return true;
    }
    good &= clients.measure(home, libraries);
    if (baseline.isPresent()) {
      good &= clients.measure(baseline.get(), libraries);
    }
    Map<Equipment, List<Cell>> groups =
        cells.stream()
            .collect(
                Collectors.groupingBy(Cell::equipment, LinkedHashMap::new, Collectors.toList()));
    for (Map.Entry<Equipment, List<Cell>> group : groups.entrySet()) {
      Deque<Cell> left = new ArrayDeque<>(group.getValue());
      while (!left.isEmpty()) {
        runOnNewHosts(home, group.getKey(), left);
      }
    }
    if (!cells.isEmpty()) {
      System.out.println(table);
    }
    return good;
  }

  private int repetitions() {
    return repetitions.orElse(10);
  }

  private boolean isChosen(String id) {
    return chosen.stream()
        .anyMatch(name ->
            name.endsWith("*")
                ? id.startsWith(name.substring(0, name.length() - 1))
                : id.equals(name));
  }

  // Until one goes wrong, or the hosts hold so much that reading it takes long.
  private void runOnNewHosts(Path home, Equipment equipment, Deque<Cell> left)
      throws IOException, InterruptedException {
    progress.say("starting three hosts");
    try (LocalCluster hosts = LocalCluster.create(home, Network.ofThisProcess(), equipment)) {
      hosts.useInstallationDefaults();
      hosts.start();
      hosts.awaitServing();
      if (!cold) {
        warmUp(hosts);
      }
      boolean usable = true;
      while (usable && !left.isEmpty() && posts(hosts) < POSTS_MAX) {
        Cell cell = left.remove();
        Optional<String> obstacle = cell.fault().apply(HostRoles.EXAMPLE).obstacle(hosts);
        if (obstacle.isPresent()) {
          table.remark(cell.id(), "left out: " + obstacle.get());
        } else {
          usable = run(hosts, cell);
          good &= usable;
        }
      }
    }
  }

  /** Runs once for all trials: after each restart, it would add minutes for one JVM of nine. */
  private void warmUp(LocalCluster hosts) throws IOException, InterruptedException {
    progress.say("warming up");
    Path history = Files.createTempFile("parley-history-warm-up-", ".gz");
    long roundNanos = Duration.ofSeconds(WarmUp.ROUND_SECONDS).toNanos();
    try (Load load = startLoad(hosts, "warmup.", Set.of(1, 2, 3), history)) {
      WarmUp.run(hosts, () -> load.passUntil(System.nanoTime() + roundNanos));
    } finally {
      Files.delete(history);
    }
  }

  private Load startLoad(LocalCluster hosts, String name, Set<Integer> clientsAt, Path history)
      throws IOException, InterruptedException {
    return Load.start(
        name, hosts, UserPlans.steady(name, clientsAt, WRITERS, rate, List.of()), history);
  }

  private static long posts(LocalCluster hosts) throws InterruptedException {
    return hosts.replicas().stream().mapToLong(ReplicaStatus::posts).max().orElse(0);
  }

  private boolean run(LocalCluster hosts, Cell cell) throws IOException, InterruptedException {
    progress.say("%s: %s, %d times", cell.id(), cell.name(), repetitions());
    Path history = Files.createTempFile("parley-history-" + cell.id() + "-", ".gz");
    boolean right = false;
    try {
      right = measure(hosts, cell, history);
    } catch (IOException | StallException e) {
      progress.say("%s could not be measured: %s", cell.id(), e.getMessage());
      table.remark(cell.id(), "NOT measured to the end: " + e.getMessage());
    } finally {
      if (right) {
        Files.delete(history);
      } else {
        progress.say("the history is kept in %s", history);
      }
      if (keep || !right) {
        hosts.keep().ifPresent(kept -> progress.say("configuration, data and logs in %s", kept));
      }
    }
    return right;
  }

  private boolean measure(LocalCluster hosts, Cell cell, Path history)
      throws IOException, InterruptedException {
    Judge judge = new Judge(hosts);
    String name = cell.id() + "." + judge.index() + ".";
    List<Measurement> measured = new ArrayList<>();
    int busyPercent;
    try (ProcessCounter processCounter = new ProcessCounter(hosts, COUNT_EVERY);
        Load load = startLoad(hosts, name, cell.clientsAt(), history)) {
      MACHINE.getCpuLoad(); // Each call tells of the time since the last one.
      for (int repetition = 1; repetition <= repetitions(); repetition++) {
        Measurement cost = new Trial(hosts, load, cell, progressWait).run();
        progress.say("%d. %s: %s", repetition, cell.id(), cost);
        measured.add(cost);
        table.add(cell.id(), cost);
      }
      busyPercent = (int) Math.round(100 * MACHINE.getCpuLoad());
      progress.say("letting all users end");
      load.finish(progressWait).forEach(stall -> progress.say("%s", stall));
      processCounter.requireNoViolation();
    }
    progress.say("judging the history");
    Findings findings = judge.judge(history);
    progress.say("%s", findings);
    findings.verdict().examples().forEach(example -> progress.say("%s", example));
    boolean right = findings.verdict().isClean();
    List<String> remarks = new ArrayList<>();
    remarks.add(right ? "history right" : "HISTORY WRONG");
    remarks.add("processors %d %% busy".formatted(busyPercent));
    cell.goals().forEach(goal -> remarks.add(goal.outcome(measured)));
    table.remark(cell.id(), String.join("; ", remarks));
    return right;
  }
}
