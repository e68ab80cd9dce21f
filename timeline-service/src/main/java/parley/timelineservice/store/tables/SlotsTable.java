package parley.timelineservice.store.tables;

import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;

/**
 * Reads the commands that took effect by their indexes, from tables {@code slots} and {@code log}.
 */
final class SlotsTable {

  private static final String PAGE =
      """
      SELECT s.slot, s.first_index, s.effective_count, s.ineffective, l.entries_at,
        l.entries_length
      FROM slots s LEFT JOIN log l ON l.slot = s.slot
      WHERE s.first_index %s ? ORDER BY s.first_index %s LIMIT ?\
      """;
  private static final String PAGE_UP = PAGE.formatted(">=", "");
  private static final String PAGE_DOWN = PAGE.formatted("<=", "DESC");

  private SlotsTable() {}

  /**
   * Returns stored slots until {@code maxBytes} are reached, beginning with the one that holds this
   * index. The first one always comes, and tolerated damage in a later one ends the list. Returns
   * none if nothing is stored at this index or later.
   *
   * @param fromIndex at least 1
   * @param up whether newer slots follow, not older ones
   */
  static List<EffectiveSlot> read(
      Connection connection, BatchFile file, long fromIndex, boolean up, long maxBytes)
      throws SQLException {
    if (maxBytes == 0) {
      // Searching downward finds a single slot with one query.
      List<Row> one = rows(connection, fromIndex, false, 1);
      if (!one.isEmpty() && one.get(0).lastIndex() >= fromIndex) {
        return List.of(one.get(0).read(file.new Reader()));
      }
    }
    List<EffectiveSlot> slots = new ArrayList<>();
    long bytes = 0;
    long from = up ? firstIndexAtOrBelow(connection, fromIndex) : fromIndex;
    int page = maxBytes > 0 ? 4 : 1;
    while (true) {
      List<Row> more = rows(connection, from, up, page);
      BatchFile.Reader reader = file.new Reader();
      for (Row row : more) {
        if (up && row.lastIndex() < fromIndex) {
          continue;
        }
        EffectiveSlot slot =
            slots.isEmpty()
                ? row.read(reader)
                : file.damage().skipping(() -> row.read(reader)).orElse(null);
        if (slot == null) {
          return slots;
        }
        bytes += slot.entries().length;
        if (!slots.isEmpty() && bytes > maxBytes) {
          return slots;
        }
        slots.add(slot);
      }
      if (more.size() < page || !slots.isEmpty() && bytes >= maxBytes) {
        return slots;
      }
      Row last = more.get(more.size() - 1);
      from = up ? last.lastIndex() + 1 : last.firstIndex() - 1;
      page = LogTable.nextPage(page, slots.size(), bytes, maxBytes);
    }
  }

  /**
   * A row of table {@code slots}, with the place of its batch.
   *
   * @param count of the commands that took effect
   * @param ineffective the positions of the others, ascending
   */
  record Row(
      long slot, long firstIndex, int count, List<Integer> ineffective, BatchFile.Extent extent) {
    long lastIndex() {
      return firstIndex + count - 1;
    }

    EffectiveSlot read(BatchFile.Reader reader) {
      return EffectiveSlot.of(slot, firstIndex, count, reader.read(extent), ineffective);
    }
  }

  /** The place of an entry in the log. */
  record EntryPosition(long slot, int position) {}

  /** Returns the place of the command with this index. */
  static EntryPosition find(Connection connection, long index) throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement("SELECT slot, ineffective FROM slots WHERE first_index = ?")) {
      long firstIndex = firstIndexAtOrBelow(connection, index);
      select.setLong(1, firstIndex);
      try (ResultSet row = select.executeQuery()) {
        row.next();
        int position = Math.toIntExact(index - firstIndex);
        for (int ineffective : positions(row.getArray(2))) {
          position += ineffective <= position ? 1 : 0;
        }
        return new EntryPosition(row.getLong(1), position);
      }
    }
  }

  /** Returns the running hash after the slot that ends at this index; empty if none does. */
  static OptionalLong digest(Connection connection, long index) throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement(
            "SELECT digest FROM slots WHERE first_index = ? AND first_index + effective_count ="
                + " ?")) {
      select.setLong(1, firstIndexAtOrBelow(connection, index));
      select.setLong(2, index + 1);
      try (ResultSet row = select.executeQuery()) {
        return row.next() ? OptionalLong.of(row.getLong(1)) : OptionalLong.empty();
      }
    }
  }

  /** Bisects the indexes, because they are the table's key. Returns 0 before the first command. */
  static long digestAtSlot(Connection connection, long slot, long lastIndex) throws SQLException {
    long low = 0;
    for (long high = lastIndex; low < high; ) {
      Row row = rows(connection, (low + high + 1) / 2, false, 1).get(0);
      if (row.slot() <= slot) {
        low = row.lastIndex();
      } else {
        high = row.firstIndex() - 1;
      }
    }
    return digest(connection, low).orElse(0);
  }

  private static long firstIndexAtOrBelow(Connection connection, long index) throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement(
            """
            SELECT first_index FROM slots WHERE first_index <= ?
            ORDER BY first_index DESC LIMIT 1\
            """)) {
      select.setLong(1, index);
      try (ResultSet row = select.executeQuery()) {
        return row.next() ? row.getLong(1) : index;
      }
    }
  }

  /** Returns the slots that begin at this index or later; or at it or earlier, newest first. */
  static List<Row> rows(Connection connection, long fromIndex, boolean up, int limit)
      throws SQLException {
    return Sql.list(
        connection,
        up ? PAGE_UP : PAGE_DOWN,
        row ->
            new Row(
                row.getLong(1),
                row.getLong(2),
                row.getInt(3),
                positions(row.getArray(4)),
                new BatchFile.Extent(row.getLong(5), row.getInt(6))),
        fromIndex,
        limit);
  }

  static List<Integer> positions(Array array) throws SQLException {
    return array == null
        ? List.of()
        : Arrays.stream((Object[]) array.getArray()).map(Integer.class::cast).toList();
  }
}
