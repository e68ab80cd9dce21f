package parley.timelineservice.store.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.timelineservice.state.core.Removals;
import parley.timelineservice.state.posts.RecentEdits;
import parley.timelineservice.store.postings.ReplacedTexts;

/**
 * Stores what a start must know of all deletions and edits that ever happened: the removed texts,
 * the {@link ReplacedTexts} and the {@link RecentEdits}.
 *
 * <p>From {@link EntryCodec#ERASURE_FORMAT} on, they are <em>packed</em> in {@code removed_blocks},
 * {@code replaced_blocks} and {@code edit_buckets}. Until then, older releases must find a row for
 * each removal in {@code removed_texts}, and a start derives the rest from {@code edits}. For the
 * connection's thread.
 */
final class HistoryTables {
  private static final int OLD_ROWS_DELETED_AT_ONCE = 1_000;

  private interface IndexTest {
    boolean test(long index) throws SQLException;
  }

  private interface IndexSink {
    void add(long index) throws SQLException;
  }

  private final Connection connection;
  private final IndexSetTable removed;
  private final IndexSetTable replaced;
  private final Map<Integer, Long> unwrittenEdits = new TreeMap<>();
  private boolean isPacked;
  private boolean mayHaveOldRows = true;

  /**
   * @param format of the log, as the connection's tables have applied it
   */
  HistoryTables(Connection connection, int format) {
    this.connection = connection;
    removed = new IndexSetTable(connection, "removed_blocks");
    replaced = new IndexSetTable(connection, "replaced_blocks");
    isPacked = isPacked(format);
  }

  static boolean isPacked(int format) {
    return format >= EntryCodec.ERASURE_FORMAT;
  }

  /** Packs the existing rows, in the transaction that stores the rise of the log's format. */
  void advanceTo(int format) throws SQLException {
    if (isPacked || !isPacked(format)) {
      return;
    }
    isPacked = true;
    Sql.forEach(connection, "SELECT idx FROM removed_texts", row -> removed.add(row.getLong(1)));
    Sql.forEach(
        connection,
        "SELECT idx, edit_idx FROM edits",
        row -> addEdit(row.getLong(1), row.getLong(2)));
    deriveReplaced(removed::contains, replaced::add);
  }

  void addRemoved(long index) throws SQLException {
    if (isPacked) {
      removed.add(index);
    } else {
      Sql.update(connection, "INSERT INTO removed_texts VALUES(?)", index);
    }
  }

  void addEdit(long post, long edit) throws SQLException {
    if (isPacked) {
      replaced.add(post);
      unwrittenEdits.merge(RecentEdits.bucket(post), edit, Math::max);
    }
  }

  /** Notes that an edit no longer counts. */
  void addReplaced(long edit) throws SQLException {
    if (isPacked) {
      replaced.add(edit);
    }
  }

  /** Writes the collected changes, and frees some of the space from before the packing. */
  void flush() throws SQLException {
    removed.flush();
    replaced.flush();
    for (Map.Entry<Integer, Long> edit : unwrittenEdits.entrySet()) {
      Sql.update(
          connection,
          "MERGE INTO edit_buckets KEY(bucket) VALUES(?, ?)",
          edit.getKey(),
          edit.getValue());
    }
    unwrittenEdits.clear();
    if (isPacked && mayHaveOldRows) {
      Sql.update(
          connection,
          "DELETE FROM removed_texts FETCH FIRST ? ROWS ONLY",
          OLD_ROWS_DELETED_AT_ONCE);
      mayHaveOldRows = Sql.number(connection, "SELECT MAX(idx) FROM removed_texts") != 0;
    }
  }

  /** Returns all edited posts, and all edits that no longer count. */
  ReplacedTexts readReplaced(Removals removals) throws SQLException {
    ReplacedTexts all = new ReplacedTexts();
    if (isPacked) {
      Sql.forEach(
          connection, "SELECT * FROM replaced_blocks", row -> IndexSetTable.forEach(row, all::add));
    } else {
      deriveReplaced(removals::hasText, all::add);
    }
    return all;
  }

  private void deriveReplaced(IndexTest isRemoved, IndexSink to) throws SQLException {
    long[] previousPost = {0};
    Sql.forEach(
        connection,
        "SELECT idx, edit_idx FROM edits ORDER BY idx, edit_idx DESC",
        row -> {
          long post = row.getLong(1);
          to.add(post);
          if (post == previousPost[0] || isRemoved.test(post)) {
            to.add(row.getLong(2));
          }
          previousPost[0] = post;
        });
  }

  /** Returns which texts were removed after one index, up to another. */
  Set<Long> removedBetween(long afterIndex, long upToIndex) throws SQLException {
    if (!isPacked) {
      String range = "SELECT idx FROM removed_texts WHERE idx > ? AND idx <= ?";
      return new HashSet<>(
          Sql.list(connection, range, row -> row.getLong(1), afterIndex, upToIndex));
    }
    Set<Long> found = new HashSet<>();
    for (long index = afterIndex + 1; index <= upToIndex; index++) {
      if (removed.contains(index)) {
        found.add(index);
      }
    }
    return found;
  }

  /**
   * Returns whether the packed tables are right about a command.
   *
   * @param hasLaterEdit whether table {@code edits} says that an edit has replaced its text
   */
  boolean agreesWith(long index, Command command, boolean hasLaterEdit) throws SQLException {
    if (!isPacked) {
      return true;
    }
    if (!(command instanceof Command.EditPost edit)) {
      return replaced.contains(index) == hasLaterEdit;
    }
    String newest = "SELECT edit_idx FROM edit_buckets WHERE bucket = ?";
    return replaced.contains(index) == (hasLaterEdit || removed.contains(edit.index()))
        && Sql.number(connection, newest, RecentEdits.bucket(edit.index())) >= index;
  }

  /** Returns whether each bucket names an edit of one of its posts. */
  boolean hasOnlyRealEdits() throws SQLException {
    return !Sql.list(
            connection,
            "SELECT b.bucket, e.idx FROM edit_buckets b LEFT JOIN edits e ON e.edit_idx ="
                + " b.edit_idx",
            row -> row.getLong(2) != 0 && RecentEdits.bucket(row.getLong(2)) == row.getInt(1))
        .contains(false);
  }
}
