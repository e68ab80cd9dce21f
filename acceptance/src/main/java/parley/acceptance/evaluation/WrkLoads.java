package parley.acceptance.evaluation;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Table;
import parley.acceptance.cluster.WarmUp;
import parley.acceptance.evaluation.reading.Idleness;
import parley.acceptance.evaluation.reading.Workspace;

/**
 * Compares writes with etcd's as an outsider would: with {@code wrk} for both, and after a fixed
 * warm-up. The systems take short turns, and the clients move to the next host with each. For one
 * thread.
 */
final class WrkLoads {
  private static final int WARM_UP_SECONDS = 150;
  private static final int WARM_UP_TURN_SECONDS = 5;
  private static final int PAGE_WARM_UP_SECONDS = 30;
  private static final int TURNS = 6;
  private static final int TURN_SECONDS = 2;
  private static final int HEAVY_SECONDS = 20;
  private static final int RECOVERY_SECONDS = 12;

  /** Long enough for a replica to take a load for ended. */
  private static final int LULL_SECONDS = 8;

  /** What wrk sends, and where it finds each host. */
  private record Target(IntFunction<String> url, List<String> arguments) {}

  private record Build(LocalCluster hosts, Target posts, Target pages) {
    static Build start(LocalCluster hosts) throws IOException, InterruptedException {
      hosts.useInstallationDefaults();
      hosts.addSettings(HttpMembers.SETTINGS);
      hosts.start();
      hosts.awaitServing();
      new Idleness(hosts).await();
      try (HttpMembers members = new HttpMembers(hosts)) {
        HttpMembers.Member member = members.signUp();
        IntFunction<String> url = host -> "http://" + hosts.web(host);
        return new Build(
            hosts,
            new Target(url, List.of("post", member.name(), member.token())),
            new Target(url, List.of("page", member.name(), member.token())));
      }
    }
  }

  private final Table table =
      new Table("per second", "baseline", "this build", "etcd", "÷ baseline", "÷ etcd");
  private final Workspace folder;
  private final Path script;

  private WrkLoads(Workspace folder) throws IOException {
    this.folder = folder;
    script =
        Files.write(
            folder.path().resolve("writes.lua"),
            Resources.toByteArray(Resources.getResource(WrkLoads.class, "writes.lua")));
  }

  /** Starts these hosts and etcd, and as many hosts of a baseline. */
  static void run(LocalCluster hosts, Optional<Path> baseline, Report report)
      throws IOException, InterruptedException {
    try (LocalCluster others = baseline.isPresent() ? LocalCluster.create(baseline.get()) : null;
        Workspace folder = Workspace.create();
        Etcd etcd = Etcd.start(hosts)) {
      Optional<Build> other = others == null ? Optional.empty() : Optional.of(Build.start(others));
      Build own = Build.start(hosts);
      WrkLoads loads = new WrkLoads(folder);
      loads.compare(other, own, new Target(etcd::url, List.of("put")));
      report.add("wrk", loads.table);
      report.add("wrk-recovery", loads.recovery(own));
    }
  }

  private void compare(Optional<Build> baseline, Build own, Target puts)
      throws IOException, InterruptedException {
    List<Build> builds = new ArrayList<>(baseline.stream().toList());
    builds.add(own);
    for (Build build : builds) {
      for (int turn = 0; turn < WARM_UP_SECONDS / WARM_UP_TURN_SECONDS; turn++) {
        rate(build.posts, turn, 10, WARM_UP_TURN_SECONDS);
      }
      // Otherwise the search indexes would catch up during the turns of the others.
      new Idleness(build.hosts).await();
    }
    for (int writers : List.of(1, 10)) {
      row("writes of %d", writers, baseline.map(Build::posts), own.posts, Optional.of(puts));
    }
    for (Build build : builds) {
      new Idleness(build.hosts).await();
      for (int turn = 0; turn < LocalCluster.COUNT; turn++) {
        rate(build.pages, turn, 16, PAGE_WARM_UP_SECONDS / LocalCluster.COUNT);
      }
    }
    row("home pages of %d", 16, baseline.map(Build::pages), own.pages, Optional.empty());
  }

  private void row(
      String label, int clients, Optional<Target> baseline, Target own, Optional<Target> etcd)
      throws IOException, InterruptedException {
    List<Double> before = new ArrayList<>();
    List<Double> now = new ArrayList<>();
    List<Double> puts = new ArrayList<>();
    for (int turn = 0; turn < TURNS; turn++) {
      before.add(rate(baseline, turn, clients));
      now.add(rate(Optional.of(own), turn, clients));
      puts.add(rate(etcd, turn, clients));
    }
    table.row(
        label.formatted(clients),
        new Table.Spread(before),
        new Table.Spread(now),
        new Table.Spread(puts),
        Table.median(now) / Table.median(before),
        Table.median(now) / Table.median(puts));
  }

  /** Shows each second of one writer who begins shortly after a heavy load. */
  private Table recovery(Build build) throws IOException, InterruptedException {
    rate(build.posts, 0, 100, HEAVY_SECONDS);
    TimeUnit.SECONDS.sleep(LULL_SECONDS);
    Table seconds = new Table("second", "writes", "search indexes, CPU ms", "compilers, CPU ms");
    for (int second = 1; second <= RECOVERY_SECONDS; second++) {
      long indexingMs = threadMs(build, "search-index");
      long compilingMs = threadMs(build, WarmUp.COMPILERS);
      seconds.row(
          second,
          rate(build.posts, 0, 1, 1),
          threadMs(build, "search-index") - indexingMs,
          threadMs(build, WarmUp.COMPILERS) - compilingMs);
    }
    return seconds;
  }

  private static long threadMs(Build build, String name) {
    return build.hosts.processes().stream()
        .flatMap(process -> process.threadTimes(name).values().stream())
        .mapToLong(Duration::toMillis)
        .sum();
  }

  private double rate(Optional<Target> target, int turn, int clients)
      throws IOException, InterruptedException {
    return target.isPresent() ? rate(target.get(), turn, clients, TURN_SECONDS) : Double.NaN;
  }

  private double rate(Target target, int turn, int clients, int seconds)
      throws IOException, InterruptedException {
    List<Object> arguments =
        new ArrayList<>(List.of(script, target.url.apply(1 + turn % LocalCluster.COUNT), "--"));
    arguments.addAll(target.arguments);
    String output =
        folder.run(
            "wrk -t 1 -c %s -d %s --timeout 60 -s".formatted(clients, seconds),
            arguments.toArray());
    List<String> result =
        Splitter.on(' ').splitToList(output.substring(output.lastIndexOf("result ")).strip());
    if (!result.get(3).equals("0")) {
      throw new IOException("requests of wrk have failed: " + output);
    }
    return 1e6 * Long.parseLong(result.get(1)) / Long.parseLong(result.get(2));
  }
}
