package parley.timelineservice.store.tables;

import com.google.common.io.ByteArrayDataOutput;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import parley.timelineservice.state.StateSource;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.tables.StatePiece.Kind;

/**
 * Reads a running replica's applied state for a newcomer, exactly as one transaction left it (R19).
 * The tables have snapshots, but the {@link BatchFile} is erased in place. So the file goes first:
 *
 * <ol>
 *   <li>All its blocks are sent. A block that the writer changes is sent again.
 *   <li>Once few are left, they are read between two transactions, and a snapshot is opened.
 *   <li>Zeros replace the batches that the snapshot has not applied.
 *   <li>The snapshot's rows follow.
 * </ol>
 *
 * <p>A replica runs one export at a time. {@link StateImport} is the other end.
 */
final class StateExport implements StateSource {
  private static final int BLOCK_BYTES = 4 << 10;
  private static final int PIECE_BYTES = 256 << 10;

  /** The writer waits while at most so many blocks are read into memory. */
  private static final int LAST_BLOCKS_MAX = 1_024;

  private final DatabaseFile file;
  private final Connection connection;
  private final BatchFile entries;
  private final Object writerLock;

  /** The blocks that the newcomer lacks. Guarded by itself. */
  private final BitSet unsent = new BitSet();

  private int nextBlock;
  private final Deque<byte[]> ready = new ArrayDeque<>();
  private final Deque<BatchFile.Extent> unapplied = new ArrayDeque<>();
  private final Deque<String> tables = new ArrayDeque<>();

  /** Null until the snapshot is open. */
  private ReplicaRow snapshot;

  /** The cursor of the first table; null until it begins. */
  private ResultSet rows;

  private boolean begun;
  private boolean ended;

  /**
   * Takes a connection with snapshot isolation, and the lock that the writer holds in a
   * transaction.
   */
  StateExport(DatabaseFile file, Connection connection, BatchFile entries, Object writerLock) {
    this.file = file;
    this.connection = connection;
    this.entries = entries;
    this.writerLock = writerLock;
    synchronized (writerLock) {
      entries.observe(this::onWritten);
      onWritten(0, entries.end());
    }
  }

  private void onWritten(long from, long to) {
    synchronized (unsent) {
      unsent.set((int) (from / BLOCK_BYTES), (int) ((to + BLOCK_BYTES - 1) / BLOCK_BYTES));
    }
  }

  @Override
  public Optional<byte[]> next() {
    try {
      return ended ? Optional.empty() : Optional.of(nextPiece());
    } catch (SQLException | IOException e) {
      throw file.failure(e);
    }
  }

  private byte[] nextPiece() throws SQLException, IOException {
    if (!begun) {
      begun = true;
      return beginning();
    }
    if (snapshot == null && !maybeOpenSnapshot()) {
      return nextBlocks();
    }
    if (!ready.isEmpty()) {
      return ready.remove();
    }
    if (!unapplied.isEmpty()) {
      return zeros(unapplied.remove());
    }
    ended = tables.isEmpty();
    return ended ? end() : nextRows();
  }

  private byte[] beginning() throws SQLException {
    Map<String, Long> sizes = Schema.copiedTables(connection);
    ReplicaRow now = new ReplicaTable(connection).read();
    connection.commit();
    tables.addAll(sizes.keySet());
    ByteArrayDataOutput piece = StatePiece.begin(Kind.BEGIN);
    piece.writeInt(StatePiece.VERSION);
    piece.writeInt(Schema.FORMAT);
    piece.writeInt(now.progress().logFormat());
    piece.writeLong(now.entriesEnd());
    piece.writeLong(sizes.values().stream().mapToLong(Long::longValue).sum());
    piece.writeLong(now.progress().appliedIndex());
    return StatePiece.finish(piece);
  }

