package parley.timelineservice.store.tables;

import java.io.ByteArrayOutputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjIntConsumer;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.timelineservice.store.files.StorageFailure;

/**
 * Reads many scattered entries as they are stored, in one pass over the log. It reads only the
 * parts that contain them, and decodes no other entry. For one thread.
 */
final class LogScan {
  interface Slots {
    EffectiveSlot containing(long index) throws SQLException;
  }

  /** Finds some entries without their slots, as {@link CommandFile#read} does. */
  interface Shortcut {
    Shortcut NONE = (indexes, from) -> new byte[0];

    byte[] read(long[] indexes, int from);
  }

  /** Takes the entry in a range of a batch, with the position of its index in the request. */
  interface EncodedSink {
    void accept(long index, int position, byte[] batch, int from, int to);
  }

  private final Slots slots;
  private final Shortcut shortcut;

  LogScan(Connection connection, BatchFile file, Shortcut shortcut) {
    this(index -> slotAt(connection, file, index), shortcut);
  }

  LogScan(Slots slots, Shortcut shortcut) {
    this.slots = slots;
    this.shortcut = shortcut;
  }

  private static EffectiveSlot slotAt(Connection connection, BatchFile file, long index)
      throws SQLException {
    List<EffectiveSlot> found = SlotsTable.read(connection, file, index, true, 0);
    if (found.isEmpty() || found.get(0).firstIndex() > index) {
      throw StorageFailure.damagedState("a table refers to index %d, which no slot has", index);
    }
    return found.get(0);
  }

  /** Passes on the entry at each of the ascending indexes, with its position in that array. */
  void read(long[] indexes, ObjIntConsumer<Entry> to) throws SQLException {
    int done = 0;
    while (done < indexes.length) {
      for (Entry entry : EntryCodec.decode(run(indexes, done))) {
        to.accept(entry, done++);
      }
    }
  }

  /** Takes indexes in any order, and passes on their entries in log order. */
  void readEncoded(long[] indexes, EncodedSink sink) throws SQLException {
    // Each position is sorted along with its index, which saves a search for it afterwards.
    int bits = Integer.SIZE - Integer.numberOfLeadingZeros(indexes.length);
    long[] sorted = new long[indexes.length];
    Arrays.setAll(sorted, i -> indexes[i] << bits | i);
    Arrays.sort(sorted);
    int[] positions = new int[sorted.length];
    for (int rank = 0; rank < sorted.length; rank++) {
      positions[rank] = (int) (sorted[rank] & (1L << bits) - 1);
      sorted[rank] >>>= bits;
    }
    for (int rank = 0; rank < sorted.length; ) {
      byte[] run = run(sorted, rank);
      int[] bounds = EntryCodec.bounds(run);
      for (int i = 0; i < bounds.length - 1; i++, rank++) {
        sink.accept(sorted[rank], positions[rank], run, bounds[i], bounds[i + 1]);
      }
    }
  }

  /** Returns the entries at some of the ascending indexes, at least one. */
  private byte[] run(long[] indexes, int from) throws SQLException {
    byte[] found = shortcut.read(indexes, from);
    return found.length > 0 ? found : fromSlot(indexes, from);
  }

  private byte[] fromSlot(long[] indexes, int from) throws SQLException {
    EffectiveSlot slot = slots.containing(indexes[from]);
    int[] bounds = EntryCodec.bounds(slot.entries());
    ByteArrayOutputStream wanted = new ByteArrayOutputStream(slot.entries().length);
    for (int i = from; i < indexes.length && indexes[i] <= slot.lastIndex(); i++) {
      int at = Math.toIntExact(indexes[i] - slot.firstIndex());
      wanted.write(slot.entries(), bounds[at], bounds[at + 1] - bounds[at]);
    }
    return wanted.toByteArray();
  }
}
