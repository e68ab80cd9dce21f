package parley.timelineservice.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.timelineservice.replica.PeerCheck;

/** Host 1 starts, and host 2 answers first. Only host 3 may know that it was reverted (R17). */
class LateAnswerTest {
  private final PeerCheck starting = CommonFormatTest.host(1, 1);
  private boolean isGraceOver;

  @BeforeEach
  void firstAnswer() {
    starting.awaitAllAnswersUntil(() -> isGraceOver);
    starting.onAnswer(2, 0, Optional.empty());
  }

  @Test
  void secondAnswerRevealsAnOldCopy() {
    assertThat(starting.listensTo(2)).isFalse();
    // The fake storage throws when it is told of lost records.
    assertThatThrownBy(() -> starting.onAnswer(3, 900, Optional.empty()))
        .hasMessageContaining("forgotten");
  }

  @Test
  void secondAnswerEndsTheWait() {
    starting.onAnswer(3, 0, Optional.empty());
    assertThat(starting.agreed()).isTrue();
  }

  @Test
  void absentHostDelaysTheStartOnlyBriefly() {
    assertThat(starting.agreed()).isFalse();
    isGraceOver = true;
    assertThat(starting.agreed()).isTrue();
  }
}
