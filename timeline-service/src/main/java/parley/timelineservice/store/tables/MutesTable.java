package parley.timelineservice.store.tables;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import parley.timelineservice.state.core.StateSink;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.state.values.Mutes;

/**
 * Table {@code mutes}: the users whom each user has muted. One integer holds both ids, so the table
 * needs no further index. Table {@code mute_ends} has the ends of those mutes that end. Changes are
 * collected until {@link #flush}. If a mute came and went, only the end is written.
 */
final class MutesTable {
  static final String ALL =
      """
      SELECT mutes.id, COALESCE(until_ms, 0) FROM mutes
      LEFT JOIN mute_ends ON mute_ends.id = mutes.id ORDER BY mutes.id
      """;

  private final PreparedStatement put;
  private final PreparedStatement putEnd;
  private final PreparedStatement delete;
  private final PreparedStatement deleteEnd;

  /** The last change of each changed key. */
  private final Map<Long, Change> changed = new LinkedHashMap<>();

  MutesTable(Connection connection) throws SQLException {
    put = connection.prepareStatement("MERGE INTO mutes KEY(id) VALUES(?)");
    putEnd = connection.prepareStatement("MERGE INTO mute_ends KEY(id) VALUES(?, ?)");
    delete = connection.prepareStatement("DELETE FROM mutes WHERE id = ?");
    deleteEnd = connection.prepareStatement("DELETE FROM mute_ends WHERE id = ?");
  }

  private static long key(int user, int other) {
    return (long) user << Integer.SIZE | other;
  }

  void add(Change.Muted mute) {
    changed.put(key(mute.user(), mute.other()), mute);
  }

  void remove(Change.Unmuted unmute) {
    changed.put(key(unmute.user(), unmute.other()), unmute);
  }

  void flush() throws SQLException {
    for (Map.Entry<Long, Change> change : changed.entrySet()) {
      long key = change.getKey();
      long untilMs = change.getValue() instanceof Change.Muted mute ? mute.untilMs() : 0;
      add(change.getValue() instanceof Change.Muted ? put : delete, key);
      if (untilMs == 0) {
        add(deleteEnd, key);
      } else {
        putEnd.setLong(2, untilMs);
        add(putEnd, key);
      }
    }
    changed.clear();
    put.executeBatch();
    putEnd.executeBatch();
    delete.executeBatch();
    deleteEnd.executeBatch();
  }

  private static void add(PreparedStatement statement, long key) throws SQLException {
    statement.setLong(1, key);
    statement.addBatch();
  }

  /** Restores the rows of {@link #ALL}, user by user. */
  static final class Reader implements StateReader.RowHandler {
    private final StateSink sink;
    private final Map<Integer, Long> untilMs = new LinkedHashMap<>();
    private int user;

    Reader(StateSink sink) {
      this.sink = sink;
    }

    @Override
    public void onRow(ResultSet row) throws SQLException {
      long key = row.getLong(1);
      if (key >> Integer.SIZE != user) {
        onEnd();
        user = (int) (key >> Integer.SIZE);
      }
      untilMs.put((int) key, row.getLong(2));
    }

    @Override
    public void onEnd() {
      if (!untilMs.isEmpty()) {
        int[] muted = untilMs.keySet().stream().mapToInt(Integer::intValue).toArray();
        long[] ends = untilMs.values().stream().mapToLong(Long::longValue).toArray();
        sink.restoreMutes(user, new Mutes(muted, ends));
        untilMs.clear();
      }
    }
  }
}
