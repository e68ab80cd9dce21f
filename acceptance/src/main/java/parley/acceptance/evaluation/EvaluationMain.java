package parley.acceptance.evaluation;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Progress;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.evaluation.million.Million;
import parley.acceptance.evaluation.million.Online;
import parley.acceptance.evaluation.page.PageLoad;
import parley.acceptance.evaluation.reading.Reading;
import parley.acceptance.evaluation.reading.SheetTabs;
import parley.acceptance.evaluation.reading.Streams;
import parley.acceptance.scenarios.FaultCosts;
import parley.client.ReplicaStatus;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs the experiments of design/evaluation.md, each on new hosts. */
@Command(
    name = "evaluation",
    description = {
      "Measures three hosts on this machine, and writes tables and plots. Experiments are:",
      "  latency    how long posts take to followers, by rate",
      "  followers  when the last follower has the last post, by number and interval",
      "  kills      the same while a process is killed",
      "  writes     writes per second, against etcd",
      "  ordinary   writes, delivery and a burst, in turn with the baseline",
      "  burst      30,000 posts over hw2, in turn with the baseline",
      "  http       writes over HTTP, in turn with etcd",
      "  wrk        the same with wrk and a fixed warm-up, also with the baseline",
      "  posting    the CPU time of a post by interface, in turn with the baseline",
      "  cold       a start and a killed primary, in turn with the baseline",
      "  warming    the rate in the first five minutes after a start",
      "  growth     what hosts hold, by number of posts",
      "  reading    pages per second, against PostgreSQL, and at an observer",
      "  pages      the main rows of reading, at one size",
      "  streams    15,000 live streams at one frontend, which is then killed",
      "  online     how late posts reach 15,000 streams, with a kill every 30 s",
      "  opening    how fast the web UI opens on a phone's link",
      "  million    a million members, against a hundredth of them",
      "  requests   the CPU time of common requests, in turn with the baseline",
      "  costs      what a post costs, beside the least that is possible here",
      "  series     the CPU time of Upcoming and of a calendar, in home pages",
      "  clips      what uploads, conversions and viewers of videos cost",
      "  replay     a real trace, and the primary killed in the middle",
      "  faults     what every fault costs in every part: this takes hours"
    },
    footer = {"", "Example: make evaluation EXPERIMENTS=latency,kills"},
    mixinStandardHelpOptions = true)
