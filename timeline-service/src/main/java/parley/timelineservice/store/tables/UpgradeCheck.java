package parley.timelineservice.store.tables;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import parley.log.EntryCodec;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.store.files.Folder;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.h2.H2TornRows;

/**
 * Checks a database that has no current {@link Checksums}, because a release up to 0.4 wrote it
 * last. Stopping those releases can tear a transaction, sometimes without any trace in H2. So this
 * check replays the whole log, once, before the real state takes up the memory.
 */
public final class UpgradeCheck {

  private UpgradeCheck() {}

  /** Checks what must hold before the {@link BatchFile} is truncated or erased. */
  static void requireWholeRows(Connection connection, ReplicaRow replica) throws SQLException {
    Optional<String> torn = H2TornRows.tornTable(connection);
    if (torn.isEmpty()
        && Sql.number(connection, "SELECT MAX(entries_at + entries_length + 4) FROM log")
            > replica.entriesEnd()) {
      torn = Optional.of("log");
    }
    if (torn.isPresent()) {
      throw StorageFailure.damagedState("table %s holds half of a transaction", torn.get());
    }
  }

  /** Checks the log, and returns the state hash that the tables must have. */
  static long replay(Connection connection, Folder files, BatchFile entries, ReplicaRow replica)
      throws SQLException, IOException {
    RecentWrites recent = RecentWrites.read(files, replica.flushedRecord());
    Map<Integer, Long> founders = new ReplicaTable(connection).readFounders();
    if (!recent.lostIn(connection, entries).isEmpty()
        || !recent.founders().orElse(founders).equals(founders)) {
      throw StorageFailure.damagedState("the tables lack a part of their last transaction");
    }
    LogCheck log = new LogCheck(connection, entries);
    while (log.checkNext(replica)) {}
    StateMachine state = new StateMachine();
    long last = replica.progress().appliedSlot();
    while (state.appliedSlot() < last) {
      for (AcceptedBatch row :
          LogTable.committedPage(connection, entries, state.appliedSlot() + 1, last)) {
        state.apply(row.slot(), EntryCodec.decode(row.batch().bytes()));
      }
    }
    return state.stateHash();
  }

  /**
   * Gives a closed database the checksums of its tables as they are, if it has none. This is the
   * last resort for an only copy whose log cannot confirm them: members have seen this state, and
   * the older release served it.
   *
   * @return false if it has checksums already
   * @throws StorageFailure if the tables cannot be read
   */
  public static boolean trustTables(DatabaseFile file) {
    Connection connection = file.open();
    try {
      try (BatchFile entries = BatchFile.openForReading(file.files())) {
        return trustTables(connection, entries);
      } finally {
        DatabaseFile.shutDown(connection);
      }
    } catch (SQLException | IOException | RuntimeException e) {
      throw file.failure(e);
    }
  }

  private static boolean trustTables(Connection connection, BatchFile entries) throws SQLException {
    ReplicaTable table = new ReplicaTable(connection);
    ReplicaRow replica = table.read();
    if (Checksums.read(connection, replica).isPresent()) {
      return false;
    }
    requireWholeRows(connection, replica);
    StateMachine state = replica.progress().newStateMachine();
    StateReader.restore(
        connection,
        connection,
        new LogScan(connection, entries, LogScan.Shortcut.NONE),
        state,
        phase -> {});
    Checksums.of(
            connection,
            replica,
            table.readFounders(),
            Eraser.readUnfinished(connection),
            state.stateHash())
        .write(connection);
    Sql.update(connection, "CHECKPOINT SYNC");
    return true;
  }
}
