package parley.timelineservice.store.tables;

import java.sql.Connection;
import java.sql.SQLException;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.store.files.StorageFailure;

/**
 * One pass that checks a running replica's tables and log, in steps of bounded work and memory. It
 * reads snapshots, so the writer continues meanwhile. A replica runs one pass at a time, on a
 * thread that nobody interrupts.
 */
public final class StateCheck {

  /** H2 reuses no space while a snapshot is open, so a step must be short. */
  private static final int PAGES_PER_STEP = 4;

  private static final int ROWS_PER_STEP = 10_000;

  /** A comparison of the state tables with their hash, which holds for one snapshot only. */
  private record TableScan(StateReader reader, StateMachine state, long expectedHash) {}

  private final DatabaseFile file;
  private final Connection connection;
  private final Object writerLock;
  private final LogCheck log;
  private boolean stateChecked;

  /** Null unless the state tables are partly read. */
  private TableScan scan;

  /**
   * Takes a connection with snapshot isolation, and the lock that the writer holds in a
   * transaction.
   */
  StateCheck(DatabaseFile file, Connection connection, BatchFile entries, Object writerLock) {
    this.file = file;
    this.connection = connection;
    this.writerLock = writerLock;
    log = new LogCheck(connection, entries);
  }

  /**
   * Takes the next step. The first steps read the state tables, and the others read the log.
   *
   * @return false if the pass is complete
   * @throws StorageFailure if anything is damaged; this ends the pass
   */
  public boolean step() {
    try {
      boolean keepsSnapshot = false;
      try {
        if (stateChecked) {
          return checkLog();
        }
        keepsSnapshot = checkTables();
        stateChecked = !keepsSnapshot;
        return true;
      } finally {
        if (!keepsSnapshot) {
          closeSnapshot();
        }
      }
    } catch (SQLException | RuntimeException e) {
      throw file.failure(e);
    }
  }

  /**
   * Returns whether a snapshot stays open until the next step. That step should follow soon,
   * because the database file grows with each write meanwhile.
   */
  public boolean holdsSnapshot() {
    return scan != null;
  }

  long checkedIndex() {
    return log.index();
  }

  private ReplicaRow openSnapshot() throws SQLException {
    synchronized (writerLock) {
      return new ReplicaTable(connection).read();
    }
  }

  private void closeSnapshot() throws SQLException {
    if (scan != null) {
      scan.reader().close();
      scan = null;
    }
    connection.commit(); // A rollback would write the file: see H2SingleWriter.
  }

  /** Returns false once all tables are checked. */
  private boolean checkTables() throws SQLException {
    if (scan == null) {
      scan = beginScan(openSnapshot());
    }
    if (scan.reader().read(ROWS_PER_STEP)) {
      return true;
    }
    Checksums.requireState(scan.state(), scan.expectedHash());
    return false;
  }

  private TableScan beginScan(ReplicaRow replica) throws SQLException {
    Checksums sums =
        Checksums.read(connection, replica)
            .orElseThrow(() -> StorageFailure.damagedState("the checksums are missing"));
    sums.requireAcceptor(connection, replica);
    sums.requireErasures(connection);
    StateMachine state = replica.progress().newStateMachine();
    return new TableScan(StateReader.hashing(connection, state), state, sums.state());
  }

  private boolean checkLog() throws SQLException {
    ReplicaRow replica = openSnapshot();
    for (int page = 0; page < PAGES_PER_STEP; page++) {
      if (!log.checkNext(replica)) {
        return false;
      }
    }
    return true;
  }
}
