package parley.timelineservice.store.tables;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import parley.log.EntryCodec;
import parley.timelineservice.state.values.Change;

/**
 * Stores the last post of each writer. Every request id is a writer with a random key, so in table
 * {@code writers}, each post rewrites two random pages of the index. Table {@code post_keys} is
 * ordered by the post's index, and changes only at its ends.
 *
 * <p>New rows go there from {@link EntryCodec#POST_KEYS_FORMAT} on. Older rows stay until they are
 * replaced or forgotten, so all rows of {@code writers} precede those of {@code post_keys}. For the
 * connection's thread.
 */
final class WritersTable {
  private final PreparedStatement insert;
  private final PreparedStatement delete;
  private final PreparedStatement insertOld;
  private final PreparedStatement deleteOld;

  /** By index. A stream replaces most of its rows before they are written. */
  private final Map<Long, Change.WriterAdvanced> unwritten = new LinkedHashMap<>();

  WritersTable(Connection connection) throws SQLException {
    insert = connection.prepareStatement("INSERT INTO post_keys VALUES(?, ?, ?, ?)");
    delete = connection.prepareStatement("DELETE FROM post_keys WHERE idx = ?");
    insertOld =
        connection.prepareStatement("MERGE INTO writers KEY(author, writer) VALUES(?, ?, ?, ?)");
    deleteOld = connection.prepareStatement("DELETE FROM writers WHERE author = ? AND writer = ?");
  }

  /** Reads a row of either table. */
  static Change row(ResultSet row) throws SQLException {
    return new Change.WriterAdvanced(row.getInt(1), row.getLong(2), row.getLong(3), row.getLong(4));
  }

  void add(Change.WriterAdvanced writer) {
    unwritten.put(writer.index(), writer);
  }

  void remove(Change.WriterForgotten writer) throws SQLException {
    if (unwritten.remove(writer.index()) != null) {
      return;
    }
    delete.setLong(1, writer.index());
    if (delete.executeUpdate() == 0) {
      deleteOld.setInt(1, writer.author());
      deleteOld.setLong(2, writer.writer());
      deleteOld.executeUpdate();
    }
  }

  /**
   * @param format of the log, as this transaction stores it
   */
  void flush(int format) throws SQLException {
    PreparedStatement statement = format >= EntryCodec.POST_KEYS_FORMAT ? insert : insertOld;
    for (Change.WriterAdvanced writer : unwritten.values()) {
      statement.setInt(1, writer.author());
      statement.setLong(2, writer.writer());
      statement.setLong(3, writer.sequence());
      statement.setLong(4, writer.index());
      statement.addBatch();
    }
    unwritten.clear();
    statement.executeBatch();
  }
}
