package parley.timelineservice.store;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import parley.log.Command;
import parley.log.Entry;
import parley.timelineservice.state.Removals;
import parley.timelineservice.state.TimelineReads.Found;
import parley.timelineservice.state.TimelineReads.IndexedPost;
import parley.timelineservice.state.TimelineReads.Selection;
import parley.timelineservice.state.TopIndexes;
import parley.timelineservice.store.tables.EffectiveSlot;

/**
 * Finds the posts of one {@link Selection}. For some authors it uses the posting index. For all
 * authors it reads slot after slot. It looks at a bounded number of commands, and leaves the rest
 * to the next search. For one thread and one search.
 */
final class PostSearch {

  /** The bound for posts of all authors, where whole slots are decoded. */
  static final int COMMANDS_MAX = 10_000;

  /** The bound for posts of some authors, where each post may need another slot from the disk. */
  static final int POSTS_MAX = 1_024;

  /** How much to read from the disk at a time. Most pages need no more. */
  private static final int BYTES_AT_ONCE = 64 << 10;

  /** Offers the indexes of some authors that come after one index, up to another. */
  interface Authors {
    void offer(long behindIndex, long upToIndex, TopIndexes into);
  }

  private final Selection wanted;
  private final CommandReader.Slots slots;
  private final CommandReader commands;

  /** Reads boosted posts, which are far from the slots that {@code commands} reads. */
  private final CommandReader boosted;

  private final Removals removals;
  private final boolean up;
  private final Deque<IndexedPost> found = new ArrayDeque<>();

  PostSearch(
      Selection wanted,
      CommandReader.Slots slots,
      Supplier<CommandReader> readers,
      Removals removals) {
    this.wanted = wanted;
    this.slots = slots;
    this.removals = removals;
    this.up = wanted.oldest();
    commands = readers.get();
    boosted = readers.get();
  }

  Found byEverybody() {
    long index = up ? wanted.behindIndex() + 1 : wanted.upToIndex();
    int looked = 0;
    while (isWithin(index)) {
      for (EffectiveSlot slot : slots.from(index, up, BYTES_AT_ONCE)) {
        List<Entry> entries = slot.decoded();
        while (isWithin(index) && index >= slot.firstIndex() && index <= slot.lastIndex()) {
          if (isFull()) {
            return found(0);
          }
          if (looked++ == COMMANDS_MAX) {
            return found(up ? index - 1 : index);
          }
          Entry entry = entries.get((int) (index - slot.firstIndex()));
          Command command =
              (entry.isPost() ? commands.newest(slot, index, entry) : entry).command();
          boolean mayBeWanted =
              command instanceof Command.Post || wanted.withBoosts() && isBoost(command);
          if (mayBeWanted && commands.isThere(index, command)) {
            offer(index, command);
          }
          index += up ? 1 : -1;
        }
      }
    }
    return found(0);
  }

  private boolean isWithin(long index) {
    return index > wanted.behindIndex() && index <= wanted.upToIndex();
  }

  private boolean isFull() {
    return found.size() == wanted.limit();
  }

  /** Looks at more and more posts of these authors, until enough of them are wanted. */
  Found bySome(Authors authors) {
    boolean mayLeaveOut = wanted.withBoosts() || wanted.filter().isPresent();
    int left = mayLeaveOut ? POSTS_MAX : wanted.limit();
    // Filters mostly drop few posts, so a third more than wanted is mostly enough.
    int next = (int) Math.min(left, wanted.limit() * 4L / 3 + 1);
    long behind = wanted.behindIndex();
    long upTo = wanted.upToIndex();
    while (left > 0) {
      next = Math.min(left, next);
      left -= next;
      TopIndexes indexes =
          up
              ? TopIndexes.lowest(next, removals::hasText)
              : TopIndexes.highest(next, removals::hasText);
      authors.offer(behind, upTo, indexes);
      List<Long> inOrder = indexes.inOrder();
      for (long index : inOrder) {
        if (isFull()) {
          return found(0);
        }
        offer(index, commands.at(index));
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

  private static boolean isBoost(Command command) {
    return command instanceof Command.React react
        && react.kind() == Command.React.Kind.BOOST
        && !react.isEnd();
  }

  /** Offers a post, or the post that this command boosts. */
  private void offer(long index, Command command) {
    if (command instanceof Command.Post post) {
      offer(new IndexedPost(index, post));
    } else if (command instanceof Command.React boost
        && boosted.at(boost.index()) instanceof Command.Post post) {
      offer(new IndexedPost(index, post, Optional.of(boost)));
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
