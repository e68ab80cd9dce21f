package parley.timelineservice.paxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A replica takes the steps in the table of roles, and halts at any other. */
class RoleTest {

  private static final PaxosConfig CONFIG =
      new PaxosConfig(1, new TreeSet<>(List.of(1, 2, 3)), new TreeSet<>(), 4, 64, 2, 6, 12, 4, 1);

  private static final Map<String, Role> ROLES =
      Map.of(
          "standby",
          new Role.Standby(),
          "candidate 1",
          candidate(1),
          "candidate 2",
          candidate(2),
          "primary 1",
          primary(1),
          "primary 2",
          primary(2));

  private static final Set<String> LEGAL =
      Set.of(
          "standby > candidate 1",
          "standby > candidate 2",
          "candidate 1 > primary 1",
          "candidate 2 > primary 2",
          "candidate 1 > standby",
          "candidate 2 > standby",
          "primary 1 > candidate 2",
          "primary 1 > standby",
          "primary 2 > standby");

  @Test
  void onlyTheStepsOfTheTableAreTaken() {
    ROLES.forEach((name, role) ->
        ROLES.forEach((nextName, next) -> check(name + " > " + nextName, role, next)));
  }

  @Test
  void illegalStepNamesBothRolesAndEpochs() {
    assertThatThrownBy(() -> candidate(1).stepTo(primary(2)))
        .hasMessage("Candidate of epoch %s cannot become Primary of epoch %s", epoch(1), epoch(2));
  }

  private static void check(String step, Role role, Role next) {
    if (LEGAL.contains(step)) {
      assertThat(role.stepTo(next)).as(step).isSameAs(next);
    } else {
      assertThatThrownBy(() -> role.stepTo(next), step).isInstanceOf(ProtocolViolation.class);
    }
  }

  private static Role candidate(int number) {
    return new Candidate(epoch(number), CONFIG.quorum(), 0, 0);
  }

  private static Role primary(int number) {
    return new Primary(epoch(number), CONFIG, Map.of(), 0, 0);
  }

  private static Epoch epoch(int number) {
    return new Epoch(number, 1, 11);
  }
}
