package parley.acceptance.evaluation.million;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Progress;
import parley.acceptance.cluster.Table;
import parley.acceptance.evaluation.million.generator.Manifest;
import parley.acceptance.evaluation.million.generator.Population;

/**
 * Runs the chosen rows on a copy of the community, some in turn with a copy of the yardstick. A row
 * that fails or times out says so, and the others still run. For one thread.
 */
public final class Million {
  private static final String NO_BACKUPS = "backup.folder=none";
  private static final String C1 = "jvm.compiler=c1";

  /** In the order in which they run. DELETION to REJOIN leave their hosts busy for minutes. */
  private enum Row {
    BACKUP,
    INCREMENT,
    AGE,
    AGE_BACKUP,
    EXACT,
    PAGES,
    MEMORY,
    ISOLATION,
    FAILOVER,
    STREAMS,
    DELETION,
    ANNOUNCEMENT,
    SEARCH,
    REJOIN,
    RESTART,
    KILLS,
    PEAK;

    String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /**
   * The figures of one build.
   *
   * @param isComplete whether all rows finished, with right answers
   */
  public record Result(Table table, boolean isComplete) {}

  /** The running hosts of one size. */
  private record Subject(Testbed testbed, Disruptions disruptions) {}

  /**
   * @param isBrief whether the measurements are too short for the compiler C2
   */
  private record Setup(MockPushService push, MockMailServer mail, boolean isBrief) {
    String compiler() {
      return isBrief ? "c1" : "c2";
    }
  }

  private interface Use {
    void of(Subject subject) throws IOException, InterruptedException;
  }

  private static final Set<Row> ON_ONE_HOST =
      Set.of(Row.BACKUP, Row.INCREMENT, Row.AGE, Row.AGE_BACKUP);

  /**
   * These get hosts of their own, with an installation's compilers and no yardstick beside them.
   */
  private static final Set<Row> AS_INSTALLED = Set.of(Row.RESTART, Row.KILLS, Row.PEAK);

  private static final Set<Row> WITH_YARDSTICK = Set.of(Row.PAGES, Row.MEMORY, Row.FAILOVER);
  private static final Set<Row> REPEATED = Set.of(Row.PAGES, Row.ISOLATION, Row.FAILOVER);
  private static final int REPETITIONS = 3;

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
    Figures yardstick = new Figures(population.yardstick().people(), progress);
    Figures whole = new Figures(population.people(), progress);
    if (rows.contains(Row.BACKUP)) {
      whole.attempt(Row.BACKUP.label(), () -> measureBackups(build, whole));
    }
    if (rows.contains(Row.INCREMENT)) {
      whole.attempt(Row.INCREMENT.label(), () -> measureIncrements(build, whole, yardstick));
    }
    AgeCosts age = new AgeCosts(communities, build, AgeCosts.slotsFor(population), whole, seconds);
    if (rows.contains(Row.AGE)) {
      whole.attempt(Row.AGE.label(), age::starts);
    }
    if (rows.contains(Row.AGE_BACKUP)) {
      whole.attempt(Row.AGE_BACKUP.label(), age::backups);
    }
    for (List<Row> chosen : rowsByCluster()) {
      whole.attempt("starting", () -> measureOnThreeHosts(build, chosen, whole, yardstick));
    }
    return new Result(whole.against(yardstick), whole.isComplete() && yardstick.isComplete());
  }

  /**
   * Compares the costs of common requests in two builds, with an installation's compilers. This
   * build generates the community, because the generator cannot link against an older one.
   *
   * @param requests the names of the table's rows, or "*" for all
   */
  public Table compare(Path build, Path baseline, List<String> requests, Progress progress)
      throws IOException, InterruptedException {
    Figures figures = new Figures(population.people(), progress);
    List<Table> result = new ArrayList<>();
    try (MockPushService push = new MockPushService();
        MockMailServer mail = new MockMailServer()) {
      Setup setup = new Setup(push, mail, false);
      withHosts(
          build,
          population,
          figures,
          setup,
          newer ->
              withHosts(
                  baseline,
                  population,
                  figures,
                  setup,
                  older ->
                      result.add(new CostComparison(older.testbed, newer.testbed).run(requests))));
    }
    return result.get(0);
  }

  /** Groups the rows that share three hosts. MEMORY is not worth a start of its own. */
  private Collection<List<Row>> rowsByCluster() {
    List<Row> all = rows.stream().filter(row -> !ON_ONE_HOST.contains(row)).toList();
    boolean needsOne =
        all.stream().allMatch(row -> row == Row.MEMORY || AS_INSTALLED.contains(row));
    return all.stream()
        .collect(
            Collectors.groupingBy(
                row -> needsOne || AS_INSTALLED.contains(row), TreeMap::new, Collectors.toList()))
        .values();
  }

