package parley.timelineservice.store.tables;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.h2.H2TornRows;
import parley.timelineservice.store.wal.RollbackGuard;

/**
 * Fills a new database with what the log cannot restore: the hard state, the founders and the log
 * itself. No slot is applied in it, so opening it derives all other tables and all erasures again.
 * Both databases share the {@link BatchFile}.
 */
public final class Salvage {

  private static final Logger log = LoggerFactory.getLogger(Salvage.class);

  private static final List<String> TABLES =
      List.of("replica", "founders", "log", "erasures", "checksums");

  private final DatabaseFile file;
  private final Connection connection;
  private final OptionalInt onlyVoter;

  private Salvage(DatabaseFile file, Connection connection, OptionalInt onlyVoter) {
    this.file = file;
    this.connection = connection;
    this.onlyVoter = onlyVoter;
  }

  /**
   * Replaces a closed, damaged database, and keeps a copy of it.
   *
   * @param onlyVoter this host, if no other one votes. No replica then relies on its promises
   * @throws StorageFailure if the hard state is in doubt, or the log does not reproduce the
   *     timeline. The database is then unchanged
   */
  public static void replaceDatabase(DatabaseFile file, OptionalInt onlyVoter) {
    try {
      file.replace(empty -> new Salvage(file, empty, onlyVoter).fill());
    } catch (SQLException | IOException | RuntimeException e) {
      throw file.failure(e);
    }
  }

  private void fill() throws SQLException, IOException {
    copyTables();
    ReplicaTable table = new ReplicaTable(connection);
    ReplicaRow old = table.read();
    Optional<Checksums> sums = Checksums.read(connection, old);
    RecentWrites recent = RecentWrites.read(file.files(), old.flushedRecord());
    try (RollbackGuard guard = file.rollbackGuard()) {
      guard.require(old.incarnation(), recent.lastRecord());
    }
    HardState hard = old.hardState();
    if (onlyVoter.isPresent() && table.readFounders().size() <= 1) {
      hard = deriveHardState(table, old);
    } else if (sums.isPresent()) {
      sums.get().requireAcceptor(connection, old);
    }
    if (recent.founders().isPresent()) {
      table.writeFounders(recent.founders().get());
    }
    long size = BatchFile.size(file.files());
    try (BatchFile entries = BatchFile.open(file.files(), size)) {
      finishErasures(entries);
      restoreSlots(recent, entries);
      requireSameTimeline(entries, old, hard, sums);
      eraseUnusedExtents(entries.end());
      table.write(
          new ReplicaRow(
              old.incarnation(),
              old.lostData(),
              old.backup(),
              hard,
              AppliedState.NEW,
              old.flushedRecord(),
              entries.end()));
    } catch (SQLException | IOException | RuntimeException e) {
      BatchFile.open(file.files(), size).close(); // Repeated attempts must not fill the disk.
      throw e;
    }
    Sql.update(connection, "UPDATE replica SET indexed_index = 0, segments = 0");
    Sql.update(connection, "DELETE FROM checksums");
    connection.commit();
  }

  private void copyTables() throws SQLException {
    Schema.createTables(connection);
    Schema.complete(connection);
    connection.setAutoCommit(false);
    Connection damaged = file.connect();
    try {
      for (String table : TABLES) {
        H2TornRows.copy(table, damaged, connection);
      }
    } finally {
      DatabaseFile.shutDown(damaged);
    }
    ReplicaTable.requireFormat(connection);
  }

  /** An only voter is its own founder, and its promise need only cover its own log. */
  private HardState deriveHardState(ReplicaTable table, ReplicaRow old) throws SQLException {
    HardState hard = old.hardState();
    boolean voter = hard.voter() || !table.readFounders().isEmpty();
    if (voter) {
      table.writeFounders(Map.of(onlyVoter.getAsInt(), old.incarnation()));
    }
    Epoch promised = Epoch.max(hard.promised(), LogTable.highestEpoch(connection));
    return new HardState(voter, promised, hard.committedSlot());
  }

  /**
   * Makes half-erased batches readable. Each erasure proves itself by the checksum of its result.
   */
  private void finishErasures(BatchFile entries) throws SQLException, IOException {
    for (LogTable.Erasure erasure : LogTable.pendingErasures(connection)) {
      try {
        if (erasure.targets() != null) {
          erasure.eraseTexts(entries);
        }
      } catch (RuntimeException e) {
        log.warn(
            "A damaged erasure is dropped, and derived from the log again: {}", e.getMessage());
      }
    }
    entries.force();
    Sql.update(connection, "DELETE FROM erasures");
  }

  /** Deletes rows before it replaces them, because their extents may belong to other batches. */
  private void restoreSlots(RecentWrites recent, BatchFile entries)
      throws SQLException, IOException {
    LogTable table = new LogTable(connection, entries);
    Set<Long> replaced = new HashSet<>(recent.unflushedSlots());
    for (AcceptedBatch lost : recent.lostIn(connection, entries)) {
      replaced.add(lost.slot());
      table.add(lost);
    }
    for (long slot : replaced) {
      Sql.update(connection, "DELETE FROM log WHERE slot = ?", slot);
    }
    table.flush();
  }

  /**
   * Replays the log in memory first. Applying it for real erases texts, which would be the wrong
   * ones if any command got another index. Either of two stored hashes proves that none does.
   */
  private void requireSameTimeline(
      BatchFile entries, ReplicaRow old, HardState hard, Optional<Checksums> sums)
      throws SQLException {
    StateMachine state = new StateMachine();
    boolean same = old.progress().equals(AppliedState.NEW);
    while (state.appliedSlot() < hard.committedSlot()) {
      for (AcceptedBatch row :
          LogTable.committedPage(
              connection, entries, state.appliedSlot() + 1, hard.committedSlot())) {
        if (row.epoch().above(hard.promised())) {
          throw StorageFailure.damagedState(
              "slot %d has an epoch above the promise %s", row.slot(), hard.promised());
        }
        List<Entry> batch = EntryCodec.decode(row.batch().bytes());
        if (batch.size() != row.batch().count()) {
          Sql.update(
              connection,
              "UPDATE log SET entry_count = ? WHERE slot = ?",
              batch.size(),
              row.slot());
        }
        AppliedSlot slot = state.apply(row.slot(), batch);
        same |=
            slot.slot() == old.progress().appliedSlot() && slot.digest() == old.progress().digest();
        same |= sums.isPresent() && sums.get().state() == slot.stateHash();
      }
    }
    if (!same) {
      throw StorageFailure.damagedLog(
          "the log does not reproduce the timeline up to index %d", old.progress().appliedIndex());
    }
    // Reading the accepted batches verifies their checksums.
    LogTable.read(connection, entries, hard.committedSlot() + 1, Long.MAX_VALUE, Long.MAX_VALUE);
  }

  /** Plans to erase all replaced batches, which no replay would find. */
  private void eraseUnusedExtents(long fileEnd) throws SQLException {
    long end = 0;
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT entries_at, entries_length FROM log ORDER BY entries_at")) {
      while (rows.next()) {
        BatchFile.Extent used = new BatchFile.Extent(rows.getLong(1), rows.getInt(2));
        erase(end, used.at());
        end = Math.max(end, used.end());
      }
    }
    erase(end, fileEnd);
  }

  private void erase(long at, long end) throws SQLException {
    if (at < end) {
      Sql.update(
          connection,
          "INSERT INTO erasures VALUES(?, ?, NULL, 0)",
          at,
          BatchFile.Extent.between(at, end).length());
    }
  }
}
