package parley.frontend.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AcceptQueueTest {
  private static final int ROUND = AcceptQueue.STARTS_PER_ROUND;

  private final List<Channel> crowd =
      Stream.<Channel>generate(EmbeddedChannel::new).limit(3 * ROUND).toList();
  private final List<Channel> accepted = new ArrayList<>();
  private final List<Channel> gone = new ArrayList<>();
  private final List<Channel> discarded = new ArrayList<>();
  private final EmbeddedChannel port =
      new EmbeddedChannel(new AcceptQueue(accepted::add, gone::contains, discarded::add));

  @BeforeEach
  void aCrowdConnects() {
    port.freezeTime();
    port.writeInbound(crowd.toArray());
    assertThat(accepted).isEqualTo(crowd);
    assertThat(port.inboundMessages()).containsExactlyElementsOf(crowd.subList(0, ROUND));
  }

  @Test
  void aLaterClientPassesAStaleCrowdAndTheOldestDoesNotStarve() {
    Channel bystander = new EmbeddedChannel();
    port.writeInbound(bystander);
    runRoundAfter(AcceptQueue.STALE_NANOS);

    assertThat(port.inboundMessages()).hasSize(2 * ROUND).contains(bystander, crowd.get(ROUND));
  }

  @Test
  void onlyAClientThatHasClosedAfterALongWaitIsDiscarded() {
    gone.addAll(List.of(crowd.get(ROUND), crowd.get(2 * ROUND)));
    runRoundAfter(1);
    runRoundAfter(AcceptQueue.STALE_NANOS);

    assertThat(discarded).containsExactly(crowd.get(2 * ROUND));
    assertThat(port.inboundMessages())
        .hasSize(crowd.size() - 1)
        .doesNotContainAnyElementsOf(discarded);
  }

  @Test
  void closingThePortStartsAllThatWait() {
    port.pipeline().fireChannelInactive();

    assertThat(port.inboundMessages()).containsExactlyElementsOf(crowd);
  }

  private void runRoundAfter(long nanos) {
    port.advanceTimeBy(nanos, TimeUnit.NANOSECONDS);
    port.runScheduledPendingTasks();
  }
}
