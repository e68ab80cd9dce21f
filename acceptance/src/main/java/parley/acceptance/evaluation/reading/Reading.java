package parley.acceptance.evaluation.reading;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Progress;
import parley.acceptance.cluster.ServiceProcess;
import parley.acceptance.cluster.Table;
import parley.common.config.ProcessKind;

/**
 * The experiment {@code reading}: random signed-in readers load pages from one frontend, at two
 * sizes of the data. The mix has 60 % home pages, 30 % profile pages and 10 % posts.
 *
 * <p>The frontend is that of a standby's host. Processor times are those of the servers on all
 * hosts, without wrk and pgbench. For one thread.
 */
public final class Reading {
  private static final int GROWTH = 10;
  private static final int CONNECTIONS = 16;
  private static final int MANY_CONNECTIONS = 128;
  private static final int WARM_UP_SECONDS_MAX = 25;
  private static final int BURST_POSTS_MAX = 100_000;
  private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(20);

  /** In lengths of a measurement. */
  private static final int COMPILER_WARM_UPS = 15;

  private static final Predicate<ServiceProcess> VOTERS =
      process -> process.host() != LoadedCluster.OBSERVER;

  /**
   * The parameters. Sizes that cannot fill a page cause an {@link IllegalArgumentException}.
   *
   * @param baseline another build, which loads the data, so it must not be newer than {@code home}
   * @param posts the larger size; the smaller one is a tenth
   * @param seconds of each measurement
   */
  public record Plan(Path home, Optional<Path> baseline, int people, int posts, int seconds) {
    public Plan {
      if (people <= Dataset.FOLLOWEES || posts / GROWTH < people) {
        throw new IllegalArgumentException(
            "reading needs more than %d people and %d posts for each, but got --people %d --posts %d"
                .formatted(Dataset.FOLLOWEES, GROWTH, people, posts));
      }
      if (baseline.filter(build -> !Files.isDirectory(build.resolve("scripts"))).isPresent()) {
        throw new IllegalArgumentException(
            "--baseline " + baseline.get() + " has no scripts/; name a built Parley");
      }
    }
  }

  /** The tables for three voters beside PostgreSQL, and for an observer at the smaller size. */
  public record Result(Table pages, Table observer) {}

  /** Home pages come first, because the mixes add posts without likes and replies. */
  private enum Workload {
    HOME("home, Mastodon's API", "mastodon", "home"),
    PAGE_HOME("home, the page's API", "page", "home"),
    OLDER("older home pages, Mastodon's API", "mastodon", "older"),
    PROFILE("profiles, Mastodon's API", "mastodon", "profile"),
    MIX("mix, Mastodon's API", "mastodon", "mix"),
    PAGE_MIX("mix, the page's API", "page", "mix"),
    KILL("mix, Mastodon's API, primary killed", "mastodon", "mix"),
    CATCH_UP("home, Mastodon's API, while the search index catches up", "mastodon", "home");

    final String label;
    final String api;
    final String requests;

    Workload(String label, String api, String requests) {
      this.label = label;
      this.api = api;
      this.requests = requests;
    }
  }

  private record Sample(Pages pages, ProcessorTime before, ProcessorTime after) {
    double msPerPage(Predicate<ServiceProcess> which) {
      return after.msSince(before, which) / pages.count();
    }
  }

  private final Table pageTable =
      new Table(
          "posts",
          "server",
          "pages",
          "a second",
          "processor ms for each",
          "of frontends",
          "of replicas",
          "99 %, ms",
          "slowest, ms",
          "bytes",
          "errors");
  private final Table observerTable =
      new Table(
          "connections",
          "home pages a second",
          "99 %, ms",
          "observer's processor ms for each",
          "voters'",
          "voters' above idle",
          "voters' ms a second",
          "when idle",
          "errors");
  private final LocalCluster hosts;
  private final Plan plan;
  private final Progress progress;
  private final Workspace folder;
  private final LoadedCluster cluster;
  private final Dataset data;
  // With one seed, each run would find the readers of the run before in the caches.
  private int nextSeed;

  private Reading(LocalCluster hosts, Plan plan, Progress progress, Workspace folder) {
    this.hosts = hosts;
    this.plan = plan;
    this.progress = progress;
    this.folder = folder;
    cluster = new LoadedCluster(hosts, folder);
    data = new Dataset(plan.people, plan.posts);
  }

  /**
   * Measures running hosts, and leaves them stopped. The tables count failed and short pages.
   *
   * @throws IOException if a tool or a host fails
   */
  public static Result run(LocalCluster hosts, Plan plan, Progress progress)
      throws IOException, InterruptedException {
    try (Workspace folder = Workspace.create()) {
      return new Reading(hosts, plan, progress, folder).measure();
    }
  }

