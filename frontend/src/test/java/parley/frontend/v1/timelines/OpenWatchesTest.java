package parley.frontend.v1.timelines;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import parley.frontend.loop.Congestion;

/** Open home timelines tick in even groups, and their users' blocks are known. */
class OpenWatchesTest {
  private final OpenWatches watches = new OpenWatches(new Congestion(() -> 0));

  @Test
  void eachOpenWatchTicksOnceInFiveSeconds() {
    List<Integer> ticked = new ArrayList<>();
    IntStream.range(0, 100)
        .forEach(i -> watches.add("user" + i, other -> false, () -> ticked.add(i)));
    watches.add("closed", other -> false, () -> ticked.add(-1)).run();
    for (int group = 1; group * OpenWatches.GROUP_MS <= 5_000; group++) {
      watches.tick();
      assertThat(ticked).hasSize(4 * group);
    }
    assertThat(ticked).hasSize(100).doesNotHaveDuplicates().doesNotContain(-1);
  }

  @Test
  void blocksAreKnownUntilTheLastWatchOfAUserCloses() {
    Runnable closeFirst = watches.add("ann", other -> other == 7, () -> {});
    Runnable closeSecond = watches.add("ann", other -> other == 7, () -> {});
    closeFirst.run();
    assertThat(watches.mayBeBlocked("ann", 7)).isTrue();
    assertThat(watches.mayBeBlocked("ann", 8)).isFalse();
    closeSecond.run();
    assertThat(watches.mayBeBlocked("ann", 8)).isTrue();
  }
}
