package parley.timelineservice.store.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** The tables of a replica's database, and the functions with which people read them. */
final class Schema {

  /** Rises whenever an older release and this one cannot read each other's files. */
  static final int FORMAT = 9;

  /** Databases store this name, so the class must keep it. */
  private static final String FUNCTIONS = "parley.timelineservice.store.TimelineFunctions";

  private static final Set<String> OWN_TABLES =
      Set.of("replica", "founders", "checksums", "author_index");

  private static final String[] STATEMENTS = {
    """
    CREATE TABLE log(slot BIGINT PRIMARY KEY, epoch_number BIGINT NOT NULL,
      epoch_host INT NOT NULL, epoch_incarnation BIGINT NOT NULL, entry_count INT NOT NULL,
      entries_at BIGINT NOT NULL, entries_length INT NOT NULL)
    """,
    """
    CREATE TABLE erasures(entries_at BIGINT NOT NULL, entries_length INT NOT NULL,
      positions INT ARRAY, left_sum INT NOT NULL)
    """,
    """
    CREATE TABLE replica(format INT NOT NULL, incarnation BIGINT NOT NULL,
      lost_data BOOLEAN NOT NULL, backup BIGINT NOT NULL, voter BOOLEAN NOT NULL, promised_number BIGINT NOT NULL, promised_host INT NOT NULL,
      promised_incarnation BIGINT NOT NULL, committed_slot BIGINT NOT NULL,
      applied_slot BIGINT NOT NULL, applied_index BIGINT NOT NULL, posts BIGINT NOT NULL,
      digest BIGINT NOT NULL, log_format INT NOT NULL, indexed_index BIGINT NOT NULL, segments INT NOT NULL, writes BIGINT NOT NULL,
      entries_end BIGINT NOT NULL)
    """,
    """
    CREATE TABLE founders(host INT PRIMARY KEY, incarnation BIGINT NOT NULL)
    """,
    """
    CREATE TABLE users(id INT PRIMARY KEY, name VARCHAR NOT NULL,
      idx BIGINT NOT NULL, created_seconds INT NOT NULL)
    """,
    // The indexes at which the log has the parts of an account; 0 for none.
    """
    CREATE TABLE accounts(id INT PRIMARY KEY, profile_idx BIGINT NOT NULL,
      password_idx BIGINT NOT NULL, token_idxs BIGINT ARRAY NOT NULL, read_idx BIGINT NOT NULL)
    """,
    """
    CREATE TABLE followees(id BIGINT PRIMARY KEY, followees VARBINARY NOT NULL)
    """,
    """
    CREATE TABLE clients(incarnation BIGINT PRIMARY KEY, host INT NOT NULL,
      superseded BOOLEAN NOT NULL, last_number BIGINT NOT NULL)
    """,
    """
    CREATE TABLE outcomes(client BIGINT, number BIGINT, outcome VARCHAR NOT NULL,
      PRIMARY KEY(client, number))
    """,
    """
    CREATE TABLE writers(author INT, writer BIGINT, sequence BIGINT NOT NULL,
      idx BIGINT NOT NULL, PRIMARY KEY(author, writer))
    """,
    """
    CREATE TABLE removed_texts(idx BIGINT PRIMARY KEY)
    """,
    // The log still has posts of the user below this index; 0 for none.
    """
    CREATE TABLE removed_users(id INT PRIMARY KEY, posts_below BIGINT NOT NULL)
    """,
    // Only slots with at least one command that took effect. The key is an index, since slots are
    // looked up by index.
    """
    CREATE TABLE slots(first_index BIGINT PRIMARY KEY, slot BIGINT NOT NULL,
      effective_count INT NOT NULL, ineffective INT ARRAY, digest BIGINT NOT NULL)
    """,
    // Unused, like the replica's indexed_index, but a part of the data format.
    """
    CREATE TABLE author_index(segment INT, first_author INT, last_index BIGINT NOT NULL,
      entries VARBINARY NOT NULL, PRIMARY KEY(segment, first_author))
    """,
    alias("profiles"),
    alias("tokens"),
    alias("follows"),
    alias("posts"),
    alias("timeline"),
  };

