package parley.acceptance.evaluation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Table;
import parley.acceptance.load.PauseMeter;

/**
 * Compares the write paths of two builds. They and etcd take short turns, because a shared
 * machine's speed drifts by more than they differ. Neither keeps a search index, which would catch
 * up during the other's turn. For one thread.
 */
final class OrdinaryLoads {
  private static final int TURNS = 9;
  private static final int BURSTS = 3;
  private static final int RATE = 1_000;

  private interface Measurement {
    double take(int turn) throws IOException, InterruptedException;
  }

  private final Table table = new Table("median of the turns", "baseline", "this build", "etcd");
  private final double turnSeconds;

  private OrdinaryLoads(double seconds) {
    turnSeconds = seconds / TURNS;
  }

  /** Starts these hosts, and as many of the baseline. */
  static void run(LocalCluster hosts, Path baseline, Report report, double seconds)
      throws IOException, InterruptedException {
    OrdinaryLoads loads = new OrdinaryLoads(seconds);
    try (LocalCluster others = LocalCluster.create(baseline)) {
      start(others);
      start(hosts);
      loads.row(
          "delivery at 1,000 posts/s, ms",
          TURNS,
          loads.delivery(others),
          loads.delivery(hosts),
          turn -> Double.NaN);
      loads.writes(others, hosts);
    }
    report.add("ordinary", loads.table);
  }

  private static void start(LocalCluster hosts) throws IOException, InterruptedException {
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      Files.createFile(
          Files.createDirectories(hosts.data(host).resolve("host" + host)).resolve("search"));
    }
    hosts.start();
    hosts.awaitServing();
    Fanout.warmUp(hosts::frontend);
  }

  private Measurement delivery(LocalCluster hosts) {
    return turn -> Deliveries.latency("turn" + turn, RATE, hosts::frontend, 3 * turnSeconds).get(1);
  }

  private void writes(LocalCluster others, LocalCluster hosts)
      throws IOException, InterruptedException {
    try (Etcd etcd = Etcd.start(hosts);
        Posting before = new Posting(others, "writes");
        Posting now = new Posting(hosts, "writes")) {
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
      row("a burst, posts/s", BURSTS, burst(before), burst(now), turn -> Double.NaN);
    }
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
    List<Double> before = new ArrayList<>();
    List<Double> now = new ArrayList<>();
    List<Double> puts = new ArrayList<>();
    for (int turn = 0; turn < turns; turn++) {
      before.add(baseline.take(turn));
      now.add(own.take(turn));
      puts.add(etcd.take(turn));
    }
    table.row(label, Table.median(before), Table.median(now), Table.median(puts));
  }
}
