package parley.timelineservice.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import parley.timelineservice.paxos.Message.Hello;
import parley.timelineservice.paxos.Message.MemberState;

/** What people are told where only they can help. */
class ObstacleTest {

  private static final Map<Integer, Long> FOUNDERS = Map.of(1, 11L, 2, 22L, 3, 33L);
  private static final int LONG = 30;

  private static PaxosReplica host1(boolean voter, long backup) {
    PaxosConfig config =
        new PaxosConfig(1, new TreeSet<>(List.of(1, 2, 3)), new TreeSet<>(), 4, 64, 2, 6, 12, 4, 1);
    Map<Integer, Long> founders = voter ? FOUNDERS : Map.of();
    return new PaxosReplica(
        config, new DurableState(11, false, backup, voter, founders, Epoch.NONE, 0, 0, List.of()));
  }

  private static String told(PaxosReplica replica, Hello... others) {
    for (int tick = 0; tick < LONG; tick++) {
      replica.tick();
      for (int i = 0; i < others.length; i++) {
        replica.step(new Envelope(2 + i, 100 + i, others[i]));
      }
    }
    return replica.obstacle();
  }

  private static Hello hello(MemberState memberState, long backup) {
    Map<Integer, Long> founders = memberState == MemberState.EMPTY ? Map.of() : Map.of(2, 100L);
    return new Hello(memberState, Epoch.NONE, 0, 11, founders, backup);
  }

  @Test
  void whoseClusterHasLostItsMajorityIsToldWhichCommandHelps() {
    Hello newcomer = hello(MemberState.NEWCOMER, 0);
    assertThat(told(host1(true, 0), newcomer, newcomer))
        .contains("host 2 has lost its data, host 3 has lost its data", "parley recover");
    assertThat(told(host1(true, 0), newcomer))
        .contains("host 2 has lost its data, host 3 does not answer", "parley recover");
    assertThat(told(host1(true, 0), hello(MemberState.VOTER, 0), newcomer)).isEmpty();
  }

  @Test
  void hostsThatAllLackTheirDataAreToldToMountIt() {
    Hello newcomer = hello(MemberState.NEWCOMER, 0);
    Hello voter = hello(MemberState.VOTER, 0);
    assertThat(told(host1(false, 0), newcomer, newcomer))
        .contains("its data is missing", "host 3 has lost its data", "mount it");
    assertThat(told(host1(false, 0), voter, voter)).isEmpty();
  }

  @Test
  void whoWaitsForTheFirstMeetingIsToldForWhom() {
    Hello restored = hello(MemberState.EMPTY, 7);
    assertThat(told(host1(false, 7), restored))
        .isEqualTo("a cluster begins when all its hosts have met, and host 3 does not answer");
    assertThat(told(host1(false, 7), restored, restored)).isEmpty();
  }

  @Test
  void whoHasRestoredSomeHostsOnlyIsTold() {
    Hello restored = hello(MemberState.EMPTY, 7);
    assertThat(told(host1(false, 7), restored, hello(MemberState.EMPTY, 0)))
        .isEqualTo(told(host1(false, 0), restored, restored))
        .contains("not all hosts were restored from the same backup");
    assertThat(told(host1(false, 7), hello(MemberState.VOTER, 0)))
        .contains("others go on without it");
  }
}
