package parley.timelineservice.store.tables;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Stream;
import org.h2.tools.SimpleRowSource;
import parley.log.Entry;
import parley.timelineservice.state.values.Account;
import parley.timelineservice.state.values.Change;

/**
 * Reads the log and the packed tables row by row, for the SQL functions with which people read the
 * timeline. Each source is for one thread and one query.
 */
public final class StoredRows {

  private StoredRows() {}

  /** Reads all commands that took effect, without removed ones. */
  public static SimpleRowSource commands(Connection connection, Row row) {
    return new Places(connection, file -> EntryCursor.up(connection, file, 1), row);
  }

  /** Reads all posts of an author. */
  public static SimpleRowSource postsOf(Connection connection, String author, Row row) {
    return new Places(connection, file -> EntryCursor.ofAuthor(connection, file, author), row);
  }

  /** Reads all posts of the users whom a user follows. */
  public static SimpleRowSource timelineOf(Connection connection, String reader, Row row) {
    return new Places(connection, file -> EntryCursor.ofFollowees(connection, file, reader), row);
  }

  /** Reads all accounts. */
  public static SimpleRowSource accounts(Connection connection, AccountRows rowsOf) {
    return new Accounts(connection, rowsOf);
  }

  /** Reads all follows: the two names, and the index at which the follow began. */
  public static SimpleRowSource follows(Connection connection) {
    return new Follows(connection);
  }

  /** Makes a row of an entry, or returns null to leave it out. */
  public interface Row {
    Object[] of(long index, long slot, Entry entry);
  }

  /** Begins to read the log, whose batches are in this file. */
  private interface Source {
    EntryCursor begin(BatchFile file) throws SQLException;
  }

  /**
   * Reads some rows at a time, each once. It opens nothing before the first row, because the
   * database may only ask for the columns.
   */
  private abstract static class RowSource implements SimpleRowSource {
    final Connection connection;
    private final Deque<Object[]> ahead = new ArrayDeque<>();
    private BatchFile file;

    RowSource(Connection connection) {
      this.connection = connection;
    }

    /** Adds the next rows, or none. Returns false at the end. */
    abstract boolean readMore(Deque<Object[]> rows) throws SQLException;

    @Override
    public final Object[] readRow() throws SQLException {
      boolean more = true;
      while (ahead.isEmpty() && more) {
        more = readMore(ahead);
      }
      return ahead.poll();
    }

    /** Returns the file with the batches of the log. */
    final BatchFile file() throws SQLException {
      try {
        if (file == null) {
          file = BatchFile.openForReading(DatabaseFile.files(connection));
        }
        return file;
      } catch (IOException e) {
        throw new SQLException("the log's entries cannot be read: " + e.getMessage(), e);
      }
    }

    final String name(int user) throws SQLException {
      try (PreparedStatement select =
          connection.prepareStatement("SELECT name FROM users WHERE id = ?")) {
        select.setInt(1, user);
        try (ResultSet row = select.executeQuery()) {
          row.next();
          return row.getString(1);
        }
      }
    }

    @Override
    public final void close() {
      if (file != null) {
        file.close();
      }
    }

    @Override
    public final void reset() throws SQLException {
      throw new SQLException("can be read once only");
    }
  }

  private static final class Places extends RowSource {
    private final Source source;
    private final Row row;
    private EntryCursor cursor;

    Places(Connection connection, Source source, Row row) {
      super(connection);
      this.source = source;
      this.row = row;
    }

    @Override
    boolean readMore(Deque<Object[]> rows) throws SQLException {
      if (cursor == null) {
        cursor = source.begin(file());
      }
      EntryCursor.IndexedEntry indexed = cursor.next();
      Object[] shown =
          indexed == null ? null : row.of(indexed.index(), indexed.slot(), indexed.entry());
      if (shown != null) {
        rows.add(shown);
      }
      return indexed != null;
    }
  }

  /** Makes rows of a user's account. */
  public interface AccountRows {
    Stream<Object[]> of(String name, Account account);
  }

  private static final class Accounts extends RowSource {
    private static final int USERS_AT_ONCE = 1_000;

    private final AccountRows rowsOf;
    private int nextUser;

    Accounts(Connection connection, AccountRows rowsOf) {
      super(connection);
      this.rowsOf = rowsOf;
    }

    @Override
    boolean readMore(Deque<Object[]> rows) throws SQLException {
      for (Change.AccountStands stands :
          AccountsTable.read(connection, file(), nextUser, USERS_AT_ONCE)) {
        rowsOf.of(name(stands.user()), stands.account()).forEach(rows::add);
      }
      nextUser += USERS_AT_ONCE;
      return nextUser <= lastUser();
    }

    private int lastUser() throws SQLException {
      try (Statement statement = connection.createStatement();
          ResultSet row = statement.executeQuery("SELECT MAX(id) FROM accounts")) {
        row.next();
        return row.getInt(1);
      }
    }
  }

  /** Reads one row of table {@code followees} at a time, which holds many follows. */
  private static final class Follows extends RowSource {
    private ResultSet packed;

    Follows(Connection connection) {
      super(connection);
    }

    @Override
    boolean readMore(Deque<Object[]> rows) throws SQLException {
      if (packed == null) {
        packed = connection.createStatement().executeQuery(FolloweesTable.ALL);
      }
      if (!packed.next()) {
        return false;
      }
      String follower = name(FolloweesTable.follower(packed.getLong(1)));
      FolloweesTable.forEach(
          packed.getBytes(2),
          (since, followee) -> rows.add(new Object[] {follower, followee, since}));
      for (Object[] row : rows) {
        row[1] = name((int) row[1]);
      }
      return true;
    }
  }
}
