package parley.timelineservice.store.tables;

import com.google.common.collect.Lists;
import java.io.ByteArrayOutputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.timelineservice.store.files.StorageFailure;

/**
 * Joins table rows with the log entries that they refer to. It reads the log in order, and each
 * batch once, however the entries are scattered. Entries wait in their encoded form, which is cheap
 * for the garbage collector. Rows whose entries exceed the buffer are left to a further pass. For
 * one thread.
 */
final class LogJoin {
  /** A row that refers to entries by their indexes. */
  interface Row<T> {
    /** Reports the indexes in any order, possibly with duplicates. */
    void indexes(LongConsumer to);

    T join(LongFunction<Entry> entries);
  }

  interface Slots {
    EffectiveSlot containing(long index) throws SQLException;
  }

  private static final int ROWS_PER_PART = 1_000;

  private final Slots slots;
  private final long bufferBytes;

  LogJoin(Connection connection, BatchFile file) {
    // A buffer may have twice the capacity that it uses, and the state may take 60 % of the heap.
    this(index -> slotAt(connection, file, index), Runtime.getRuntime().maxMemory() / 10);
  }

  LogJoin(Slots slots, long bufferBytes) {
    this.slots = slots;
    this.bufferBytes = bufferBytes;
  }

  private static EffectiveSlot slotAt(Connection connection, BatchFile file, long index)
      throws SQLException {
    List<EffectiveSlot> found = SlotsTable.read(connection, file, index, true, 0);
    if (found.isEmpty() || found.get(0).firstIndex() > index) {
      throw StorageFailure.damagedState("a table refers to index %d, which no slot has", index);
    }
    return found.get(0);
  }

  /** Passes on the joined rows in their given order. */
  <T> void join(List<? extends Row<? extends T>> rows, Consumer<T> to) throws SQLException {
    Deque<Part<T>> waiting = new ArrayDeque<>();
    Lists.partition(rows, ROWS_PER_PART).forEach(some -> waiting.add(new Part<T>(some)));
    while (!waiting.isEmpty()) {
      for (int filled = fill(new ArrayDeque<>(waiting)); filled > 0; filled--) {
        waiting.remove().join(to);
      }
    }
  }

  /** Makes one pass over the log. Returns how many of the first parts are full: at least one. */
  private <T> int fill(Deque<Part<T>> parts) throws SQLException {
    PriorityQueue<Part<T>> byIndex =
        new PriorityQueue<>((one, other) -> Long.compare(one.nextIndex(), other.nextIndex()));
    parts.stream().filter(part -> !part.isFull()).forEach(byIndex::add);
    long bytes = 0;
    while (!byIndex.isEmpty()) {
      EffectiveSlot slot = slots.containing(byIndex.element().nextIndex());
      int[] bounds = EntryCodec.bounds(slot.entries());
      do {
        Part<T> part = byIndex.remove();
        bytes += part.copyFrom(slot, bounds);
        if (!part.isFull()) {
          byIndex.add(part);
        }
      } while (!byIndex.isEmpty() && byIndex.element().nextIndex() <= slot.lastIndex());
      while (bytes > bufferBytes && parts.size() > 1) {
        Part<T> postponed = parts.removeLast();
        byIndex.remove(postponed);
        bytes -= postponed.clear();
      }
    }
    return parts.size();
  }

  /** Consecutive rows, and a batch of the entries that were copied for them so far. */
  private static final class Part<T> {
    private final List<? extends Row<? extends T>> rows;

    /** Ascending and distinct. */
    private final long[] indexes;

    private ByteArrayOutputStream batch = new ByteArrayOutputStream();
    private int copied;

    Part(List<? extends Row<? extends T>> rows) {
      this.rows = rows;
      LongStream.Builder all = LongStream.builder();
      rows.forEach(row -> row.indexes(all));
      indexes = all.build().sorted().distinct().toArray();
    }

    boolean isFull() {
      return copied == indexes.length;
    }

    long nextIndex() {
      return indexes[copied];
    }

    /** Returns the number of bytes added. The slot must contain the next index. */
    int copyFrom(EffectiveSlot slot, int[] bounds) {
      int before = batch.size();
      do {
        int position = Math.toIntExact(indexes[copied++] - slot.firstIndex());
        batch.write(slot.entries(), bounds[position], bounds[position + 1] - bounds[position]);
      } while (!isFull() && nextIndex() <= slot.lastIndex());
      return batch.size() - before;
    }

    /** Returns the number of bytes dropped. */
    int clear() {
      int dropped = batch.size();
      batch = new ByteArrayOutputStream();
      copied = 0;
      return dropped;
    }

    void join(Consumer<T> to) {
      List<Entry> entries = EntryCodec.decode(batch.toByteArray());
      LongFunction<Entry> byIndex = index -> entries.get(Arrays.binarySearch(indexes, index));
      rows.forEach(row -> to.accept(row.join(byIndex)));
    }
  }
}
