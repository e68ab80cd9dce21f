package parley.acceptance.evaluation.million;

import com.google.common.collect.Ordering;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import parley.acceptance.evaluation.million.generator.Population;
import parley.acceptance.evaluation.reading.ProcessorTime;
import parley.common.config.ProcessKind;

/** Measures what reads cost at host 1, and how much the most expensive one delays a bystander. */
record ReadCosts(Testbed testbed) {
  static final String HOME = "/api/v1/timelines/home?limit=20";

  /** As many as the yardstick of a million has, so that the token cache serves both sizes alike. */
  static final int READERS = 1_000;

  /** These members have full pages of posts, followers and notifications in that yardstick, too. */
  static final int POPULAR = 30;

  private static final int PAGE_CLIENTS = 2;
  private static final int ISOLATION_CLIENTS = 16;

  /** Several calls cost about the same, so the most expensive one differs between runs. */
  private static final int REPEATED_CALLS = 3;

  /** Gives the member and the path for the nth call. */
  private record Read(String name, IntUnaryOperator member, IntFunction<String> path) {}

  private record Cost(double cpuMs, double kilobytes) {}

  private Read read(String name, IntFunction<String> path) {
    return new Read(name, n -> testbed.population().reader(n % READERS), path);
  }

  static int popular(int n) {
    return Population.FIRST_POPULAR + n % POPULAR;
  }

  static String people(String query, int limit) {
    return "/api/v1/accounts/search?limit="
        + limit
        + "&q="
        + URLEncoder.encode(query, StandardCharsets.UTF_8);
  }

  private Read home() {
    return read("home", n -> HOME);
  }

  private Read appThread() {
    return read(
        "viral thread in an app",
        n -> "/api/v1/statuses/" + testbed.manifest().viralPost() + "/context");
  }

  /** Returns reads with pages that both sizes fill. The rows in KB show whether they did. */
  private List<Read> comparable() {
    String thread = "/v1/posts/" + testbed.manifest().viralPost() + "/thread" + threadPageSize();
    String notifications = "/api/v1/notifications?limit=20";
    return List.of(
        home(),
        read("profile", n -> Members.account(popular(n)) + "/statuses?limit=20"),
        read("viral thread in the web UI", n -> thread),
        appThread(),
        new Read("notifications", ReadCosts::popular, n -> notifications),
        new Read(
            "the star's mentions",
            n -> Population.STAR,
            n -> notifications + "&types%5B%5D=mention"),
        read("the star's followers", n -> Members.account(Population.STAR) + "/followers?limit=40"),
        read(
            "followers of an ordinary member",
            n -> Members.account(ordinary(n)) + "/followers?limit=2"),
        read("people search, given name", n -> people(Population.givenName(n), 20)),
        read("people search, full name", n -> people(Population.displayName(ordinary(n)), 1)),
        read("completion", n -> people(Population.givenName(n).substring(0, 2), 5)));
  }

  private int ordinary(int n) {
    return testbed.population().reader(n % READERS);
  }

  /** Release 1.0 has no page size for threads, and rejects unknown parameters. */
  private String threadPageSize() {
    String query = "?pageSize=200";
    try {
      testbed
          .members()
          .json(Population.STAR, "/v1/posts/" + testbed.manifest().viralPost() + "/thread" + query);
      return query;
    } catch (IOException e) {
      testbed.figures().note("threads are read without a page size", e.getMessage());
      return "";
    }
  }

  private List<Read> expensive() {
    return List.of(
        appThread(),
        new Read(
            "the star's grouped notifications",
            n -> Population.STAR,
            n -> "/api/v2/notifications?limit=80"),
        read(
            "1,000 followers of the star",
            n -> "/v1/users/" + Population.name(Population.STAR) + "/followers?pageSize=1000"),
        new Read(
            "1,000 members of the group",
            n -> Population.ADMINISTRATOR,
            n -> "/v1/groups/" + Population.GROUP + "/members?pageSize=1000"),
        read("directory", n -> "/api/v1/directory?limit=80"),
        read("history of the top hashtag", n -> "/api/v1/tags/topic0"),
        read(
            "post search, two syllables",
            n -> "/api/v2/search?type=statuses&limit=40&q=" + Population.word(n % 40) + "+ber"),
        read("people search, one letter", n -> people("a", 80)),
        read("people search, no match", n -> people("maria maria", 80)));
  }

