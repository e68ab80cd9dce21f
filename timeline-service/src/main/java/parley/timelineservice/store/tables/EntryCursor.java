package parley.timelineservice.store.tables;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import parley.log.Command;
import parley.log.Entry;

/**
 * Reads stored commands that took effect, in order of their indexes, a few at a time. Edited posts
 * have their newest texts.
 */
interface EntryCursor {

  /** A command with its index and slot. */
  record IndexedEntry(long index, long slot, Entry entry) {}

  /** Returns the next entry, or null at the end. */
  IndexedEntry next() throws SQLException;

  EntryCursor NOWHERE = () -> null;

  /** Reads all commands from an index on, without removed ones. */
  static EntryCursor up(Connection connection, BatchFile file, long fromIndex) throws SQLException {
    return new Upwards(connection, file, fromIndex);
  }

  /** Reads the commands at these indexes, which are ascending. */
  static EntryCursor at(Connection connection, BatchFile file, List<Long> indexes) {
    return new At(connection, file, indexes);
  }

  /** Reads all posts of an author. */
  static EntryCursor ofAuthor(Connection connection, BatchFile file, String author)
      throws SQLException {
    return ofAuthors(connection, file, Set.of(author));
  }

  /** Reads all posts of the users whom a user follows. */
  static EntryCursor ofFollowees(Connection connection, BatchFile file, String follower)
      throws SQLException {
    Integer id = idOf(connection, follower);
    Set<String> followees = id == null ? Set.of() : FolloweesTable.namesOfFollowees(connection, id);
    return followees.isEmpty() ? NOWHERE : ofAuthors(connection, file, followees);
  }

  private static EntryCursor ofAuthors(Connection connection, BatchFile file, Set<String> authors)
      throws SQLException {
    EntryCursor all = up(connection, file, 1);
    return () -> {
      IndexedEntry next = all.next();
      while (next != null && !isPostOfAny(authors, next)) {
        next = all.next();
      }
      return next;
    };
  }

  private static boolean isPostOfAny(Set<String> authors, IndexedEntry indexed) {
    return indexed.entry().command() instanceof Command.Post post
        && authors.contains(post.author());
  }

  private static Integer idOf(Connection connection, String name) throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement("SELECT id FROM users WHERE name = ? ORDER BY id DESC")) {
      select.setString(1, name);
      try (ResultSet row = select.executeQuery()) {
        return row.next() ? row.getInt(1) : null;
      }
    }
  }

  /** Reads a few slots at a time. */
  final class Upwards implements EntryCursor {
    private static final long BYTES_AT_ONCE = 1 << 20;

    private final Connection connection;
    private final BatchFile file;
    private final Set<String> removedUsers;
    private final Deque<IndexedEntry> ahead = new ArrayDeque<>();
    private long nextIndex;

    private Upwards(Connection connection, BatchFile file, long fromIndex) throws SQLException {
      removedUsers = Eraser.unfinishedUsers(connection);
      this.connection = connection;
      this.file = file;
      this.nextIndex = fromIndex;
    }

    @Override
    public IndexedEntry next() throws SQLException {
      while (ahead.isEmpty()) {
        List<EffectiveSlot> slots =
            SlotsTable.read(connection, file, nextIndex, true, BYTES_AT_ONCE);
        if (slots.isEmpty()) {
          return null;
        }
        for (EffectiveSlot slot : slots) {
          long index = slot.firstIndex();
          for (Entry entry : new EditedTexts(connection, file).entries(slot)) {
            if (!isRemoved(entry.command())) {
              ahead.add(new IndexedEntry(index, slot.slot(), entry));
            }
            index++;
          }
          nextIndex = index;
        }
      }
      return ahead.poll();
    }

    private boolean isRemoved(Command command) {
      return command instanceof Command.RemovedPost
          || command instanceof Command.Post post && removedUsers.contains(post.author());
    }
  }

  /** Reads a slot once for all indexes in it. */
  final class At implements EntryCursor {
    private final Connection connection;
    private final BatchFile file;
    private final List<Long> indexes;
    private int done;
    private EffectiveSlot slot;

    private At(Connection connection, BatchFile file, List<Long> indexes) {
      this.connection = connection;
      this.file = file;
      this.indexes = indexes;
    }

    @Override
    public IndexedEntry next() throws SQLException {
      if (done == indexes.size()) {
        return null;
      }
      long index = indexes.get(done++);
      if (slot == null || index > slot.lastIndex()) {
        slot = SlotsTable.read(connection, file, index, true, 0).get(0);
      }
      return new IndexedEntry(
          index, slot.slot(), new EditedTexts(connection, file).entryAt(slot, index));
    }
  }
}
