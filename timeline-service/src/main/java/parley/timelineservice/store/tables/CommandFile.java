package parley.timelineservice.store.tables;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.log.EntryCodec;
import parley.timelineservice.store.files.Folder;
import parley.timelineservice.store.files.StorageFailure;

/**
 * Finds a command in the {@link BatchFile} without SQL. It has a record of 12 bytes for each index:
 * the command's offset, length and checksum. It derives from the log, and exists only from {@link
 * EntryCodec#COMMAND_FILE_FORMAT} on.
 *
 * <p>Each read verifies the checksum. So a record that is missing, torn or damaged costs only an
 * SQL query, and the file needs no sync before a commit. The exception is erasure, because a short
 * text can be guessed from its checksum: {@link #forget} is durable before an erasure commits.
 *
 * <p>Only the thread that writes the tables changes it. Any thread may read, unless it is
 * interrupted.
 */
final class CommandFile implements AutoCloseable {
  static final String NAME = "timeline.commands";

  private static final Logger log = LoggerFactory.getLogger(CommandFile.class);

  /** The replica's incarnation, the index up to which the records are durable, and a checksum. */
  private static final int HEADER_BYTES = 20;

  private static final int RECORD_BYTES = 12;
  private static final int LENGTH_BITS = 24;

  /** Bounds the records that a start after a crash derives again. */
  private static final int UNSYNCED_MAX = 1 << 16;

  /** Twice what a transaction adds to the log, so a rebuild catches up under any load. */
  private static final int STEP_BYTES = 8 << 20;

  private static final int SLOTS_AT_ONCE = 256;
  private static final int RUN_RECORDS_MAX = 256;
  private static final int RUN_BYTES_MAX = 64 << 10;

  private final Folder folder;
  private final BatchFile entries;
  private final Connection connection;
  private final long incarnation;

  /** Null while the log's format is too old. */
  private volatile FileChannel file;

  /** Invariant: {@code durableIndex <= lastIndex <=} the applied index of the tables. */
  private volatile long lastIndex;

  private long durableIndex;

  /**
   * The last record that the start found. Those above {@code lastIndex} may be torn, so they are
   * derived again. They stay until then, because nothing else finds the intact commands of a
   * damaged batch.
   */
  private volatile long foundIndex;

  /** Opens the file. Cuts off records that belong to other data. */
  CommandFile(Folder folder, BatchFile entries, Connection connection, ReplicaRow stored)
      throws IOException {
    this.folder = folder;
    this.entries = entries;
    this.connection = connection;
    incarnation = stored.incarnation();
    if (isWanted(stored.progress())) {
      open(stored.progress().appliedIndex());
    } else if (folder.names().contains(NAME)) {
      // Erasures now pass the file by, so it must not return after a power failure.
      folder.delete(NAME);
      folder.sync();
    }
  }

  private static boolean isWanted(AppliedState progress) {
    return progress.logFormat() >= EntryCodec.COMMAND_FILE_FORMAT;
  }

  private void open(long appliedIndex) throws IOException {
    file = folder.open(NAME);
    ByteBuffer found = ByteBuffer.allocate(HEADER_BYTES);
    long claimed = Folder.readAll(file, found, 0) ? found.getLong(Long.BYTES) : 0;
    boolean isValid =
        found.flip().equals(header(claimed))
            && claimed <= appliedIndex
            && position(claimed + 1) <= file.size();
    lastIndex = isValid ? claimed : 0;
    foundIndex = isValid ? Math.min(appliedIndex, (file.size() - HEADER_BYTES) / RECORD_BYTES) : 0;
    file.truncate(isValid ? position(foundIndex + 1) : 0);
    sync();
  }

  private long presentIndex() {
    return Math.max(lastIndex, foundIndex);
  }

  private ByteBuffer header(long index) {
    byte[] numbers =
        ByteBuffer.allocate(2 * Long.BYTES).putLong(incarnation).putLong(index).array();
    return ByteBuffer.allocate(HEADER_BYTES).put(numbers).putInt(BatchFile.sum(numbers)).flip();
  }

  private static long position(long index) {
    return HEADER_BYTES + RECORD_BYTES * (index - 1);
  }

  /**
   * Returns the encoded commands at ascending indexes, from a position in that array on, as far as
   * one read of each file reaches. Returns none if only SQL can find the first one.
   */
  byte[] read(long[] indexes, int from) {
    long first = indexes[from];
    long reach = Math.min(presentIndex(), first + RUN_RECORDS_MAX - 1);
    int end = from;
    while (end < indexes.length && indexes[end] <= reach) {
      end++;
    }
    try {
      return end == from ? new byte[0] : readRun(Arrays.copyOfRange(indexes, from, end));
    } catch (IOException e) {
      throw new StorageFailure(
          "%s or %s cannot be read: %s".formatted(NAME, BatchFile.NAME, e.getMessage()), e);
    }
  }

