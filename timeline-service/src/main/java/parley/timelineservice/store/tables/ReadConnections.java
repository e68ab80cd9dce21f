package parley.timelineservice.store.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import parley.timelineservice.store.files.Folder;
import parley.timelineservice.store.files.StorageFailure;

/**
 * Keeps a few connections for readers. So readers do not wait for the writer, and not long for each
 * other. Any thread may call it, unless it is interrupted: an interrupt inside the database closes
 * it.
 */
final class ReadConnections implements AutoCloseable {

  /** Runs one query, or several. */
  interface Query<T> {
    T run(Connection connection) throws SQLException;
  }

  /** Creates another connection to the same file. */
  interface Source {
    Connection open() throws SQLException;
  }

  private static final int CONNECTIONS = 3;

  private final List<Connection> all = new ArrayList<>();
  private final ConcurrentLinkedQueue<Connection> idle = new ConcurrentLinkedQueue<>();
  private final Semaphore available = new Semaphore(CONNECTIONS, true);

  private final Consumer<Throwable> onDamage;

  /**
   * @param onDamage hears that a query has met a damaged part of the database
   */
  ReadConnections(Source source, Consumer<Throwable> onDamage) throws SQLException {
    this.onDamage = onDamage;
    for (int i = 0; i < CONNECTIONS; i++) {
      Connection connection = source.open();
      all.add(connection);
      idle.add(connection);
    }
  }

  /** Runs the query. Each statement sees everything that was committed when it began. */
  <T> T read(Query<T> query) {
    available.acquireUninterruptibly();
    Connection connection = idle.remove();
    try {
      Folder.refuseInterrupted();
      return query.run(connection);
    } catch (SQLException e) {
      StorageFailure failure =
          new StorageFailure("the timeline cannot be read: " + DatabaseFile.firstLine(e), e);
      if (failure.damage() == StorageFailure.Damage.STATE) {
        onDamage.accept(failure);
      }
      throw failure;
    } finally {
      idle.add(connection);
      available.release();
    }
  }

  /** Waits for running queries. Later ones fail. */
  @Override
  public void close() throws SQLException {
    available.acquireUninterruptibly(CONNECTIONS);
    try {
      for (Connection connection : all) {
        connection.close();
      }
    } finally {
      available.release(CONNECTIONS);
    }
  }
}
