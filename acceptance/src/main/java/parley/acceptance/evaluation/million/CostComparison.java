package parley.acceptance.evaluation.million;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.gson.JsonElement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import parley.acceptance.cluster.Table;
import parley.acceptance.cluster.WarmUp;
import parley.acceptance.evaluation.million.generator.Population;
import parley.acceptance.evaluation.reading.ProcessorTime;
import parley.common.config.ProcessKind;

/**
 * Compares the CPU time of common requests in two builds that hold the same community. The builds
 * take short alternating turns, because a shared machine's speed drifts. For one thread.
 */
final class CostComparison {
  private static final int CLIENTS = 4;
  private static final int TURNS = 5;
  private static final double TURN_UNITS = 0.5;

  /** A prime, so that consecutive pages begin far apart. */
  private static final long STRIDE = 7_919;

  /** A further row, which must be asked for by name. */
  private static final String RESTART = "restart";

  /** Two further rows, likewise. */
  private static final String TABS = "tabs";

  private static final int SETTLING_SECONDS_MAX = 8;

  private interface Measurement {
    double take(Side side, int turn) throws IOException, InterruptedException;
  }

  private interface Request {
    void send(Members members, int n) throws IOException;
  }

  /** One build's hosts. Its requests are numbered across turns, so that no turn repeats another. */
  private record Side(Testbed testbed, AtomicInteger sent) {
    double restartSeconds(int turn) throws IOException, InterruptedException {
      KilledReplica killed = KilledReplica.killStandby(testbed.hosts(), turn);
      killed.awaitVote();
      double seconds = killed.secondsSinceKill();
      testbed.awaitServing();
      Testbed.settle(testbed.hosts(), SETTLING_SECONDS_MAX);
      return seconds;
    }

    double cpuMs(Request request, double units) throws IOException, InterruptedException {
      ProcessorTime before = ProcessorTime.of(testbed.hosts());
      try (Clients clients =
          Clients.repeating(
              CLIENTS, n -> request.send(testbed.members(), sent.getAndIncrement()))) {
        testbed.pass(units);
        double calls = (double) clients.stop().requireSuccess().successes();
        return ProcessorTime.of(testbed.hosts())
                .msSince(before, process -> process.processKind() != ProcessKind.COORDINATOR)
            / calls;
      }
    }
  }

  private final Side baseline;
  private final Side build;
  private final Population population;

  CostComparison(Testbed baseline, Testbed build) {
    this.baseline = new Side(baseline, new AtomicInteger());
    this.build = new Side(build, new AtomicInteger());
    population = build.population();
  }

  Table run(List<String> names) throws IOException, InterruptedException {
    Table table = new Table("CPU time per request, ms", "baseline", "this build", "ratio");
    for (Map.Entry<String, Request> row : chosen(names).entrySet()) {
      Request request = row.getValue();
      for (Side side : List.of(baseline, build)) {
        double round = WarmUp.ROUND_SECONDS / side.testbed.unitSeconds();
        WarmUp.run(side.testbed.hosts(), () -> side.cpuMs(request, round));
      }
      compare(table, row.getKey(), (side, turn) -> side.cpuMs(request, TURN_UNITS));
    }
    if (names.contains(TABS)) {
      compareTabs(table);
    }
    if (names.contains(RESTART)) {
      compare(table, "from a kill until that replica votes, s", Side::restartSeconds);
    }
    return table;
  }

  private void compareTabs(Table table) throws IOException, InterruptedException {
    try (TabCosts older = new TabCosts(baseline.testbed);
        TabCosts newer = new TabCosts(build.testbed)) {
      Map<Side, TabCosts> tabs = Map.of(baseline, older, build, newer);
      for (Side side : List.of(baseline, build)) {
        tabs.get(side).open();
        WarmUp.run(side.testbed.hosts(), tabs.get(side)::resumingMs);
      }
      compare(table, "resuming a stream", (side, turn) -> tabs.get(side).resumingMs());
      compare(table, "a delivery", (side, turn) -> tabs.get(side).deliveryMs());
    }
  }

  private void compare(Table table, String name, Measurement measurement)
      throws IOException, InterruptedException {
    List<Double> before = new ArrayList<>();
    List<Double> after = new ArrayList<>();
    List<Double> ratios = new ArrayList<>();
    for (int turn = 0; turn < TURNS; turn++) {
      before.add(measurement.take(baseline, turn));
      after.add(measurement.take(build, turn));
      ratios.add(after.get(turn) / before.get(turn));
    }
    table.row(name, new Table.Spread(before), new Table.Spread(after), new Table.Spread(ratios));
    build.testbed.figures().note(name + " ÷ baseline", new Table.Spread(ratios));
  }

  private Map<String, Request> chosen(List<String> names) throws IOException {
    Map<String, Request> all = requests();
    if (names.contains("*")) {
      return all;
    }
    Set<String> known = Sets.union(all.keySet(), Set.of(RESTART, TABS));
    if (!known.containsAll(names)) {
      throw new IllegalArgumentException(
          "--cells is %s, but the rows of requests are %s".formatted(names, known));
    }
    return Maps.filterKeys(all, names::contains);
  }

  /** Posts come last, because they change the pages. */
  private Map<String, Request> requests() throws IOException {
    IntUnaryOperator reader = n -> population.reader(n % ReadCosts.READERS);
    long lastIndex = build.testbed.manifest().lastIndex();
    int people = population.people();
    List<String> posts = postIds();
    Map<String, Request> requests = new LinkedHashMap<>();
    requests.put("home", get(reader, n -> ReadCosts.HOME));
    // Four tenths of the members take turns, which is more than a frontend's caches hold.
    requests.put(
        "a reader's first home page",
        get(
            n -> population.reader(n % (people / 10)) - n / (people / 10) % 4,
            n -> ReadCosts.HOME));
    requests.put(
        "an older home page",
        get(
            reader,
            n ->
                ReadCosts.HOME
                    + "&max_id="
                    + (lastIndex - people / 2 - n * STRIDE % (people * 3L / 2))));
    requests.put("one post", get(reader, n -> "/api/v1/statuses/" + posts.get(n % posts.size())));
    requests.put(
        "the viral thread in an app",
        get(reader, n -> "/api/v1/statuses/" + build.testbed.manifest().viralPost() + "/context"));
    requests.put("notifications", get(ReadCosts::popular, n -> "/api/v1/notifications?limit=20"));
    requests.put(
        "followers", get(reader, n -> Members.account(Population.STAR) + "/followers?limit=40"));
    requests.put("people search", get(reader, n -> ReadCosts.people(Population.givenName(n), 20)));
    requests.put("writing a post", (members, n) -> members.post(1));
    return requests;
  }

  private static Request get(IntUnaryOperator member, IntFunction<String> path) {
    return (members, n) -> members.http(1, member.applyAsInt(n), "GET", path.apply(n));
  }

  private List<String> postIds() throws IOException {
    List<String> ids = new ArrayList<>();
    for (int n = 0; n < ReadCosts.POPULAR; n++) {
      String profile = Members.account(ReadCosts.popular(n)) + "/statuses?limit=40";
      for (JsonElement post :
          build.testbed.members().json(Population.STAR, profile).getAsJsonArray()) {
        ids.add(post.getAsJsonObject().get("id").getAsString());
      }
    }
    return ids;
  }
}
