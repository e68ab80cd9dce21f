package parley.frontend.cost;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import parley.frontend.cost.Work.Unit;
import parley.frontend.web.MastodonRoutes;
import parley.proto.v1.ParleyGrpc;

/**
 * A request costs what it returns, not what the community holds. Two communities that differ only
 * in size get the rows of {@code requests.txt}, and each row must cause the same {@link Work} in
 * both, unless it names an {@link Exemption}.
 */
class RequestCostTest {
  /** Enough fans to fill every page and unread count. */
  static final int SMALL = 300;

  static final int LARGE = 2_400;

  private static List<Cost> costs;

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

  @BeforeAll
  static void measure() throws Exception {
    List<Row> rows = Row.readAll();
    List<Work> small = MeteredLoader.call(() -> CostRun.measureAll(SMALL));
    List<Work> large = MeteredLoader.call(() -> CostRun.measureAll(LARGE));
    costs =
        IntStream.range(0, rows.size())
            .mapToObj(i -> new Cost(rows.get(i), small.get(i), large.get(i)))
            .toList();
  }

  @Test
  void everyCallAndMastodonRouteHasARow() {
    List<String> endpoints = new ArrayList<>(MastodonRoutes.all());
    ParleyGrpc.getServiceDescriptor()
        .getMethods()
        .forEach(method -> endpoints.add(method.getBareMethodName()));
    List<String> missing = new ArrayList<>(endpoints);
    for (Cost cost : costs) {
      endpoints.stream().filter(cost.row()::reaches).findFirst().ifPresent(missing::remove);
    }

    assertThat(missing).as("calls and routes without a row in requests.txt").isEmpty();
  }

  @Test
  void noRequestCostsMoreInALargerCommunity() {
    assertThat(costs.stream().filter(cost -> cost.exemption().isEmpty() && cost.grows()))
        .as("rows that need an index or an exemption (design/contributors/extending.md)")
        .isEmpty();
  }

  @Test
  void noRequestExceedsItsBudgetOfReplicaCalls() {
    assertThat(costs)
        .filteredOn(cost -> cost.small().total(Unit.REPLICA_CALLS) > cost.row().callsMax())
        .map(cost -> cost.row() + " " + cost.small().counts().get(Unit.REPLICA_CALLS))
        .as("rows that need fewer questions, or the option 'calls'")
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void anExemptionIsStillNeededAndBounded(Exemption exemption) {
    assertThat(costs.stream().filter(cost -> cost.exemption().equals(Optional.of(exemption))))
        .isNotEmpty()
        .allMatch(Cost::grows, "still grows")
        .allMatch(cost -> cost.isWithin(exemption.bound), "is within " + exemption.bound);
  }
}
