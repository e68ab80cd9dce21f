package parley.timelineservice.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import parley.proto.store.ConnectionReport;

/** A holder gets exactly the connections that its predecessor has reported, and a bounded list. */
class HandoverServiceTest {

  private final HandoverService service = new HandoverService();

  @Test
  void successorGetsTheLastCompleteReportAndLaterAdditionsOnce() {
    assertThat(report(1, true, List.of(10L, 11L))).isEmpty();
    assertThat(report(1, true, List.of(11L))).isEmpty();
    assertThat(report(1, false, List.of(12L))).isEmpty();

    assertThat(report(2, false, List.of(20L))).containsExactlyInAnyOrder(11L, 12L);
    assertThat(report(2, false, List.of())).isEmpty();
    assertThat(report(3, true, List.of())).containsExactly(20L);
  }

  @Test
  void listIsBounded() {
    report(1, true, LongStream.range(0, HandoverService.CONNECTIONS_MAX + 5).boxed().toList());
    report(1, false, List.of(-1L));
    assertThat(report(2, true, List.of())).hasSize(HandoverService.CONNECTIONS_MAX);
  }

  private List<Long> report(long term, boolean complete, List<Long> connections) {
    return service
        .store(
            ConnectionReport.newBuilder()
                .setTerm(term)
                .setComplete(complete)
                .addAllConnections(connections)
                .build())
        .getConnectionsList();
  }
}
