package parley.timelineservice.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.function.LongFunction;
import parley.common.host.Doorkeeper;
import parley.concurrent.Cancellation;
import parley.log.Command;
import parley.log.Entry;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.core.Removals;
import parley.timelineservice.state.reads.LastingCommands;
import parley.timelineservice.store.tables.EffectiveSlot;

/**
 * Reads single commands, and leaves out removed ones and ended follows. Posts have their newest
 * texts. It has to check each command: the disk learns of a removal a moment later, and slots in
 * memory never do. For one thread.
 */
final class CommandReader {

  /** An entry as it was when the timeline had so many removals and edits. */
  private record CachedPost(Entry entry, long removalCount, long editCount) {}

  /**
   * Decoded posts, direct messages and reactions by index, which all readers of a timeline share.
   * It needs no invalidation: after any removal or edit, each one is checked again when it is read.
   */
  static final class PostCache {
    private final Doorkeeper doorkeeper = new Doorkeeper();
    private final Cache<Long, CachedPost> byIndex =
        Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumWeight(Math.min(CACHE_BYTES_MAX, Runtime.getRuntime().maxMemory() / HEAP_SHARE))
            .weigher((Long index, CachedPost post) -> bytes(post.entry.command()))
            .build();
  }

  private static final int HEAP_SHARE = 20;
  private static final long CACHE_BYTES_MAX = 64L << 20;
  private static final int ENTRY_BYTES = 350;

  private final PostCache posts;
  private final LongFunction<EffectiveSlot> slots;
  private final long removalCount;
  private final long editCount;
  private final EditedPosts edited;
  private final Removals removals;
  private final LastingCommands lasting;

  /** The slot that was read last, since neighbouring commands are often wanted together. */
  private EffectiveSlot slot;

  /**
   * @param slots reads a slot, or a piece of it, that holds an index
   */
  CommandReader(
      PostCache posts,
      LongFunction<EffectiveSlot> slots,
      EditedPosts edited,
      Community community,
      Removals removals) {
    this.posts = posts;
    this.slots = slots;
    removalCount = removals.count();
    editCount = edited.count();
    this.edited = edited;
    this.removals = removals;
    lasting = new LastingCommands(community, removals);
  }

  private static int bytes(Command command) {
    return ENTRY_BYTES + (command instanceof Command.Written written ? written.contentBytes() : 0);
  }

  /** Returns whether pages show an entry often, and only a removal or an edit can change it. */
  private static boolean isWorthCaching(Entry entry) {
    return switch (entry.command()) {
      case Command.Post _, Command.TalkMessage _, Command.React _ -> !entry.isAdministration();
      default -> false;
    };
  }

  /** Returns the entry at an applied index, or null if it was removed. */
  Entry entryAt(long index) {
    CachedPost cached = posts.byIndex.getIfPresent(index);
    if (cached != null && cached.removalCount == removalCount && cached.editCount == editCount) {
      return cached.entry;
    }
    if (cached != null
        && !edited.mayHaveChanged(index, cached.editCount)
        && lasting.has(index, cached.entry)) {
      posts.byIndex.put(index, new CachedPost(cached.entry, removalCount, editCount));
      return cached.entry;
    }
    if (slot == null || index < slot.firstIndex() || index > slot.lastIndex()) {
      Cancellation.check();
      slot = slots.apply(index);
    }
    Entry entry = newest(slot, index, slot.entryAt(index));
    if (!lasting.has(index, entry)) {
      return null;
    }
    if (isWorthCaching(entry) && posts.doorkeeper.admits(Long.hashCode(index))) {
      posts.byIndex.put(index, new CachedPost(entry, removalCount, editCount));
    }
    boolean isDeedWithoutText = entry.isAdministration() && removals.hasText(index);
    return isDeedWithoutText ? slot.withoutTexts(index).entryAt(index) : entry;
  }

  /** Returns an entry of a slot as edits have left it. */
  Entry newest(EffectiveSlot of, long index, Entry entry) {
    return edited.textFor(index, entry).map(edit -> of.entryAt(index, edit)).orElse(entry);
  }

  boolean isThere(long index, Command command) {
    return lasting.has(index, command);
  }
}
