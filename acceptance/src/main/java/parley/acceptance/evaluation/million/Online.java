package parley.acceptance.evaluation.million;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import parley.acceptance.cluster.Equipment;
import parley.acceptance.cluster.Laboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.Progress;
import parley.acceptance.evaluation.million.generator.Population;
import parley.acceptance.online.Audience;
import parley.acceptance.online.Crowd;
import parley.acceptance.online.DeliveryLog;
import parley.acceptance.online.Frontends;
import parley.acceptance.online.Https;
import parley.acceptance.online.Login;
import parley.acceptance.online.Poster;
import parley.acceptance.online.Subscribers;

/**
 * Measures how late posts reach the members who are online while a process is killed every 30 s.
 * Each row gets new hosts with a copy of the community. For one thread.
 */
public final class Online {
  private static final int SETTLING_S_MAX = 9;
  private static final int ARCHIVING_S_MAX = 180;
  private static final int BETWEEN_HELPERS_S = 4;

  /** Each row has so many streams for 100 members. */
  private enum Row {
    /**
     * Plaintext tabs. They resume once without a fault. Frontends are killed, and then the other
     * kinds of process.
     */
    WEB(15),
    HTTPS(15),
    /** Tabs with HTTPS. One host's interface goes down for good. */
    LOST_MACHINE(15),
    /** Tabs with HTTPS, which open and resume at one host that has just started. */
    RESTART(5),
    ONE_ADDRESS(5),
    APPS(15),
    /** Each client has threads of its own, so one JVM holds far fewer. */
    LIBRARY(1),
    /** The frontend kills of {@link #WEB}. */
    WEB_FRONTENDS(15),
    /** The other kills of {@link #WEB}. */
    WEB_OTHERS(15);

    private final int percent;

    Row(int percent) {
      this.percent = percent;
    }

    boolean hasHttps() {
      return this == HTTPS || this == LOST_MACHINE || this == RESTART;
    }

    String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  private final Path communities;
  private final Population population;
  private final Set<Row> rows = new LinkedHashSet<>();
  private final double quietSeconds;
  private final int frontendKills;

  /**
   * @param communities keeps the generated data between runs
   * @param cells the names of rows, or "*" for all that are not part of another
   * @param quietSeconds the time without a fault before the first kill
   * @throws IllegalArgumentException for an unknown row or an impossible size
   */
  public Online(
      Path communities, int people, List<String> cells, double quietSeconds, int frontendKills) {
    this.communities = communities.toAbsolutePath();
    this.quietSeconds = quietSeconds;
    this.frontendKills = frontendKills;
    population = new Population(people);
    List<String> labels = Stream.of(Row.values()).map(Row::label).toList();
    for (String cell : cells) {
      if (cell.equals("*")) {
        rows.addAll(EnumSet.range(Row.WEB, Row.LIBRARY));
      } else if (labels.contains(cell)) {
        rows.add(Row.values()[labels.indexOf(cell)]);
      } else {
        throw new IllegalArgumentException(
            "--cells is %s, but the rows of online are %s".formatted(cells, labels));
      }
    }
    if (frontendKills < 0) {
      throw new IllegalArgumentException(
          "--repetitions is %d, but must not be negative".formatted(frontendKills));
    }
  }

  /** Measures a build. Generates the community first, unless an earlier run has kept it. */
  public Million.Result run(Path build, Progress progress) throws InterruptedException {
    Map<String, Figures> results = new LinkedHashMap<>();
    for (Row row : rows) {
      progress.say("%s, with %s", row.label(), build);
      Figures figures = new Figures(population.people(), progress);
      figures.attempt("the run", () -> onNewHosts(build, row, figures, progress));
      results.put(row.label(), figures);
    }
    return new Million.Result(
        Figures.sideBySide(results), results.values().stream().allMatch(Figures::isComplete));
  }