  private void measureOnThreeHosts(Path build, List<Row> chosen, Figures whole, Figures yardstick)
      throws IOException, InterruptedException {
    Population small = population.yardstick();
    boolean isBrief = Collections.disjoint(chosen, AS_INSTALLED);
    boolean compares =
        isBrief && !small.equals(population) && !Collections.disjoint(chosen, WITH_YARDSTICK);
    try (MockPushService push = new MockPushService();
        MockMailServer mail = new MockMailServer()) {
      Setup setup = new Setup(push, mail, isBrief);
      withHosts(
          build,
          population,
          whole,
          setup,
          large -> {
            if (compares) {
              withHosts(
                  build,
                  small,
                  yardstick,
                  setup,
                  other -> inTurn(chosen, large, List.of(other, large)));
            } else {
              inTurn(chosen, large, List.of(large));
            }
          });
    }
  }

  private void withHosts(Path build, Population size, Figures figures, Setup setup, Use use)
      throws IOException, InterruptedException {
    KeptCommunity kept = kept(build, size);
    Manifest manifest = kept.generateIfMissing(size);
    try (LocalCluster hosts = LocalCluster.create(build);
        Members members = new Members(hosts)) {
      kept.copyTo(hosts);
      configure(hosts, setup.mail, setup.isBrief);
      Testbed testbed = new Testbed(hosts, size, manifest, members, figures, seconds);
      try {
        testbed.start(setup.compiler());
        use.of(new Subject(testbed, new Disruptions(testbed, setup.push, setup.mail)));
      } finally {
        kept.saveLogs(hosts, "logs-" + setup.compiler());
      }
    }
  }

  /** The sizes alternate, because a shared machine's speed drifts by more than they differ. */
  private static void inTurn(List<Row> chosen, Subject large, List<Subject> allSizes)
      throws InterruptedException {
    for (Row row : chosen) {
      for (int turn = 0; turn < (REPEATED.contains(row) ? REPETITIONS : 1); turn++) {
        for (Subject subject : WITH_YARDSTICK.contains(row) ? allSizes : List.of(large)) {
          subject.testbed.figures().attempt(row.label(), () -> measure(row, subject));
        }
      }
    }
  }

  private void measureBackups(Path build, Figures figures)
      throws IOException, InterruptedException {
    try (MockMailServer mail = new MockMailServer();
        LocalCluster hosts = LocalCluster.create(build)) {
      fillFirstHost(hosts, build, population, mail);
      new BackupCosts(hosts, figures, "").measure();
    }
  }

  private void measureIncrements(Path build, Figures whole, Figures yardstick)
      throws IOException, InterruptedException {
    try (MockMailServer mail = new MockMailServer();
        LocalCluster large = LocalCluster.create(build);
        LocalCluster small = LocalCluster.create(build)) {
      fillFirstHost(large, build, population, mail);
      fillFirstHost(small, build, population.yardstick(), mail);
      new IncrementCosts(large, whole).compareWith(new IncrementCosts(small, yardstick));
    }
  }

  private void fillFirstHost(LocalCluster hosts, Path build, Population size, MockMailServer mail)
      throws IOException, InterruptedException {
    KeptCommunity kept = kept(build, size);
    kept.generateIfMissing(size);
    kept.copyTo(hosts, 1);
    configure(hosts, mail, true);
  }

  private KeptCommunity kept(Path build, Population size) {
    return new KeptCommunity(communities.resolve(Integer.toString(size.people())), build);
  }

  private static void measure(Row row, Subject subject) throws IOException, InterruptedException {
    Testbed testbed = subject.testbed;
    Disruptions disruptions = subject.disruptions;
    testbed.awaitServing();
    switch (row) {
      case BACKUP, INCREMENT, AGE, AGE_BACKUP ->
          throw new IllegalArgumentException(row + " needs a single host");
      case EXACT -> new ExactAnswers(testbed).check();
      case PAGES -> new ReadCosts(testbed).pages();
      case MEMORY -> testbed.noteMemory();
      case ISOLATION -> new ReadCosts(testbed).isolation();
      case STREAMS -> new StreamCosts(testbed).measure();
      case FAILOVER -> disruptions.failover();
      case RESTART -> new Restarts(testbed).ofStandbys();
      case KILLS -> new Restarts(testbed).inSeries();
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
  private void configure(LocalCluster hosts, MockMailServer mail, boolean isBrief)
      throws IOException {
    Path file = hosts.conf().resolve("parley.conf");
    // Only a build that knows these values has their lines.
    String compiler = isBrief && Files.readString(file).contains(C1) ? C1 : "";
    String backups = Files.readString(file).contains(NO_BACKUPS) ? NO_BACKUPS : "";
    Files.write(
        file,
        List.of(
            compiler,
            backups,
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
