package parley.timelineservice.store.h2;

import java.sql.Connection;
import java.sql.SQLException;
import org.h2.mvstore.FileStore;

/**
 * Shrinks H2's page cache during a scan of the whole database. A scan uses each page once, but the
 * garbage collector would copy every cached page. {@code SET CACHE_SIZE} is no alternative, because
 * it writes the file. Nothing but the scan may use the database meanwhile.
 */
public final class H2ScanCache {
  /** Reads many tables. */
  public interface Scan {
    void run() throws SQLException;
  }

  /** Enough for the inner pages that lookups pass through. */
  private static final int SCAN_MB = 2;

  private H2ScanCache() {}

  /** Runs the scan, and leaves an empty cache of the former size. */
  public static void during(Connection connection, Scan scan) throws SQLException {
    FileStore<?> store = H2SingleWriter.database(connection).getStore().getMvStore().getFileStore();
    int usualMb = store.getCacheSize();
    store.setCacheSize(SCAN_MB);
    try {
      scan.run();
    } finally {
      store.setCacheSize(usualMb);
    }
  }
}
