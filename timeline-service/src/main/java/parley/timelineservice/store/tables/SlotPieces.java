package parley.timelineservice.store.tables;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import parley.log.EntryCodec;

/**
 * Remembers where small pieces of recently read slots are in the {@link BatchFile}. Reading one
 * command then needs no SQL query, and not its whole batch. Any thread may call it.
 *
 * <p>It holds no texts, and needs no invalidation. Each piece has a checksum, taken from a verified
 * batch. After an erasure or damage it differs, and the caller reads the whole slot again.
 */
final class SlotPieces {
  private static final int PIECE_ENTRIES = 16;
  private static final int HEAP_SHARE = 40;
  private static final long BYTES_MAX = 32L << 20;
  private static final int SLOT_BYTES = 160;

  /**
   * @param offsets where each piece begins in the batch, and then the batch's length
   */
  private record Layout(
      long slot, long firstIndex, int count, BatchFile.Extent extent, int[] offsets, int[] sums) {
    int bytes() {
      return SLOT_BYTES + 2 * Integer.BYTES * sums.length;
    }
  }

  private final BatchFile file;
  private final long bytesMax;
  private final TreeMap<Long, Layout> byFirstIndex = new TreeMap<>();
  private final ArrayDeque<Long> oldestFirst = new ArrayDeque<>();
  private long bytes;

  SlotPieces(BatchFile file) {
    this(file, Math.min(BYTES_MAX, Runtime.getRuntime().maxMemory() / HEAP_SHARE));
  }

  SlotPieces(BatchFile file, long bytesMax) {
    this.file = file;
    this.bytesMax = bytesMax;
  }

  /** Returns the command at an index with a few neighbors; empty if the whole slot must be read. */
  Optional<EffectiveSlot> read(long index) {
    Layout layout = find(index);
    if (layout == null) {
      return Optional.empty();
    }
    int piece = (int) (index - layout.firstIndex) / PIECE_ENTRIES;
    int skipped = piece * PIECE_ENTRIES;
    byte[] entries =
        file.readUnchecked(layout.extent, layout.offsets[piece], layout.offsets[piece + 1]);
    if (BatchFile.sum(entries) != layout.sums[piece]) {
      return Optional.empty();
    }
    return Optional.of(
        new EffectiveSlot(
            layout.slot,
            layout.firstIndex + skipped,
            Math.min(PIECE_ENTRIES, layout.count - skipped),
            entries));
  }

  /**
   * Remembers a slot that was just read from this extent, unless some of its entries had no effect.
   */
  void remember(EffectiveSlot slot, BatchFile.Extent extent) {
    if (slot.entries().length != extent.length()) {
      return;
    }
    int[] bounds = EntryCodec.bounds(slot.entries());
    int[] sums = new int[(slot.count() + PIECE_ENTRIES - 1) / PIECE_ENTRIES];
    int[] offsets = new int[sums.length + 1];
    for (int i = 0; i < sums.length; i++) {
      offsets[i + 1] = bounds[Math.min(slot.count(), (i + 1) * PIECE_ENTRIES)];
      sums[i] = BatchFile.sum(Arrays.copyOfRange(slot.entries(), offsets[i], offsets[i + 1]));
    }
    add(new Layout(slot.slot(), slot.firstIndex(), slot.count(), extent, offsets, sums));
  }

  private synchronized Layout find(long index) {
    Map.Entry<Long, Layout> found = byFirstIndex.floorEntry(index);
    return found == null || index >= found.getKey() + found.getValue().count
        ? null
        : found.getValue();
  }

  private synchronized void add(Layout layout) {
    Long key = layout.firstIndex;
    if (byFirstIndex.put(key, layout) == null) {
      oldestFirst.add(key);
      bytes += layout.bytes();
    }
    while (bytes > bytesMax) {
      bytes -= byFirstIndex.remove(oldestFirst.remove()).bytes();
    }
  }
}
