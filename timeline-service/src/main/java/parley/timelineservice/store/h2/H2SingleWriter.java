package parley.timelineservice.store.h2;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.channels.FileChannel;
import java.sql.Connection;
import java.sql.SQLException;
import org.h2.engine.Database;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.SingleFileStore;

/**
 * Lets only one thread write an H2 file. H2 stores its maps one after another, without stopping an
 * open transaction. If another thread stores them, the file gets a part of that transaction without
 * its undo log. H2 does so from its JVM exit hook, and whenever any session rolls back.
 *
 * <p>This class removes the hook, and fails every other foreign write. H2 then closes the database,
 * which leaves the file as a crash does. H2 has no setting for either, hence the reflection.
 */
public final class H2SingleWriter {

  private final FileChannel file;

  /** Guards the database of this connection from the first {@link #claim} on. */
  public H2SingleWriter(Connection connection) throws SQLException {
    try {
      Field channel = SingleFileStore.class.getDeclaredField("fileChannel");
      channel.setAccessible(true);
      file = (FileChannel) channel.get(database(connection).getStore().getMvStore().getFileStore());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of H2 hides its file", e);
    }
  }

  /** Makes the calling thread the writer. Must be called between transactions. */
  public void claim() {
    if (file instanceof H2ChecksumFile guarded) {
      guarded.allowOnly(Thread.currentThread());
    }
  }

  /** Keeps H2 from writing a checkpoint at exit, which it does despite DB_CLOSE_ON_EXIT=FALSE. */
  public static void removeExitHook(Connection connection) throws SQLException {
    try {
      Method unregister =
          Class.forName("org.h2.engine.OnExitDatabaseCloser")
              .getDeclaredMethod("unregister", Database.class);
      unregister.setAccessible(true);
      unregister.invoke(null, database(connection));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the exit hook of this version of H2 cannot be removed", e);
    }
  }

  static Database database(Connection connection) throws SQLException {
    return ((SessionLocal) connection.unwrap(JdbcConnection.class).getSession()).getDatabase();
  }
}
