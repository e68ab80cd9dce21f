package parley.timelineservice.state.reads;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import parley.log.Command;
import parley.log.Entry;
import parley.log.GroupRef;
import parley.log.SearchQuery;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.values.Followees;

/**
 * Reads the applied timeline, and nothing beyond it (R13). Any thread may call it while the loop
 * applies slots. Methods may block on the disk, and throw if the storage fails.
 */
public interface TimelineReads {

  /** Returns the index of the last command that took effect; 0 if none. It only grows. */
  long appliedIndex();

  /** Returns the format of the log. It is at least that of every entry that was read before. */
  int format();

  /**
   * Returns a count of removed texts, removed users and edits. It only grows. Data that was read at
   * a lower count may contain removed or replaced texts.
   */
  long removals();

  /**
   * Commands that took effect, at consecutive indexes.
   *
   * @param entries an encoded Entries, without the texts of removed posts
   * @param users the ids of all {@link parley.log.Command#users}, one command after the other
   */
  record Run(long firstIndex, int count, byte[] entries, List<Integer> users) {}

  /**
   * Returns a run that begins at this index. It holds the rest of that slot, and following slots
   * while they fit. It may end within a slot if edits have made its posts much longer.
   *
   * @param fromIndex {@code 1 <= fromIndex <= appliedIndex()}
   * @param maxBytes soft bound
   */
  Run run(long fromIndex, int maxBytes);

  /**
   * Returns whether {@link #run} needs no disk from this index on, until the next slot is applied.
   */
  default boolean isInMemory(long fromIndex) {
    return false;
  }

  /**
   * A post and its index in the timeline.
   *
   * @param boost the boost at this index, if the post itself is elsewhere
   */
  record IndexedPost(long index, Command.Post post, Optional<Command.React> boost, GroupRef group) {
    /** Creates a public post. */
    public IndexedPost(long index, Command.Post post, Optional<Command.React> boost) {
      this(index, post, boost, GroupRef.NONE);
    }

    /** Creates a post that stands at its own index. */
    public IndexedPost(long index, Command.Post post) {
      this(index, post, Optional.empty());
    }
  }

  /**
   * Where posts may come from.
   *
   * @param groups ordered by id; of each, only posts after an index count
   * @param withAllGroups for a scan by the search indexer
   */
  record Sources(boolean withPublic, Followees groups, boolean withAllGroups) {
    private static final Followees NO_GROUPS = new Followees(new int[0], new long[0]);

    public static final Sources PUBLIC = new Sources(true, NO_GROUPS, false);
    public static final Sources ALL = new Sources(true, NO_GROUPS, true);

    /** Names one group, with all its posts. */
    public static Sources only(int group) {
      return new Sources(false, Followees.only(group), false);
    }

    /** Returns whether a post at an index is among them. */
    public boolean have(long index, GroupRef group) {
      if (group.isNone()) {
        return withPublic;
      }
      int position = Arrays.binarySearch(groups.ids(), group.id());
      return withAllGroups || position >= 0 && index > groups.since()[position];
    }
  }

  /**
   * Chooses posts. Removed posts are never among them.
   *
   * @param authors only posts of these authors, of each only those after an index; empty for all
   *     authors
   * @param behindIndex only posts after this index
   * @param upToIndex only posts up to this index
   * @param oldest whether to take the oldest {@code limit} posts, not the newest
   * @param withBoosts whether to add posts that these authors have boosted
   * @param filter only posts that pass; empty for all
   * @param search a query that the filter implies, so that the search index can propose candidates
   * @param tags with authors: also the posts of anybody in the posting lists of these tags
   * @param sources in their groups, {@code authors} apply only to a search, whose filter must check
   *     them
   */
  record Selection(
      Optional<Followees> authors,
      long behindIndex,
      long upToIndex,
      int limit,
      boolean oldest,
      boolean withBoosts,
      Optional<Predicate<IndexedPost>> filter,
      Optional<SearchQuery> search,
      Set<String> tags,
      Sources sources) {
    /** Chooses public posts without regard to tags. */
    public Selection(
        Optional<Followees> authors,
        long behindIndex,
        long upToIndex,
        int limit,
        boolean oldest,
        boolean withBoosts,
        Optional<Predicate<IndexedPost>> filter,
        Optional<SearchQuery> search) {
      this(
          authors,
          behindIndex,
          upToIndex,
          limit,
          oldest,
          withBoosts,
          filter,
          search,
          Set.of(),
          Sources.PUBLIC);
    }

    /** Chooses posts without the search index. */
    public Selection(
        Optional<Followees> authors,
        long behindIndex,
        long upToIndex,
        int limit,
        boolean oldest,
        boolean withBoosts,
        Optional<Predicate<IndexedPost>> filter) {
      this(authors, behindIndex, upToIndex, limit, oldest, withBoosts, filter, Optional.empty());
    }

    /** Chooses the newest posts of these authors. */
    public static Selection newest(Followees authors, long upToIndex, int limit) {
      return new Selection(
          Optional.of(authors), 0, upToIndex, limit, false, false, Optional.empty());
    }
  }

