package parley.timelineservice.store.tables;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import parley.log.Command;
import parley.log.Identity;
import parley.timelineservice.state.Account;
import parley.timelineservice.state.Change;

/**
 * Table {@code accounts}: the indexes at which the log has the parts of each account. The texts
 * themselves are only in the log, since nothing can be erased in the database's file. Table {@code
 * notifications} holds how far users have read their notifications.
 */
final class AccountsTable {

  private record Row(
      int user, long profile, long password, List<Long> tokens, Account.ReadMarks read) {}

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

  /** Returns the accounts of {@link StateTables#USERS_AT_ONCE} users, from this id on. */
  static List<Change.AccountStands> read(Connection connection, BatchFile file, int firstUser)
      throws SQLException {
    List<Row> rows = rows(connection, firstUser);
    SortedSet<Long> sources = new TreeSet<>();
    for (Row row : rows) {
      sources.addAll(List.of(row.profile(), row.password()));
      sources.addAll(row.tokens());
    }
    sources.remove(0L);
    Map<Long, Command> commands = new LinkedHashMap<>();
    EntryCursor cursor = EntryCursor.at(connection, file, List.copyOf(sources));
    for (EntryCursor.IndexedEntry indexed = cursor.next();
        indexed != null;
        indexed = cursor.next()) {
      commands.put(indexed.index(), indexed.entry().command());
    }
    return rows.stream()
        .map(row -> new Change.AccountStands(row.user(), account(row, commands)))
        .toList();
  }

  private static List<Row> rows(Connection connection, int firstUser) throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement(
            """
            SELECT a.*, n.read_idx, n.cleared_idx
            FROM accounts a LEFT JOIN notifications n ON n.id = a.id
            WHERE a.id BETWEEN ? AND ? ORDER BY a.id\
            """)) {
      select.setInt(1, firstUser);
      select.setInt(2, firstUser + StateTables.USERS_AT_ONCE - 1);
      List<Row> rows = new ArrayList<>();
      try (ResultSet found = select.executeQuery()) {
        while (found.next()) {
          Object[] tokens = (Object[]) found.getArray(4).getArray();
          rows.add(
              new Row(
                  found.getInt(1),
                  found.getLong(2),
                  found.getLong(3),
                  Arrays.stream(tokens).map(Long.class::cast).toList(),
                  new Account.ReadMarks(found.getLong(5), found.getLong(6), found.getLong(7))));
        }
      }
      return rows;
    }
  }

  private static Account account(Row row, Map<Long, Command> commands) {
    return new Account(
        profile(commands.get(row.profile())),
        row.profile(),
        password(commands.get(row.password())),
        row.password(),
        identity(commands.get(row.password())),
        row.tokens().stream().map(index -> token(index, commands.get(index))).toList(),
        row.read());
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
