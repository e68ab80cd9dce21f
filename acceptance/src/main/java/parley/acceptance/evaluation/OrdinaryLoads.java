package parley.acceptance.evaluation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Table;
import parley.acceptance.cluster.WarmUp;
import parley.acceptance.evaluation.reading.Idleness;
import parley.acceptance.evaluation.reading.LiveStream;
import parley.acceptance.evaluation.reading.ProcessorTime;
import parley.acceptance.load.PauseMeter;

/**
 * Compares the write path with that of etcd, and perhaps of another build, warm and with an
 * installation's defaults. They take short turns, because a shared machine's speed drifts by more
 * than they differ. The search indexes catch up before each row, and pause during a heavy one. For
 * one thread.
 */
final class OrdinaryLoads {
  private static final List<Integer> CLIENTS = List.of(1, 10, 100, 1_000);
  private static final int TURNS = 9;
  private static final int BURSTS = 5;
  private static final int RATE = 1_000;

  private static final Measurement NONE = turn -> Double.NaN;

  private interface Measurement {
    double take(int turn) throws IOException, InterruptedException;
  }

  private interface Workload {
    Measurement on(Build build) throws IOException, InterruptedException;
  }

  private record Build(LocalCluster hosts, Posting posting, HttpMembers members)
      implements AutoCloseable {
    static Build start(LocalCluster hosts, String... settings)
        throws IOException, InterruptedException {
      hosts.useInstallationDefaults();
      hosts.addSettings(settings);
      hosts.start();
      hosts.awaitServing();
      new Idleness(hosts).await();
      return new Build(hosts, new Posting(hosts, "writes"), new HttpMembers(hosts));
    }

    Map<String, ProcessHandle> processes() {
      return hosts.processes().stream()
          .collect(
              Collectors.toMap(
                  process -> process.processKind().label() + " " + process.host(),
                  process -> ProcessHandle.of(process.pid()).orElseThrow()));
    }

    @Override
    public void close() {
      posting.close();
      members.close();
    }
  }

  private final Table table =
      new Table(
          "median of the turns (range)", "baseline", "this build", "etcd", "÷ baseline", "÷ etcd");
  private final Optional<Build> baseline;
  private final Build own;
  private final Report report;
  private final double turnSeconds;
  private int deliveries;

  private OrdinaryLoads(Optional<Build> baseline, Build own, Report report, double seconds) {
    this.baseline = baseline;
    this.own = own;
    this.report = report;
    turnSeconds = seconds / TURNS;
  }

  /** Starts these hosts, and compares them with etcd. */
  static void againstEtcd(LocalCluster hosts, Report report, double seconds)
      throws IOException, InterruptedException {
    try (Build own = Build.start(hosts)) {
      Table table = new OrdinaryLoads(Optional.empty(), own, report, seconds).measure();
      List<Double> clients = CLIENTS.stream().map(Integer::doubleValue).toList();
      report.add(
          "writes",
          table,
          new Plot(
                  "Writes that are safe on two of three hosts",
                  "clients, each waiting for its last write",
                  "writes per second")
              .line("Parley", clients, table.column(2).subList(0, clients.size()))
              .line("etcd", clients, table.column(3).subList(0, clients.size())));
    }
  }

  /** Also starts as many hosts of the baseline. */
  static void againstBaseline(LocalCluster hosts, Path baseline, Report report, double seconds)
      throws IOException, InterruptedException {
    try (LocalCluster others = LocalCluster.create(baseline);
        Build other = Build.start(others);
        Build own = Build.start(hosts)) {
      OrdinaryLoads loads = new OrdinaryLoads(Optional.of(other), own, report, seconds);
      loads.row("delivery at 1,000 posts/s, ms", TURNS, loads::delivery, NONE);
      report.add("ordinary", loads.measure());
    }
  }

