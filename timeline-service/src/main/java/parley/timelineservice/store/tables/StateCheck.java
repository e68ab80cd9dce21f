package parley.timelineservice.store.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.store.files.StorageFailure;

/**
 * One pass that checks a running replica's tables and log, in steps. Each step reads one snapshot,
 * so the writer continues meanwhile. A replica runs one pass at a time, on a thread that nobody
 * interrupts.
 */
public final class StateCheck {

  /** H2 reuses no space while a snapshot is open, so a step must be short. */
  private static final int PAGES_PER_STEP = 4;

  private final DatabaseFile file;
  private final Connection connection;
  private final BatchFile entries;
  private final Object writerLock;
  private final LogCheck log;
  private boolean stateChecked;

  /**
   * Takes a connection with snapshot isolation, and the lock that the writer holds in a
   * transaction.
   */
  StateCheck(DatabaseFile file, Connection connection, BatchFile entries, Object writerLock) {
    this.file = file;
    this.connection = connection;
    this.entries = entries;
    this.writerLock = writerLock;
    log = new LogCheck(connection, entries);
  }

  /**
   * Takes the next step. The first reads the whole state as a restart would, and the others read
   * the log.
   *
   * @return false if the pass is complete
   * @throws StorageFailure if anything is damaged; this ends the pass
   */
  public boolean step() {
    try {
      try {
        ReplicaRow replica;
        synchronized (writerLock) {
          replica = new ReplicaTable(connection).read();
        }
        return step(replica);
      } finally {
        connection.commit(); // A rollback would write the file: see H2SingleWriter.
      }
    } catch (SQLException | RuntimeException e) {
      throw file.failure(e);
    }
  }

  private boolean step(ReplicaRow replica) throws SQLException {
    if (!stateChecked) {
      checkState(replica);
      stateChecked = true;
      return true;
    }
    for (int page = 0; page < PAGES_PER_STEP; page++) {
      if (!log.checkNext(replica)) {
        return false;
      }
    }
    return true;
  }

  private void checkState(ReplicaRow replica) throws SQLException {
    Checksums sums =
        Checksums.read(connection, replica)
            .orElseThrow(() -> StorageFailure.damagedState("the checksums are missing"));
    sums.requireAcceptor(connection, replica);
    sums.requireErasures(connection);
    StateMachine restored = replica.progress().newStateMachine();
    StateTables.read(connection, Optional.empty(), entries, restored.hashOnly());
    Checksums.requireState(restored, sums.state());
  }
}
