package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.acceptance.cluster.Fault;
import parley.acceptance.cluster.Fault.Kind;
import parley.common.config.ProcessKind;

/** Every fault is tried in every part. */
class MatrixTest {
  private static final int PRIMARY = 1;
  private static final int ZOOKEEPER_LEADER = 2;
  private static final int STANDBY = 3;
  private static final HostRoles SITUATION = new HostRoles(PRIMARY, ZOOKEEPER_LEADER, Set.of());

  // A process and whether clients see its host's frontend.
  private record Victim(ProcessKind processKind, int host, boolean hasClients) {}

  @ParameterizedTest
  @EnumSource(names = {"KILL", "HANG", "PAUSE"})
  void everyKindOfProcessIsHit(Kind kind) {
    List<Victim> victims =
        played()
            .flatMap(cell ->
                fault(cell) instanceof Fault.Single one && one.kind() == kind
                    ? Stream.of(
                        new Victim(
                            one.process(), one.host(), cell.clientsAt().contains(one.host())))
                    : Stream.empty())
            .toList();
    assertThat(victims)
        .contains(
            new Victim(ProcessKind.TIMELINE_SERVICE, PRIMARY, true),
            new Victim(ProcessKind.TIMELINE_SERVICE, STANDBY, true),
            new Victim(ProcessKind.COORDINATOR, ZOOKEEPER_LEADER, true),
            new Victim(ProcessKind.COORDINATOR, STANDBY, true),
            new Victim(ProcessKind.FRONTEND, STANDBY, true))
        .anyMatch(victim -> victim.processKind() == ProcessKind.FRONTEND && !victim.hasClients());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "unplug-.*",
        "return-(?!isolated).*",
        "isolate-.*",
        "loss-.*",
        "slow-.*",
        "kill-host-.*",
        "empty-.*",
        "clock-.*-forward",
        "clock-.*-back",
        "full-.*"
      })
  void everyKindOfHostIsHit(String cells) {
    assertThat(played().filter(cell -> cell.id().matches(cells)).map(cell -> fault(cell).name()))
        .doesNotHaveDuplicates()
        .hasSize(3);
  }

  @Test
  void everyPairOfHostsIsCut() {
    assertThat(played().map(cell -> fault(cell).name()))
        .contains(
            "cut between hosts 1 and 2",
            "cut between hosts 1 and 3",
            "cut from host 1 to host 2",
            "cut from host 1 to host 3",
            "cut from host 2 to host 1",
            "cut from host 3 to host 1")
        .containsAnyOf("cut between hosts 2 and 3", "cut between hosts 3 and 2");
  }

  @Test
  void everyCellCanBeTriedInSomeSituation() {
    assertThat(Matrix.cells())
        .allMatch(cell -> cell.wanted().test(SITUATION) || cell.wanted().test(HostRoles.EXAMPLE));
    assertThat(Matrix.cells()).extracting(Cell::id).doesNotHaveDuplicates();
  }

  @Test
  void killOfEveryOneProcessAndEveryCutOfAHostHasALibraryGoal() {
    Map<String, String> goals = new TreeMap<>();
    Map<String, String> expected = new TreeMap<>();
    for (Cell cell : Matrix.cells()) {
      cell.goals().stream()
          .filter(goal -> goal.figure() == CostLimit.Figure.LIBRARY)
          .forEach(goal -> assertThat(goals.put(cell.id(), goal.words())).isNull());
      Fault fault = cell.fault().apply(HostRoles.EXAMPLE);
      Kind kind = fault instanceof Fault.Single one ? one.kind() : null;
      if (kind == Kind.KILL) {
        expected.put(cell.id(), "library pause ≤ 1.0 s");
      } else if (kind == Kind.UNPLUG && !cell.time().watchesReturn()
          || kind == Kind.CUT_CLIENTS
          || cell.id().startsWith("isolate-")) {
        expected.put(cell.id(), "library pause ≤ 4.0 s");
      }
    }
    assertThat(goals).isEqualTo(expected).hasSize(18);
  }

  private static Stream<Cell> played() {
    return Matrix.cells().stream().filter(cell -> cell.wanted().test(SITUATION));
  }

  private static Fault fault(Cell cell) {
    return cell.fault().apply(SITUATION);
  }
}