  void pages() throws IOException, InterruptedException {
    cost(home(), PAGE_CLIENTS, 1); // Warms up the code that all reads share.
    for (Read read : comparable()) {
      testbed.figures().attempt(read.name() + ", CPU ms", () -> noteCost(read));
    }
  }

  private void noteCost(Read read) throws IOException, InterruptedException {
    warmUp(read);
    Cost cost = cost(read, PAGE_CLIENTS, 0.3);
    testbed.figures().note(read.name() + ", CPU ms", cost.cpuMs());
    testbed.figures().note(read.name() + ", KB", cost.kilobytes());
  }

  /** Calls once for each reader, unless that takes more than a time unit. */
  private void warmUp(Read read) throws IOException, InterruptedException {
    try (Clients clients = Clients.repeating(2 * PAGE_CLIENTS, n -> get(read, n))) {
      for (int i = 0; i < 20 && clients.successes() < READERS; i++) {
        testbed.pass(0.05);
      }
      clients.stop().requireSuccess();
    }
  }

  /** Counts all replicas and frontends, because any replica may confirm or answer a read. */
  private Cost cost(Read read, int count, double units) throws IOException, InterruptedException {
    AtomicLong bytes = new AtomicLong();
    ProcessorTime before = ProcessorTime.of(testbed.hosts());
    try (Clients clients = Clients.repeating(count, n -> bytes.addAndGet(get(read, n)))) {
      testbed.pass(units);
      double calls = (double) clients.stop().requireSuccess().successes();
      double ms =
          ProcessorTime.of(testbed.hosts())
              .msSince(before, process -> process.processKind() != ProcessKind.COORDINATOR);
      return new Cost(ms / calls, bytes.doubleValue() / calls / 1_000);
    }
  }

  private int get(Read read, int n) throws IOException {
    return testbed
        .members()
        .http(1, read.member().applyAsInt(n), "GET", read.path().apply(n))
        .length;
  }

  void isolation() throws IOException, InterruptedException {
    testbed.settle();
    cost(home(), ISOLATION_CLIENTS, 0.5);
    double usualMs = bystanderMs(home());
    Map<Read, Double> costs = new LinkedHashMap<>();
    for (Read read : expensive()) {
      String name = "candidate: " + read.name() + ", CPU ms";
      testbed
          .figures()
          .attempt(
              name,
              () -> {
                cost(read, 1, 0.1);
                costs.put(read, cost(read, 1, 0.15).cpuMs());
                testbed.figures().note(name, costs.get(read));
              });
    }
    double worstMs = 0;
    for (Read read :
        Ordering.from(Comparator.<Read>comparingDouble(costs::get))
            .greatestOf(costs.keySet(), REPEATED_CALLS)) {
      worstMs = Math.max(worstMs, bystanderMs(read));
    }
    testbed.figures().note("bystander's p99, worst of these calls ÷ home", worstMs / usualMs);
  }

  /** The readers may be refused, but the bystander may not. */
  private double bystanderMs(Read read) throws IOException, InterruptedException {
    String name = ISOLATION_CLIENTS + " clients repeat " + read.name();
    try (Clients readers = Clients.repeating(ISOLATION_CLIENTS, n -> get(read, n));
        Clients bystander = testbed.bystander(1)) {
      testbed.pass(2.5);
      testbed.figures().note(name + ": bystander's p99, ms", bystander.stop().waitMs(0.99));
      testbed.figures().note(name, readers.stop().summary());
      return bystander.requireSuccess().waitMs(0.99);
    }
  }
}