  /**
   * Tables and functions that were added without a new format, because older releases work without
   * them. Data folders of those releases lack them.
   */
  private static final String[] LATER_TABLES = {
    // The keys of the newest reactions, by the indexes at which they began.
    """
    CREATE TABLE IF NOT EXISTS reaction_keys(idx BIGINT PRIMARY KEY, id INT NOT NULL,
      writer BIGINT NOT NULL)
    """,
    """
    CREATE TABLE IF NOT EXISTS mutes(id BIGINT PRIMARY KEY)
    """,
    // Belongs to table mutes, and has only those that end.
    """
    CREATE TABLE IF NOT EXISTS mute_ends(id BIGINT PRIMARY KEY, until_ms BIGINT NOT NULL)
    """,
    // The indexes of the entries from which the community follows.
    """
    CREATE TABLE IF NOT EXISTS community(idx BIGINT PRIMARY KEY)
    """,
    // Each seat in a talk, and the index up to which its user has read.
    """
    CREATE TABLE IF NOT EXISTS seats(id INT, talk BIGINT, read_idx BIGINT NOT NULL,
      PRIMARY KEY(id, talk))
    """,
    // The rows of table users that are groups.
    """
    CREATE TABLE IF NOT EXISTS user_groups(id INT PRIMARY KEY, creator INT NOT NULL, by_administrator BOOLEAN NOT NULL)
    """,
    // Each role in a group, and the index at which its user joined or asked.
    """
    CREATE TABLE IF NOT EXISTS memberships(id INT, group_id INT, role VARCHAR NOT NULL, idx BIGINT NOT NULL,
      PRIMARY KEY(id, group_id))
    """,
    // Each edit, its post, and the place in the log that has lost its text through it.
    """
    CREATE TABLE IF NOT EXISTS edits(edit_idx BIGINT PRIMARY KEY, idx BIGINT NOT NULL,
      slot BIGINT NOT NULL, position INT NOT NULL)
    """,
    "CREATE INDEX IF NOT EXISTS edits_by_post ON edits(idx, edit_idx DESC)",
    "CREATE INDEX IF NOT EXISTS edits_by_slot ON edits(slot)",
    // See WritersTable.
    """
    CREATE TABLE IF NOT EXISTS post_keys(author INT NOT NULL, writer BIGINT NOT NULL,
      sequence BIGINT NOT NULL, idx BIGINT PRIMARY KEY)
    """,
    // See HistoryTables.
    "CREATE TABLE IF NOT EXISTS removed_blocks(block BIGINT PRIMARY KEY, gaps VARBINARY NOT NULL)",
    "CREATE TABLE IF NOT EXISTS replaced_blocks(block BIGINT PRIMARY KEY, gaps VARBINARY NOT NULL)",
    "CREATE TABLE IF NOT EXISTS edit_buckets(bucket INT PRIMARY KEY, edit_idx BIGINT NOT NULL)",
    // Belongs to table accounts.
    """
    CREATE TABLE IF NOT EXISTS notifications(id INT PRIMARY KEY, read_idx BIGINT NOT NULL,
      cleared_idx BIGINT NOT NULL)
    """,
    // One row: see Checksums.
    """
    CREATE TABLE IF NOT EXISTS checksums(id INT PRIMARY KEY, writes BIGINT NOT NULL,
      acceptor BIGINT NOT NULL, erasures BIGINT NOT NULL, state BIGINT NOT NULL)
    """,
    // The database of an older release opens with a function whose method is missing.
    alias("deeds"),
  };

  private Schema() {}

  /**
   * Creates a new replica's tables in an empty database.
   *
   * @param backup the backup from which its log will be restored; 0 for none
   */
  static void create(
      Connection connection, LongSupplier incarnations, boolean lostData, long backup)
      throws SQLException {
    long incarnation = incarnations.getAsLong();
    if (incarnation == 0) {
      throw new IllegalArgumentException("0 was drawn as incarnation");
    }
    createTables(connection);
    new ReplicaTable(connection).insert(ReplicaRow.created(incarnation, lostData, backup));
  }

  /** Creates the tables that every release has, without any row. */
  static void createTables(Connection connection) throws SQLException {
    for (String sql : STATEMENTS) {
      Sql.update(connection, sql);
    }
  }

  /** Creates the tables that an older release did not create. */
  static void complete(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : LATER_TABLES) {
        statement.execute(sql);
      }
    }
  }

  /**
   * Returns the tables of a state copy (R19), each with about its number of rows. They are all but
   * those that belong to one replica.
   */
  static Map<String, Long> copiedTables(Connection connection) throws SQLException {
    Map<String, Long> tables = new TreeMap<>();
    Sql.list(
            connection,
            "SELECT table_name, row_count_estimate FROM information_schema.tables"
                + " WHERE table_schema = 'PUBLIC'",
            row -> Map.entry(row.getString(1).toLowerCase(Locale.ROOT), row.getLong(2)))
        .forEach(table -> tables.put(table.getKey(), table.getValue()));
    tables.keySet().removeAll(OWN_TABLES);
    return tables;
  }

  private static String alias(String function) {
    return "CREATE ALIAS IF NOT EXISTS %s FOR '%s.%s'".formatted(function, FUNCTIONS, function);
  }
}
