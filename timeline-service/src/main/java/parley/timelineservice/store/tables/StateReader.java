package parley.timelineservice.store.tables;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.agrona.collections.LongArrayList;
import parley.log.Command;
import parley.log.Entry;
import parley.log.Outcome;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.state.core.StateSink;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.state.values.PackedAccount;
import parley.timelineservice.store.h2.H2ScanCache;

/**
 * Reads the {@link StateTables} into a {@link StateSink}, with one scan of each table. The
 * connection must see the same transaction throughout. It should execute queries lazily, or H2
 * copies each table first. For one thread.
 */
final class StateReader implements AutoCloseable {
  /** Takes the rows of one query. */
  interface RowHandler {
    void onRow(ResultSet row) throws SQLException;

    default void onEnd() throws SQLException {}
  }

  private record Scan(String phase, String query, RowHandler handler) {}

  /** Restores the collected rows of a table whose texts are in the log. */
  private interface Join {
    void restore(LogScan log) throws SQLException;
  }

  /** Stands in for any entry in force in the state hash, which covers only their indexes. */
  private static final Entry BLANK = new Entry(0, 0, new Command.RaiseFormat(0));

  private final Statement statement;
  private final Optional<LogScan> log;
  private final StateSink sink;
  private final Deque<Scan> scans = new ArrayDeque<>();

  /** The cursor of the first scan; null until that begins. */
  private ResultSet rows;

  /** Names the scans that are planned next. */
  private String plannedPhase;

  private StateReader(Connection connection, Optional<LogScan> log, StateSink sink)
      throws SQLException {
    statement = connection.createStatement();
    this.log = log;
    this.sink = sink;
    planUsers();
    planCommands();
    planHistory(new ReplicaTable(connection).read().progress().logFormat());
  }

  /**
   * Restores the whole state, with the texts that only the log has.
   *
   * @param forFollows sees the same transaction. A second thread reads the follows through it
   * @param onPhase hears the name of each group of tables, before they are read
   */
  static void restore(
      Connection connection,
      Connection forFollows,
      LogScan log,
      StateMachine state,
      Consumer<String> onPhase)
      throws SQLException {
    try (StateReader reader = new StateReader(connection, Optional.of(log), state.restorer())) {
      H2ScanCache.during(
          connection,
          () -> {
            Future<?> follows = beginFollows(forFollows, state);
            try {
              reader.readAll(onPhase);
              state.finishAccounts();
              onPhase.accept("follows");
            } finally {
              await(follows);
            }
          });
    }
  }

  private static Future<?> beginFollows(Connection connection, StateMachine state) {
    FutureTask<Void> task =
        new FutureTask<>(() -> {
          Sql.forEach(
              connection, FolloweesTable.ALL, row -> FolloweesTable.restore(row, state.restorer()));
          state.finishFollows();
          return null;
        });
    new Thread(task, "follows").start();
    return task;
  }

  private static void await(Future<?> task) throws SQLException {
    try {
      Uninterruptibles.getUninterruptibly(task);
    } catch (ExecutionException e) {
      Throwables.throwIfUnchecked(e.getCause());
      throw (SQLException) e.getCause();
    }
  }

  /**
   * Returns a reader that restores only the state hash. It neither reads the log nor keeps rows.
   */
  static StateReader hashing(Connection connection, StateMachine state) throws SQLException {
    StateReader reader = new StateReader(connection, Optional.empty(), state.hashOnly());
    reader.planScan(FolloweesTable.ALL, row -> FolloweesTable.restore(row, reader.sink));
    return reader;
  }

  private void readAll(Consumer<String> onPhase) throws SQLException {
    for (String phase = ""; !scans.isEmpty(); read(1)) {
      if (!phase.equals(scans.element().phase())) {
        phase = scans.element().phase();
        onPhase.accept(phase);
      }
    }
  }

  /** Reads at most this many further rows. Returns false once all tables are read. */
  boolean read(long rowsMax) throws SQLException {
    for (long count = 0; count < rowsMax && !scans.isEmpty(); count++) {
      Scan scan = scans.element();
      if (rows == null) {
        rows = statement.executeQuery(scan.query());
      }
      if (rows.next()) {
        scan.handler().onRow(rows);
      } else {
        rows.close();
        rows = null;
        scans.remove().handler().onEnd();
      }
    }
    return !scans.isEmpty();
  }

