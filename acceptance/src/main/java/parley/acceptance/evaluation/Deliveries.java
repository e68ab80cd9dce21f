package parley.acceptance.evaluation;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Table;
import parley.acceptance.evaluation.reading.Idleness;
import parley.acceptance.load.PauseMeter;
import parley.client.ServerAddress;

/** How long posts take to their followers, beside the {@link NaiveServer}. */
final class Deliveries {
  private static final List<Integer> RATES = List.of(200, 1_000, 5_000, 10_000, 20_000, 40_000);
  // A service that delivers less of its load is overloaded. Higher rates are not tried.
  private static final double DELIVERED_MIN = 0.9;

  private static final List<Integer> INTERVALS_MS = List.of(0, 1, 10, 100);
  private static final List<Integer> POSTS =
      List.of(10, 30, 100, 300, 1_000, 3_000, 10_000, 30_000);
  private static final int REPETITIONS = 3;

  record Latency(double deliveredPerSecond, double medianMs, double p99Ms) {}

  private Deliveries() {}

  /** Measures the delay at rising rates. Parley and the naive server alternate. */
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
      for (int rate : RATES) {
        new Idleness(hosts).await();
        List<Latency> own = new ArrayList<>();
        List<Latency> other = new ArrayList<>();
        for (int i = 0; i < REPETITIONS; i++) {
          String name = "latency%d.%d.".formatted(rate, i);
          own.add(latency(name, rate, hosts::frontend, seconds / 2));
          other.add(latency(name, rate, host -> naive.address(), seconds / 2));
        }
        report.say("%,d posts a second", rate);
        table.row(
            rate,
            spread(own, Latency::deliveredPerSecond),
            spread(own, Latency::medianMs),
            spread(own, Latency::p99Ms),
            spread(other, Latency::deliveredPerSecond),
            spread(other, Latency::medianMs),
            spread(other, Latency::p99Ms));
        if (own.stream().allMatch(run -> run.deliveredPerSecond < DELIVERED_MIN * rate)) {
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

  private static Table.Spread spread(List<Latency> runs, Function<Latency, Double> figure) {
    return new Table.Spread(runs.stream().map(figure).toList());
  }

  /** Lets nine authors post at a rate, to three followers each. */
  static Latency latency(
      String name, int rate, IntFunction<ServerAddress> frontends, double seconds)
      throws IOException, InterruptedException {
    List<Integer> authorsAt = List.of(1, 2, 3, 1, 2, 3, 1, 2, 3);
    int posts = (int) Math.ceil(rate * seconds / authorsAt.size());
    long interval = 1_000_000_000L * authorsAt.size() / rate;
    PauseMeter delays =
        new Fanout(authorsAt, List.of(1, 2, 3), posts, interval).run(name, frontends);
    double delivered = authorsAt.size() * posts / delays.seconds();
    return new Latency(delivered, delays.delayMs(0.5), delays.delayMs(0.99));
  }

  /** N posts at an interval t by one user: when does the last follower have the last post? */
  static void followers(LocalCluster hosts, Report report, double seconds)
      throws IOException, InterruptedException {
    Table table =
        new Table("t, ms", "N", "N × t, s", "Parley, s", "a naive server, s", "Parley behind, ms");
    try (NaiveServer.Running naive = NaiveServer.start(hosts)) {
      for (int interval : INTERVALS_MS) {
        new Idleness(hosts).await();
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
          table.row(
              interval,
              posts,
              posting,
              new Table.Spread(own),
              new Table.Spread(other),
              new Table.Spread(own.stream().map(all -> 1e3 * (all - posting)).toList()));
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
    report.add("followers", table, plot);
  }
}
