package parley.acceptance.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePushService;
import parley.frontend.fake.FakeStore;
import parley.frontend.v1.ParleyService;
import parley.frontend.web.MastodonRoutes;
import parley.testing.Sampled;

/** Plays each model against three frontends with faults, and requires linearizable histories. */
class HistoriesTest {
  private static final long SEED = 1;
  private static final int ROUNDS = 4;

  /** Rare rows, such as the second of two ways to delete, get further rounds. */
  private static final int ROUNDS_MAX = 40;

  static Stream<String> models() {
    return Model.all().stream().skip(1).map(Model::name);
  }

  private interface Goal {
    boolean isReached(Workload workload, int rounds);
  }

  private static Workload play(String model, Consumer<FakeStore> fault, long seed, Goal goal) {
    try (FakePushService push = FakePushService.inMemory();
        FakeCluster cluster = push.cluster()) {
      fault.accept(cluster.store());
      cluster.store().setTime(1_797_622_200_000L);
      SimulatedHosts hosts = new SimulatedHosts(cluster, seed);
      FakePhone phone = push.phone();
      Workload workload =
          Workload.ofAll(
                  hosts,
                  seed,
                  Map.of(
                      "endpoint", phone.endpoint(), "p256dh", phone.p256dh(), "auth", phone.auth()))
              .stream()
              .filter(one -> one.model().name().equals(model))
              .findFirst()
              .orElseThrow();
      hosts.run(workload::prepare);
      for (int rounds = 0; rounds < ROUNDS_MAX && !goal.isReached(workload, rounds); rounds++) {
        hosts.runWithFaults(workload::playRound);
      }
      return workload;
    }
  }

  @ParameterizedTest
  @MethodSource("models")
  @Sampled
  void everyFieldIsLinearizable(String model) {
    Workload played =
        play(
            model,
            store -> {},
            SEED,
            (workload, rounds) -> rounds >= ROUNDS && workload.idleRows().isEmpty());

    assertThat(played.anomalies()).isEmpty();
    assertThat(played.idleRows()).isEmpty();
  }

  @Tag("simulate")
  @ParameterizedTest
  @MethodSource("models")
  void everyFieldIsLinearizableWithOtherSeeds(String model) {
    assertThat(LongStream.rangeClosed(2, 3).boxed())
        .flatMap(
            seed -> play(model, store -> {}, seed, (workload, rounds) -> rounds == 15).anomalies())
        .isEmpty();
  }

  /** Without preconditions in the log, concurrent writes race. Not every seed shows it. */
  @ParameterizedTest
  @CsvSource({"profile, (name|about|fields)", "defaults, language", "defaults, sign-in"})
  @Tag("exhaustive")
  void knownAnomalyIsFound(String model, String field) {
    Pattern expected = Pattern.compile("^" + model + " " + field);

    Predicate<Workload> hasAnomaly =
        workload -> workload.anomalies().stream().anyMatch(expected.asPredicate());

    Optional<Workload> found =
        LongStream.range(SEED, SEED + 6)
            .mapToObj(seed ->
                play(
                    model,
                    FakeStore::ignorePreconditions,
                    seed,
                    (workload, rounds) -> hasAnomaly.test(workload)))
            .filter(hasAnomaly)
            .findFirst();

    assertThat(found).isPresent();
  }

  @Test
  void everyWritingCallHasARowOrAReason() throws IOException {
    List<String> routes =
        Stream.concat(
                ParleyService.calls().flatMap(call -> call.routes().stream()),
                MastodonRoutes.all().stream())
            .filter(route -> !route.startsWith("GET "))
            .toList();
    Set<String> withRows =
        Model.all().stream()
            .flatMap(HistoriesTest::judgedRows)
            .flatMap(row -> routeOf(row, routes))
            .collect(Collectors.toSet());
    Set<String> withoutRows = new TreeSet<>(routes);
    withoutRows.removeAll(withRows);

    assertThat(withoutRows)
        .as("add a row to models.txt, or a reason to reasons.txt")
        .containsExactlyInAnyOrderElementsOf(
            Resources.readLines(
                    Resources.getResource(getClass(), "reasons.txt"), StandardCharsets.UTF_8)
                .stream()
                .filter(line -> line.startsWith("  "))
                .map(String::strip)
                .toList());
  }

  private static Stream<Model.Row> judgedRows(Model model) {
    Set<String> read =
        model.rows(Model.Kind.GET).stream().map(Model.Row::field).collect(Collectors.toSet());
    return model.rows().stream()
        .filter(row ->
            switch (row.kind()) {
              case ONCE, FRESH -> false;
              case SET, STEP -> read.contains(row.field());
              case GET, REVOKE -> true;
            });
  }

  /** A fixed name in a path takes precedence over a variable. */
  private static Stream<String> routeOf(Model.Row row, List<String> routes) {
    String request = row.method() + " " + row.path().replaceFirst("\\?.*", "");
    return routes.stream()
        .filter(route -> request.matches(route.replaceAll("\\{\\w+}", "[^/]+")))
        .min(Comparator.comparingLong(route -> route.chars().filter(c -> c == '{').count()))
        .stream();
  }
}
