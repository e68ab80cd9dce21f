package parley.timelineservice.store.tables;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.store.files.Folder;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.wal.WriteAheadLog;
import parley.timelineservice.store.wal.WriteCodec;

/**
 * The writes that the WAL still holds. They include the last transaction, so they restore whatever
 * a torn one has lost of the log and the founders.
 *
 * @param flushed the last batch of each slot that table {@code log} must have
 * @param unflushedSlots the slots that the next start writes again
 * @param founders the record that table {@code founders} must have, if the WAL has it
 * @param lastRecord the number of the newest record
 */
record RecentWrites(
    Collection<AcceptedBatch> flushed,
    Set<Long> unflushedSlots,
    Optional<Map<Integer, Long>> founders,
    long lastRecord) {

  static RecentWrites read(Folder files, long flushedRecord) throws IOException {
    try (WriteAheadLog wal = new WriteAheadLog(files, 0)) {
      List<WriteAheadLog.WalRecord> unflushed = wal.read(flushedRecord);
      List<Write> flushed = decode(wal.readUpTo(flushedRecord));
      Set<Long> unflushedSlots = batches(decode(unflushed)).keySet();
      Map<Long, AcceptedBatch> batches = batches(flushed);
      batches.keySet().removeAll(unflushedSlots);
      return new RecentWrites(
          batches.values(),
          unflushedSlots,
          flushed.stream()
              .flatMap(write -> ReplicaTable.foundersOf(write).stream())
              .reduce((older, newer) -> newer),
          flushedRecord + unflushed.size());
    }
  }

  private static List<Write> decode(List<WriteAheadLog.WalRecord> records) {
    return records.stream().flatMap(record -> WriteCodec.decode(record.bytes()).stream()).toList();
  }

  private static Map<Long, AcceptedBatch> batches(List<Write> writes) {
    Map<Long, AcceptedBatch> last = new TreeMap<>();
    writes.stream()
        .map(UnflushedSlots::held)
        .filter(Objects::nonNull)
        .forEach(batch -> last.put(batch.slot(), batch));
    return last;
  }

  /**
   * Returns the flushed batches that table {@code log} lacks, or holds in another or a damaged
   * version.
   */
  List<AcceptedBatch> lostIn(Connection connection, BatchFile entries) throws SQLException {
    List<AcceptedBatch> lost = new ArrayList<>();
    for (AcceptedBatch written : flushed) {
      try {
        if (LogTable.page(connection, entries, written.slot(), written.slot(), 1).stream()
            .noneMatch(row -> isSame(row, written))) {
          lost.add(written);
        }
      } catch (StorageFailure unreadable) {
        lost.add(written);
      }
    }
    return lost;
  }

  /**
   * Ignores the bytes, because texts may have been erased. An epoch has one batch per slot (I3).
   */
  private static boolean isSame(AcceptedBatch one, AcceptedBatch other) {
    return one.epoch().equals(other.epoch()) && one.batch().count() == other.batch().count();
  }
}
