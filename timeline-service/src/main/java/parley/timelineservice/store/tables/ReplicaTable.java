package parley.timelineservice.store.tables;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import parley.log.EntryCodec;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.store.files.StorageFailure;

/** Tables {@code replica} and {@code founders}. */
final class ReplicaTable {

  private static final String COLUMNS =
      "incarnation, lost_data, backup, voter, promised_number, promised_host, promised_incarnation,"
          + " committed_slot, applied_slot, applied_index, posts, digest, log_format, writes,"
          + " entries_end";

  private final Connection connection;
  private final PreparedStatement update;

  ReplicaTable(Connection connection) throws SQLException {
    this.connection = connection;
    String assignments = COLUMNS.replace(",", " = ?,") + " = ?";
    update = connection.prepareStatement("UPDATE replica SET " + assignments);
  }

  /**
   * Checks the format. This must come before anything else.
   *
   * @throws StorageFailure if the file is of another format
   */
  static void requireFormat(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet format = statement.executeQuery("SELECT * FROM replica")) {
      format.next();
      if (format.getInt(1) != Schema.FORMAT) {
        throw new StorageFailure(
            "its format is %d, and this release reads format %d: %s"
                .formatted(format.getInt(1), Schema.FORMAT, DatabaseFile.OTHER_RELEASE));
      }
      // Commands and tables of a newer release would otherwise look like damage.
      if (format.getInt("log_format") > EntryCodec.FORMAT) {
        throw new StorageFailure(
            "its log is of format %d, and this release knows format %d: %s"
                .formatted(
                    format.getInt("log_format"), EntryCodec.FORMAT, DatabaseFile.OTHER_RELEASE));
      }
    }
  }

  ReplicaRow read() throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT " + COLUMNS + " FROM replica")) {
      row.next();
      Epoch promised = new Epoch(row.getLong(5), row.getInt(6), row.getLong(7));
      return new ReplicaRow(
          row.getLong(1),
          row.getBoolean(2),
          row.getLong(3),
          new HardState(row.getBoolean(4), promised, row.getLong(8)),
          new AppliedState(
              row.getLong(9), row.getLong(10), row.getLong(11), row.getLong(12), row.getInt(13)),
          row.getLong(14),
          row.getLong(15));
    }
  }

  void insert(ReplicaRow row) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement(
            """
            INSERT INTO replica(%s, indexed_index, segments, format)
            VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 0, 0, %d)\
            """
                .formatted(COLUMNS, Schema.FORMAT))) {
      set(insert, row);
      insert.executeUpdate();
    }
  }

  void write(ReplicaRow row) throws SQLException {
    set(update, row);
    update.executeUpdate();
  }

  private static void set(PreparedStatement statement, ReplicaRow row) throws SQLException {
    HardState hardState = row.hardState();
    AppliedState progress = row.progress();
    int column = 1;
    statement.setLong(column++, row.incarnation());
    statement.setBoolean(column++, row.lostData());
    statement.setLong(column++, row.backup());
    statement.setBoolean(column++, hardState.voter());
    statement.setLong(column++, hardState.promised().number());
    statement.setInt(column++, hardState.promised().host());
    statement.setLong(column++, hardState.promised().incarnation());
    statement.setLong(column++, hardState.committedSlot());
    statement.setLong(column++, progress.appliedSlot());
    statement.setLong(column++, progress.appliedIndex());
    statement.setLong(column++, progress.posts());
    statement.setLong(column++, progress.digest());
    statement.setInt(column++, progress.logFormat());
    statement.setLong(column++, row.flushedRecord());
    statement.setLong(column, row.entriesEnd());
  }

  Map<Integer, Long> readFounders() throws SQLException {
    Map<Integer, Long> founders = new TreeMap<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT host, incarnation FROM founders")) {
      while (rows.next()) {
        founders.put(rows.getInt(1), rows.getLong(2));
      }
    }
    return founders;
  }

  /** Returns the founders' record that a write stores, if any. */
  static Optional<Map<Integer, Long>> foundersOf(Write write) {
    if (write instanceof Write.Formed formed) {
      return Optional.of(formed.founders());
    }
    return write instanceof Write.BecameVoter voter
        ? Optional.of(voter.founders())
        : Optional.empty();
  }

  void writeFounders(Map<Integer, Long> founders) throws SQLException {
    try (Statement delete = connection.createStatement();
        PreparedStatement insert =
            connection.prepareStatement("INSERT INTO founders VALUES(?, ?)")) {
      delete.executeUpdate("DELETE FROM founders");
      for (Map.Entry<Integer, Long> founder : founders.entrySet()) {
        insert.setInt(1, founder.getKey());
        insert.setLong(2, founder.getValue());
        insert.addBatch();
      }
      insert.executeBatch();
    }
  }
}