  private void planUsers() {
    plannedPhase = "users";
    plan(
        "SELECT * FROM users ORDER BY id",
        row ->
            new Change.UserCreated(row.getInt(1), row.getString(2), row.getLong(3), row.getInt(4)));
    plannedPhase = "accounts";
    LongArrayList sources = new LongArrayList();
    planJoin(
        AccountsTable.ALL,
        this::restoreAccount,
        row -> restoreAccount(row).forEachSource(sources::addLong),
        texts -> texts.readEncoded(sources.toLongArray(), sink::restoreAccountCommand));
    plannedPhase = "records";
    planScan(MutesTable.ALL, new MutesTable.Reader(sink));
    plan(
        "SELECT * FROM seats",
        row -> new Change.SeatStands(row.getInt(1), row.getLong(2), row.getLong(3)));
    plan(GroupTables.ALL_GROUPS, GroupTables::group);
    plan(GroupTables.ALL_MEMBERSHIPS, GroupTables::membership);
  }

  private void planCommands() {
    LongArrayList inForce = new LongArrayList();
    planJoin(
        "SELECT idx FROM community ORDER BY idx",
        row -> sink.restore(new Change.CameIntoForce(row.getLong(1), BLANK)),
        row -> inForce.addLong(row.getLong(1)),
        texts -> restoreInForce(inForce.toLongArray(), texts));
    plan(
        "SELECT * FROM clients",
        row ->
            row.getBoolean(3)
                ? new Change.ProducerFenced(row.getLong(1), row.getLong(4))
                : new Change.ProducerAdvanced(row.getLong(1), row.getInt(2), row.getLong(4)));
    plan(
        "SELECT * FROM outcomes",
        row ->
            new Change.OutcomeKept(
                row.getLong(1), row.getLong(2), Outcome.valueOf(row.getString(3))));
    // No index has this order, so H2 sorts the whole table. The hash needs no order.
    plan("SELECT * FROM writers" + (log.isPresent() ? " ORDER BY idx" : ""), WritersTable::row);
    plan("SELECT * FROM post_keys ORDER BY idx", WritersTable::row);
    plan(
        "SELECT * FROM reaction_keys ORDER BY idx",
        row -> new Change.ReactionBegun(row.getInt(2), row.getLong(3), row.getLong(1)));
  }

  private void planHistory(int format) {
    plannedPhase = "deletions";
    RowHandler edits = row -> sink.restoreEdit(row.getLong(1), row.getLong(2));
    if (HistoryTables.isPacked(format)) {
      planScan("SELECT * FROM edit_buckets", edits);
      planScan(
          "SELECT * FROM removed_blocks",
          row -> IndexSetTable.forEach(row, index -> sink.restore(new Change.TextRemoved(index))));
    } else {
      planScan("SELECT idx, edit_idx FROM edits", edits);
      plan("SELECT idx FROM removed_texts", row -> new Change.TextRemoved(row.getLong(1)));
    }
    plan("SELECT id FROM removed_users", row -> new Change.UserRemoved(row.getInt(1)));
  }

  private void plan(String query, Sql.Mapper<Change> change) {
    planScan(query, row -> sink.restore(change.map(row)));
  }

  private void planScan(String query, RowHandler handler) {
    scans.add(new Scan(plannedPhase, query, handler));
  }

  private PackedAccount.Header restoreAccount(ResultSet row) throws SQLException {
    AccountsTable.Row account = AccountsTable.row(row);
    sink.restoreAccount(account.user(), account.header());
    return account.header();
  }

  private void restoreInForce(long[] indexes, LogScan texts) throws SQLException {
    texts.read(indexes, (entry, i) -> sink.restore(new Change.CameIntoForce(indexes[i], entry)));
  }

  private void planJoin(
      String query, RowHandler withoutTexts, RowHandler collector, Join withTexts) {
    if (log.isEmpty()) {
      planScan(query, withoutTexts);
      return;
    }
    RowHandler joining =
        new RowHandler() {
          @Override
          public void onRow(ResultSet row) throws SQLException {
            collector.onRow(row);
          }

          @Override
          public void onEnd() throws SQLException {
            withTexts.restore(log.orElseThrow());
          }
        };
    planScan(query, joining);
  }

  @Override
  public void close() throws SQLException {
    statement.close();
  }
}
