package parley.timelineservice.store.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import parley.log.Command;
import parley.log.Picture;
import parley.log.PostingKind;
import parley.timelineservice.state.collections.TopIndexes;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.store.postings.PostingParts;

/**
 * Finds the pictures that nothing shows any more. The descriptions in their uploads are erased in
 * the same transaction as the last text that showed them. The files may be deleted only after that.
 * If a crash comes between, the next start finds them by the log.
 *
 * <p>Only the thread that writes the tables uses it, except for {@link #ask}.
 */
final class UnusedPictures {

  /**
   * The pictures that one transaction removes.
   *
   * @param uploads the indexes of all {@link Command.AddPicture}s of these files
   */
  record Gone(Set<String> names, Set<Long> uploads) {
    Gone() {
      this(new HashSet<>(), new HashSet<>());
    }
  }

  private static final int READ_AT_ONCE = 100;
  private static final int ASKED_AT_ONCE = 100;

  private final Connection connection;
  private final BatchFile entries;
  private final PostingParts postings;

  /** The pictures to look at in the next transactions. */
  private final Queue<String> asked = new ConcurrentLinkedQueue<>();

  private Gone gone = new Gone();

  UnusedPictures(Connection connection, BatchFile entries, PostingParts postings) {
    this.connection = connection;
    this.entries = entries;
    this.postings = postings;
  }

  /**
   * Asks to remove these pictures in one of the next transactions, unless something shows them
   * then.
   */
  void ask(Collection<String> names) {
    asked.addAll(names);
  }

  boolean isAsked() {
    return !asked.isEmpty();
  }

  /** Removes some of the pictures that {@link #ask} named, unless something shows them. */
  void addAsked(long upToIndex, Set<Long> removed) throws SQLException {
    for (int i = 0; i < ASKED_AT_ONCE && isAsked(); i++) {
      addUnlessShown(asked.peek(), upToIndex, removed);
      asked.remove();
    }
  }

  /** Returns the names of the pictures of the command at an index; none if it is damaged. */
  List<String> at(long index) throws SQLException {
    return entries
        .damage()
        .skipping(() -> names(read(List.of(index)).next().entry().command()))
        .orElse(List.of());
  }

  /**
   * Returns the names of the pictures that a post loses through an edit, which is not stored yet.
   * An edit without its text does not tell them.
   */
  List<String> leftOutBy(Command.EditPost edit) throws SQLException {
    if (edit.removed()) {
      return List.of();
    }
    List<String> kept = names(edit);
    return at(edit.index()).stream().filter(name -> !kept.contains(name)).toList();
  }

  /**
   * Removes pictures that a command no longer shows, unless something else does.
   *
   * @param upToIndex later commands do not count, so that all replicas decide alike
   * @param removed the indexes whose texts this transaction removes
   */
  void addHidden(List<String> names, long upToIndex, Set<Long> removed) throws SQLException {
    for (String name : names) {
      try {
        addUnlessShown(name, upToIndex, removed);
      } catch (TimelineReads.Incomplete e) {
        asked.add(name);
      }
    }
  }

  private void addUnlessShown(String name, long upToIndex, Set<Long> removed) throws SQLException {
    Optional<Map<Long, Picture>> uploads = uploadsUnless(use -> true, name, upToIndex, removed);
    if (uploads.isEmpty()) {
      return;
    }
    String whole = uploads.get().values().stream().map(Picture::name).findAny().orElse(name);
    if (whole.equals(name)) {
      gone.names().add(name);
      uploads.get().values().forEach(picture -> gone.names().addAll(picture.names()));
      gone.uploads().addAll(uploads.get().keySet());
    } else {
      // The file is a part of a clip, whose first upload does not name it.
      addUnlessShown(whole, upToIndex, removed);
    }
  }

  /**
   * Returns the uploads of a file by their indexes; empty if a command shows it that keeps it, or
   * if a damaged one may do so.
   *
   * @param keeps tells which of the commands that show the picture keep it
   */
  private Optional<Map<Long, Picture>> uploadsUnless(
      Predicate<Command> keeps, String name, long upToIndex, Set<Long> removed)
      throws SQLException {
    return entries
        .damage()
        .skipping(() -> findUploads(keeps, name, upToIndex, removed))
        .orElse(Optional.empty());
  }

  private Optional<Map<Long, Picture>> findUploads(
      Predicate<Command> keeps, String name, long upToIndex, Set<Long> removed)
      throws SQLException {
    long[] key = {PostingKind.picture(name)};
    Map<Long, Picture> uploads = new HashMap<>();
    long upTo = upToIndex;
    List<Long> page;
    do {
      TopIndexes newest = TopIndexes.highest(READ_AT_ONCE, removed::contains);
      postings.search(key, new long[1], upTo, position -> newest);
      page = newest.ascending();
      EntryCursor cursor = read(page);
      for (EntryCursor.IndexedEntry indexed = cursor.next();
          indexed != null;
          indexed = cursor.next()) {
        Command use = indexed.entry().command();
        if (pictures(use).stream().noneMatch(picture -> picture.names().contains(name))) {
          continue;
        }
        if (use instanceof Command.AddPicture add) {
          uploads.put(indexed.index(), add.picture());
        } else if (keeps.test(use)) {
          return Optional.empty();
        }
      }
      upTo = page.isEmpty() ? 0 : page.get(0) - 1;
    } while (page.size() == READ_AT_ONCE);
    return Optional.of(uploads);
  }

  /** Removes some uploads of a removed user. Only an open report keeps such a picture. */
  void addUploads(List<Long> indexes, long upToIndex, Set<Long> removed) throws SQLException {
    EntryCursor cursor = read(indexes);
    for (long index : indexes) {
      Optional<EntryCursor.IndexedEntry> upload = entries.damage().skipping(cursor::next);
      if (upload.isEmpty()) {
        continue;
      }
      Picture picture = ((Command.AddPicture) upload.get().entry().command()).picture();
      if (uploadsUnless(Command.Report.class::isInstance, picture.name(), upToIndex, removed)
          .isPresent()) {
        gone.names().addAll(picture.names());
        gone.uploads().add(index);
      }
    }
  }

  /** Returns the pictures that the present transaction removes. */
  Gone gone() {
    return gone;
  }

  /** Begins the next transaction. */
  void afterCommit() {
    gone = new Gone();
  }

  private EntryCursor read(List<Long> indexes) {
    return EntryCursor.at(connection, entries, indexes);
  }

  private static List<String> names(Command command) {
    return pictures(command).stream().map(Picture::name).toList();
  }

  private static List<Picture> pictures(Command command) {
    return command instanceof Command.AddPicture add
        ? List.of(add.picture())
        : Picture.shownBy(command);
  }
}
