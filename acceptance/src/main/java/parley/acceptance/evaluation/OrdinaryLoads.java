package parley.acceptance.evaluation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Table;
import parley.acceptance.cluster.WarmUp;
import parley.acceptance.evaluation.reading.Idleness;
import parley.acceptance.load.PauseMeter;

/**
 * Compares the write paths of two builds, warm and with an installation's defaults. They and etcd
 * take short turns, because a shared machine's speed drifts by more than they differ. The search
 * indexes catch up before each row, and pause during a heavy one. For one thread.
 */
final class OrdinaryLoads {
  private static final int TURNS = 9;
  private static final int BURSTS = 5;
  private static final int RATE = 1_000;

  private static final Measurement NONE = turn -> Double.NaN;

  private interface Measurement {
    double take(int turn) throws IOException, InterruptedException;
  }

  private final Table table =
      new Table(
          "median of the turns (range)", "baseline", "this build", "etcd", "÷ baseline", "÷ etcd");
  private final LocalCluster others;
  private final LocalCluster hosts;
  private final Report report;
  private final double turnSeconds;
  private int deliveries;

  private OrdinaryLoads(LocalCluster others, LocalCluster hosts, Report report, double seconds) {
    this.others = others;
    this.hosts = hosts;
    this.report = report;
    turnSeconds = seconds / TURNS;
  }

  /** Starts these hosts, and as many of the baseline. */
  static void run(LocalCluster hosts, Path baseline, Report report, double seconds)
      throws IOException, InterruptedException {
    try (LocalCluster others = LocalCluster.create(baseline)) {
      start(others);
      start(hosts);
      OrdinaryLoads loads = new OrdinaryLoads(others, hosts, report, seconds);
      loads.measure();
      report.add("ordinary", loads.table);
    }
  }

  private static void start(LocalCluster hosts) throws IOException, InterruptedException {
    hosts.useInstallationDefaults();
    hosts.start();
    hosts.awaitServing();
    new Idleness(hosts).await();
  }

  private void measure() throws IOException, InterruptedException {
    try (Etcd etcd = Etcd.start(hosts);
        Posting before = new Posting(others, "writes");
        Posting now = new Posting(hosts, "writes")) {
      row("delivery at 1,000 posts/s, ms", TURNS, delivery(others), delivery(hosts), NONE);
      for (int clients : Writes.CLIENTS) {
        int users = clients + LocalCluster.COUNT;
        List<Writers.Client> puts =
            IntStream.range(0, users)
                .<Writers.Client>mapToObj(i -> () -> etcd.put(i, "writes" + i, Posting.TEXT))
                .toList();
        row(
            "%,d clients, writes/s".formatted(clients),
            TURNS,
            rate(before.writers(users), clients),
            rate(now.writers(users), clients),
            rate(puts, clients));
      }
      row("a burst, posts/s", BURSTS, burst(before), burst(now), NONE);
    }
  }

  private Measurement delivery(LocalCluster cluster) {
    return turn ->
        Deliveries.latency("turn" + deliveries++ + ".", RATE, cluster::frontend, 3 * turnSeconds)
            .get(1);
  }

  /** Shifts the clients by one host each turn, so that it does not matter which host leads. */
  private Measurement rate(List<Writers.Client> all, int clients) {
    return turn -> {
      int first = turn % LocalCluster.COUNT;
      PauseMeter writes = Writers.busy(all.subList(first, first + clients), turnSeconds);
      return writes.count() / writes.seconds();
    };
  }

  private static Measurement burst(Posting posting) {
    return turn -> Writes.post(posting.outboxes(Writes.AUTHORS), Writes.SMALLEST);
  }

  private void row(String label, int turns, Measurement baseline, Measurement own, Measurement etcd)
      throws IOException, InterruptedException {
    WarmUp.run(others, () -> takeAtEachHost(baseline));
    WarmUp.run(hosts, () -> takeAtEachHost(own));
    takeAtEachHost(etcd);
    new Idleness(others).await();
    new Idleness(hosts).await();
    report.say("%s", label);
    List<Double> before = new ArrayList<>();
    List<Double> now = new ArrayList<>();
    List<Double> puts = new ArrayList<>();
    for (int turn = 0; turn < turns; turn++) {
      before.add(baseline.take(turn));
      now.add(own.take(turn));
      puts.add(etcd.take(turn));
    }
    table.row(
        label,
        Table.medianAndRange(before),
        Table.medianAndRange(now),
        Table.medianAndRange(puts),
        Table.median(now) / Table.median(before),
        Table.median(now) / Table.median(puts));
  }

  private static void takeAtEachHost(Measurement load) throws IOException, InterruptedException {
    for (int turn = 0; turn < LocalCluster.COUNT; turn++) {
      load.take(turn);
    }
  }
}