  private void onNewHosts(Path build, Row row, Figures figures, Progress progress)
      throws IOException, InterruptedException {
    KeptCommunity kept =
        new KeptCommunity(communities.resolve(Integer.toString(population.people())), build);
    kept.generateIfMissing(population);
    Network network = row == Row.LOST_MACHINE ? Network.ofThisProcess() : Network.loopback();
    try (LocalCluster hosts = LocalCluster.create(build, network, Equipment.PLAIN)) {
      kept.copyTo(hosts);
      hosts.useInstallationDefaults();
      hosts.addSettings("timeline.memory.mb=1024", "frontend.memory.mb=1280");
      if (hosts.wires().isPresent()) {
        hosts.addSettings(Laboratory.PLAINTEXT_HOSTS);
      }
      Optional<Https> https = row.hasHttps() ? Optional.of(Https.enable(hosts)) : Optional.empty();
      try {
        progress.say("starting the hosts in %s", hosts.conf().getParent());
        hosts.start();
        hosts.awaitServing();
        measure(hosts, row, https, figures, progress);
      } finally {
        kept.saveLogs(hosts, "logs-" + row.label());
      }
    }
  }

  private void measure(
      LocalCluster hosts, Row row, Optional<Https> https, Figures figures, Progress progress)
      throws IOException, InterruptedException {
    Frontends frontends =
        row == Row.ONE_ADDRESS || row == Row.RESTART
            ? Frontends.atOneAddress(hosts)
            : Frontends.separate(hosts);
    if (row == Row.LOST_MACHINE) {
      frontends.connectCrowd();
    }
    List<Login> members = followers(population, row.percent);
    DeliveryLog log = new DeliveryLog(members.size(), System::nanoTime);
    new Poster(frontends, login(Population.BYSTANDER), 1).post("Is anybody there?");
    awaitClassArchives(hosts);
    figures.note("background work at the start, cores", Testbed.settle(hosts, SETTLING_S_MAX));
    try (Audience audience =
            switch (row) {
              case APPS -> Crowd.ofApps(frontends, members, log);
              case LIBRARY -> new Subscribers(hosts, members, log);
              default -> Crowd.ofTabs(frontends, https, members, log);
            };
        OnlineRun run = new OnlineRun(hosts, frontends, audience, log, figures, progress)) {
      figures.note("streams", members.size());
      if (row == Row.RESTART && audience instanceof Crowd tabs) {
        for (int i = 0; i < frontendKills; i++) {
          run.openAfterRestarts(tabs);
        }
      } else {
        run.open("opening");
        if (row == Row.WEB && audience instanceof Crowd tabs) {
          run.resume(tabs);
        }
        run.startPosting(quietSeconds);
        injectFaults(row, run);
      }
      run.finish(row != Row.APPS);
    }
  }

  private void injectFaults(Row row, OnlineRun run) throws IOException, InterruptedException {
    if (row == Row.LOST_MACHINE) {
      run.loseMachine();
    } else if (row != Row.WEB_OTHERS) {
      run.killFrontends(frontendKills);
    }
    if (row == Row.WEB || row == Row.WEB_OTHERS) {
      run.killOthers();
    }
  }

  /** Waits for the helpers of a new build's first start. Their archives speed up each restart. */
  private static void awaitClassArchives(LocalCluster hosts) throws InterruptedException {
    for (int s = 0, calm = 0; s < ARCHIVING_S_MAX && calm < BETWEEN_HELPERS_S; s++) {
      TimeUnit.SECONDS.sleep(1);
      calm = hosts.startedProcesses().size() == hosts.processes().size() ? calm + 1 : 0;
    }
  }

  /** Returns a cross-section of the star's followers, who have the odd numbers. */
  static List<Login> followers(Population population, int percentOfAll) {
    return new Random(0)
        .ints(1, population.starFollowers())
        .distinct()
        .limit(population.people() / 100L * percentOfAll)
        .mapToObj(n -> login(2 * n + 1))
        .toList();
  }

  static Login login(int member) {
    return new Login(Population.name(member), Population.token(member));
  }
}
