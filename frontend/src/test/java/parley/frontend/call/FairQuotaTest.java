package parley.frontend.call;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** One caller may have all places, until others want their share. */
class FairQuotaTest {
  private final FairQuota<String, Integer> fairQuota = new FairQuota<>(10);

  private void fill(String owner, int from, int to) {
    for (int i = from; i < to; i++) {
      assertThat(fairQuota.add(owner, i)).isTrue();
    }
  }

  @Test
  void whoIsAloneMayHaveAllPlacesAndNoMore() {
    fill("a", 0, 10);
    assertThat(fairQuota.add("a", 10)).isFalse();
    assertThat(fairQuota.crowdBefore("a")).isEmpty();
    fairQuota.remove("a", 3);
    fairQuota.remove("a", 3);
    fill("a", 10, 11);
    assertThat(fairQuota.add("a", 11)).isFalse();
  }

  @Test
  void whoHasFewestGetsOneOfWhoHasMost() {
    fill("a", 0, 7);
    fill("b", 7, 10);
    assertThat(fairQuota.crowdBefore("c")).containsExactly(0, 1, 2, 3, 4, 5, 6);
    assertThat(fairQuota.crowdBefore("b")).contains(0);
    assertThat(fairQuota.crowdBefore("a")).isEmpty();
  }

  @Test
  void withAnEqualShareNobodyHasToMakeRoom() {
    fill("a", 0, 5);
    fill("b", 5, 10);
    assertThat(fairQuota.crowdBefore("a")).isEmpty();
    assertThat(fairQuota.crowdBefore("b")).isEmpty();
  }
}
