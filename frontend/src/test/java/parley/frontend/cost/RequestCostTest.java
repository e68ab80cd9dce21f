package parley.frontend.cost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import parley.frontend.cost.Work.Unit;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.fake.Simulation;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.web.MastodonRoutes;
import parley.proto.v1.ParleyGrpc;

/**
 * A request costs what it returns, not what the community holds. Two communities that differ only
 * in size get the rows of {@code requests.txt}, and each row must cause the same {@link Work} in
 * both, unless it names an {@link Exemption}.
 *
 * <p>The work is method entries, loop iterations, storage reads and replica calls. The test does
 * not see background work, most loops inside libraries, or the real storage, which {@code
 * StorageCostTest} covers. It can miss one cheap pass over a list of up to 1,000 entries.
 */
class RequestCostTest {
  /** Enough fans to fill every page and unread count. */
  static final int SMALL = 300;

  static final int LARGE = 2_400;

  private static final int SAMPLE_ROWS = 20;
  private static final Supplier<List<Cost>> COSTS = Suppliers.memoize(RequestCostTest::measure);

  private record Cost(Row row, Work small, Work large) {
    Optional<Exemption> exemption() {
      return row.option(Row.Option.GROWS).map(Exemption::valueOf);
    }

    boolean grows() {
      return !large.growthSince(small).isEmpty();
    }

    boolean grows(Unit unit) {
      return large.hasGrown(unit, small);
    }

    boolean isWithin(Exemption.Bound bound) {
      boolean inLane = grows(Unit.EXPENSIVE_LANE_STEPS);
      boolean inQuery = grows(Unit.LARGEST_ORDINARY_QUERY);
      boolean readsMore =
          grows(Unit.REPLICA_CALLS) || grows(Unit.REPLICA_BYTES) || grows(Unit.STORAGE_READS);
      return switch (bound) {
        case EXPENSIVE_LANE -> inLane;
        case SMALL_QUERIES -> readsMore && !inQuery;
        case ONE_COMMAND -> !inLane && !inQuery && !readsMore;
        case ONE_QUERY -> inQuery && !readsMore;
      };
    }

    @Override
    public String toString() {
      return row + " " + large.growthSince(small);
    }
  }

  private static List<Cost> measure() {
    List<Row> rows = assertDoesNotThrow(Row::readAll);
    List<Work> small = measureFirst(rows.size(), SMALL);
    List<Work> large = measureFirst(rows.size(), LARGE);
    return IntStream.range(0, rows.size())
        .mapToObj(i -> new Cost(rows.get(i), small.get(i), large.get(i)))
        .toList();
  }

  private static List<Work> measureFirst(int rows, int size) {
    return assertDoesNotThrow(() -> MeteredLoader.call(() -> CostRun.measureFirst(rows, size)));
  }

  @Test
  void theFirstRequestsKeepTheirBudgetOfReplicaCalls() throws Exception {
    assertThat(measureFirst(SAMPLE_ROWS, SMALL))
        .zipSatisfy(
            Row.readAll().subList(0, SAMPLE_ROWS),
            (work, row) ->
                assertThat(work.total(Unit.REPLICA_CALLS))
                    .as("%s", row)
                    .isLessThanOrEqualTo(row.callsMax()));
  }

  /** A thousand fans who have missed a post resume their streams at a new frontend. */
  private static final class ResumedCrowd implements AutoCloseable {
    static final int SIZE = 1_000;
    static final ImmutableList<String> METHODS =
        ImmutableList.of("Account", "Followees", "Records", "Lookup", "Follow");

    final FakeCluster cluster = new FakeCluster();
    final FakeStore store = cluster.store();
    final List<WatchStream> streams = new ArrayList<>();
    final Map<String, Integer> queriesBefore;
    final int callsBefore;

