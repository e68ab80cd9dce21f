package parley.coordinator.address;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.coordinator.address.HolderRule.Action;
import parley.coordinator.address.HolderRule.Claim;

/** Three rules on a simulated network, with a simulated ZooKeeper and clock. */
class HolderRuleTest {
  private static final int MINUTE_MS = 60_000;

  private final Host one = new Host(1);
  private final Host two = new Host(2);
  private final Host three = new Host(3);
  private final List<Host> hosts = List.of(one, two, three);
  private long nowMs;
  private int claimant;
  private int takeovers;
  private boolean foreignMachine;

  private final class Host {
    final int id;
    final HolderRule rule;
    boolean serves = true;
    boolean hasCertificate = true;
    boolean hasZooKeeper = true;
    boolean hasArp = true;
    boolean hangs;
    int failuresLeft;
    long expiresMs;

    Host(int id) {
      this.id = id;
      rule = new HolderRule(id);
    }

    boolean hasAddress() {
      return nowMs < expiresMs;
    }

    Claim claim() {
      if (!hasZooKeeper) {
        return Claim.UNKNOWN;
      }
      return claimant == 0 ? Claim.VACANT : claimant == id ? Claim.OWN : Claim.OTHER;
    }

    void tick() {
      Action action = hangs ? Action.NONE : rule.next(nowMs, serves, hasCertificate, claim());
      if (action != Action.NONE) {
        perform(action);
      }
      if (claimant == 0 || claimant == id) {
        claimant = hasZooKeeper && !hangs && serves && rule.claims() ? id : 0;
      }
    }

    void perform(Action action) {
      if (action == Action.RELEASE) {
        expiresMs = 0;
        rule.onDone(action, false);
      } else if (failuresLeft > 0) {
        failuresLeft--;
        rule.onFailed("no capability");
      } else {
        if (action == Action.HOLD) {
          takeovers += hasAddress() ? 0 : 1;
          expiresMs = nowMs + HolderRule.LIFETIME_MS;
        }
        rule.onDone(
            action,
            foreignMachine
                || (hasArp
                    && hosts.stream()
                        .anyMatch(other -> other.id != id && other.hasArp && other.hasAddress())));
      }
    }
  }

  private List<Integer> holdersAfter(long ms) {
    for (long endMs = nowMs + ms; nowMs < endMs; nowMs += 50) {
      hosts.forEach(Host::tick);
    }
    return hosts.stream().filter(Host::hasAddress).map(host -> host.id).toList();
  }

  @Test
  void addressLeavesAHostThatStopsServingAndDoesNotMoveBack() {
    assertThat(holdersAfter(1_000)).containsExactly(1);
    one.serves = false;
    assertThat(holdersAfter(200)).containsExactly(2);
    one.serves = true;
    assertThat(holdersAfter(MINUTE_MS)).containsExactly(2);
    assertThat(takeovers).isEqualTo(2);
  }

  @Test
  void nobodyHoldsItWhileNobodyServes() {
    holdersAfter(1_000);
    hosts.forEach(host -> host.serves = false);
    assertThat(holdersAfter(100)).isEmpty();
    assertThat(holdersAfter(MINUTE_MS)).isEmpty();
    three.serves = true;
    assertThat(holdersAfter(400)).containsExactly(3);
  }

  @Test
  void holderKeepsItThroughAZooKeeperOutageEvenIfItReconnectsLast() {
    holdersAfter(1_000);
    hosts.forEach(host -> host.hasZooKeeper = false);
    assertThat(holdersAfter(MINUTE_MS)).containsExactly(1);
    assertThat(two.rule.problem()).isEmpty();
    two.hasZooKeeper = true;
    assertThat(holdersAfter(MINUTE_MS)).containsExactly(1);
    one.hasZooKeeper = true;
    assertThat(holdersAfter(MINUTE_MS)).containsExactly(1);
    assertThat(claimant).isEqualTo(1);
    assertThat(takeovers).isEqualTo(1);
  }

  @Test
  void addressMovesWithoutZooKeeper() {
    holdersAfter(1_000);
    hosts.forEach(host -> host.hasZooKeeper = false);
    holdersAfter(MINUTE_MS);
    one.serves = false;
    assertThat(holdersAfter(2 * HolderRule.TURN_MS + 1_200)).containsExactly(2);
    assertThat(holdersAfter(MINUTE_MS)).containsExactly(2);
    assertThat(takeovers).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void oneOfTwoHoldersYields(boolean successorHasZooKeeper) {
    holdersAfter(1_000);
    one.hasZooKeeper = false;
    one.hasArp = false;
    assertThat(holdersAfter(1_000)).containsExactly(1, 2);
    two.hasZooKeeper = successorHasZooKeeper;
    one.hasArp = true;
    assertThat(holdersAfter(HolderRule.TURN_MS + 2 * HolderRule.RENEW_MS)).containsExactly(2);
    assertThat(holdersAfter(MINUTE_MS)).containsExactly(2);
    assertThat(takeovers).isEqualTo(2);
  }

  @Test
  void hungHolderLosesItAndDoesNotRenewWhenItResumes() {
    holdersAfter(1_000);
    one.hangs = true;
    assertThat(holdersAfter(HolderRule.LIFETIME_MS)).hasSize(1).doesNotContain(1);
    one.hasZooKeeper = false;
    one.hangs = false;
    holdersAfter(MINUTE_MS);
    assertThat(takeovers).isEqualTo(2);
  }

  @Test
  void addressOfAForeignMachineIsNeverTaken() {
    foreignMachine = true;
    holdersAfter(MINUTE_MS);
    assertThat(takeovers).isZero();
    assertThat(one.rule.problem()).contains("another machine answers");
    foreignMachine = false;
    assertThat(holdersAfter(HolderRule.TURN_MS + 200)).hasSize(1);
    assertThat(one.rule.problem()).isEmpty();
  }

  @Test
  void hostWithoutCapabilitiesSaysSoAndLeavesItToOthers() {
    one.failuresLeft = Integer.MAX_VALUE;
    assertThat(holdersAfter(2_000)).containsExactly(2);
    assertThat(one.rule.problem()).isEqualTo("no capability");
  }

  @Test
  void oneFailedRenewalMovesNothing() {
    holdersAfter(1_000);
    one.failuresLeft = 1;
    assertThat(holdersAfter(MINUTE_MS)).containsExactly(1);
    assertThat(takeovers).isEqualTo(1);
  }

  @Test
  void hostWithoutCertificateTakesItOnlyIfNoOtherDoes() {
    one.hasCertificate = false;
    three.hasCertificate = false;
    assertThat(holdersAfter(MINUTE_MS)).containsExactly(2);
    two.serves = false;
    assertThat(holdersAfter(HolderRule.TURN_MS + 400)).hasSize(1).doesNotContain(2);
  }
}
