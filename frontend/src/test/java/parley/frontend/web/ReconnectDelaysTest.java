package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReconnectDelaysTest {
  private final ReconnectDelays delays = new ReconnectDelays();

  @Test
  void aCrowdIsSpreadEvenlyOverABoundedTime() {
    assertThat(open(250, new CompletableFuture<>())).containsOnly(0);
    assertThat(open(20_000, new CompletableFuture<>()).entrySet())
        .allSatisfy(step -> {
          assertThat(step.getElement()).isBetween(2_000, 7_000);
          assertThat(step.getCount()).isEqualTo(1_000);
        });
  }

  @Test
  void newStreamsTakeThePositionsOfEndedOnes() {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    Multiset<Integer> first = open(1_000, ended);
    open(1_000, new CompletableFuture<>());
    ended.complete(null);

    assertThat(open(1_000, new CompletableFuture<>())).isEqualTo(first);
  }

  private Multiset<Integer> open(int streams, CompletableFuture<Void> ended) {
    Multiset<Integer> assigned = HashMultiset.create();
    for (int i = 0; i < streams; i++) {
      assigned.add(delays.assignMs(ended));
    }
    return assigned;
  }
}