final class EvaluationMain implements Callable<Integer> {
  private static final String OPENING = "opening";
  private static final String MILLION = "million";
  private static final String REQUESTS = "requests";
  private static final String ONLINE = "online";
  private static final String FAULTS = "faults";
  private static final int MILLION_PEOPLE = 1_000_000;
  private static final int REQUESTS_PEOPLE = 100_000;
  private static final int ONLINE_PEOPLE = 100_000;
  private static final double ONLINE_QUIET_S = 30;
  private static final int ONLINE_KILLS = 6;
  private static final long REPLAYED_BEFORE_KILL = 30_000;

  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofSeconds(60)).lookingEvery(Duration.ofMillis(50));

  @Spec private CommandLine.Model.CommandSpec spec;

  @Option(
      names = "--home",
      required = true,
      paramLabel = "DIR",
      description = "The built Parley: a folder with scripts/ and zk-conf/.")
  private Path home;

  @Option(
      names = "--to",
      defaultValue = "target/evaluation",
      paramLabel = "DIR",
      description = "Where tables and plots are written (${DEFAULT-VALUE}).")
  private Path folder;

  @Option(
      names = "--experiments",
      split = ",",
      defaultValue = "followers,kills,writes,pages",
      paramLabel = "NAME",
      description = "Which of them (${DEFAULT-VALUE}).")
  private List<String> chosen;

  @Option(
      names = "--seconds",
      defaultValue = "6",
      paramLabel = "N",
      description =
          "How long a single measurement takes, more or less (${DEFAULT-VALUE}). For online, the"
              + " time before the first kill (30).")
  private double seconds;

  @Option(
      names = "--posts",
      paramLabel = "N",
      description =
          "How far hosts grow (3,000,000; for reading 2,000,000),"
              + " or how much is posted in a row (100,000).")
  private Integer posts;

  @Option(
      names = "--people",
      paramLabel = "N",
      description =
          "How many people read (12,000, or a tenth of --posts if that is less). A frontend caches"
              + " 10,000. The members for million (1,000,000), requests and online (100,000).")
  private Integer people;

  @Option(
      names = "--baseline",
      paramLabel = "DIR",
      description =
          "Another built Parley, which reading, pages, ordinary, burst, posting, cold, million,"
              + " requests, online and the faults clients-* also measure.")
  private Path baseline;

  @Option(names = "--trace", paramLabel = "FILE", description = "What is replayed.")
  private Path trace;

  @Option(
      names = "--communities",
      defaultValue = "target/communities",
      paramLabel = "DIR",
      description = "Where million, requests and online keep their data (${DEFAULT-VALUE}).")
  private Path communities;

  @Mixin private FaultCosts faults;

  @FunctionalInterface
  private interface Experiment {
    void run(LocalCluster hosts, Report report) throws IOException, InterruptedException;
  }

  /** Exits with 0 if all was measured and right, 1 if not, 2 after wrong usage. */
  public static void main(String[] args) {
    System.exit(
        new CommandLine(new EvaluationMain())
            .setExecutionExceptionHandler((e, command, parsed) -> {
              command.getErr().println("evaluation: " + e.getMessage());
              return 1;
            })
            .execute(args));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    int largest = posts == null ? 3_000_000 : posts;
    int inARow = posts == null ? 100_000 : posts;
    Map<String, Experiment> experiments = new LinkedHashMap<>();
    experiments.put("latency", (hosts, report) -> Deliveries.latency(hosts, report, seconds));
    experiments.put("followers", (hosts, report) -> Deliveries.followers(hosts, report, seconds));
    experiments.put("kills", (hosts, report) -> Kills.run(hosts, report, seconds, cells()));
    experiments.put("http", (hosts, report) -> OrdinaryLoads.overHttp(hosts, report, seconds));
    experiments.put(
        "wrk", (hosts, report) -> WrkLoads.run(hosts, Optional.ofNullable(baseline), report));
    experiments.put(
        "posting",
        (hosts, report) ->
            OrdinaryLoads.postingCosts(hosts, baseline == null ? home : baseline, report, seconds));
    experiments.put("writes", (hosts, report) -> OrdinaryLoads.againstEtcd(hosts, report, seconds));
    experiments.put(
        "ordinary",
        (hosts, report) ->
            OrdinaryLoads.againstBaseline(
                hosts, baseline == null ? home : baseline, report, seconds));
    experiments.put(
        "burst",
        (hosts, report) ->
            OrdinaryLoads.hw2Burst(hosts, baseline == null ? home : baseline, report));
    experiments.put(
        "cold",
        (hosts, report) -> ColdStart.compare(hosts, baseline == null ? home : baseline, report));
    experiments.put("warming", ColdStart::warming);
    experiments.put("growth", (hosts, report) -> Writes.growth(hosts, report, largest));
    experiments.put("reading", this::reading);
    experiments.put(
        "pages",
        (hosts, report) ->
            report.add("pages", Reading.runBriefly(hosts, readingPlan(), report.progress())));
    experiments.put(
        "streams",
        (hosts, report) -> report.add("streams", Streams.run(hosts, 15_000, report.progress())));
    experiments.put("costs", (hosts, report) -> Costs.run(hosts, report, inARow));
    experiments.put(
        "series", (hosts, report) -> report.add("series", SeriesCosts.run(hosts, seconds)));
    experiments.put(
        "quiet-sheet", (hosts, report) -> report.add("quiet-sheet", SheetTabs.run(hosts, false)));
    experiments.put(
        "busy-sheet", (hosts, report) -> report.add("busy-sheet", SheetTabs.run(hosts, true)));
    experiments.put("clips", (hosts, report) -> Clips.run(hosts, report, seconds));
    experiments.put("replay", (hosts, report) -> replay(hosts));
    List<String> names = new ArrayList<>(experiments.keySet());
    names.add(OPENING);
    names.add(MILLION);
    names.add(REQUESTS);
    names.add(ONLINE);
    names.add(FAULTS);
    if (!names.containsAll(chosen)
        || chosen.contains("growth") && largest < Writes.SMALLEST
        || inARow < 1
        || seconds <= 0) {
      throw new CommandLine.ParameterException(
          spec.commandLine(),
          "experiments are %s, --posts is at least %,d for growth, and --seconds positive"
              .formatted(names, Writes.SMALLEST));
    }
    if (chosen.contains("reading") || chosen.contains("pages")) {
      readingPlan(); // Refuses wrong options before any experiment runs.
    }
    if (chosen.contains(MILLION)) {
      millionPlan(MILLION_PEOPLE, cells());
    }
    if (chosen.contains(ONLINE)) {
      onlinePlan();
    }
    if (chosen.contains(REQUESTS)) {
      millionPlan(REQUESTS_PEOPLE, List.of());
      if (baseline == null) {
        throw new CommandLine.ParameterException(
            spec.commandLine(), "requests compares two builds: name the other with --baseline");
      }
    }
    Report report = new Report(folder, new Progress());
    boolean good = true;
    for (String name : chosen) {
      report.say("%s", name);
      if (name.equals(OPENING)) {
        report.add(OPENING, PageLoad.run(home, Optional.ofNullable(baseline), report.progress()));
        continue;
      }
      if (name.equals(MILLION)) {
        good &= million(report);
        continue;
      }
      if (name.equals(ONLINE)) {
        good &= online(report);
        continue;
      }
      if (name.equals(REQUESTS)) {
        report.add(
            REQUESTS,
            millionPlan(REQUESTS_PEOPLE, List.of())
                .compare(home, baseline, cells(), report.progress()));
        continue;
      }
      if (name.equals(FAULTS)) {
        good &= faults.measure(home, Optional.ofNullable(baseline), spec.commandLine());
        continue;
      }
      try (LocalCluster hosts = LocalCluster.create(home)) {
        prepare(hosts, name);
        experiments.get(name).run(hosts, report);
      }
    }
    return good ? 0 : 1;
  }

  private static void prepare(LocalCluster hosts, String experiment)
      throws IOException, InterruptedException {
    if (List.of(
                "pages",
                "writes",
                "http",
                "wrk",
                "posting",
                "ordinary",
                "cold",
                "warming",
                "series")
            .contains(experiment)
        || experiment.endsWith("-sheet")) {
      return; // They start their own builds.
    }
    // The bare pipeline has only the compiler C1, like the laboratory's own settings.
    if (!experiment.equals("costs")) {
      hosts.useInstallationDefaults();
    }
    hosts.start();
    hosts.awaitServing();
    // The others warm up with their own load, or do not depend on it.
    if (List.of("latency", "followers", "costs").contains(experiment)) {
      Fanout.warmUp(hosts);
    }
  }

  private List<String> cells() {
    return spec.findOption("--cells").getValue();
  }

  private Million millionPlan(int defaultPeople, List<String> rows) {
    try {
      return new Million(communities, people == null ? defaultPeople : people, rows, seconds);
    } catch (IllegalArgumentException e) {
      throw new CommandLine.ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  /** Returns whether all rows were measured and right. Those of the baseline need not be. */
  private boolean million(Report report) throws IOException, InterruptedException {
    Million.Result result = millionPlan(MILLION_PEOPLE, cells()).run(home, report.progress());
    report.add(MILLION, result.table());
    if (baseline != null) {
      report.add(
          MILLION + "-baseline",
          millionPlan(MILLION_PEOPLE, cells()).run(baseline, report.progress()).table());
    }
    return result.isComplete();
  }

  private Online onlinePlan() {
    Optional<Integer> kills = spec.findOption("--repetitions").getValue();
    try {
      return new Online(
          communities,
          people == null ? ONLINE_PEOPLE : people,
          cells(),
          spec.commandLine().getParseResult().matchedOptionValue("--seconds", ONLINE_QUIET_S),
          kills.orElse(ONLINE_KILLS));
    } catch (IllegalArgumentException e) {
      throw new CommandLine.ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  /** Returns whether all rows were measured and right. Those of the baseline need not be. */
  private boolean online(Report report) throws IOException, InterruptedException {
    Million.Result result = onlinePlan().run(home, report.progress());
    report.add(ONLINE, result.table());
    if (baseline != null) {
      report.add(ONLINE + "-baseline", onlinePlan().run(baseline, report.progress()).table());
    }
    return result.isComplete();
  }

  private Reading.Plan readingPlan() {
    int size = posts == null ? 2_000_000 : posts;
    try {
      return new Reading.Plan(
          home.toAbsolutePath(),
          Optional.ofNullable(baseline).map(Path::toAbsolutePath),
          people == null ? Math.min(12_000, size / 10) : people,
          size,
          (int) Math.ceil(seconds));
    } catch (IllegalArgumentException e) {
      throw new CommandLine.ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  private void reading(LocalCluster hosts, Report report) throws IOException, InterruptedException {
    Reading.Result result = Reading.run(hosts, readingPlan(), report.progress());
    report.add("reading", result.pages());
    report.add("reading-observer", result.observer());
  }

  private void replay(LocalCluster hosts) throws IOException, InterruptedException {
    long before = posts(hosts);
    String parley = home.resolve("scripts/parley").toString();
    Process replay =
        new ProcessBuilder(
                parley, "replay", trace.toString(), "--keep-posts", "--server", hosts.frontends())
            .inheritIO()
            .start();
    try {
      PATIENCE.await(
          "the primary holds %,d more posts".formatted(REPLAYED_BEFORE_KILL),
          () -> !replay.isAlive() || posts(hosts) - before >= REPLAYED_BEFORE_KILL,
          // The users and follows come before the first post.
          () -> hosts.replicas().stream().mapToLong(ReplicaStatus::appliedIndex).max().orElse(0));
      if (replay.isAlive()) {
        System.err.printf("killed the primary, on host %d%n", hosts.killPrimary());
      }
      if (replay.waitFor() != 0) {
        throw new IOException("the trace was not replayed as it should");
      }
    } finally {
      replay.destroy();
    }
    hosts.awaitLevel();
  }

  private static long posts(LocalCluster hosts) throws InterruptedException {
    return hosts.replicas().stream().mapToLong(ReplicaStatus::posts).max().orElse(0);
  }
}
