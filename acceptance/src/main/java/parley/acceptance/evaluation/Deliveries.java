package parley.acceptance.evaluation;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Table;
import parley.acceptance.load.PauseMeter;
import parley.client.ServerAddress;

/** How long posts take to their followers, beside the {@link NaiveServer}. */
final class Deliveries {
  private static final List<Integer> RATES =
      List.of(50, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 40_000);
  // A service that delivers less of its load is overloaded. Higher rates are not tried.
  private static final double DELIVERED_MIN = 0.9;

  private static final List<Integer> INTERVALS_MS = List.of(0, 1, 10, 100);
  private static final List<Integer> POSTS =
      List.of(10, 30, 100, 300, 1_000, 3_000, 10_000, 30_000);
  private static final int REPETITIONS = 3;

  private Deliveries() {}

  /** The more of them are posted every second. */
  static void latency(LocalCluster hosts, Report report, double seconds)
      throws IOException, InterruptedException {
    Table table =
        new Table(
            "posts/s offered",
            "Parley: delivered/s",
            "median, ms",
            "99 %, ms",
            "naive server: delivered/s",
            "median, ms",
            "99 %, ms");
    try (NaiveServer.Running naive = NaiveServer.start(hosts)) {
      boolean[] overloaded = new boolean[2];
      for (int rate : RATES) {
        List<Object> row = new ArrayList<>(List.of(rate));
        List<IntFunction<ServerAddress>> services =
            List.of(hosts::frontend, host -> naive.address());
        for (int i = 0; i < services.size(); i++) {
          List<Double> figures =
              overloaded[i]
                  ? List.of(Double.NaN, Double.NaN, Double.NaN)
                  : latency("latency" + rate, rate, services.get(i), seconds);
          overloaded[i] |= figures.get(0) < DELIVERED_MIN * rate;
          row.addAll(figures);
        }
        report.say("%,d posts a second", rate);
        table.row(row.toArray());
        if (overloaded[0] && overloaded[1]) {
          break;
        }
      }
    }
    report.add(
        "latency",
        table,
        new Plot(
                "Delay of deliveries over hw2",
                "posts delivered per second, to three followers each",
                "from due to delivered, ms")
            .line("Parley, median", table.column(1), table.column(2))
            .line("Parley, 99 %", table.column(1), table.column(3))
            .line("a naive server, median", table.column(4), table.column(5))
            .line("a naive server, 99 %", table.column(4), table.column(6)));
  }

  /** Returns posts delivered per second, and the median and 99th percentile in milliseconds. */
  static List<Double> latency(
      String name, int rate, IntFunction<ServerAddress> frontends, double seconds)
      throws IOException, InterruptedException {
    List<Integer> authorsAt = List.of(1, 2, 3, 1, 2, 3, 1, 2, 3);
    int posts = (int) Math.ceil(rate * seconds / authorsAt.size());
    long interval = 1_000_000_000L * authorsAt.size() / rate;
    PauseMeter delays =
        new Fanout(authorsAt, List.of(1, 2, 3), posts, interval).run(name, frontends);
    double delivered = authorsAt.size() * posts / delays.seconds();
    return List.of(delivered, delays.delayMs(0.5), delays.delayMs(0.99));
  }

  /** N posts at an interval t by one user: when does the last follower have the last post? */
  static void followers(LocalCluster hosts, Report report, double seconds)
      throws IOException, InterruptedException {
    Table table =
        new Table("t, ms", "N", "N × t, s", "Parley, s", "a naive server, s", "Parley behind, ms");
    try (NaiveServer.Running naive = NaiveServer.start(hosts)) {
      for (int interval : INTERVALS_MS) {
        for (int posts : POSTS) {
          double posting = (posts - 1) * interval / 1e3;
          if (posting > seconds / 2) {
            break;
          }
          Fanout fanout = new Fanout(List.of(1), List.of(2, 3), posts, interval * 1_000_000L);
          List<Double> own = new ArrayList<>();
          List<Double> other = new ArrayList<>();
          for (int i = 0; i < REPETITIONS; i++) {
            String name = "followers%d.%d.%d".formatted(interval, posts, i);
            own.add(fanout.run(name, hosts::frontend).seconds());
            other.add(fanout.run(name, host -> naive.address()).seconds());
          }
          double took = Table.median(own);
          report.say("%,d posts, every %d ms: %.3f s", posts, interval, took);
          table.row(interval, posts, posting, took, Table.median(other), 1e3 * (took - posting));
        }
      }
    }
    Plot plot =
        new Plot(
            "One user's posts, until followers at other hosts have the last one",
            "number of posts",
            "from the first post to the last delivery, s");
    for (int interval : INTERVALS_MS) {
      String name = interval == 0 ? "no pause" : "every %d ms".formatted(interval);
      plot.line(name, table.column(1, interval), table.column(3, interval));
    }
    plot.line("no pause, a naive server", table.column(1, 0), table.column(4, 0));
    report.add("followers", table, plot);
  }
}
