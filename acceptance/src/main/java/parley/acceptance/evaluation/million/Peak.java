package parley.acceptance.evaluation.million;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.evaluation.million.generator.Population;
import parley.acceptance.evaluation.reading.ProcessorTime;
import parley.acceptance.evaluation.reading.Workspace;
import parley.acceptance.history.HistoryCheck.Findings;
import parley.acceptance.load.Judge;
import parley.acceptance.load.Load;
import parley.acceptance.load.Pace;
import parley.acceptance.load.UserPlan;
import parley.acceptance.load.UserPlans;

/**
 * Offers the manual's peak for a million members, 700 pages and 83 writes a second, at any size.
 * Warms the hosts up, kills the primary before the last turn, and checks every delivery and like.
 */
record Peak(Testbed testbed) {
  private static final int PAGES_PER_SECOND = 700;

  /** The checked load adds 15 posts and 6 reactions. */
  private static final int LIKES_PER_SECOND = 62;

  private static final int HW2_POSTS_PER_HOST = 3;
  private static final Pace LIBRARY_PACE = due -> due + TimeUnit.MILLISECONDS.toNanos(500);
  private static final int PAGE_CLIENTS = 48;
  private static final int LIKE_CLIENTS = 48;
  private static final int TURN_UNITS = 4;
  private static final int TURNS_BEFORE_KILL = 3;
  private static final int WARM_UP_ROUND_SECONDS = 30;

  /** Six JVMs on two cores compile for about five minutes. */
  private static final int WARM_UP_ROUNDS = 10;

  void run() throws IOException, InterruptedException {
    testbed.settle();
    Judge judge = new Judge(testbed.hosts());
    String name = "peak" + judge.index() + ".";
    try (Workspace folder = Workspace.create()) {
      Path history = folder.path().resolve("history");
      try (Load load = Load.start(name, testbed.hosts(), plans(name), history)) {
        testbed.figures().attempt("peak: pages and likes", () -> offer(load));
        testbed
            .figures()
            .expect(
                "peak: stalled clients",
                load.finish(new ProgressWait(Duration.ofMinutes(1))),
                List.of());
        testbed.awaitServing();
        Findings findings = judge.judgeByAuthors(history, load.users());
        if (!findings.verdict().isClean()) {
          throw new IOException(findings + " " + findings.verdict().examples());
        }
        testbed.figures().note("peak: deliveries", findings.verdict());
      }
    }
  }

  private static List<UserPlan> plans(String name) {
    return UserPlans.steady(name, List.of(1, 2, 3), 1, HW2_POSTS_PER_HOST, List.of()).stream()
        .map(plan ->
            plan.ofLibrary()
                ? new UserPlan(plan.user(), true, plan.hosts(), plan.followees(), LIBRARY_PACE)
                : plan)
        .toList();
  }

  private void offer(Load load) throws IOException, InterruptedException {
    Figures figures = testbed.figures();
    warmUp();
    String post = "/api/v1/statuses/" + testbed.members().post(1);
    Set<Integer> likers = ConcurrentHashMap.newKeySet();
    try (Clients pages = Clients.paced(PAGE_CLIENTS, PAGES_PER_SECOND, this::page);
        Clients likes =
            Clients.paced(LIKE_CLIENTS, LIKES_PER_SECOND, n -> likers.add(like(post, n)))) {
      for (int i = 0; i < TURNS_BEFORE_KILL; i++) {
        turn("peak, before the kill", load, pages);
      }
      testbed.hosts().killPrimary();
      turn("peak, after the kill", load, pages);
      figures.note("peak: page, median, ms", pages.stop().waitMs(0.5));
      figures.note("peak: page, p99, ms", pages.waitMs(0.99));
      figures.note("peak: like, longest wait, ms", likes.stop().waitMs(1));
      int counted =
          testbed
              .members()
              .json(Population.BYSTANDER, post)
              .getAsJsonObject()
              .get("favourites_count")
              .getAsInt();
      figures.expect("peak: likes acknowledged and counted", counted, likers.size());
      pages.requireSuccess();
      likes.requireSuccess();
    }
  }

  /** Reads pages as fast as possible beside the peak's writes. */
  private void warmUp() throws IOException, InterruptedException {
    String post = "/api/v1/statuses/" + testbed.members().post(1);
    List<Long> rates = new ArrayList<>();
    try (Clients pages = Clients.repeating(PAGE_CLIENTS, n -> page(Integer.MAX_VALUE - n));
        Clients likes = Clients.paced(LIKE_CLIENTS, LIKES_PER_SECOND, n -> like(post, n))) {
      while (rates.size() < WARM_UP_ROUNDS) {
        long start = System.nanoTime();
        long before = pages.successes();
        testbed.pass(testbed.shortenedInTrials(WARM_UP_ROUND_SECONDS) / testbed.unitSeconds());
        rates.add(Math.round((double) (pages.successes() - before) / Testbed.secondsSince(start)));
      }
      testbed.figures().note("peak: warm-up, pages/s by round", rates);
      pages.stop().requireSuccess();
      likes.stop().requireSuccess();
    }
  }

  private void turn(String name, Load load, Clients pages) throws InterruptedException {
    long firstIndex = testbed.members().post(1);
    long pagesBefore = pages.successes();
    ProcessorTime before = ProcessorTime.of(testbed.hosts());
    testbed.pass(TURN_UNITS);
    long writes = testbed.members().post(1) - firstIndex;
    ProcessorTime after = ProcessorTime.of(testbed.hosts());
    double seconds = after.secondsSince(before);
    Figures figures = testbed.figures();
    figures.note(name + ": pages/s", (double) (pages.successes() - pagesBefore) / seconds);
    figures.note(name + ": writes/s", (double) writes / seconds);
    figures.note(
        name + ": cores of all hosts", after.msSince(before, process -> true) / seconds / 1_000);
    figures.note(
        name + ": delivery, p99, ms",
        load.delays().delayMs(0.99, before.atNanos(), after.atNanos()));
  }

  /** Reads Home for one of the 5 % of members who are online, each at her own host. */
  private void page(int n) throws IOException {
    int online = n % (testbed.population().people() / 20);
    testbed
        .members()
        .http(
            1 + online % LocalCluster.COUNT,
            testbed.population().reader(online),
            "GET",
            ReadCosts.HOME);
  }

  private int like(String post, int n) throws IOException {
    int member = n % testbed.population().people();
    testbed.members().http(1 + n % LocalCluster.COUNT, member, "POST", post + "/favourite");
    return member;
  }
}
