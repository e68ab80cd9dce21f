package parley.timelineservice.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.h2.tools.SimpleResultSet;
import org.h2.tools.SimpleRowSource;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.timelineservice.state.values.Account;
import parley.timelineservice.store.tables.StoredRows;

/**
 * The SQL functions with which people read the timeline: {@code SELECT text FROM posts('alice')
 * ORDER BY idx DESC LIMIT 20}. They show only commands that are applied and took effect (R13). The
 * database calls them, with its own connection. Databases store the name of this class, so it
 * cannot move.
 */
public final class TimelineFunctions {

  private static final int TEXT_LENGTH_MAX = 1 << 20;

  private TimelineFunctions() {}

  /**
   * Returns all public posts: idx, slot, author, text, posted_at by the author's own clock,
   * created_at by the cluster's.
   */
  public static ResultSet posts(Connection connection) throws SQLException {
    return postColumns(StoredRows.commands(connection, TimelineFunctions::postRow));
  }

  /** Returns the posts of one author, with the same columns. */
  public static ResultSet posts(Connection connection, String author) throws SQLException {
    return postColumns(StoredRows.postsOf(connection, author, TimelineFunctions::postRow));
  }

  /**
   * Returns the home timeline of a user, with the same columns: all posts of the users that it
   * follows.
   */
  public static ResultSet timeline(Connection connection, String reader) throws SQLException {
    return postColumns(StoredRows.timelineOf(connection, reader, TimelineFunctions::postRow));
  }

  /**
   * Returns all commands that took effect: idx, slot, kind, name, other, text, posted_at,
   * created_at. Of a record, a vote or a command in a talk or a group, it shows only the kind.
   */
  public static ResultSet timeline(Connection connection) throws SQLException {
    SimpleResultSet rows =
        new SimpleResultSet(StoredRows.commands(connection, TimelineFunctions::commandRow));
    addColumn(rows, "IDX", Types.BIGINT, 19);
    addColumn(rows, "SLOT", Types.BIGINT, 19);
    addColumn(rows, "KIND", Types.VARCHAR, TEXT_LENGTH_MAX);
    addColumn(rows, "NAME", Types.VARCHAR, TEXT_LENGTH_MAX);
    addColumn(rows, "OTHER", Types.VARCHAR, TEXT_LENGTH_MAX);
    addColumn(rows, "TEXT", Types.VARCHAR, TEXT_LENGTH_MAX);
    addColumn(rows, "POSTED_AT", Types.TIMESTAMP_WITH_TIMEZONE, 35);
    addColumn(rows, "CREATED_AT", Types.TIMESTAMP_WITH_TIMEZONE, 35);
    return rows;
  }

  /**
   * Returns what administrators and hosts did: idx, sent_by, rule, then kind, name and other as in
   * {@link #timeline(Connection)}, and created_at by the cluster's clock.
   */
  public static ResultSet deeds(Connection connection) throws SQLException {
    SimpleResultSet rows =
        new SimpleResultSet(StoredRows.commands(connection, TimelineFunctions::deedRow));
    addColumn(rows, "IDX", Types.BIGINT, 19);
    addColumn(rows, "SENT_BY", Types.VARCHAR, TEXT_LENGTH_MAX);
    addColumn(rows, "RULE", Types.INTEGER, 10);
    addColumn(rows, "KIND", Types.VARCHAR, TEXT_LENGTH_MAX);
    addColumn(rows, "NAME", Types.VARCHAR, TEXT_LENGTH_MAX);
    addColumn(rows, "OTHER", Types.VARCHAR, TEXT_LENGTH_MAX);
    addColumn(rows, "CREATED_AT", Types.TIMESTAMP_WITH_TIMEZONE, 35);
    return rows;
  }

  /**
   * Returns the users who have an account: name, display_name, about, has_password, read_idx. The
   * last one is how far the user has read the home timeline.
   */
  public static ResultSet profiles(Connection connection) throws SQLException {
    SimpleResultSet rows =
        new SimpleResultSet(
            StoredRows.accounts(
                connection,
                (name, account) ->
                    Stream.of(
                        new Object[][] {
                          {
                            name,
                            account.profile().displayName(),
                            account.profile().about(),
                            account.isProtected(),
                            account.read().timeline()
                          }
                        })));
    addColumn(rows, "NAME", Types.VARCHAR, TEXT_LENGTH_MAX);
    addColumn(rows, "DISPLAY_NAME", Types.VARCHAR, TEXT_LENGTH_MAX);
    addColumn(rows, "ABOUT", Types.VARCHAR, TEXT_LENGTH_MAX);
    addColumn(rows, "HAS_PASSWORD", Types.BOOLEAN, 1);
    addColumn(rows, "READ_IDX", Types.BIGINT, 19);
    return rows;
  }

  /** Returns where users are signed in: name, device, created_at and expires_at by cluster time. */
  public static ResultSet tokens(Connection connection) throws SQLException {
    SimpleResultSet rows =
        new SimpleResultSet(
            StoredRows.accounts(
                connection,
                (name, account) ->
                    account.tokens().stream()
                        .map(Account.GivenToken::token)
                        .map(token ->
                            new Object[] {
                              name,
                              token.device(),
                              clusterTime(token.createdMs()),
                              clusterTime(token.expiresMs())
                            })));
    addColumn(rows, "NAME", Types.VARCHAR, TEXT_LENGTH_MAX);
    addColumn(rows, "DEVICE", Types.VARCHAR, TEXT_LENGTH_MAX);
    addColumn(rows, "CREATED_AT", Types.TIMESTAMP_WITH_TIMEZONE, 35);
    addColumn(rows, "EXPIRES_AT", Types.TIMESTAMP_WITH_TIMEZONE, 35);
    return rows;
  }

