package parley.acceptance.scenarios;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.Fault;
import parley.acceptance.cluster.Growth;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProcessCounter;
import parley.acceptance.cluster.Progress;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.history.HistoryCheck.Findings;
import parley.acceptance.load.Judge;
import parley.acceptance.load.Load;
import parley.acceptance.load.UserPlans;
import parley.acceptance.objects.ObjectLoad;
import parley.acceptance.objects.Workload;
import parley.acceptance.online.StreamLoad;

/**
 * Injects random faults under a mixed load, and judges the history. If a victim is not back when
 * the next fault is due, it is counted, and the next fault comes all the same. For one thread.
 */
final class Campaign {
  private static final Duration COUNT_EVERY = Duration.ofMillis(500);
  private static final Duration BACKUP_TIMEOUT = Duration.ofMinutes(10);
  private static final long CALM_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final int GROWTH_LOOKS = 4;
  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofSeconds(120)).lookingEvery(Duration.ofMillis(100));

  private final LocalCluster hosts;
  private final long seed;
  private final Optional<Growth> growth;
  private final OptionalInt spared;
  private final Path historyFile;
  private final Progress progress;
  private final CostTable costs = new CostTable();
  private final List<FaultRun> runs = new ArrayList<>();
  private int faults;
  private int late;
  private int missing;

  /**
   * @param spared a host of which no process is hit, and whose growth is watched
   */
  Campaign(LocalCluster hosts, long seed, OptionalInt spared, Path historyFile, Progress progress) {
    this.hosts = hosts;
    this.seed = seed;
    this.spared = spared;
    this.growth = spared.stream().mapToObj(Growth::new).findFirst();
    this.historyFile = historyFile;
    this.progress = progress;
  }

  /** Prints the results, and returns whether all was right. */
  boolean run(Duration time) throws IOException, InterruptedException {
    Random random = new Random(seed);
    Judge judge = new Judge(hosts);
    List<String> violations = new ArrayList<>();
    BackupChains chains = new BackupChains(hosts, progress);
    chains.awaitFullBackups();
    try (ProcessCounter processCounter = new ProcessCounter(hosts, COUNT_EVERY);
        ObjectLoad objects = new ObjectLoad(hosts, seed);
        StreamLoad streams = new StreamLoad(hosts);
        Load load = Load.start("c", hosts, UserPlans.mixed("c", random), historyFile)) {
      RandomFaults plans = new RandomFaults(random, hosts.wires().isPresent(), spared);
      long start = System.nanoTime();
      load.passUntil(start + CALM_NANOS);
      for (int looks = 0; System.nanoTime() - start < time.toNanos(); ) {
        if (System.nanoTime() - start >= looks * (time.toNanos() / GROWTH_LOOKS)) {
          look();
          looks++;
        }
        undergo(load, plans.next());
        progress.say(
            "%d of %d minutes",
            Duration.ofNanos(System.nanoTime() - start).toMinutes(), time.toMinutes());
      }
      look();
      PATIENCE.await("what was hit serves", () -> runs.stream().allMatch(FaultRun::isOver));
      hosts.awaitServing();
      closeIfAllAreOver();
      violations.addAll(backUp(1 + random.nextInt(LocalCluster.COUNT)));
      progress.say("letting all users end");
      violations.addAll(objects.finish());
      progress.say("checked the histories of objects in %,d HTTP requests", objects.requests());
      violations.addAll(streams.finish(PATIENCE));
      progress.say("%s", streams.summary());
      violations.addAll(load.finish(PATIENCE));
      violations.addAll(processCounter.violations());
    }
    growth.ifPresent(watched -> {
      System.out.println(watched.table());
      violations.addAll(watched.violations());
    });
    violations.addAll(chains.restore());
    progress.say("judging the history");
    Findings findings =
        judge.judge(
            historyFile, author -> Workload.hasUser(author) || author.equals(StreamLoad.AUTHOR));
    System.out.println(costs);
    System.out.printf(
        "%d faults, of which %d found nothing to hit, and %d had not healed when the next was"
            + " due%n",
        faults, missing, late);
    violations.addAll(findings.verdict().examples());
    violations.forEach(System.out::println);
    System.out.println(findings);
    return violations.isEmpty() && findings.verdict().isClean();
  }

  /** Takes a backup while users change their objects. The command verifies it by a replay. */
  private List<String> backUp(int host) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of("backup", hosts.data(host).resolve("chaos.backup").toString()));
    command.addAll(List.of(hosts.hostOptions(host)));
    CommandRun.Result backup =
        hosts.scriptOn(host, "parley", command.toArray(String[]::new)).await(BACKUP_TIMEOUT);
    progress.say("backup of host %d: %s", host, backup.output().strip());
    return backup.status() == 0 && !backup.output().contains("are lost")
        ? List.of()
        : List.of("the backup of host %d is not consistent: %s".formatted(host, backup));
  }

  private void look() throws IOException, InterruptedException {
    if (growth.isPresent()) {
      growth.get().look(hosts);
    }
  }

  private void undergo(Load load, RandomFaults.Planned planned)
      throws IOException, InterruptedException {
    Fault.Single fault = planned.fault();
    String kind = kind(fault);
    load.goHome();
    faults++;
    if (fault.process() != null && hosts.process(fault.process(), fault.host()).isEmpty()) {
      missing++;
      progress.say("%3d. no %s: it does not run", faults, fault.name());
      load.passUntil(System.nanoTime() + planned.rest().toNanos());
      return;
    }
    boolean healsItself = planned.lasts().isZero();
    FaultRun run = new FaultRun(hosts, load, fault, Set.of(), healsItself);
    runs.add(run);
    load.passUntil(run.beganAt() + planned.lasts().toNanos());
    if (!healsItself) {
      run.heal();
    }
    long next = System.nanoTime() + planned.rest().toNanos();
    load.passUntil(next);
    if (healsItself) {
      run.heal();
    }
    late += run.isOver() ? 0 : 1;
    Measurement cost = run.cost(0, 0, run.beganAt(), next);
    costs.add(kind, cost);
    progress.say(
        "%3d. %s: %s%s; %,d posts, %,d received",
        faults, fault.name(), cost, goal(fault, cost), load.posts(), load.deliveries());
    closeIfAllAreOver();
  }

  // This is no verdict: on a machine with busy processors everybody waits.
  private static String goal(Fault.Single fault, Measurement cost) {
    return switch (fault.kind()) {
      case HANG -> "";
      case UNPLUG -> "; " + CostLimit.of("library 4").outcome(List.of(cost));
      default -> "; " + CostLimit.of("library 1").outcome(List.of(cost));
    };
  }

  // Not one by one: a host may be hit by the next before it has got over the last.
  private void closeIfAllAreOver() {
    if (runs.stream().allMatch(FaultRun::isOver)) {
      runs.forEach(FaultRun::close);
      runs.clear();
    }
  }

  /** Names a fault by the role of the host that it hits. */
  private String kind(Fault.Single fault) throws InterruptedException {
    boolean isPrimary = hosts.primary().equals(Optional.of(fault.host()));
    return fault
        .name()
        .replaceFirst("host \\d", isPrimary ? "the primary's host" : "a standby's host");
  }
}
