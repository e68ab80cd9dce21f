package parley.timelineservice.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LineageTest {
  @Test
  void grownClusterHasANewIdentityAndTheOldHistory() {
    long single = Membership.digest(Map.of(1, 11L));
    Map<Integer, Long> founders = new TreeMap<>();
    for (int host = 1; host <= 3; host++) {
      founders.put(host, Lineage.incarnation(host, 77, single));
    }
    assertThat(founders.values()).doesNotHaveDuplicates();
    assertThat(Membership.digest(founders)).isNotEqualTo(single);
    assertThat(Lineage.history(founders)).isEqualTo(single);
  }

  @Test
  void historyOfAnyOtherClusterIsItsIdentity() {
    Map<Integer, Long> founders = new TreeMap<>();
    assertThat(Lineage.history(founders)).isZero();
    for (int host = 1; host <= 5; host++) {
      founders.put(host, 10L * host + 1);
      assertThat(Lineage.history(founders)).isEqualTo(Membership.digest(founders));
    }
  }
}
