package parley.timelineservice.store.tables;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import parley.log.Command;
import parley.log.Entry;
import parley.log.Identity;
import parley.timelineservice.state.Account;
import parley.timelineservice.state.Change;

/**
 * Table {@code accounts}: the indexes at which the log has the parts of each account. The texts
 * themselves are only in the log, since nothing can be erased in the database's file. Table {@code
 * notifications} holds how far users have read their notifications.
 */
final class AccountsTable {

  private static final String SELECT =
      """
      SELECT a.*, n.read_idx, n.cleared_idx
      FROM accounts a LEFT JOIN notifications n ON n.id = a.id
      """;

  static final String ALL = SELECT + "ORDER BY a.id";

  private record Row(
      int user, long profileIndex, long passwordIndex, long[] tokens, Account.ReadMarks read)
      implements LogJoin.Row<Change.AccountStands> {
    @Override
    public void indexes(LongConsumer to) {
      if (profileIndex != 0) {
        to.accept(profileIndex);
      }
      if (passwordIndex != 0) {
        to.accept(passwordIndex);
      }
      for (long token : tokens) {
        to.accept(token);
      }
    }

    @Override
    public Change.AccountStands join(LongFunction<Entry> entries) {
      Command ofProfile = profileIndex == 0 ? null : entries.apply(profileIndex).command();
      Command ofPassword = passwordIndex == 0 ? null : entries.apply(passwordIndex).command();
      Account.GivenToken[] given = new Account.GivenToken[tokens.length];
      Arrays.setAll(given, i -> token(tokens[i], entries.apply(tokens[i]).command()));
      return new Change.AccountStands(
          user,
          new Account(
              profile(ofProfile),
              profileIndex,
              password(ofPassword),
              passwordIndex,
              identity(ofPassword),
              List.of(given),
              read));
    }
  }

  private final PreparedStatement put;
  private final PreparedStatement delete;
  private final PreparedStatement putNotifications;
  private final PreparedStatement deleteNotifications;

  AccountsTable(Connection connection) throws SQLException {
    put = connection.prepareStatement("MERGE INTO accounts KEY(id) VALUES(?, ?, ?, ?, ?)");
    delete = connection.prepareStatement("DELETE FROM accounts WHERE id = ?");
    putNotifications =
        connection.prepareStatement("MERGE INTO notifications KEY(id) VALUES(?, ?, ?)");
    deleteNotifications = connection.prepareStatement("DELETE FROM notifications WHERE id = ?");
  }

  /** Collects an account, which {@link #flush} stores. Called at most once per user before that. */
  void add(Change.AccountStands stands) throws SQLException {
    Account account = stands.account();
    if (account.equals(Account.NONE)) {
      delete.setInt(1, stands.user());
      delete.addBatch();
      deleteNotifications.setInt(1, stands.user());
      deleteNotifications.addBatch();
      return;
    }
    put.setInt(1, stands.user());
    put.setLong(2, account.profileIndex());
    put.setLong(3, account.passwordIndex());
    put.setObject(4, account.tokens().stream().map(Account.GivenToken::index).toArray(Long[]::new));
    Account.ReadMarks read = account.read();
    put.setLong(5, read.timeline());
    put.addBatch();
    if (read.notifications() != 0 || read.cleared() != 0) {
      putNotifications.setInt(1, stands.user());
      putNotifications.setLong(2, read.notifications());
      putNotifications.setLong(3, read.cleared());
      putNotifications.addBatch();
    }
  }

  void flush() throws SQLException {
    put.executeBatch();
    delete.executeBatch();
    putNotifications.executeBatch();
    deleteNotifications.executeBatch();
  }

  /** Returns the accounts of a range of user ids. */
  static List<Change.AccountStands> read(
      Connection connection, BatchFile file, int firstUser, int users) throws SQLException {
    String range = SELECT + "WHERE a.id BETWEEN ? AND ? ORDER BY a.id";
    List<LogJoin.Row<Change.AccountStands>> rows =
        Sql.list(connection, range, AccountsTable::row, firstUser, firstUser + users - 1L);
    List<Change.AccountStands> accounts = new ArrayList<>();
    new LogJoin(connection, file).join(rows, accounts::add);
    return accounts;
  }

  /** Converts a row of {@link #ALL}. */
  static LogJoin.Row<Change.AccountStands> row(ResultSet row) throws SQLException {
    Object[] boxed = (Object[]) row.getArray(4).getArray();
    long[] tokens = new long[boxed.length];
    Arrays.setAll(tokens, i -> (Long) boxed[i]);
    Account.ReadMarks read = new Account.ReadMarks(row.getLong(5), row.getLong(6), row.getLong(7));
    return new Row(
        row.getInt(1),
        row.getLong(2),
        row.getLong(3),
        tokens,
        read.equals(Account.ReadMarks.NONE) ? Account.ReadMarks.NONE : read);
  }

  private static Command.Profile profile(Command source) {
    if (source instanceof Command.CreateUser create) {
      return create.profile();
    }
    return source instanceof Command.SetProfile set ? set.profile() : Command.Profile.EMPTY;
  }

  private static String password(Command source) {
    if (source instanceof Command.CreateUser create) {
      return create.password();
    }
    return source instanceof Command.SetPassword set ? set.password() : "";
  }

  private static Identity identity(Command source) {
    if (source instanceof Command.CreateUser create) {
      return create.identity();
    }
    return source instanceof Command.SetPassword set ? set.identity() : Identity.NONE;
  }

  private static Account.GivenToken token(long index, Command source) {
    return new Account.GivenToken(((Command.AddToken) source).token(), index);
  }
}