  private boolean maybeOpenSnapshot() throws SQLException, IOException {
    if (unsentBlocks() > LAST_BLOCKS_MAX) {
      return false;
    }
    synchronized (writerLock) {
      if (unsentBlocks() > LAST_BLOCKS_MAX) {
        return false;
      }
      while (unsentBlocks() > 0) {
        ready.add(nextBlocks());
      }
      snapshot = new ReplicaTable(connection).read();
    }
    unapplied.addAll(
        Sql.list(
            connection,
            "SELECT entries_at, entries_length FROM log WHERE slot > ?",
            row -> new BatchFile.Extent(row.getLong(1), row.getInt(2)),
            snapshot.progress().appliedSlot()));
    return true;
  }

  private int unsentBlocks() {
    synchronized (unsent) {
      return unsent.cardinality();
    }
  }

  /** Takes each block before it reads it, so a write that tears the read marks it again. */
  private byte[] nextBlocks() throws IOException {
    ByteArrayDataOutput piece = StatePiece.begin(Kind.BYTES);
    for (int left = PIECE_BYTES / BLOCK_BYTES; left > 0; ) {
      int first;
      synchronized (unsent) {
        first = unsent.nextSetBit(nextBlock);
        if (first < 0) {
          nextBlock = 0;
          break;
        }
        nextBlock = first;
        while (left > 0 && unsent.get(nextBlock)) {
          unsent.clear(nextBlock++);
          left--;
        }
      }
      long at = (long) first * BLOCK_BYTES;
      piece.writeLong(at);
      StatePiece.writeBytes(piece, entries.readRaw(at, (nextBlock - first) * BLOCK_BYTES));
    }
    return StatePiece.finish(piece);
  }

  private static byte[] zeros(BatchFile.Extent extent) throws IOException {
    ByteArrayDataOutput piece = StatePiece.begin(Kind.BYTES);
    piece.writeLong(extent.at());
    StatePiece.writeBytes(piece, new byte[(int) (extent.end() - extent.at())]);
    return StatePiece.finish(piece);
  }

  private byte[] nextRows() throws SQLException, IOException {
    String table = tables.element();
    if (rows == null) {
      String applied = " WHERE slot <= " + snapshot.progress().appliedSlot();
      rows =
          connection
              .createStatement()
              .executeQuery("SELECT * FROM " + table + (table.equals("log") ? applied : ""));
    }
    int columns = rows.getMetaData().getColumnCount();
    ByteArrayDataOutput piece = StatePiece.begin(Kind.ROWS);
    piece.writeUTF(table);
    piece.writeInt(columns);
    for (int bytes = 0; bytes < PIECE_BYTES; ) {
      if (!rows.next()) {
        closeRows();
        tables.remove();
        break;
      }
      for (int column = 1; column <= columns; column++) {
        bytes += StatePiece.writeValue(piece, rows.getObject(column));
      }
    }
    return StatePiece.finish(piece);
  }

  private byte[] end() throws SQLException {
    Checksums sums =
        Checksums.read(connection, snapshot)
            .orElseThrow(() -> StorageFailure.damagedState("the checksums are missing"));
    AppliedState applied = snapshot.progress();
    ByteArrayDataOutput piece = StatePiece.begin(Kind.END);
    piece.writeLong(applied.appliedSlot());
    piece.writeLong(applied.appliedIndex());
    piece.writeLong(applied.posts());
    piece.writeLong(applied.digest());
    piece.writeInt(applied.logFormat());
    piece.writeLong(snapshot.entriesEnd());
    piece.writeLong(sums.erasures());
    piece.writeLong(sums.state());
    return StatePiece.finish(piece);
  }

  private void closeRows() throws SQLException {
    if (rows != null) {
      Statement query = rows.getStatement();
      rows = null;
      query.close();
    }
  }

  @Override
  public void close() {
    entries.observe(BatchFile.Observer.NONE);
    try {
      closeRows();
      connection.commit(); // A rollback would write the file: see H2SingleWriter.
    } catch (SQLException e) {
      throw file.failure(e);
    }
  }
}
