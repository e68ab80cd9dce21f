package parley.acceptance.evaluation.reading;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Progress;
import parley.acceptance.cluster.ServiceProcess;
import parley.acceptance.cluster.Table;
import parley.acceptance.cluster.WarmUp;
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
  private static final int TURNS = 5;
  private static final int BURST_POSTS_MAX = 100_000;
  private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(20);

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

  private record PeerSample(Pages pages, double msPerPage) {}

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
   * Measures only the larger size, without failover and observer.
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
    cluster.configure(plan.baseline.orElse(plan.home));
    measureBuilds(plan.posts, postgres, true);
    return pageTable;
  }

  private Result measure() throws IOException, InterruptedException {
    Path postgres = findPostgres();
    cluster.configure(plan.baseline.orElse(plan.home));
    measureBuilds(plan.posts / GROWTH, postgres, false);
    measureObserver();
    measureBuilds(plan.posts, postgres, false);
    return new Result(pageTable, observerTable);
  }

  private void measureBuilds(int posts, Path programs, boolean isBrief)
      throws IOException, InterruptedException {
    progress.say(
        "share.calls and shares.per.address are raised, since all readers have one address");
    cluster.grow(plan.baseline.orElse(plan.home), data, posts);
    progress.say("loaded %,d people and %,d posts", plan.people, posts);
    try (Postgres postgres = new Postgres(programs, data)) {
      postgres.start();
      if (plan.baseline.isPresent()) {
        measureBuild("baseline", plan.baseline.get(), postgres, isBrief);
      }
      measureBuild("Parley", plan.home, postgres, isBrief);
    }
  }

  /** Pages come first, because the mixes add posts without likes and replies. */
  private void measureBuild(String server, Path build, Postgres postgres, boolean isBrief)
      throws IOException, InterruptedException {
    cluster.start(build);
    new Idleness(hosts).await();
    int host = hosts.awaitPrimary() % LocalCluster.COUNT + 1;
    measureInTurns(
        server,
        host,
        List.of(Workload.HOME, Workload.PAGE_HOME, Workload.OLDER, Workload.PROFILE),
        postgres,
        Postgres.QUERIES);
    measureInTurns(
        server,
        host,
        isBrief ? List.of(Workload.MIX) : List.of(Workload.MIX, Workload.PAGE_MIX),
        postgres,
        List.of("merge", "pruned-merge"));
    if (!isBrief) {
      row(server, Workload.KILL, read(host, Workload.KILL, CONNECTIONS, plan.seconds));
      hosts.awaitServing();
    }
    cluster.burst(data, Math.min(BURST_POSTS_MAX, data.posts()));
    row(server, Workload.CATCH_UP, read(host, Workload.CATCH_UP, CONNECTIONS, plan.seconds));
    measureSearch(server, host);
    hosts.stop();
  }

  /** Reports each row's median turn, because a shared machine's speed drifts. */
  private void measureInTurns(
      String server, int host, List<Workload> workloads, Postgres postgres, List<String> queries)
      throws IOException, InterruptedException {
    for (Workload workload : workloads) {
      warmUp(host, workload);
    }
    for (String query : queries) {
      postgres.read(query, CONNECTIONS, 1);
    }
    // The search indexes would otherwise add the posts of the warm-up during the turns.
    new Idleness(hosts).await();
    ListMultimap<Workload, Sample> own = LinkedListMultimap.create();
    ListMultimap<String, PeerSample> peer = LinkedListMultimap.create();
    for (int turn = 0; turn < TURNS; turn++) {
      for (Workload workload : workloads) {
        own.put(workload, read(host, workload, CONNECTIONS, plan.seconds));
      }
      for (String query : queries) {
        double before = postgres.processorMs();
        Pages pages = postgres.read(query, CONNECTIONS, plan.seconds);
        peer.put(query, new PeerSample(pages, (postgres.processorMs() - before) / pages.count()));
      }
    }
    for (Workload workload : workloads) {
      row(server, workload, median(own.get(workload), Sample::pages));
    }
    for (String query : queries) {
      PeerSample sample = median(peer.get(query), PeerSample::pages);
      row(
          "PostgreSQL",
          "home, %s, in turn with %s".formatted(query, workloads.get(0).requests),
          sample.pages,
          sample.msPerPage,
          Double.NaN,
          Double.NaN);
    }
  }

  private <T> T median(List<T> samples, Function<T, Pages> pages) {
    List<T> sorted =
        samples.stream()
            .sorted(Comparator.comparingDouble(sample -> pages.apply(sample).perSecond()))
            .toList();
    progress.say(
        "turns: %s a second",
        sorted.stream().map(sample -> Math.round(pages.apply(sample).perSecond())).toList());
    return sorted.get(sorted.size() / 2);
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
            .handle((response, failure) -> {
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

  private void measureObserver() throws IOException, InterruptedException {
    cluster.start(plan.home);
    cluster.startObserver();
    warmUp(LoadedCluster.OBSERVER, Workload.HOME);
    new Idleness(hosts).await();
    double idle = new Idleness(hosts).msPerSecond(plan.seconds, VOTERS);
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

  private void warmUp(int host, Workload workload) throws IOException, InterruptedException {
    WarmUp.run(hosts, () -> read(host, workload, CONNECTIONS, WarmUp.ROUND_SECONDS));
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

  private void row(String server, Workload workload, Sample sample) {
    row(
        server,
        workload.label,
        sample.pages,
        sample.msPerPage(process -> true),
        sample.msPerPage(process -> process.processKind() == ProcessKind.FRONTEND),
        sample.msPerPage(process -> process.processKind() == ProcessKind.TIMELINE_SERVICE));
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
