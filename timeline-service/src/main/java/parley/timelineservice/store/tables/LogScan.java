package parley.timelineservice.store.tables;

import java.io.ByteArrayOutputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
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

  /** Encoded entries, in the order in which they were asked for. */
  static final class Encoded {
    private final List<byte[]> runs = new ArrayList<>();

    /** For each entry: its run, its offset there, and its length. */
    private final int[] places;

    private int position;

    private Encoded(int count) {
      places = new int[3 * count];
    }

    /** Returns so many further entries as one batch. */
    byte[] next(int count) {
      int end = position + 3 * count;
      int length = 0;
      for (int i = position; i < end; i += 3) {
        length += places[i + 2];
      }
      byte[] batch = new byte[length];
      for (int at = 0; position < end; at += places[position + 2], position += 3) {
        System.arraycopy(
            runs.get(places[position]), places[position + 1], batch, at, places[position + 2]);
      }
      return batch;
    }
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

  /** Reads the entries at indexes in any order. */
  Encoded readEncoded(long[] indexes) throws SQLException {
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
    Encoded found = new Encoded(sorted.length);
    for (int rank = 0; rank < sorted.length; ) {
      byte[] run = run(sorted, rank);
      int[] bounds = EntryCodec.bounds(run);
      for (int i = 0; i < bounds.length - 1; i++) {
        int at = 3 * positions[rank++];
        found.places[at] = found.runs.size();
        found.places[at + 1] = bounds[i];
        found.places[at + 2] = bounds[i + 1] - bounds[i];
      }
      found.runs.add(run);
    }
    return found;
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
