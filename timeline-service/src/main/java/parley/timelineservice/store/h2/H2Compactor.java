package parley.timelineservice.store.h2;

import java.sql.Connection;
import java.sql.SQLException;
import org.h2.mvstore.MVStore;

/**
 * Lets H2 use its file's space again. H2 writes each large row three times until its page is full.
 * A chunk keeps all its space as long as one of its pages is in use. H2's own remedy is a
 * background thread. That does not work with commits that are durable when they return.
 *
 * <p>So the writing thread calls this class now and then. The next commit copies the pages that are
 * still in use out of mostly unused chunks. A later commit may then overwrite these chunks.
 */
public final class H2Compactor {

  /**
   * Chunks that are less full are rewritten. A higher value costs more writing than it saves space.
   */
  private static final int FILL_PERCENT = 75;

  private static final int WRITES_BETWEEN = 4;
  private static final int BYTES_AT_ONCE = 1 << 20;

  private final MVStore store;
  private int writes;

  public H2Compactor(Connection connection) throws SQLException {
    store = H2SingleWriter.database(connection).getStore().getMvStore();
  }

  /** Counts a transaction, and compacts after some of them. Must be called between transactions. */
  public void afterWrite() {
    if (++writes % WRITES_BETWEEN == 0) {
      store.compact(FILL_PERCENT, BYTES_AT_ONCE);
    }
  }
}
