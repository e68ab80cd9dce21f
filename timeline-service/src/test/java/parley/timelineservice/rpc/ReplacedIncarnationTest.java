package parley.timelineservice.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import parley.log.EntryCodec;
import parley.timelineservice.replica.PeerCheck;

/** A machine that returns at its successor's address lacks that successor's promises (R17). */
class ReplacedIncarnationTest {
  private static final Map<Integer, Long> FOUNDERS = Map.of(1, 10L, 2, 20L, 3, 30L);

  private final FakePast disk = new FakePast();
  private PeerCheck survivor = host(1, 10, disk);

  @Test
  void formerIncarnationMayReturnUntilItsSuccessorVotes() {
    survivor.onVoter(2, 20, FOUNDERS);
    assertThat(objectionTo(21)).isEmpty();
    assertThat(objectionTo(20)).isEmpty();

    survivor.onVoter(2, 21, FOUNDERS);
    assertThat(objectionTo(20).orElseThrow()).contains("replaced");
    assertThat(survivor.mostHeard(20)).as("would make it discard its data and rejoin").isZero();
  }

  @Test
  void refusalSurvivesARestartAndALateMessage() {
    survivor.onVoter(2, 21, FOUNDERS);
    survivor.onNewcomer(2, 22);
    survivor.onVoter(2, 22, FOUNDERS);
    survivor = host(1, 10, disk);
    assertThat(survivor.onVoter(2, 21, FOUNDERS)).isFalse();
    assertThat(objectionTo(20)).isPresent();
    assertThat(objectionTo(21)).isPresent();
    assertThat(objectionTo(22)).isEmpty();
  }

  @Test
  void predecessorThatARestartHasForgottenCannotDisplaceItsSuccessor() {
    survivor.onVoter(2, 21, FOUNDERS);
    survivor = host(1, 10, disk);
    survivor.onNewcomer(2, 22);
    assertThat(survivor.onVoter(2, 22, FOUNDERS)).isTrue();
    assertThat(survivor.onVoter(2, 21, FOUNDERS)).isFalse();
    assertThat(objectionTo(21)).isPresent();
    assertThat(objectionTo(22)).isEmpty();
  }

  @Test
  void observerAcceptsASuccessorThatItNeverSawAsANewcomer() {
    survivor = host(4, 40, disk);
    survivor.onVoter(2, 21, FOUNDERS);
    assertThat(survivor.onVoter(2, 22, FOUNDERS)).isTrue();
    assertThat(objectionTo(22)).isEmpty();
  }

  @Test
  void hostLearnsFromTheObjectionThatItWasRemoved() {
    PeerCheck removed = host(5, 50, new FakePast());
    removed.onAnswer(1, 0, survivor.objection(removed.introduction()));
    removed.onAnswer(2, 0, Optional.of("hosts 2 and 5 hold different timelines up to index 9"));

    assertThat(removed.isUnknownTo(1)).isTrue();
    assertThat(removed.isUnknownTo(2)).isFalse();
    assertThat(removed.isUnknownTo(3)).isFalse();
  }

  @Test
  void hostThatAnswersWithAnObjectionIsNeverReportedAsLost() {
    String ofCore = "no majority is left: see parley recover --help";
    assertThat(survivor.obstacle(ofCore)).isEqualTo(ofCore);

    survivor.onAnswer(2, 0, Optional.of("zoo.cfg names hosts [1, 2] at host 2"));
    assertThat(survivor.obstacle(ofCore))
        .isEqualTo(
            "it has no majority without host 2. Give all hosts the same server lines in zoo.cfg");

    survivor.onAnswer(2, 0, Optional.of("hosts 1 and 2 hold different timelines up to index 9"));
    assertThat(survivor.obstacle("")).as("while it serves with host 3").isEmpty();
    assertThat(survivor.obstacle(ofCore))
        .contains("differs from that of host 2", "Start or reconnect host 3");

    survivor.onAnswer(3, 0, Optional.of("hosts 1 and 3 hold different timelines up to index 9"));
    assertThat(List.of(survivor.obstacle(""), survivor.obstacle(ofCore)))
        .allMatch(
            it -> it.startsWith("its history differs from the majority's (host 2 and host 3)"));
  }

  private Optional<String> objectionTo(long incarnation) {
    return survivor.objection(host(2, incarnation, new FakePast()).introduction());
  }

  private static PeerCheck host(int host, long incarnation, FakePast disk) {
    return new PeerCheck(
        host,
        incarnation,
        new TreeSet<>(List.of(1, 2, 3)),
        Set.of(4),
        0,
        EntryCodec.FORMAT,
        disk,
        (why, cause) -> {
          throw new AssertionError(why, cause);
        });
  }
}