    ResumedCrowd(String options) {
      store.createUsers("star");
      Map<String, String> tokens = new LinkedHashMap<>();
      for (int i = 0; i < SIZE; i++) {
        tokens.put("fan" + i, store.signUp("fan" + i));
        store.follow("fan" + i, "star");
      }
      String cursor = ResumeToken.CURSOR.of(store.identity(), store.index());
      store.post("star", "missed");
      cluster.frontend(1);
      Simulation.advance(Duration.ofSeconds(5));
      queriesBefore = Maps.toMap(METHODS, store::calls);
      callsBefore = store.roundTrips();

      String request =
          "user: '%s' cursor: '%s' with_inbox: true with_messages: true with_filters: true"
              + " count_announcements: true with_post_alerts: true %s";
      tokens.forEach((user, token) ->
          streams.add(
              cluster
                  .groupClient(1, "Bearer " + token)
                  .watch(request.formatted(user, cursor, options))));
      Simulation.runUntil(() -> streams.stream().noneMatch(one -> one.texts().isEmpty()));
    }

    long withoutInbox() {
      return streams.stream().filter(one -> one.inboxes().isEmpty()).count();
    }

    List<Integer> queries() {
      return METHODS.stream().map(name -> store.calls(name) - queriesBefore.get(name)).toList();
    }

    @Override
    public void close() {
      cluster.close();
    }
  }

  @Test
  @Tag("exhaustive")
  void aThousandStreamsThatResumeAtANewFrontendShareTheirCalls() {
    int size = ResumedCrowd.SIZE;
    try (ResumedCrowd crowd = new ResumedCrowd("")) {
      assertThat(crowd.withoutInbox())
          .as("streams that have their post before their badge")
          .isGreaterThan(size * 9 / 10);
      Simulation.runUntil(() -> crowd.withoutInbox() == 0);

      assertThat(crowd.streams).allMatch(one -> one.texts().equals(List.of("missed")));
      assertThat(crowd.queries())
          .as("queries: %s", ResumedCrowd.METHODS)
          .containsExactly(size, size, size, 3 * size, 1);
      assertThat(crowd.store.roundTrips() - crowd.callsBefore)
          .as("replica calls")
          .isLessThan(size / 2);
    }
  }

  @Test
  @Tag("exhaustive")
  void aThousandStreamsThatResumeWithoutNewsReadNoNotification() {
    int size = ResumedCrowd.SIZE;
    try (ResumedCrowd crowd = new ResumedCrowd("keeps_inbox: true")) {
      Simulation.advance(Duration.ofSeconds(4));

      assertThat(crowd.streams).allMatch(one -> one.texts().equals(List.of("missed")));
      assertThat(crowd.queries())
          .as("queries: %s", ResumedCrowd.METHODS)
          .containsExactly(size, size, size, 0, 1);
      Simulation.advance(Duration.ofMinutes(2));
      Simulation.runUntil(() -> crowd.withoutInbox() == 0);
    }
  }

  @Test
  void everyCallAndMastodonRouteHasARow() throws Exception {
    List<String> endpoints = new ArrayList<>(MastodonRoutes.all());
    ParleyGrpc.getServiceDescriptor()
        .getMethods()
        .forEach(method -> endpoints.add(method.getBareMethodName()));
    List<String> missing = new ArrayList<>(endpoints);
    for (Row row : Row.readAll()) {
      endpoints.stream().filter(row::reaches).findFirst().ifPresent(missing::remove);
    }

    assertThat(missing).as("calls and routes without a row in requests.txt").isEmpty();
  }

  @Test
  @Tag("exhaustive")
  void noRequestCostsMoreInALargerCommunity() {
    assertThat(COSTS.get().stream().filter(cost -> cost.exemption().isEmpty() && cost.grows()))
        .as("rows that need an index or an exemption (design/contributors/extending.md)")
        .isEmpty();
  }

  @Test
  @Tag("exhaustive")
  void noRequestExceedsItsBudgetOfReplicaCalls() {
    assertThat(COSTS.get())
        .filteredOn(cost -> cost.small().total(Unit.REPLICA_CALLS) > cost.row().callsMax())
        .map(cost -> cost.row() + " " + cost.small().counts().get(Unit.REPLICA_CALLS))
        .as("rows that need fewer questions, or the option 'calls'")
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("exhaustive")
  void anExemptionIsStillNeededAndBounded(Exemption exemption) {
    assertThat(COSTS.get().stream().filter(cost -> cost.exemption().equals(Optional.of(exemption))))
        .isNotEmpty()
        .allMatch(Cost::grows, "still grows")
        .allMatch(cost -> cost.isWithin(exemption.bound), "is within " + exemption.bound);
  }
}
