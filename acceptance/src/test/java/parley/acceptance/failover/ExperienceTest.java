package parley.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ExperienceTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final Experience experience = new Experience();

  @Test
  void onlyAnAcknowledgedPostCanBeLost() {
    List.of("stored", "lost", "unanswered").forEach(experience::sent);
    List.of("stored", "lost").forEach(experience::acknowledged);

    assertThat(experience.lost(HashMultiset.create(List.of("stored")))).isEqualTo(1);
  }

  @Test
  void everyExtraCopyOfAnOwnPostIsADuplicate() {
    List.of("a", "b", "absent").forEach(experience::sent);

    assertThat(experience.duplicates(HashMultiset.create(List.of("a", "a", "a", "b", "x", "x"))))
        .isEqualTo(2);
  }

  @Test
  void aWaitIncludesItsRetries() {
    experience.requestEnded(Optional.of("HTTP 503"), SECOND, SECOND);
    experience.requestEnded(Optional.of(Client.OK), SECOND, Duration.ofSeconds(3));
    experience.requestEnded(Optional.of(Client.OK), SECOND, SECOND);

    assertThat(experience.longestWait()).hasSeconds(3);
    assertThat(experience.errors()).containsExactly("HTTP 503");
    assertThat(experience.hung()).isZero();
  }

  @Test
  void aRequestHangsIfItTimesOutOrOutlastsAnyFailover() {
    Duration tooLong = Experience.HUNG_AFTER.plus(SECOND);
    experience.requestEnded(Optional.of(Client.TIMEOUT), SECOND, SECOND);
    experience.requestEnded(Optional.empty(), tooLong, tooLong);
    experience.requestEnded(Optional.empty(), SECOND, SECOND);

    assertThat(experience.hung()).isEqualTo(2);
    assertThat(experience.errors()).containsExactly(Client.TIMEOUT);
  }
}
