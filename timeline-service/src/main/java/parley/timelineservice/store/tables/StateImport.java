package parley.timelineservice.store.tables;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import parley.log.EntryCodec;
import parley.timelineservice.state.StateSource;
import parley.timelineservice.store.files.Folder;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.tables.StatePiece.Kind;

/**
 * Fills a vacant data folder with another replica's {@link StateExport}, and verifies it (R19). The
 * result is what a newcomer has after it has copied and applied the same slots.
 */
public final class StateImport {
  /** Hears how far the import is, on its thread. */
  public interface Progress {
    /** Takes estimates of the work, in one arbitrary unit. The total includes the next start. */
    void onWork(long done, long total);
  }

  // About how many nanoseconds the steps take. Only their ratios matter.
  private static final int PER_BYTE = 16;
  private static final int PER_ROW = 9_000;
  private static final int PER_CHECKED_COMMAND = 2_000;
  private static final int PER_LOADED_ROW = 6_000;

  private final DatabaseFile file;
  private final long incarnation;
  private final Progress progress;
  private final long totalWork;
  private long doneWork;

  private StateImport(DatabaseFile file, long incarnation, Progress progress, DataInputStream begin)
      throws IOException {
    this.file = file;
    this.incarnation = incarnation;
    this.progress = progress;
    if (begin.readByte() != Kind.BEGIN.ordinal()
        || begin.readInt() != StatePiece.VERSION
        || begin.readInt() != Schema.FORMAT
        || begin.readInt() > EntryCodec.FORMAT) {
      throw new StorageFailure("the copy has the format of another release");
    }
    totalWork =
        begin.readLong() * PER_BYTE
            + begin.readLong() * (PER_ROW + PER_LOADED_ROW)
            + begin.readLong() * PER_CHECKED_COMMAND;
  }

  /**
   * Imports a whole copy. After any failure or crash, the folder is {@linkplain
   * DatabaseFile#isVacant vacant} again.
   *
   * @param incarnation of the new replica; not 0
   * @throws IOException if the disk fails
   * @throws StorageFailure if the copy is incomplete, damaged or of another format
   */
  public static void run(DatabaseFile file, long incarnation, StateSource source, Progress progress)
      throws IOException {
    StateImport copy = new StateImport(file, incarnation, progress, nextPiece(source));
    try {
      file.createFromCopy(empty -> copy.fill(empty, source));
    } catch (SQLException e) {
      throw new StorageFailure("the copy cannot be stored: " + e.getMessage(), e);
    }
  }

  private static DataInputStream nextPiece(StateSource source) {
    return StatePiece.open(
        source.next().orElseThrow(() -> new StorageFailure("the copy has lost its end")));
  }

  private void fill(Connection connection, StateSource source) throws SQLException, IOException {
    Schema.createTables(connection);
    Schema.complete(connection);
    connection.setAutoCommit(false);
    Set<String> tables = Schema.copiedTables(connection).keySet();
    try (FileChannel entries = file.files().open(BatchFile.NAME)) {
      Kind kind;
      do {
        DataInputStream piece = nextPiece(source);
        kind = Kind.values()[piece.readByte()];
        switch (kind) {
          case BEGIN -> throw new StorageFailure("the copy begins twice");
          case BYTES -> putBytes(piece, entries);
          case ROWS -> putRows(piece, connection, tables);
          case END -> putReplica(piece, connection, entries.size());
        }
        connection.commit();
        report(doneWork);
      } while (kind != Kind.END);
      entries.force(true);
    }
    verify(connection);
  }

  private void putBytes(DataInputStream piece, FileChannel entries) throws IOException {
    while (piece.available() > 0) {
      long at = piece.readLong();
      byte[] bytes = StatePiece.readBytes(piece);
      doneWork += PER_BYTE * Math.max(0, at + bytes.length - entries.size());
      Folder.writeAll(entries, ByteBuffer.wrap(bytes), at);
    }
  }

  private void putRows(DataInputStream piece, Connection connection, Set<String> tables)
      throws IOException, SQLException {
    String table = piece.readUTF();
    int columns = piece.readInt();
    if (piece.available() == 0) {
      return; // A newer release's table is empty until the log has that release's format.
    }
    if (!tables.contains(table)) {
      throw new StorageFailure("this release copies no table " + table);
    }
    try (PreparedStatement insert =
        connection.prepareStatement(
            "INSERT INTO %s VALUES(?%s)".formatted(table, ", ?".repeat(columns - 1)))) {
      while (piece.available() > 0) {
        for (int column = 1; column <= columns; column++) {
          insert.setObject(column, StatePiece.readValue(piece));
        }
        insert.executeUpdate();
        doneWork += PER_ROW;
      }
    }
  }

  /** Writes what is this replica's own. It does not vote, and its promise follows from R16. */
  private void putReplica(DataInputStream end, Connection connection, long entriesBytes)
      throws IOException, SQLException {
    AppliedState applied =
        new AppliedState(
            end.readLong(), end.readLong(), end.readLong(), end.readLong(), end.readInt());
    if (end.readLong() != entriesBytes) {
      throw StorageFailure.damagedLog("%s has the wrong size", BatchFile.NAME);
    }
    HardState hard = new HardState(false, LogTable.highestEpoch(connection), applied.appliedSlot());
    ReplicaRow row = new ReplicaRow(incarnation, true, 0, hard, applied, 0, entriesBytes);
    new ReplicaTable(connection).insert(row);
    long acceptor = Checksums.of(connection, row, Map.of(), List.of(), 0).acceptor();
    new Checksums(0, acceptor, end.readLong(), end.readLong()).write(connection);
  }

  private void verify(Connection connection) throws SQLException, IOException {
    Sql.update(connection, "SET LAZY_QUERY_EXECUTION TRUE");
    try (BatchFile entries = BatchFile.openForReading(file.files())) {
      StateCheck check = new StateCheck(file, connection, entries, this);
      while (check.step()) {
        report(doneWork + PER_CHECKED_COMMAND * check.checkedIndex());
      }
    }
  }

  private void report(long done) {
    progress.onWork(Math.min(done, totalWork), totalWork);
  }
}