  /**
   * Compares how long one user's burst over hw2 takes to her followers at the other hosts. The
   * warm-up is fixed, because indexing the posts of a whole one would take ten minutes.
   */
  static void hw2Burst(LocalCluster hosts, Path baseline, Report report)
      throws IOException, InterruptedException {
    try (LocalCluster others = LocalCluster.create(baseline);
        Build other = Build.start(others);
        Build own = Build.start(hosts)) {
      Fanout burst = new Fanout(List.of(1), List.of(2, 3), 30_000, 0);
      List<Double> before = new ArrayList<>();
      List<Double> now = new ArrayList<>();
      for (int turn = 0; turn < 4 * TURNS; turn++) {
        before.add(burst.run("turn" + turn, other.hosts::frontend).seconds());
        now.add(burst.run("turn" + turn, own.hosts::frontend).seconds());
      }
      before.subList(0, 2 * TURNS).clear();
      now.subList(0, 2 * TURNS).clear();
      Table table =
          new Table("median of the turns (range)", "baseline", "this build", "÷ baseline");
      table.row(
          "30,000 posts, s",
          new Table.Spread(before),
          new Table.Spread(now),
          Table.median(now) / Table.median(before));
      report.add("burst", table);
    }
  }

  /** Starts these hosts, and compares writers over HTTP with etcd's. */
  static void overHttp(LocalCluster hosts, Report report, double seconds)
      throws IOException, InterruptedException {
    try (Build own = Build.start(hosts, HttpMembers.SETTINGS);
        Etcd etcd = Etcd.start(hosts)) {
      OrdinaryLoads loads = new OrdinaryLoads(Optional.empty(), own, report, seconds);
      List<Writers.Client> writers =
          own.members.writers(10 + LocalCluster.COUNT, LiveStream.Kind.PAGE, 0);
      // Work that one system defers to the other's turn shows in that one's rows.
      Map<String, ProcessHandle> servers = new HashMap<>(own.processes());
      servers.putAll(etcd.processes());
      Table cpu = new Table("load", "process", "CPU time for a write, µs");
      for (int clients : List.of(10, 1)) {
        CpuByProcess ofParley = new CpuByProcess(servers);
        CpuByProcess ofEtcd = new CpuByProcess(servers);
        loads.row(
            "%d clients, writes/s".formatted(clients),
            TURNS,
            build -> loads.rate(writers, clients, ofParley),
            loads.rate(puts(etcd, clients), clients, ofEtcd));
        ofParley.addTo(cpu, "Parley, %d clients".formatted(clients));
        ofEtcd.addTo(cpu, "etcd, %d clients".formatted(clients));
      }
      report.add("http", loads.table);
      report.add("http-cpu", cpu);
    }
  }

  /**
   * Compares what a post costs all hosts, with a live follower at each. Only the first compiler
   * runs, which is warm within seconds.
   */
  static void postingCosts(LocalCluster hosts, Path baseline, Report report, double seconds)
      throws IOException, InterruptedException {
    String[] settings = {HttpMembers.SETTINGS, "jvm.compiler=c1"};
    try (LocalCluster others = LocalCluster.create(baseline);
        Build other = Build.start(others, settings);
        Build own = Build.start(hosts, settings)) {
      OrdinaryLoads loads = new OrdinaryLoads(Optional.of(other), own, report, seconds);
      loads.row(
          "over HTTP, CPU ms", TURNS, build -> loads.httpCost(build, LiveStream.Kind.PAGE), NONE);
      loads.row(
          "from an app, CPU ms", TURNS, build -> loads.httpCost(build, LiveStream.Kind.APP), NONE);
      loads.row("over hw2, CPU ms", TURNS, loads::hw2Cost, NONE);
      report.add("posting", loads.table);
    }
  }

  private Measurement httpCost(Build build, LiveStream.Kind kind) {
    List<Writers.Client> writers = build.members.writers(9, kind, LocalCluster.COUNT);
    return cpuMsPerPost(build, turn -> (double) Writers.busy(writers, turnSeconds).count());
  }

