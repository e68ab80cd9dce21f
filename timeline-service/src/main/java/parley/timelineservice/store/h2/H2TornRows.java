package parley.timelineservice.store.h2;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Optional;
import org.h2.index.Index;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.db.MVIndex;
import org.h2.mvstore.db.MVPrimaryIndex;
import org.h2.result.SearchRow;
import org.h2.table.Table;
import org.h2.value.VersionedValue;

/**
 * Finds and reads the rows of a torn transaction. They still carry its number, so SQL sees them or
 * not, depending on the number of its own transaction. No transaction may be writing meanwhile.
 */
public final class H2TornRows {

  private static final int ROWS_PER_COMMIT = 10_000;

  private H2TornRows() {}

  /** Returns the name of a table that has such a row, or whose indexes differ in size. */
  public static Optional<String> tornTable(Connection connection) throws SQLException {
    return H2SingleWriter.database(connection).getMainSchema().getAllTablesAndViews(null).stream()
        .filter(H2TornRows::isTorn)
        .map(table -> table.getName().toLowerCase(Locale.ROOT))
        .findFirst();
  }

  private static boolean isTorn(Table table) {
    for (Index index : table.getIndexes()) {
      MVMap<?, ? extends VersionedValue<?>> map = ((MVIndex<?, ?>) index).getMVMap();
      if (map.sizeAsLong() != rows(table).sizeAsLong()
          || map.values().stream().anyMatch(row -> row.getOperationId() != 0)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Copies the newest version of each row into the same table of another database, and commits. A
   * half-deleted row is copied too, because H2 updates a row by deleting and adding it. Does
   * nothing if the source lacks the table.
   */
  public static void copy(String name, Connection from, Connection to) throws SQLException {
    Table table =
        H2SingleWriter.database(from)
            .getMainSchema()
            .findTableOrView(null, name.toUpperCase(Locale.ROOT));
    if (table == null) {
      return;
    }
    int columns = table.getColumns().length;
    try (PreparedStatement insert =
        to.prepareStatement(
            "INSERT INTO %s VALUES(?%s)".formatted(name, ", ?".repeat(columns - 1)))) {
      long copied = 0;
      for (VersionedValue<SearchRow> versions : rows(table).values()) {
        SearchRow row =
            versions.getCurrentValue() != null
                ? versions.getCurrentValue()
                : versions.getCommittedValue();
        if (row == null) {
          continue;
        }
        for (int column = 0; column < columns; column++) {
          insert.setObject(column + 1, row.getValue(column));
        }
        insert.executeUpdate();
        if (++copied % ROWS_PER_COMMIT == 0) {
          to.commit();
        }
      }
    }
    to.commit();
  }

  private static MVMap<Long, VersionedValue<SearchRow>> rows(Table table) {
    return ((MVPrimaryIndex) table.getScanIndex(null)).getMVMap();
  }
}
