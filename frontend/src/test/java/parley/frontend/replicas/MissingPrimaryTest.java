package parley.frontend.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.proto.store.StatusReply;

/** Operators always learn why no primary serves. */
class MissingPrimaryTest {

  @ParameterizedTest
  @CsvSource({
    "standby, true, 'too few hosts vote (missing: host 2, host 3)'",
    "empty standby newcomer observer, true, 'too few hosts vote (missing: host 1, host 3)'",
    "standby candidate, true, host 2 is taking over",
    "standby standby primary, false, host 3 is taking over",
    "standby standby, false, ZooKeeper peer has no majority",
    "standby standby standby, true, no host is elected yet"
  })
  void namesTheReason(String roles, boolean hasZooKeeper, String reason) {
    Map<Integer, StatusReply> replies = new TreeMap<>();
    for (String role : roles.split(" ", -1)) {
      replies.put(
          replies.size() + 1,
          StatusReply.newBuilder().setRole(role).addAllVoters(Set.of(1, 2, 3)).build());
    }

    assertThat(MissingPrimary.explain(Set.of(1, 2, 3, 4), replies, hasZooKeeper))
        .startsWith("no primary: ")
        .contains(reason);
  }

  @Test
  void namesNoObserverAsMissingWhenNoReplicaSaysWhoVotes() {
    assertThat(MissingPrimary.explain(Set.of(1, 2, 3, 4), Map.of(), true))
        .isEqualTo("no primary: too few hosts vote (no timeline service answers)");
  }
}
