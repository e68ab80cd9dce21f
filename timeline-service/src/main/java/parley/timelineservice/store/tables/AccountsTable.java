package parley.timelineservice.store.tables;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.agrona.collections.LongArrayList;
import parley.log.Command;
import parley.log.Identity;
import parley.timelineservice.state.Account;
import parley.timelineservice.state.Change;
import parley.timelineservice.store.files.StorageFailure;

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

  /**
   * An account with the indexes of its texts; 0 for none.
   *
   * @param tokens each AddToken, followed by its last RenewToken if it has one
   */
  record Row(int user, long profile, long password, long[] tokens, Account.ReadMarks read) {
    /** Returns the account with empty texts, which has the same hash. */
    Change.AccountStands withoutTexts() {
      return with(() -> Texts.NONE);
    }

    private void forEachSource(LongConsumer source) {
      if (profile != 0) {
        source.accept(profile);
      }
      if (password != 0 && password != profile) {
        source.accept(password);
      }
      for (long token : tokens) {
        source.accept(token);
      }
    }

    /** Takes the texts in the order of {@link #forEachSource}. */
    private Change.AccountStands with(Supplier<Texts> texts) {
      Texts ofProfile = profile == 0 ? Texts.NONE : texts.get();
      Texts ofPassword = password == profile ? ofProfile : password == 0 ? Texts.NONE : texts.get();
      List<Account.GivenToken> given = new ArrayList<>(tokens.length);
      for (long index : tokens) {
        Texts of = texts.get();
        given.add(
            of.renewedUntilMs() == 0
                ? new Account.GivenToken(of.token(), index, 0)
                : given.remove(given.size() - 1).renewed(of.renewedUntilMs(), index));
      }
      return new Change.AccountStands(
          user,
          new Account(
              ofProfile.profile(),
              profile,
              ofPassword.password(),
              password,
              ofPassword.identity(),
              given,
              read));
    }
  }

  /** What accounts keep of a command. The rest of millions of commands would not fit the heap. */
  private record Texts(
      Command.Profile profile,
      String password,
      Identity identity,
      Command.Token token,
      long renewedUntilMs) {
    static final Texts NONE =
        new Texts(Command.Profile.EMPTY, "", Identity.NONE, Command.Token.NONE, 0);

    Texts {
      identity = identity.isNone() ? Identity.NONE : identity;
    }

    /** Most tokens name one of a few apps, and the garbage collector would copy each name. */
    private static Command.Token withSharedDevice(Command.Token token) {
      return new Command.Token(
          token.digest(),
          token.device().intern(),
          token.createdMs(),
          token.expiresMs(),
          token.session(),
          token.secondFactor());
    }

    static Texts of(Command command) {
      if (command instanceof Command.CreateUser create) {
        return new Texts(create.profile(), create.password(), create.identity(), NONE.token, 0);
      } else if (command instanceof Command.SetProfile set) {
        return new Texts(set.profile(), "", Identity.NONE, NONE.token, 0);
      } else if (command instanceof Command.SetPassword set) {
        return new Texts(NONE.profile, set.password(), set.identity(), NONE.token, 0);
      } else if (command instanceof Command.AddToken add) {
        return new Texts(NONE.profile, "", Identity.NONE, withSharedDevice(add.token()), 0);
      } else if (command instanceof Command.RenewToken renew) {
        return new Texts(NONE.profile, "", Identity.NONE, NONE.token, renew.expiresMs());
      }
      throw StorageFailure.damagedState(
          "an account refers to a command of type %s", command.getClass().getSimpleName());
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
    List<Long> tokens = new ArrayList<>();
    account.tokens().forEach(token -> token.forEachSource(tokens::add));
    put.setObject(4, tokens.toArray(Long[]::new));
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
    List<Change.AccountStands> accounts = new ArrayList<>();
    addTexts(rows, new LogScan(connection, file, LogScan.Shortcut.NONE), accounts::add);
    return accounts;
  }

  /** Converts a row of {@link #ALL}. */
  static Row row(ResultSet row) throws SQLException {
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

  /** Reads the texts of all rows in log order, then passes on their accounts in the rows' order. */
  static void addTexts(List<Row> rows, LogScan log, Consumer<Change.AccountStands> to)
      throws SQLException {
    LongArrayList sources = new LongArrayList();
    rows.forEach(row -> row.forEachSource(sources::addLong));
    Iterator<Texts> texts =
        log.readAll(sources.toLongArray(), entry -> Texts.of(entry.command())).iterator();
    rows.forEach(row -> to.accept(row.with(texts::next)));
  }
}
