package parley.acceptance.evaluation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Table;
import parley.acceptance.cluster.WarmUp;
import parley.acceptance.evaluation.reading.Idleness;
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

  private record Build(LocalCluster hosts, Posting posting) implements AutoCloseable {
    static Build start(LocalCluster hosts) throws IOException, InterruptedException {
      hosts.useInstallationDefaults();
      hosts.start();
      hosts.awaitServing();
      new Idleness(hosts).await();
      return new Build(hosts, new Posting(hosts, "writes"));
    }

    @Override
    public void close() {
      posting.close();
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

  private Table measure() throws IOException, InterruptedException {
    try (Etcd etcd = Etcd.start(own.hosts)) {
      for (int clients : CLIENTS) {
        int users = clients + LocalCluster.COUNT;
        List<Writers.Client> puts =
            IntStream.range(0, users)
                .<Writers.Client>mapToObj(i -> () -> etcd.put(i, "writes" + i, Posting.TEXT))
                .toList();
        row(
            "%,d clients, writes/s".formatted(clients),
            TURNS,
            build -> rate(build.posting.writers(users), clients),
            rate(puts, clients));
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

  /** Shifts the clients by one host each turn, so that it does not matter which host leads. */
  private Measurement rate(List<Writers.Client> all, int clients) {
    return turn -> {
      int first = turn % LocalCluster.COUNT;
      PauseMeter writes = Writers.busy(all.subList(first, first + clients), turnSeconds);
      return writes.count() / writes.seconds();
    };
  }

  private static Measurement burst(Build build) {
    return turn -> Writes.post(build.posting.outboxes(Writes.AUTHORS), Writes.SMALLEST);
  }

  private void row(String label, int turns, Workload workload, Measurement etcd)
      throws IOException, InterruptedException {
    Measurement ofBaseline = baseline.isPresent() ? warm(baseline.get(), workload) : NONE;
    Measurement ofOwn = warm(own, workload);
    takeAtEachHost(etcd);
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

  private static void takeAtEachHost(Measurement load) throws IOException, InterruptedException {
    for (int turn = 0; turn < LocalCluster.COUNT; turn++) {
      load.take(turn);
    }
  }
}