  private static OffsetDateTime clusterTime(long millis) {
    return Instant.ofEpochMilli(millis).atOffset(ZoneOffset.UTC);
  }

  /** Returns all follows by names, and the index at which each began: follower, followee, since. */
  public static ResultSet follows(Connection connection) throws SQLException {
    SimpleResultSet rows = new SimpleResultSet(StoredRows.follows(connection));
    addColumn(rows, "FOLLOWER", Types.VARCHAR, TEXT_LENGTH_MAX);
    addColumn(rows, "FOLLOWEE", Types.VARCHAR, TEXT_LENGTH_MAX);
    addColumn(rows, "SINCE", Types.BIGINT, 19);
    return rows;
  }

  private static ResultSet postColumns(SimpleRowSource source) {
    SimpleResultSet rows = new SimpleResultSet(source);
    addColumn(rows, "IDX", Types.BIGINT, 19);
    addColumn(rows, "SLOT", Types.BIGINT, 19);
    addColumn(rows, "AUTHOR", Types.VARCHAR, TEXT_LENGTH_MAX);
    addColumn(rows, "TEXT", Types.VARCHAR, TEXT_LENGTH_MAX);
    addColumn(rows, "POSTED_AT", Types.TIMESTAMP_WITH_TIMEZONE, 35);
    addColumn(rows, "CREATED_AT", Types.TIMESTAMP_WITH_TIMEZONE, 35);
    return rows;
  }

  private static void addColumn(SimpleResultSet rows, String name, int type, int precision) {
    rows.addColumn(name, type, precision, 0);
  }

  private static Object[] postRow(long index, long slot, Entry entry) {
    return entry.command() instanceof Command.Post post && entry.group().isNone()
        ? new Object[] {index, slot, post.author(), post.text(), time(post), came(post.timeMs())}
        : null;
  }

  private static Object[] commandRow(long index, long slot, Entry entry) {
    Command command = entry.command();
    return command instanceof Command.Post post && entry.group().isNone()
        ? new Object[] {
          index,
          slot,
          kind(post),
          post.author(),
          other(entry),
          post.text(),
          time(post),
          came(post.timeMs())
        }
        : new Object[] {index, slot, kind(command), name(entry), other(entry), null, null, null};
  }

  private static Object[] deedRow(long index, long slot, Entry entry) {
    Deed deed = entry.deed();
    Command command = entry.command();
    Integer rule = deed.rule() == 0 ? null : deed.rule();
    return deed.isNone()
        ? null
        : new Object[] {
          index,
          entry.group().isNone() ? deed.by() : null,
          rule,
          kind(command),
          name(entry),
          other(entry),
          came(deed.timeMs())
        };
  }

  private static String kind(Command command) {
    if (command instanceof Command.AnswerFollow answer) {
      return answer.approved() ? "approve follow" : "reject follow";
    }
    return command instanceof Command.Block block && block.off()
        ? "unblock"
        : lowerCase(command.getClass().getSimpleName().replaceAll("(?=\\B[A-Z])", " "));
  }

  /**
   * Returns null if the command has no user, is a vote, or belongs to a talk, a group or a record.
   */
  private static String name(Entry entry) {
    Command command = entry.command();
    return command.users().isEmpty() || entry.isPrivate() || command instanceof Command.RecordWrite
        ? null
        : command.user();
  }

  /** Returns the second user, or what else the command is about; null if there is nothing. */
  private static String other(Entry entry) {
    Command command = entry.command();
    if (entry.isPrivate()) {
      return null;
    } else if (command instanceof Command.AddPicture add) {
      return add.picture().name();
    } else if (command instanceof Command.SetStanding set) {
      return set.membershipEnded() ? "membership ended" : lowerCase(set.standing().name());
    } else if (command instanceof Command.SetCommunity set) {
      String readers = set.settings().closed() ? "closed" : "open";
      return readers + ", " + lowerCase(set.settings().joiners().name());
    } else if (command instanceof Command.SetLocked set) {
      return set.locked() ? "locked" : "unlocked";
    } else if (command instanceof Command.SetStaff set) {
      return set.staff() ? "granted" : "revoked";
    }
    Optional<String> marked =
        command
            .sqlOther()
            .map(value -> value instanceof Enum<?> it ? lowerCase(it.name()) : value.toString());
    if (marked.isPresent()) {
      return marked.get().isEmpty() ? null : marked.get();
    }
    List<String> users = command.users();
    return users.size() > 1 ? users.get(1) : null;
  }

  private static String lowerCase(String words) {
    return words.toLowerCase(Locale.ROOT);
  }

  /** Returns null if the author sent no time. */
  private static OffsetDateTime time(Command.Post post) {
    return post.hasTime()
        ? Instant.ofEpochSecond(post.seconds(), post.nanos()).atOffset(ZoneOffset.UTC)
        : null;
  }

  /** Returns null if the time is unknown. */
  private static OffsetDateTime came(long ms) {
    return ms == 0 ? null : clusterTime(ms);
  }
}
