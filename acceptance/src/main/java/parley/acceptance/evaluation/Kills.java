package parley.acceptance.evaluation;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Table;
import parley.acceptance.load.Judge;
import parley.acceptance.load.PauseMeter;
import parley.common.config.ProcessKind;

/** Until the last follower has the last post, while a process is killed in the middle. */
final class Kills {
  private static final int REPETITIONS = 3;
  private static final int POSTS_PER_SECOND = 1_000;
  private static final int BUCKET_MS = 50;

  private Kills() {}

  /** Author and followers each have a host: the primary's, and those of two standbys. */
  private enum Victim {
    NOBODY("nothing", null),
    PRIMARY("the primary", ProcessKind.TIMELINE_SERVICE),
    STANDBY("a standby", ProcessKind.TIMELINE_SERVICE),
    FRONTEND("the author's frontend", ProcessKind.FRONTEND),
    COORDINATOR("a coordinator", ProcessKind.COORDINATOR);

    private final String words;
    private final ProcessKind processKind;

    Victim(String words, ProcessKind processKind) {
      this.words = words;
      this.processKind = processKind;
    }
  }

  private record Run(PauseMeter delays, long killedAt, long lost) {}

  /**
   * @param cells the victims, such as frontend; * for all
   */
  static void run(LocalCluster hosts, Report report, double seconds, List<String> cells)
      throws IOException, InterruptedException {
    List<Victim> victims =
        Stream.of(Victim.values())
            .filter(it -> cells.contains("*") || cells.contains(it.name().toLowerCase(Locale.ROOT)))
            .toList();
    if (victims.isEmpty()) {
      throw new IOException(
          "--cells is %s: use nobody, primary, standby, frontend or coordinator".formatted(cells));
    }
    Map<Victim, List<Run>> all = new EnumMap<>(Victim.class);
    for (int repetition = 0; repetition < REPETITIONS; repetition++) {
      for (Victim victim : victims) {
        String name = "kills%d.%d.".formatted(victim.ordinal(), repetition);
        Run run = kill(hosts, victim, name, (int) (POSTS_PER_SECOND * seconds));
        report.say(
            "%s killed: longest delay %.0f ms, %,d posts lost",
            victim.words, run.delays.delayMs(1), run.lost);
        all.computeIfAbsent(victim, v -> new ArrayList<>()).add(run);
      }
    }
    Table table =
        new Table(
            "killed in the middle",
            "until the last follower has the last post, s",
            "longest delay of a post, ms: median (range)",
            "posts lost by the author");
    Plot plot =
        new Plot(
                "A process is killed under %,d posts a second".formatted(POSTS_PER_SECOND),
                "when a post was due, ms after the kill",
                "until the last follower had it, ms")
            .linearX();
    all.forEach((victim, runs) -> {
      List<Double> longest = runs.stream().map(run -> run.delays.delayMs(1)).toList();
      table.row(
          victim.words,
          new Table.Spread(runs.stream().map(run -> run.delays.seconds()).toList()),
          new Table.Spread(longest),
          runs.stream().map(run -> "%,d".formatted(run.lost)).collect(Collectors.joining(", ")));
      drawOn(plot, victim, runs);
    });
    report.add("kills", table, plot);
  }

  private static Run kill(LocalCluster hosts, Victim victim, String name, int posts)
      throws IOException, InterruptedException {
    hosts.awaitServing();
    Fanout.warmUp(hosts); // The last victim has restarted cold.
    int primary = hosts.awaitPrimary();
    int author = primary % LocalCluster.COUNT + 1;
    int other = author % LocalCluster.COUNT + 1;
    int host =
        switch (victim) {
          case PRIMARY -> primary;
          case FRONTEND -> author;
          default -> other;
        };
    long[] killedAt = new long[1];
    Judge judge = new Judge(hosts);
    Fanout.Outcome outcome =
        new Fanout(
                List.of(author), List.of(primary, other), posts, 1_000_000_000L / POSTS_PER_SECOND)
            .run(
                name,
                hosts::frontend,
                load -> {
                  killedAt[0] = System.nanoTime();
                  if (victim == Victim.FRONTEND) {
                    load.unreachable(host, true);
                  }
                  if (victim != Victim.NOBODY) {
                    hosts.kill(hosts.running(victim.processKind, host));
                  }
                },
                hosts::awaitServing,
                judge::judge);
    return new Run(outcome.delays(), killedAt[0], outcome.findings().notStored());
  }

  private static void drawOn(Plot plot, Victim victim, List<Run> runs) {
    List<Double> moments = new ArrayList<>();
    List<Double> delays = new ArrayList<>();
    for (int ms = -200; ms <= 1_000; ms += BUCKET_MS) {
      int after = ms;
      moments.add((double) ms);
      delays.add(
          Table.median(
              runs.stream()
                  .map(run ->
                      run.delays.delayMs(
                          1,
                          run.killedAt + after * 1_000_000L,
                          run.killedAt + (after + BUCKET_MS) * 1_000_000L))
                  .toList()));
    }
    plot.line(victim.words, moments, delays);
  }
}
