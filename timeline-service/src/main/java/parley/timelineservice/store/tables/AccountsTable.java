package parley.timelineservice.store.tables;

import com.google.common.primitives.Longs;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.collections.LongArrayList;
import parley.timelineservice.state.accounts.RestoredAccounts;
import parley.timelineservice.state.values.Account;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.state.values.PackedAccount;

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

  record Row(int user, PackedAccount.Header header) {}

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
    put.setObject(4, Longs.asList(PackedAccount.Header.of(account).tokens()).toArray(Long[]::new));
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
    List<Row> rows =
        Sql.list(connection, range, AccountsTable::row, firstUser, firstUser + users - 1L);
    return withTexts(rows, new LogScan(connection, file, LogScan.Shortcut.NONE));
  }

  static List<Change.AccountStands> withTexts(List<Row> rows, LogScan log) throws SQLException {
    RestoredAccounts accounts = new RestoredAccounts();
    LongArrayList sources = new LongArrayList();
    for (int i = 0; i < rows.size(); i++) {
      accounts.add(i, rows.get(i).header());
      rows.get(i).header().forEachSource(sources::addLong);
    }
    log.readEncoded(
        sources.toLongArray(),
        (index, position, batch, from, to) -> accounts.setCommand(position, batch, from, to));
    return IntStream.range(0, rows.size())
        .mapToObj(i -> new Change.AccountStands(rows.get(i).user(), accounts.get(i).unpack()))
        .toList();
  }

  /** Converts a row of {@link #ALL}. */
  static Row row(ResultSet row) throws SQLException {
    Object[] boxed = (Object[]) row.getArray(4).getArray();
    long[] tokens = new long[boxed.length];
    Arrays.setAll(tokens, i -> (Long) boxed[i]);
    Account.ReadMarks read = new Account.ReadMarks(row.getLong(5), row.getLong(6), row.getLong(7));
    return new Row(
        row.getInt(1), new PackedAccount.Header(row.getLong(2), row.getLong(3), tokens, read));
  }
}