  /**
   * Some posts, oldest first.
   *
   * @param goOnAt where the next call continues; 0 if nothing is left. One call has a bounded cost,
   *     so it may stop early. The next one takes this index as its {@code upToIndex}, or as its
   *     {@code behindIndex} if the oldest are wanted
   */
  record Found(List<IndexedPost> posts, long goOnAt) {}

  /**
   * Returns as many posts as are wanted, or as can be found at a bounded cost.
   *
   * @throws Incomplete if this replica cannot find them now
   */
  Found posts(Selection wanted);

  /**
   * The state of the search index.
   *
   * @param lag how many commands a search has to scan, because they are not indexed
   * @param notice what operators should know, in one line; empty for nothing
   */
  record SearchStatus(long lag, String notice) {
    /** An indexer that keeps up may leave this many commands for its next commit. */
    private static final int USUAL_LAG_MAX = 2_000;

    /** Returns whether the lag explains a search that has stopped early. */
    public boolean isBehind() {
      return lag > USUAL_LAG_MAX;
    }
  }

  /** Throws if {@link #posts} may have left out posts of a damaged batch. */
  default void requireUndamaged() {}

  /**
   * Throws if earlier calls of {@link #lists} may have left out a damaged command in this range.
   */
  default void requireListed(long afterIndex, long upToIndex) {}

  /** Runs a read that an answer can do without. On a single host, damage gives an empty result. */
  default <T> Optional<T> skippingDamage(Supplier<T> read) {
    return Optional.of(read.get());
  }

  /** Returns the state of the search index. Never blocks. */
  default SearchStatus searchStatus() {
    return new SearchStatus(appliedIndex(), "");
  }

  /**
   * Names lists of the posting index.
   *
   * @param keys see {@link parley.log.PostingKind}
   * @param limit how many indexes of each list, the newest or the oldest
   */
  record Lists(long[] keys, long behindIndex, long upToIndex, int limit, boolean oldest) {}

  /**
   * Returns the indexes in each list, the newest first, or the oldest first if these are wanted.
   * Indexes that were removed alone are left out. Commands of removed users may be among them, but
   * not their replies in lists of replies. Lists of deleted replies have only what lists of replies
   * leave out.
   *
   * @throws Incomplete if this replica cannot find them now
   */
  List<List<Long>> lists(Lists wanted);

  /**
   * Returns how many indexes each list has, up to this one. Removed commands count, too. But of
   * replies only present ones count.
   *
   * @throws Incomplete if this replica cannot find it out now
   */
  int[] lengths(long[] keys, long upToIndex);

  /**
   * Counts the posts of each tag, as of {@link #appliedIndex} or a moment later, at a bounded cost.
   *
   * @param tags as {@link parley.log.TextLinks#tag} spells them
   * @param firstDay in days since 1970
   * @param hiddenAuthors the ids of users whose posts do not count
   * @throws Incomplete if this replica cannot count them now
   */
  List<TagWeek> tagWeeks(List<String> tags, int firstDay, Set<Integer> hiddenAuthors);

  /** A command and its index in the timeline. */
  record IndexedEntry(long index, Entry entry) {}

  /**
   * Returns the commands at these indexes, ascending, as far as they are applied. Leaves out
   * removed commands, those of removed users, reactions to removed posts, and ended follows, but no
   * deeds. All are in memory at once.
   */
  List<IndexedEntry> commands(SortedSet<Long> indexes);

  /** Returns the entry at an applied index without its texts, even if it was removed. */
  Entry withoutTexts(long index);

  /**
   * A read needs a part of the posting index that is being rebuilt. Another replica can answer, or
   * this one a little later.
   */
  final class Incomplete extends RuntimeException {
    private static final long serialVersionUID = 1;

    public Incomplete() {
      super("the posting index is being made anew");
    }
  }

  /** Returns users and follows, as of {@link #appliedIndex} or a moment later. */
  Community community();

  /**
   * Returns how many posts a user has.
   *
   * @throws Incomplete if this replica is still counting them after its start
   */
  default int postCount(int user) {
    return community().posts().countOf(user);
  }

  /**
   * An applied slot as it is stored.
   *
   * @param restored whether it comes from a backup
   */
  record Slot(long slot, String epoch, int count, byte[] entries, boolean restored) {}

  /**
   * Returns a hash of the log up to a slot, which no erasure or restore changes; 0 if the slot is
   * not applied. It covers the commands as {@code AppliedSlot.digest} does.
   */
  long hashAt(long slot);

  /** Returns the last slot whose erasures and edits earlier calls of {@link #slots} may show. */
  long erasingSlot();

  /**
   * Returns applied slots from this one on, in order; empty if there are none. {@code maxBytes} is
   * a soft bound.
   */
  List<Slot> slots(long fromSlot, int maxBytes);
}
