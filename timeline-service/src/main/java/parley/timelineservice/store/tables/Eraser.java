package parley.timelineservice.store.tables;

import com.google.common.collect.Maps;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.log.PostingKind;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.collections.TopIndexes;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.store.postings.PostingIndex;
import parley.timelineservice.store.postings.PostingParts;
import parley.timelineservice.store.postings.ReplacedTexts;

/**
 * Erases texts in the log: those of removed posts and messages, those that edits have replaced,
 * those that accounts no longer have, and those of commands without effect. A command without
 * effect may be a copy of one with effect. When that one's text is removed, no copy may be left.
 * When the last text that shows a picture is erased, all descriptions of the picture go, too. This
 * class also writes the {@link HistoryTables}, {@code removed_users} and {@code edits}.
 *
 * <p>The thread that writes the tables uses it in its transactions. A removed user may have many
 * posts and pictures. So each transaction erases only some of them.
 */
final class Eraser {

  private static final Logger logger = LoggerFactory.getLogger(Eraser.class);

  private static final int OF_USERS_AT_ONCE = 1_000;

  /** A removed user whose texts below this index are still in the log. */
  record Unfinished(int user, long postsBelow) {}

  private final Connection connection;
  private final LogTable log;
  private final PostingParts postings;
  private final ReplacedTexts replaced;
  private final EditedTexts edits;
  private final UnusedPictures pictures;
  private final HistoryTables history;
  private final PreparedStatement putUser;
  private final Deque<Unfinished> unfinished = new ArrayDeque<>();
  private final NavigableMap<Long, Long> slotByErasedIndex = new TreeMap<>();

  Eraser(
      Connection connection,
      LogTable log,
      PostingIndex index,
      EditedTexts edits,
      HistoryTables history,
      UnusedPictures pictures)
      throws SQLException {
    this.connection = connection;
    this.log = log;
    postings = index.parts();
    replaced = index.replacedTexts();
    this.edits = edits;
    this.pictures = pictures;
    this.history = history;
    putUser = connection.prepareStatement("MERGE INTO removed_users KEY(id) VALUES(?, ?)");
    unfinished.addAll(readUnfinished(connection));
  }

  static List<Unfinished> readUnfinished(Connection connection) throws SQLException {
    return Sql.list(
        connection,
        "SELECT * FROM removed_users WHERE posts_below > 0",
        row -> new Unfinished(row.getInt(1), row.getLong(2)));
  }

  /** Returns the indexes whose texts the last call of {@link #erase} has planned to erase. */
  SortedSet<Long> erased() {
    return slotByErasedIndex.navigableKeySet();
  }

  Collection<Unfinished> unfinished() {
    return unfinished;
  }

