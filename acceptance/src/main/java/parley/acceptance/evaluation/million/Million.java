package parley.acceptance.evaluation.million;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Progress;
import parley.acceptance.cluster.Table;
import parley.acceptance.evaluation.million.generator.Manifest;
import parley.acceptance.evaluation.million.generator.Population;

/**
 * Runs the chosen rows on copies of the yardstick, and then on copies of the whole community. A row
 * that fails or times out says so, and the others still run. For one thread.
 */
public final class Million {
  private static final String C1 = "jvm.compiler=c1";

  /** In the order in which they run. The last four leave the hosts busy for minutes. */
  private enum Row {
    BACKUP,
    EXACT,
    PAGES,
    MEMORY,
    ISOLATION,
    FAILOVER,
    STREAMS,
    PEAK,
    DELETION,
    ANNOUNCEMENT,
    SEARCH,
    REJOIN;

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The figures of one build.
   *
   * @param isComplete whether all rows finished, with right answers
   */
  public record Result(Table table, boolean isComplete) {}

  private static final Set<Row> WITH_YARDSTICK = Set.of(Row.PAGES, Row.MEMORY, Row.FAILOVER);

  private final Path communities;
  private final Population population;
  private final List<Row> rows;
  private final double seconds;

  /**
   * @param communities keeps the generated data between runs
   * @param cells the names of rows, or "*" for all
   * @param seconds the time unit of the measurements
   * @throws IllegalArgumentException for an unknown row or an impossible size
   */
  public Million(Path communities, int people, List<String> cells, double seconds) {
    this.communities = communities.toAbsolutePath();
    this.seconds = seconds;
    population = new Population(people);
    rows =
        Stream.of(Row.values())
            .filter(row -> cells.contains("*") || cells.contains(row.label()))
            .toList();
    if (rows.size() < Set.copyOf(cells).size()) {
      throw new IllegalArgumentException(
          "--cells is %s, but the rows of million are %s"
              .formatted(cells, Stream.of(Row.values()).map(Row::label).toList()));
    }
  }

  /** Measures a build. Generates the communities first, unless an earlier run has kept them. */
  public Result run(Path build, Progress progress) throws InterruptedException {
    Population small = population.yardstick();
    Figures yardstick = new Figures(small.people(), progress);
    List<Row> compared = rows.stream().filter(WITH_YARDSTICK::contains).toList();
    if (!compared.isEmpty() && !small.equals(population)) {
      yardstick.attempt("starting", () -> measure(build, small, compared, yardstick));
    }
    Figures whole = new Figures(population.people(), progress);
    whole.attempt("starting", () -> measure(build, population, rows, whole));
    return new Result(whole.against(yardstick), whole.isComplete() && yardstick.isComplete());
  }

  private void measure(Path build, Population size, List<Row> chosen, Figures figures)
      throws IOException, InterruptedException {
    KeptCommunity kept =
        new KeptCommunity(communities.resolve(Integer.toString(size.people())), build);
    Manifest manifest = kept.generateIfMissing(size);
    if (chosen.contains(Row.BACKUP)) {
      figures.attempt(Row.BACKUP.label(), () -> measureBackups(build, kept, figures));
      if (chosen.size() == 1) {
        return;
      }
    }
    try (MockPushService push = new MockPushService();
        MockMailServer mail = new MockMailServer();
        LocalCluster hosts = LocalCluster.create(build);
        Members members = new Members(hosts)) {
      kept.copyTo(hosts);
      configure(hosts, mail);
      Testbed testbed = new Testbed(hosts, size, manifest, members, figures, seconds);
      try {
        testbed.start();
        Disruptions disruptions = new Disruptions(testbed, push, mail);
        for (Row row : chosen) {
          figures.attempt(row.label(), () -> measure(row, testbed, disruptions));
        }
      } finally {
        kept.saveLogs(hosts);
      }
    }
  }

  private void measureBackups(Path build, KeptCommunity kept, Figures figures)
      throws IOException, InterruptedException {
    try (MockMailServer mail = new MockMailServer();
        LocalCluster hosts = LocalCluster.create(build)) {
      kept.copyTo(hosts, 1);
      configure(hosts, mail);
      new BackupCosts(hosts, figures).measure();
    }
  }

  private static void measure(Row row, Testbed testbed, Disruptions disruptions)
      throws IOException, InterruptedException {
    testbed.awaitServing();
    switch (row) {
      case BACKUP -> {} // It has run on a host of its own.
      case EXACT -> new ExactAnswers(testbed).check();
      case PAGES -> new ReadCosts(testbed).pages();
      case MEMORY -> testbed.noteMemory();
      case ISOLATION -> new ReadCosts(testbed).isolation();
      case STREAMS -> new StreamCosts(testbed).measure();
      case FAILOVER -> disruptions.failover();
      case PEAK -> new Peak(testbed).run();
      case DELETION -> disruptions.deletion();
      case ANNOUNCEMENT -> disruptions.announcement();
      case SEARCH -> new SearchPurge(testbed).measure(disruptions.deleteStarOnce());
      case REJOIN -> new Rejoin(testbed).measure();
    }
  }

  /**
   * Gives the yardstick the heaps of the whole community, so that only the data differs. Raises the
   * shares, because all clients have one address.
   */
  private void configure(LocalCluster hosts, MockMailServer mail) throws IOException {
    Path file = hosts.conf().resolve("parley.conf");
    // The cells are too short for C2. Only a build that knows the setting has this line.
    String compiler = Files.readString(file).contains(C1) ? C1 : "";
    Files.write(
        file,
        List.of(
            compiler,
            "timeline.memory.mb=" + Math.max(320, 256 + 3_840L * population.people() / 1_000_000),
            "frontend.memory.mb="
                + Math.max(320, 80 * (StreamCosts.streams(population) / 1_000 + 1)),
            "share.calls=100000",
            "shares.per.address=10000",
            "push.local=" + Population.PUSH_SERVICE,
            "web.address=https://parley.test",
            "mail.server=" + mail.url(),
            "mail.from=talk@parley.test",
            "mail.delay.seconds=5"));
  }
}
