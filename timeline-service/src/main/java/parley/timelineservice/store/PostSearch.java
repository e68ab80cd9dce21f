package parley.timelineservice.store;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import parley.concurrent.Cancellation;
import parley.log.Command;
import parley.log.Entry;
import parley.log.GroupRef;
import parley.timelineservice.state.collections.TopIndexes;
import parley.timelineservice.state.core.Removals;
import parley.timelineservice.state.reads.TimelineReads.Found;
import parley.timelineservice.state.reads.TimelineReads.IndexedPost;
import parley.timelineservice.state.reads.TimelineReads.Selection;
import parley.timelineservice.store.tables.EffectiveSlot;
import parley.timelineservice.store.tables.LogDamage;

/**
 * Finds the posts of one {@link Selection}. For words it uses the search index, and for some
 * authors the posting index. Otherwise it reads slot after slot. It looks at a bounded number of
 * commands, and leaves the rest to the next search. It skips tolerated damage, so that one lost
 * post does not fail whole timelines. For one thread and one search.
 */
final class PostSearch {

  /** The bound for posts of all authors, where whole slots are decoded. */
  static final int COMMANDS_MAX = 10_000;

  /** The bound for posts of some authors, where each post may need another slot from the disk. */
  static final int POSTS_MAX = 1_024;

  /** How much to read from the disk at a time. Most pages need no more. */
  private static final int BYTES_AT_ONCE = 64 << 10;

  /** Reads applied slots, as {@link RecentSlots#from} does, from memory or disk. */
  interface Slots {
    List<EffectiveSlot> from(long index, boolean up, long maxBytes);
  }

  /** Offers the indexes of possible matches after one index, up to another. */
  interface Candidates {
    void offer(long behindIndex, long upToIndex, TopIndexes into);
  }

  private final Selection wanted;
  private final Slots slots;
  private final CommandReader commands;

  /** Reads boosted posts, which are far from the slots that {@code commands} reads. */
  private final CommandReader boosted;

  private final Removals removals;
  private final LogDamage damage;

  /** Returns the first index, starting with the given one, that a scan must read; 0 for none. */
  private final LongUnaryOperator skip;

  private final boolean up;
  private final Deque<IndexedPost> found = new ArrayDeque<>();

  PostSearch(
      Selection wanted,
      Slots slots,
      Supplier<CommandReader> readers,
      Removals removals,
      LogDamage damage,
      LongUnaryOperator skip) {
    this.damage = damage;
    this.skip = skip;
    this.wanted = wanted;
    this.slots = slots;
    this.removals = removals;
    this.up = wanted.oldest();
    commands = readers.get();
    boosted = readers.get();
  }

  /** Searches the whole selection without the search index. */
  Found scan(Candidates ofAuthors) {
    return scan(ofAuthors, wanted.behindIndex(), wanted.upToIndex());
  }

  private Found scan(Candidates ofAuthors, long behind, long upTo) {
    return wanted.authors().isEmpty() && wanted.sources().withPublic()
        ? byEverybody(behind, upTo)
        : among(ofAuthors, behind, upTo);
  }

  /** Checks the candidates of the search index up to {@code indexedUpTo}, and scans the rest. */
  Found search(Candidates indexed, long indexedUpTo, Candidates ofAuthors) {
    long border = Math.max(wanted.behindIndex(), Math.min(indexedUpTo, wanted.upToIndex()));
    Supplier<Found> older = () -> among(indexed, wanted.behindIndex(), border);
    Supplier<Found> newer = () -> scan(ofAuthors, border, wanted.upToIndex());
    Found first = (up ? older : newer).get();
    return isFull() || first.goOnAt() != 0 ? first : (up ? newer : older).get();
  }

