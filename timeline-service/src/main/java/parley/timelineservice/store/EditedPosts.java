package parley.timelineservice.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.common.collect.Iterables;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import parley.log.Command;
import parley.log.Entry;
import parley.log.PostingKind;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.collections.TopIndexes;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.core.Removals;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.store.postings.ReplacedTexts;
import parley.timelineservice.store.tables.ReplicaDatabase;

/**
 * Tells readers what edits have changed: the text of a post, and the lists in which it stands. An
 * edit reaches the tables a moment after it was applied, and is kept here until then. Slots in
 * memory never change. Any thread may read.
 */
final class EditedPosts {

  /** How many of the newest edits of a list count. */
  static final int NEWEST_MAX = 10_000;

  /** How many more count on each side of a page's start. Most posts are edited soon, or never. */
  private static final int NEARBY_MAX = 2_000;

  private static final int POSTS_READ_AT_ONCE = 32;
  private static final int BUCKETS = 16_384;

  private final ReplicaDatabase database;
  private final ReplacedTexts replaced;
  private final Community community;
  private final Removals removals;

  /** Each older page of a list passes all of the list's newer edits. */
  private final Cache<Long, Long> postByEdit =
      Caffeine.newBuilder().executor(Runnable::run).maximumSize(3 * NEWEST_MAX).build();

  /** By post, its newest edit, unless the tables have it. The oldest comes first. */
  private final Map<Long, Change.PostEdited> unstored = new LinkedHashMap<>();

  /** All edits up to this index are here or in the tables. */
  private long knownIndex;

  private long count;

  /** The {@link #count} after the newest edit in each bucket of posts. */
  private final long[] countAtNewest = new long[BUCKETS];

  EditedPosts(ReplicaDatabase database) {
    this.database = database;
    replaced = database.postings().replacedTexts();
    community = database.timeline().community();
    removals = database.timeline().removals();
    knownIndex = database.stored().progress().appliedIndex();
  }

  /** Takes the edits of the next slot, which the posting index has already. Never uses the disk. */
  synchronized void applied(AppliedSlot slot) {
    long storedIndex = database.stored().progress().appliedIndex();
    Iterator<Change.PostEdited> oldest = unstored.values().iterator();
    while (oldest.hasNext() && oldest.next().index() <= storedIndex) {
      oldest.remove();
    }
    for (Change change : slot.changes()) {
      if (change instanceof Change.PostEdited edited) {
        long post = edited.edit().index();
        unstored.remove(post);
        unstored.put(post, edited);
        replaced.add(post);
        countAtNewest[Math.floorMod(post, BUCKETS)] = ++count;
      }
    }
    knownIndex = slot.lastIndex();
  }

  /** Returns how many edits were applied since the start. */
  synchronized long count() {
    return count;
  }

  /** Returns whether a post may have been edited since {@link #count} returned this value. */
  synchronized boolean mayHaveChanged(long post, long sinceCount) {
    return countAtNewest[Math.floorMod(post, BUCKETS)] > sinceCount && has(post);
  }

  /** Returns whether the post at this index was edited. */
  boolean has(long post) {
    return replaced.has(post);
  }

  /**
   * Returns the edit whose text readers must see in an entry, if that is not the entry's own. An
   * edit that no longer counts gets no text, nor does a removed post. May block on the disk.
   *
   * @param entry read before this call
   */
  Optional<Command.EditPost> textFor(long index, Entry entry) {
    if (entry.command() instanceof Command.EditPost edit) {
      boolean counts =
          unstored(edit.index()).map(newest -> newest.index() <= index).orElse(true)
              && !replaced.has(index)
              && !removals.hasText(edit.index());
      return counts ? Optional.empty() : Optional.of(edit.withoutText());
    }
    if (!entry.isPost() || !has(index)) {
      return Optional.empty();
    }
    // Ask memory first. An edit that is not there, or no longer, is in the tables by then.
    Optional<Command.EditPost> newest =
        unstored(index).map(Change.PostEdited::edit).or(() -> database.newestEdit(index));
    // If the removal came after the caller's read, the entry may still have its first text.
    boolean isRemoved =
        removals.hasText(index) || community.users().id(entry.command().user()) == Users.UNKNOWN;
    return isRemoved ? newest.map(Command.EditPost::withoutText) : newest;
  }

  private synchronized Optional<Change.PostEdited> unstored(long post) {
    return Optional.ofNullable(unstored.get(post));
  }

  /**
   * Offers the edited posts whose newest text belongs in a list. Removed posts may be among them.
   * May block on the disk.
   *
   * @param key of a list that {@link PostingKind#followsText}
   * @param behindIndex posts up to this index are left out
   * @param lastIndex so are posts after this one
   */
  void offerInList(long key, long behindIndex, long lastIndex, TopIndexes into) {
    if (replaced.isEmpty()) {
      return;
    }
    long startIndex = into.isLowest() ? behindIndex : lastIndex;
    Map<Long, Change.PostEdited> newest;
    long upToIndex;
    synchronized (this) {
      newest = Map.copyOf(unstored);
      upToIndex = knownIndex;
    }
    NavigableSet<Long> edits =
        new TreeSet<>(
            search(key, behindIndex, upToIndex, TopIndexes.highest(NEWEST_MAX, replaced::has)));
    if (edits.size() == NEWEST_MAX) {
      edits.addAll(
          search(key, behindIndex, startIndex, TopIndexes.highest(NEARBY_MAX, replaced::has)));
      edits.addAll(
          search(key, startIndex, upToIndex, TopIndexes.lowest(NEARBY_MAX, replaced::has)));
    }
    LongConsumer offer =
        post -> {
          if (post > behindIndex && post <= lastIndex) {
            into.offer(post);
          }
        };
    newest.forEach((post, edited) -> {
      if (edits.contains(edited.index())) {
        offer.accept(post);
      }
    });
    for (List<Long> some : Iterables.partition(edits.descendingSet(), POSTS_READ_AT_ONCE)) {
      // A post is older than its edit. With link previews, all posts of a list may be edited.
      if (!into.isLowest() && !into.wants(some.get(0))) {
        return;
      }
      postByEdit.getAll(some, database::editedPosts).values().stream()
          .filter(post -> !newest.containsKey(post))
          .forEach(offer::accept);
    }
  }

  private List<Long> search(long key, long afterIndex, long upToIndex, TopIndexes into) {
    long[] keys = {PostingKind.edits(key)};
    database.postings().parts().search(keys, new long[] {afterIndex}, upToIndex, any -> into);
    return into.ascending();
  }
}