  /**
   * Measures only the larger size, without failover, observer and second compiler. Hosts build no
   * search index before the last workload, because that takes minutes.
   *
   * @throws IOException if a tool or a host fails
   */
  public static Table runBriefly(LocalCluster hosts, Plan plan, Progress progress)
      throws IOException, InterruptedException {
    try (Workspace folder = Workspace.create()) {
      return new Reading(hosts, plan, progress, folder).measureBriefly();
    }
  }

  private static Path findPostgres() throws IOException {
    return Postgres.find()
        .orElseThrow(
            () -> new IOException("reading needs PostgreSQL; install Debian's postgresql and wrk"));
  }

  private Table measureBriefly() throws IOException, InterruptedException {
    Path postgres = findPostgres();
    cluster.configure(plan.baseline.orElse(plan.home), false);
    measureBuilds(plan.posts, EnumSet.complementOf(EnumSet.of(Workload.PAGE_MIX, Workload.KILL)));
    measurePostgres(postgres, List.of("merge"));
    return pageTable;
  }

  private Result measure() throws IOException, InterruptedException {
    Path postgres = findPostgres();
    cluster.configure(plan.baseline.orElse(plan.home), true);
    for (int posts : List.of(plan.posts / GROWTH, plan.posts)) {
      measureBuilds(posts, EnumSet.allOf(Workload.class));
      measurePostgres(postgres, Postgres.QUERIES);
      if (posts < plan.posts) {
        measureObserver();
      } else {
        measureWithSecondCompiler();
      }
    }
    return new Result(pageTable, observerTable);
  }

  private void measureBuilds(int posts, Set<Workload> workloads)
      throws IOException, InterruptedException {
    progress.say(
        "share.calls and shares.per.address are raised, since all readers have one address");
    cluster.grow(plan.baseline.orElse(plan.home), data, posts);
    progress.say("loaded %,d people and %,d posts", plan.people, posts);
    if (plan.baseline.isPresent()) {
      measureBuild("baseline", plan.baseline.get(), workloads);
    }
    measureBuild("Parley", plan.home, workloads);
  }

  private void measureBuild(String server, Path build, Set<Workload> workloads)
      throws IOException, InterruptedException {
    cluster.start(build);
    int host = hosts.awaitPrimary() % LocalCluster.COUNT + 1;
    warmUp(host);
    for (Workload workload : workloads) {
      if (workload == Workload.CATCH_UP) {
        hosts.awaitServing();
        cluster.burst(data, Math.min(BURST_POSTS_MAX, data.posts()));
      }
      if (workload != Workload.KILL) {
        read(host, workload, CONNECTIONS, (plan.seconds + 1) / 2);
      }
      measureWorkload(server, host, workload);
    }
    measureSearch(server, host);
    hosts.stop();
  }

