package parley.timelineservice.store.tables;

import java.io.ByteArrayOutputStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import parley.timelineservice.state.collections.Varints;
import parley.timelineservice.state.core.StateSink;
import parley.timelineservice.state.values.Change;

/**
 * Table {@code followees}: the users whom each user follows, and since which index. A row holds
 * many follows, so that millions are read in seconds. When a row is full, the next one begins. The
 * key of a row joins the user's id and the row's number, so the table needs no further index.
 *
 * <p>Changes are collected until {@link #flush}. So a row that changes often is written once.
 */
final class FolloweesTable {
  static final String ALL = "SELECT id, followees FROM followees ORDER BY id";

  /** Keeps a row small, because each new follow writes its row again. */
  private static final int ROW_FOLLOWS_MAX = 256;

  /**
   * Deleting one user changes a row of each follower. Writing them in portions bounds the memory,
   * and finds their pages still in H2's cache.
   */
  static final int UNWRITTEN_REMOVALS_MAX = 1_000;

  /** A row in memory, packed as in the table, since many rows may wait to be written. */
  private static final class Row {
    final long key;
    final boolean newest;
    final ByteArrayOutputStream packed = new ByteArrayOutputStream();
    int follows;
    private long lastSince;

    Row(long key, boolean newest) {
      this.key = key;
      this.newest = newest;
    }

    /** Adds a follow that began after all others in this row. */
    void add(long since, int followee) {
      Varints.put(packed::write, since - lastSince);
      Varints.put(packed::write, followee);
      lastSince = since;
      follows++;
    }

    /** Removes the follow that began at this index. Returns whether it was here. */
    boolean remove(long wanted) {
      int before = follows;
      byte[] all = packed.toByteArray();
      packed.reset();
      lastSince = 0;
      follows = 0;
      forEach(
          all,
          (since, followee) -> {
            if (since != wanted) {
              add(since, followee);
            }
          });
      return follows < before;
    }
  }

  private final PreparedStatement findLast;
  private final PreparedStatement put;
  private final PreparedStatement delete;

  /** For each follower, the row that changed last and is not written yet. */
  private final Map<Integer, Row> changed = new LinkedHashMap<>();

  private int unwrittenRemovals;

  FolloweesTable(Connection connection) throws SQLException {
    findLast =
        connection.prepareStatement(
            """
            SELECT id, followees FROM followees WHERE id BETWEEN ? AND ?
            ORDER BY id DESC LIMIT 1\
            """);
    put = connection.prepareStatement("MERGE INTO followees KEY(id) VALUES(?, ?)");
    delete = connection.prepareStatement("DELETE FROM followees WHERE id = ?");
  }

  /** Returns the first key that a user's rows can have. */
  private static long firstKey(int follower) {
    return (long) follower << Integer.SIZE;
  }

  /** Returns the user to whom a row belongs. */
  static int follower(long key) {
    return (int) (key >> Integer.SIZE);
  }

  void add(Change.Followed follow) throws SQLException {
    int follower = follow.follower();
    Row row = changed.get(follower);
    if (row == null || !row.newest) {
      write(row);
      row = rowBefore(firstKey(follower + 1), follower);
    }
    if (row == null || row.follows >= ROW_FOLLOWS_MAX) {
      write(row);
      row = new Row(row == null ? firstKey(follower) : row.key + 1, true);
    }
    row.add(follow.sinceIndex(), follow.followee());
    changed.put(follower, row);
  }

  void remove(Change.Unfollowed unfollow) throws SQLException {
    int follower = unfollow.follower();
    Row row = changed.get(follower);
    if (row == null || !row.remove(unfollow.sinceIndex())) {
      write(row);
      row = rowBefore(firstKey(follower + 1), follower);
      while (!row.remove(unfollow.sinceIndex())) {
        row = rowBefore(row.key, follower);
      }
    }
    changed.put(follower, row);
    if (++unwrittenRemovals == UNWRITTEN_REMOVALS_MAX) {
      flush();
    }
  }

  /** Returns the last of the user's rows before this key, or null. */
  private Row rowBefore(long key, int follower) throws SQLException {
    findLast.setLong(1, firstKey(follower));
    findLast.setLong(2, key - 1);
    try (ResultSet found = findLast.executeQuery()) {
      if (!found.next()) {
        return null;
      }
      Row row = new Row(found.getLong(1), key == firstKey(follower + 1));
      forEach(found.getBytes(2), row::add);
      return row;
    }
  }

  void flush() throws SQLException {
    for (Row row : changed.values()) {
      write(row);
    }
    changed.clear();
    unwrittenRemovals = 0;
  }

  private void write(Row row) throws SQLException {
    if (row == null) {
      return;
    }
    if (row.follows == 0) {
      delete.setLong(1, row.key);
      delete.executeUpdate();
      return;
    }
    put.setLong(1, row.key);
    put.setBytes(2, row.packed.toByteArray());
    put.executeUpdate();
  }

  /** Receives one follow. */
  interface Follow {
    void is(long since, int followee);
  }

  /** Passes on the follows of a row, in the order of following. */
  static void forEach(byte[] packed, Follow follow) {
    Varints numbers = new Varints(packed);
    long since = 0;
    while (numbers.hasNext()) {
      since += numbers.next();
      follow.is(since, (int) numbers.next());
    }
  }

  /** Restores a row of {@link #ALL}. */
  static void restore(ResultSet row, StateSink sink) throws SQLException {
    sink.restoreFollows(follower(row.getLong(1)), row.getBytes(2));
  }

  static Set<String> namesOfFollowees(Connection connection, int follower) throws SQLException {
    List<Integer> ids = new ArrayList<>();
    try (PreparedStatement query =
        connection.prepareStatement("SELECT followees FROM followees WHERE id BETWEEN ? AND ?")) {
      query.setLong(1, firstKey(follower));
      query.setLong(2, firstKey(follower + 1) - 1);
      try (ResultSet rows = query.executeQuery()) {
        while (rows.next()) {
          forEach(rows.getBytes(1), (since, followee) -> ids.add(followee));
        }
      }
    }
    Set<String> names = new HashSet<>();
    try (PreparedStatement query =
        connection.prepareStatement("SELECT name FROM users WHERE id = ?")) {
      for (int id : ids) {
        query.setInt(1, id);
        try (ResultSet row = query.executeQuery()) {
          row.next();
          names.add(row.getString(1));
        }
      }
    }
    return names;
  }
}