  private Measurement hw2Cost(Build build) {
    return cpuMsPerPost(
        build,
        turn -> {
          Deliveries.latency("turn" + deliveries++ + ".", RATE, build.hosts::frontend, turnSeconds);
          return RATE * turnSeconds;
        });
  }

  private static Measurement cpuMsPerPost(Build build, Measurement posts) {
    return turn -> {
      ProcessorTime before = ProcessorTime.of(build.hosts);
      double count = posts.take(turn);
      return ProcessorTime.of(build.hosts).msSince(before, process -> true) / count;
    };
  }

  private static List<Writers.Client> puts(Etcd etcd, int clients) {
    return IntStream.range(0, clients + LocalCluster.COUNT)
        .<Writers.Client>mapToObj(i -> () -> etcd.put(i, "writes" + i, Posting.TEXT))
        .toList();
  }

  private Table measure() throws IOException, InterruptedException {
    try (Etcd etcd = Etcd.start(own.hosts)) {
      for (int clients : CLIENTS) {
        int users = clients + LocalCluster.COUNT;

        row(
            "%,d clients, writes/s".formatted(clients),
            TURNS,
            build -> rate(build.posting.writers(users), clients),
            rate(puts(etcd, clients), clients));
      }
      row("a burst, posts/s", BURSTS, OrdinaryLoads::burst, NONE);
    }
    return table;
  }

  private Measurement delivery(Build build) {
    return turn ->
        Deliveries.latency(
                "turn" + deliveries++ + ".", RATE, build.hosts::frontend, 3 * turnSeconds)
            .medianMs();
  }

  private Measurement rate(List<Writers.Client> all, int clients) {
    return turn -> perSecond(write(all, clients, turn));
  }

  private Measurement rate(List<Writers.Client> all, int clients, CpuByProcess cpu) {
    return turn -> perSecond(cpu.measure(turn, () -> write(all, clients, turn)));
  }

  private static double perSecond(PauseMeter writes) {
    return writes.count() / writes.seconds();
  }

  /** Shifts the clients by one host each turn, so that it does not matter which host leads. */
  private PauseMeter write(List<Writers.Client> all, int clients, int turn)
      throws IOException, InterruptedException {
    int first = turn % LocalCluster.COUNT;
    return Writers.busy(all.subList(first, first + clients), turnSeconds);
  }

  private static Measurement burst(Build build) {
    return turn -> Writes.post(build.posting.outboxes(Writes.AUTHORS), Writes.SMALLEST);
  }

  private void row(String label, int turns, Workload workload, Measurement etcd)
      throws IOException, InterruptedException {
    Measurement ofBaseline = baseline.isPresent() ? warm(baseline.get(), workload) : NONE;
    Measurement ofOwn = warm(own, workload);
    // The client of etcd needs compiling too, and the pause has made the hosts discard some code.
    WarmUp.run(own.hosts, () -> takeAtEachHost(ofBaseline, ofOwn, etcd));
    report.say("%s", label);
    List<Double> before = new ArrayList<>();
    List<Double> now = new ArrayList<>();
    List<Double> puts = new ArrayList<>();
    for (int turn = 0; turn < turns; turn++) {
      before.add(ofBaseline.take(turn));
      now.add(ofOwn.take(turn));
      puts.add(etcd.take(turn));
    }
    table.row(
        label,
        new Table.Spread(before),
        new Table.Spread(now),
        new Table.Spread(puts),
        Table.median(now) / Table.median(before),
        Table.median(now) / Table.median(puts));
  }

  private static Measurement warm(Build build, Workload workload)
      throws IOException, InterruptedException {
    Measurement load = workload.on(build);
    WarmUp.run(build.hosts, () -> takeAtEachHost(load));
    new Idleness(build.hosts).await();
    return load;
  }

  private static void takeAtEachHost(Measurement... loads)
      throws IOException, InterruptedException {
    for (int turn = 0; turn < LocalCluster.COUNT; turn++) {
      for (Measurement load : loads) {
        load.take(turn);
      }
    }
  }
}
