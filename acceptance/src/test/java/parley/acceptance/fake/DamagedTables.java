package parley.acceptance.fake;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import parley.timelineservice.store.tables.DatabaseFile;

/** Changes a stopped host's tables, as faulty hardware would. */
public final class DamagedTables {

  private DamagedTables() {}

  /** Runs a statement on the database in this folder, and returns the number of changed rows. */
  public static int change(Path timeline, String sql) throws SQLException {
    Connection connection = new DatabaseFile(timeline).open();
    try {
      return connection.createStatement().executeUpdate(sql);
    } finally {
      DatabaseFile.shutDown(connection);
    }
  }
}
