package parley.frontend.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.push.Subscription;

class RingTest {
  @ParameterizedTest
  @CsvSource({
    "mention, true",
    "group_joined, true",
    "mention no_group_joined, false",
    "follow, false"
  })
  void aJoinByALinkCountsAsAMentionUnlessTheSubscriptionDecides(String alerts, boolean rings) {
    var subscription =
        new Subscription(
            "",
            ByteString.EMPTY,
            ByteString.EMPTY,
            true,
            List.of(alerts.split(" ")),
            "all",
            "",
            false);
    Ring join = new Ring(Ring.greeting(1, "ann").message(), "group_joined", Optional.empty());

    assertThat(join.isWantedBy(subscription)).isEqualTo(rings);
  }
}
