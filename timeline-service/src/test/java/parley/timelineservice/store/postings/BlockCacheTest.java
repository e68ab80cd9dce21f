package parley.timelineservice.store.postings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BlockCacheTest {
  private final BlockCache cache = new BlockCache(3);
  private final List<Integer> reads = new ArrayList<>();
  private final BlockCache.FileBlocks file = newFile();

  private BlockCache.FileBlocks newFile() {
    return new BlockCache.FileBlocks(
        100,
        number -> {
          reads.add(number);
          return BlockCache.Block.ofFilter(new byte[] {(byte) number});
        });
  }

  private void get(BlockCache.FileBlocks from, int... numbers) {
    for (int number : numbers) {
      assertThat(cache.get(from, number).bytes()).containsExactly(number);
    }
  }

  @Test
  void evictsAtItsCapacityEvenIfAllBlocksAreInUse() {
    get(file, 0, 1, 2, 0, 1, 2, 3, 1, 2, 0);
    assertThat(reads).containsExactly(0, 1, 2, 3, 0);
  }

  @Test
  void keepsAHotBlockDuringAScan() {
    for (int number = 1; number < 100; number++) {
      get(file, 0, number);
    }
    assertThat(reads).hasSize(100).doesNotHaveDuplicates();
  }

  @Test
  void filesShareTheCapacityButNoBlocks() {
    get(file, 0);
    get(newFile(), 0, 1, 2);
    get(file, 0);
    assertThat(reads).containsExactly(0, 0, 1, 2, 0);
  }

  @Test
  void aRemovedFileMakesRoom() {
    BlockCache.FileBlocks merged = newFile();
    get(merged, 9, 9);
    get(file, 0, 1);
    cache.remove(merged);
    get(file, 2, 0, 1);
    assertThat(reads).containsExactly(9, 0, 1, 2);
  }
}