  private Found byEverybody(long behind, long upTo) {
    LongPredicate isWithin = index -> index > behind && index <= upTo;
    long index = skip.applyAsLong(up ? behind + 1 : upTo);
    int looked = 0;
    while (isWithin.test(index) && !isFull()) {
      Cancellation.check();
      List<EffectiveSlot> readable = slotsFrom(index);
      if (readable.isEmpty()) {
        offerAt(index); // A command may be intact although its batch is not.
        index = skip.applyAsLong(index + (up ? 1 : -1));
      }
      for (EffectiveSlot slot : readable) {
        if (!isWithin.test(index) || index < slot.firstIndex() || index > slot.lastIndex()) {
          continue;
        }
        List<Entry> entries = slot.decoded();
        while (isWithin.test(index) && index >= slot.firstIndex() && index <= slot.lastIndex()) {
          if (isFull()) {
            return found(0);
          }
          if (looked++ == COMMANDS_MAX) {
            return found(up ? index - 1 : index);
          }
          offerStored(slot, index, entries.get((int) (index - slot.firstIndex())));
          index = skip.applyAsLong(index + (up ? 1 : -1));
        }
      }
    }
    return found(0);
  }

  private List<EffectiveSlot> slotsFrom(long index) {
    return damage.skipping(() -> slots.from(index, up, BYTES_AT_ONCE)).orElse(List.of());
  }

  private void offerStored(EffectiveSlot slot, long index, Entry stored) {
    Entry entry =
        stored.isPost()
            ? damage.skipping(() -> commands.newest(slot, index, stored)).orElse(null)
            : stored;
    if (mayBeWanted(entry) && commands.isThere(index, entry.shownCommand())) {
      offer(index, entry.shownCommand(), entry.group());
    }
  }

  private void offerAt(long index) {
    Entry entry = damage.skipping(() -> commands.entryAt(index)).orElse(null);
    if (mayBeWanted(entry)) {
      offer(index, entry.shownCommand(), entry.group());
    }
  }

  private boolean mayBeWanted(Entry entry) {
    return entry != null
        && (entry.command() instanceof Command.Post
            || (wanted.withBoosts() && entry.command().isBoost()));
  }

  private boolean isFull() {
    return found.size() == wanted.limit();
  }

  /** Checks more and more candidates, until enough of them are wanted. */
  private Found among(Candidates candidates, long behindIndex, long upToIndex) {
    boolean mayLeaveOut =
        wanted.withBoosts() || wanted.filter().isPresent() || !wanted.tags().isEmpty();
    int left = mayLeaveOut ? POSTS_MAX : wanted.limit();
    // Filters mostly drop few posts, so a third more than wanted is mostly enough.
    int next = (int) Math.min(left, wanted.limit() * 4L / 3 + 1);
    long behind = behindIndex;
    long upTo = upToIndex;
    while (left > 0) {
      next = Math.min(left, next);
      left -= next;
      TopIndexes indexes =
          up
              ? TopIndexes.lowest(next, removals::hasText)
              : TopIndexes.highest(next, removals::hasText);
      candidates.offer(behind, upTo, indexes);
      List<Long> inOrder = indexes.inOrder();
      for (long index : inOrder) {
        if (isFull()) {
          return found(0);
        }
        offerAt(index);
        behind = up ? index : behind;
        upTo = up ? upTo : index - 1;
      }
      if (isFull() || inOrder.size() < next) {
        return found(0);
      }
      next *= 2;
    }
    return found(up ? behind : upTo);
  }

  /** Offers a post, or the post that this command boosts. */
  private void offer(long index, Command command, GroupRef group) {
    if (!wanted.sources().have(index, group)) {
      return;
    }
    if (command instanceof Command.Post post) {
      offer(new IndexedPost(index, post, Optional.empty(), group));
    } else if (command instanceof Command.React boost) {
      Entry original = damage.skipping(() -> boosted.entryAt(boost.index())).orElse(null);
      if (original != null
          && original.group().isNone()
          && original.shownCommand() instanceof Command.Post post) {
        offer(new IndexedPost(index, post, Optional.of(boost)));
      }
    }
  }

  private void offer(IndexedPost post) {
    if (wanted.filter().isEmpty() || wanted.filter().get().test(post)) {
      if (up) {
        found.addLast(post);
      } else {
        found.addFirst(post);
      }
    }
  }

  private Found found(long goOnAt) {
    return new Found(List.copyOf(found), goOnAt);
  }
}