  /** Searches once, beside the readers, for a word that no post has. */
  private void measureSearch(String server, int host) throws IOException, InterruptedException {
    HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    // Without a lag, the index has caught up too early for these rows to show anything.
    client
        .send(request(host, "/metrics"), HttpResponse.BodyHandlers.ofString())
        .body()
        .lines()
        .filter(line -> line.startsWith("parley_search_lag_commands"))
        .forEach(line -> progress.say("%s", line));
    long startNanos = System.nanoTime();
    CompletableFuture<Pages> search =
        client
            .sendAsync(
                request(host, "/api/v2/search?type=statuses&q=zeppelin"),
                HttpResponse.BodyHandlers.ofString())
            .handle(
                (response, failure) -> {
                  List<Long> us =
                      List.of(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - startNanos));
                  if (failure != null) {
                    return new Pages(Double.NaN, us, 0, List.of(failure.toString()));
                  }
                  return new Pages(
                      Double.NaN,
                      us,
                      response.body().length(),
                      response.statusCode() == 200
                          ? List.of()
                          : List.of(response.statusCode() + " " + response.body()));
                });
    while (!search.isDone()) {
      read(host, Workload.HOME, CONNECTIONS, 1);
    }
    Pages result = search.join();
    row(server, "one search meanwhile", result, Double.NaN, Double.NaN, Double.NaN);
    progress.say("the search took %,.0f ms; errors: %s", result.latencyMs(1), result.errors());
  }

  private HttpRequest request(int host, String path) {
    return HttpRequest.newBuilder(URI.create("http://" + hosts.web(host) + path))
        .header("Authorization", "Bearer " + Dataset.token(0))
        .timeout(SEARCH_TIMEOUT)
        .build();
  }

  private void measureWorkload(String server, int host, Workload workload)
      throws IOException, InterruptedException {
    Sample sample = read(host, workload, CONNECTIONS, plan.seconds);
    row(
        server,
        workload.label,
        sample.pages,
        sample.msPerPage(process -> true),
        sample.msPerPage(process -> process.processKind() == ProcessKind.FRONTEND),
        sample.msPerPage(process -> process.processKind() == ProcessKind.TIMELINE_SERVICE));
  }

  /** Must come last, because the option stays. */
  private void measureWithSecondCompiler() throws IOException, InterruptedException {
    hosts.setJavaOptions("-XX:TieredStopAtLevel=4");
    cluster.start(plan.home);
    int host = hosts.awaitPrimary() % LocalCluster.COUNT + 1;
    read(host, Workload.HOME, CONNECTIONS, COMPILER_WARM_UPS * plan.seconds);
    measureWorkload("Parley, second compiler", host, Workload.HOME);
    hosts.stop();
  }

  private void measureObserver() throws IOException, InterruptedException {
    cluster.start(plan.home);
    cluster.startObserver();
    warmUp(LoadedCluster.OBSERVER);
    double idle = cluster.msPerSecond(plan.seconds, VOTERS);
    for (int connections : List.of(CONNECTIONS, MANY_CONNECTIONS)) {
      Sample sample = read(LoadedCluster.OBSERVER, Workload.HOME, connections, plan.seconds);
      double rate = sample.pages.perSecond();
      double voters = sample.msPerPage(VOTERS);
      observerTable.row(
          connections,
          rate,
          sample.pages.latencyMs(0.99),
          sample.msPerPage(VOTERS.negate()),
          voters,
          voters - idle / rate,
          voters * rate,
          idle,
          sample.pages.errors().size());
      progress.say("observer, %d connections: %,.0f a second", connections, rate);
    }
    hosts.stop(LoadedCluster.OBSERVER).orThrow();
    hosts.stop();
  }

  /** Reads a number of pages, because caches fill and the JVM compiles by calls, not by time. */
  private void warmUp(int host) throws IOException, InterruptedException {
    int pages = 0;
    for (int second = 0; second < WARM_UP_SECONDS_MAX && pages < 2 * plan.people; second++) {
      pages += read(host, Workload.HOME, CONNECTIONS, 1).pages.count();
    }
    cluster.awaitIdle();
  }

  private void measurePostgres(Path programs, List<String> queries)
      throws IOException, InterruptedException {
    try (Postgres postgres = new Postgres(programs, data)) {
      postgres.start();
      for (String query : queries) {
        postgres.read(query, CONNECTIONS, 1);
        double before = postgres.processorMs();
        Pages pages = postgres.read(query, CONNECTIONS, plan.seconds);
        double ms = (postgres.processorMs() - before) / pages.count();
        row("PostgreSQL", "home, " + query, pages, ms, Double.NaN, Double.NaN);
      }
    }
  }

  private Sample read(int host, Workload workload, int connections, int seconds)
      throws IOException, InterruptedException {
    String origin = "http://" + hosts.web(host);
    URI firstUser = URI.create(origin + "/v1/users/" + Dataset.name(0));
    long firstId;
    try (InputStream user = firstUser.toURL().openStream()) {
      firstId = new ObjectMapper().readTree(user).required("id").asLong();
    }
    String command =
        "wrk -t %s -c %s -d %s --timeout 60 -s".formatted(connections, connections, seconds);
    ProcessorTime before = ProcessorTime.of(hosts);
    CommandRun wrk =
        folder.start(
            command,
            folder.extract("pages.lua"),
            origin,
            workload.api,
            workload.requests,
            plan.people,
            firstId,
            data.profilePostsMin(),
            nextSeed++,
            data.olderPageIndexMin(),
            data.lastIndex());
    if (workload == Workload.KILL) {
      TimeUnit.MILLISECONDS.sleep(TimeUnit.SECONDS.toMillis(seconds) / 3);
      hosts.killPrimary();
    }
    String output = Workspace.output(wrk);
    ProcessorTime after = ProcessorTime.of(hosts);
    Pages pages = Pages.ofWrk(output, after.secondsSince(before));
    if (!pages.errors().isEmpty()) {
      progress.say(
          "%,d pages failed, the first with %s", pages.errors().size(), pages.errors().get(0));
    }
    return new Sample(pages, before, after);
  }

  private void row(
      String server, String label, Pages pages, double ms, double frontendsMs, double replicasMs) {
    pageTable.row(
        data.posts(),
        server,
        label,
        pages.perSecond(),
        ms,
        frontendsMs,
        replicasMs,
        pages.latencyMs(0.99),
        pages.latencyMs(1),
        pages.bytes(),
        pages.errors().size());
    if (!Double.isNaN(pages.perSecond())) {
      progress.say("%s, %s: %,.0f a second", server, label, pages.perSecond());
    }
  }
}