  private byte[] readRun(long[] indexes) throws IOException {
    Folder.refuseInterrupted();
    int last = RECORD_BYTES * (int) (indexes[indexes.length - 1] - indexes[0]);
    ByteBuffer records = ByteBuffer.allocate(last + RECORD_BYTES);
    Folder.readAll(file, records, position(indexes[0])); // What is missing stays empty.
    long start = offset(records, 0);
    long span = Math.min(offset(records, last) + length(records, last) - start, RUN_BYTES_MAX);
    byte[] bytes = entries.readRaw(start, (int) Math.max(span, length(records, 0)));
    // The wanted commands move to the front, over the others.
    int kept = 0;
    for (long index : indexes) {
      int record = RECORD_BYTES * (int) (index - indexes[0]);
      long at = offset(records, record) - start;
      int length = length(records, record);
      if (length == 0
          || at < kept
          || at + length > bytes.length
          || sum(index, bytes, (int) at, (int) at + length)
              != records.getInt(record + Long.BYTES)) {
        break;
      }
      System.arraycopy(bytes, (int) at, bytes, kept, length);
      kept += length;
    }
    return kept == bytes.length ? bytes : Arrays.copyOf(bytes, kept);
  }

  private static long offset(ByteBuffer records, int record) {
    return records.getLong(record) >>> LENGTH_BITS;
  }

  private static int length(ByteBuffer records, int record) {
    return (int) records.getLong(record) & ((1 << LENGTH_BITS) - 1);
  }

  /** Covers the index too, so that a record in a wrong place finds nothing. */
  private static int sum(long index, byte[] bytes, int from, int to) {
    CRC32C sum = new CRC32C();
    sum.update(bytes, from, to - from);
    return (int) sum.getValue() ^ Long.hashCode(index);
  }

  /** Returns whether further calls of {@link #catchUp} have work. */
  boolean isBehind(AppliedState progress) {
    return isWanted(progress) && lastIndex < progress.appliedIndex();
  }

  /** Adds the records of some further slots. Their erasures must be done. */
  void catchUp(AppliedState progress) throws SQLException, IOException {
    if (file == null && isWanted(progress)) {
      open(progress.appliedIndex());
    }
    BatchFile.Reader reader = entries.new Reader();
    for (long bytes = 0; isBehind(progress) && bytes < STEP_BYTES; ) {
      List<SlotsTable.Row> rows = SlotsTable.rows(connection, lastIndex + 1, true, SLOTS_AT_ONCE);
      if (rows.isEmpty()) {
        throw StorageFailure.damagedState("no slot has index %d", lastIndex + 1);
      }
      for (int i = 0; i < rows.size() && bytes < STEP_BYTES; i++) {
        lastIndex = derive(rows.get(i), reader);
        bytes += rows.get(i).extent().length();
      }
    }
    if (lastIndex - durableIndex >= UNSYNCED_MAX) {
      sync();
    }
  }

  /** Writes the records of a slot, and returns its last index. */
  private long derive(SlotsTable.Row slot, BatchFile.Reader reader) throws IOException {
    ByteBuffer records = ByteBuffer.allocate(RECORD_BYTES * slot.count());
    try {
      putRecords(slot, reader.read(slot.extent()), records);
    } catch (StorageFailure e) {
      // A host with a damaged batch keeps serving all others, until it is repaired.
      if (e.damage() != StorageFailure.Damage.LOG) {
        throw e;
      }
      log.debug("{} keeps its records of slot {}, because {}", NAME, slot.slot(), e.getMessage());
      Folder.readAll(file, records, position(slot.firstIndex())); // What is missing stays empty.
    }
    Folder.writeAll(file, records.clear(), position(slot.firstIndex()));
    return slot.lastIndex();
  }

  private static void putRecords(SlotsTable.Row slot, byte[] batch, ByteBuffer records) {
    int[] bounds = EntryCodec.bounds(batch);
    long index = slot.firstIndex();
    int skipped = 0;
    for (int i = 0; i < bounds.length - 1; i++) {
      if (skipped < slot.ineffective().size() && slot.ineffective().get(skipped) == i) {
        skipped++;
      } else {
        // An offset beyond a terabyte gives a record that fails its checksum.
        long offset = slot.extent().entriesAt() + bounds[i];
        records.putLong(offset << LENGTH_BITS | (bounds[i + 1] - bounds[i]));
        records.putInt(sum(index++, batch, bounds[i], bounds[i + 1]));
      }
    }
  }

  /** Durably overwrites the records of commands whose texts are about to be erased. */
  void forget(SortedSet<Long> indexes) throws IOException {
    SortedSet<Long> present = indexes.headSet(presentIndex() + 1);
    for (long index : present) {
      Folder.writeAll(file, ByteBuffer.allocate(RECORD_BYTES), position(index));
    }
    if (!present.isEmpty()) {
      file.force(false);
    }
  }

  /** Derives those records again, after the erasure. A crash may leave them empty for good. */
  void renew(SortedSet<Long> indexes) throws SQLException, IOException {
    long renewedIndex = 0;
    for (long index : indexes.headSet(lastIndex + 1)) {
      if (index > renewedIndex) {
        renewedIndex =
            derive(SlotsTable.rows(connection, index, false, 1).get(0), entries.new Reader());
      }
    }
  }

  /** Makes the records durable. The header follows with the next sync, and may lag until then. */
  private void sync() throws IOException {
    file.force(false);
    Folder.writeAll(file, header(lastIndex), 0);
    durableIndex = lastIndex;
  }

  @Override
  public void close() throws IOException {
    try (FileChannel opened = file) {
      if (opened != null && durableIndex < lastIndex) {
        sync();
      }
    }
  }
}
