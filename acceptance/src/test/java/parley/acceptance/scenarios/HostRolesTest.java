package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

/** A fault finds the host that has the wanted role. */
class HostRolesTest {
  @Test
  void standbyIsRatherOneWhosePeerFollows() {
    assertThat(new HostRoles(1, 2, Set.of()).standby()).isEqualTo(3);
    assertThat(new HostRoles(1, 3, Set.of(3)).standby()).isEqualTo(2);
    assertThat(new HostRoles(2, 2, Set.of()).standby()).isEqualTo(1);
    assertThat(new HostRoles(2, 1, Set.of()).otherStandby()).isEqualTo(1);
  }

  @Test
  void standbyInUseIsOneWithUsersOfTheLibraryIfThereIsOne() {
    assertThat(new HostRoles(1, 2, Set.of(2)).standbyInUse()).isEqualTo(2);
    assertThat(new HostRoles(1, 2, Set.of(1, 2, 3)).standbyInUse()).isEqualTo(3);
    assertThat(new HostRoles(1, 1, Set.of(3)).standbyInUse()).isEqualTo(3);
    assertThat(new HostRoles(1, 2, Set.of(1)).standbyInUse()).isEqualTo(3);
  }

  @Test
  void cellKnowsWhichUsedFrontendsItHits() {
    HostRoles hostRoles = new HostRoles(1, 1, Set.of(3));
    assertThat(cell("kill-frontend").frontendsHit(hostRoles)).containsExactly(3);
    assertThat(cell("isolate-primary").frontendsHit(hostRoles)).containsExactly(1);
    assertThat(cell("kill-primary").frontendsHit(hostRoles)).isEmpty();
    assertThat(cell("kill-idle-frontend").frontendsHit(hostRoles)).isEmpty();
  }

  private static Cell cell(String id) {
    return Matrix.cells().stream().filter(cell -> cell.id().equals(id)).findFirst().orElseThrow();
  }
}
