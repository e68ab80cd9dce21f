package parley.timelineservice.store.tables;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import parley.log.Hash64;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.store.files.StorageFailure;

/**
 * The one row of table {@code checksums}, with which each transaction vouches for the other tables.
 * Releases up to 0.4 neither write nor read it. The formulas are a part of the data format.
 *
 * @param flushedRecord as in the {@link ReplicaRow} of the same transaction
 * @param acceptor covers what the log cannot restore: identity, promise, founders and uncommitted
 *     slots
 * @param erasures covers the erasures that are under way
 * @param state the hash of the state machine that applied the log, never one taken from the tables
 */
record Checksums(long flushedRecord, long acceptor, long erasures, long state) {

  /** Returns the stored row, unless an older release has flushed records since. */
  static Optional<Checksums> read(Connection connection, ReplicaRow replica) throws SQLException {
    Optional<Checksums> stored =
        Sql.list(
                connection,
                "SELECT writes, acceptor, erasures, state FROM checksums",
                row ->
                    new Checksums(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4)))
            .stream()
            .findFirst();
    return stored.isPresent() && stored.get().isOutdated(connection, replica)
        ? Optional.empty()
        : stored;
  }

  /** Real records change more than the record number, so a higher number alone is damage. */
  private boolean isOutdated(Connection connection, ReplicaRow replica) throws SQLException {
    return flushedRecord < replica.flushedRecord() && !coversAcceptor(connection, replica);
  }

  private boolean coversAcceptor(Connection connection, ReplicaRow replica) throws SQLException {
    return acceptor
        == acceptorSum(connection, replica, new ReplicaTable(connection).readFounders());
  }

  /**
   * Computes the row for the open transaction. Long-lived rows come from the writer's memory, so
   * that a new checksum does not hide their damage.
   */
  static Checksums of(
      Connection connection,
      ReplicaRow replica,
      Map<Integer, Long> founders,
      Collection<Eraser.Unfinished> unfinished,
      long state)
      throws SQLException {
    return new Checksums(
        replica.flushedRecord(),
        acceptorSum(connection, replica, founders),
        erasuresSum(connection, unfinished),
        state);
  }

  void write(Connection connection) throws SQLException {
    Sql.update(
        connection,
        "MERGE INTO checksums KEY(id) VALUES(0, ?, ?, ?, ?)",
        flushedRecord,
        acceptor,
        erasures,
        state);
  }

  void requireAcceptor(Connection connection, ReplicaRow replica) throws SQLException {
    if (flushedRecord != replica.flushedRecord() || !coversAcceptor(connection, replica)) {
      throw StorageFailure.damagedState(
          "the promise, the founders or the accepted slots differ from their checksum");
    }
  }

  void requireErasures(Connection connection) throws SQLException {
    if (erasures != erasuresSum(connection, Eraser.readUnfinished(connection))) {
      throw StorageFailure.damagedState("the pending erasures differ from their checksum");
    }
  }

  /** Compares the state that was read from the tables with the hash that the log has produced. */
  static void requireState(StateMachine restored, long expected) {
    if (restored.stateHash() != expected) {
      throw StorageFailure.damagedState(
          "the tables differ from the log at index %d", restored.appliedIndex());
    }
  }

  private static long acceptorSum(
      Connection connection, ReplicaRow replica, Map<Integer, Long> founders) throws SQLException {
    HardState hard = replica.hardState();
    Epoch promised = hard.promised();
    return hash(
        replica.incarnation(),
        replica.lostData() ? 1 : 0,
        replica.backup(),
        replica.entriesEnd(),
        hard.voter() ? 1 : 0,
        hard.committedSlot(),
        promised.number(),
        promised.host(),
        promised.incarnation(),
        founders.entrySet().stream().mapToLong(host -> hash(host.getKey(), host.getValue())).sum(),
        rowsSum(connection, "SELECT * FROM log WHERE slot > ?", hard.committedSlot()));
  }

  private static long erasuresSum(Connection connection, Collection<Eraser.Unfinished> unfinished)
      throws SQLException {
    return rowsSum(
            connection,
            "SELECT entries_at, entries_length, CARDINALITY(positions), left_sum FROM erasures")
        + unfinished.stream().mapToLong(user -> hash(user.user(), user.postsBelow())).sum();
  }

  private static long rowsSum(Connection connection, String query, long... parameters)
      throws SQLException {
    return Sql.list(connection, query, Checksums::rowHash, parameters).stream()
        .reduce(0L, Long::sum);
  }

  private static long rowHash(ResultSet row) throws SQLException {
    long[] values = new long[row.getMetaData().getColumnCount()];
    for (int i = 0; i < values.length; i++) {
      values[i] = row.getLong(i + 1);
    }
    return hash(values);
  }

  private static long hash(long... values) {
    return Arrays.stream(values)
        .reduce(Hash64.mix(values.length), (hash, value) -> Hash64.mix(hash ^ value));
  }
}