  /**
   * Returns the names of removed users whose texts may still be in the log, unless a new user has
   * the name.
   */
  static Set<String> unfinishedUsers(Connection connection) throws SQLException {
    Set<String> names = new HashSet<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                """
                SELECT name FROM removed_users JOIN users ON users.id = removed_users.id
                WHERE posts_below > 0
                AND NOT EXISTS(SELECT 1 FROM users later WHERE later.id > users.id AND later.name = users.name)\
                """)) {
      while (rows.next()) {
        names.add(rows.getString(1));
      }
    }
    return names;
  }

  /** Returns whether the log has texts that can be erased now. */
  boolean isUnfinished() {
    return (!unfinished.isEmpty() || pictures.isAsked()) && postings.isComplete();
  }

  /**
   * Erases the texts that these slots remove. All other effects of the slots are in the tables
   * already.
   *
   * @param appliedIndex the applied index after these slots
   */
  void erase(List<AppliedSlot> applied, long appliedIndex) throws SQLException {
    slotByErasedIndex.clear();
    Map<Long, Set<Integer>> targets = new TreeMap<>();
    Set<Long> removed = new HashSet<>();
    for (AppliedSlot slot : applied) {
      history.advanceTo(slot.format());
      if (!slot.ineffective().isEmpty()) {
        targets.computeIfAbsent(slot.slot(), s -> new HashSet<>()).addAll(slot.ineffective());
      }
      List<String> hiddenPictures = new ArrayList<>();
      for (Change change : slot.changes()) {
        if (change instanceof Change.TextRemoved text) {
          history.addRemoved(text.index());
          addPosition(text.index(), targets);
          removed.add(text.index());
          addNewestEdit(text.index(), targets, removed);
        } else if (change instanceof Change.PostEdited edited) {
          long post = edited.edit().index();
          hiddenPictures.addAll(pictures.leftOutBy(edited.edit()));
          Optional<SlotsTable.EntryPosition> before = addNewestEdit(post, targets, removed);
          history.addEdit(post, edited.index());
          edits.add(
              edited.index(), post, before.isPresent() ? before.get() : addPosition(post, targets));
        } else if (change instanceof Change.SignUpPartReplaced signUp) {
          addTarget(signUp.index(), at -> LogTable.target(at, signUp.part()), targets);
        } else if (change instanceof Change.PicturesHidden hidden) {
          hiddenPictures.addAll(pictures.at(hidden.index()));
        } else if (change instanceof Change.UserRemoved user) {
          unfinished.add(new Unfinished(user.id(), slot.lastIndex()));
          put(unfinished.getLast());
        }
      }
      pictures.addHidden(hiddenPictures, slot.lastIndex(), removed);
    }
    history.flush();
    if (isUnfinished()) {
      try {
        addSomeOfUsers(targets, appliedIndex, removed);
        pictures.addAsked(appliedIndex, removed);
      } catch (TimelineReads.Incomplete e) {
        // A file of the posting index is damaged. These texts are erased once it is rebuilt.
      }
    }
    for (long upload : pictures.gone().uploads()) {
      addPosition(upload, targets);
    }
    for (Map.Entry<Long, Set<Integer>> slot : targets.entrySet()) {
      if (!log.erase(slot.getKey(), slot.getValue())) {
        leaveUnerased(slot.getKey());
      }
    }
  }

  /** Readers hide these texts, as they do in the moment before any erasure. */
  private void leaveUnerased(long slot) {
    Set<Long> indexes = Maps.filterValues(slotByErasedIndex, of -> of == slot).keySet();
    logger.warn(
        "The texts at indexes {} are hidden, but cannot be erased until slot {} is repaired",
        List.copyOf(indexes),
        slot);
    // They keep their records in the CommandFile, which alone can still read that slot.
    indexes.clear();
  }

  private void addSomeOfUsers(Map<Long, Set<Integer>> targets, long appliedIndex, Set<Long> removed)
      throws SQLException {
    int more = OF_USERS_AT_ONCE;
    while (more > 0 && !unfinished.isEmpty()) {
      Unfinished user = unfinished.element();
      List<Long> indexes = newestBelow(user, more, written(user.user()));
      List<Long> uploads =
          new ArrayList<>(newestBelow(user, more, PostingKind.UPLOADS.key(user.user())));
      uploads.retainAll(indexes);
      pictures.addUploads(uploads, appliedIndex, removed);
      unfinished.remove();
      for (long index : indexes) {
        addPosition(index, targets);
      }
      Unfinished left = new Unfinished(user.user(), indexes.size() < more ? 0 : indexes.get(0));
      put(left);
      if (left.postsBelow() > 0) {
        unfinished.addFirst(left);
      }
      more -= indexes.size();
    }
  }

  /** Returns the lists with all commands of a user that have texts, except those of the account. */
  private static long[] written(int user) {
    return new long[] {
      PostingKind.POSTS.key(user),
      PostingKind.groupPosts(user),
      PostingKind.EDITED.key(user),
      PostingKind.SENT.key(user),
      PostingKind.UPLOADS.key(user)
    };
  }

  private List<Long> newestBelow(Unfinished user, int limit, long... keys) {
    TopIndexes newest = TopIndexes.highest(limit, index -> false);

    postings.search(keys, new long[keys.length], user.postsBelow() - 1, position -> newest);
    return newest.ascending();
  }

  private void put(Unfinished user) throws SQLException {
    putUser.setInt(1, user.user());
    putUser.setLong(2, user.postsBelow());
    putUser.executeUpdate();
  }

  /** Erases the text of a post's newest edit, if there is one, and returns its place. */
  private Optional<SlotsTable.EntryPosition> addNewestEdit(
      long post, Map<Long, Set<Integer>> targets, Set<Long> removed) throws SQLException {
    long edit = edits.newestIndex(post);
    if (edit == 0) {
      return Optional.empty();
    }
    removed.add(edit);
    replaced.add(edit);
    history.addReplaced(edit);
    return Optional.of(addPosition(edit, targets));
  }

  private SlotsTable.EntryPosition addPosition(long index, Map<Long, Set<Integer>> targets)
      throws SQLException {
    return addTarget(index, IntUnaryOperator.identity(), targets);
  }

  private SlotsTable.EntryPosition addTarget(
      long index, IntUnaryOperator targetAt, Map<Long, Set<Integer>> targets) throws SQLException {
    SlotsTable.EntryPosition entryPosition = SlotsTable.find(connection, index);
    slotByErasedIndex.put(index, entryPosition.slot());
    targets
        .computeIfAbsent(entryPosition.slot(), slot -> new HashSet<>())
        .add(targetAt.applyAsInt(entryPosition.position()));
    return entryPosition;
  }
}
