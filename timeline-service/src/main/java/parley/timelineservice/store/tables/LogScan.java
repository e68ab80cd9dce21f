package parley.timelineservice.store.tables;

import java.io.ByteArrayOutputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.ObjIntConsumer;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.timelineservice.store.files.StorageFailure;

/**
 * Reads many scattered entries as they are stored, in one pass over the log. It reads only the
 * batches that contain them, and decodes no other entry. For one thread.
 */
final class LogScan {
  interface Slots {
    EffectiveSlot containing(long index) throws SQLException;
  }

  private final Slots slots;

  LogScan(Connection connection, BatchFile file) {
    this(index -> slotAt(connection, file, index));
  }

  LogScan(Slots slots) {
    this.slots = slots;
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
    ByteArrayOutputStream wanted = new ByteArrayOutputStream();
    int done = 0;
    while (done < indexes.length) {
      EffectiveSlot slot = slots.containing(indexes[done]);
      int[] bounds = EntryCodec.bounds(slot.entries());
      wanted.reset();
      for (int i = done; i < indexes.length && indexes[i] <= slot.lastIndex(); i++) {
        int at = Math.toIntExact(indexes[i] - slot.firstIndex());
        wanted.write(slot.entries(), bounds[at], bounds[at + 1] - bounds[at]);
      }
      for (Entry entry : EntryCodec.decode(wanted.toByteArray())) {
        to.accept(entry, done++);
      }
    }
  }
}
