package parley.timelineservice.store.search;

import java.util.Arrays;
import java.util.stream.LongStream;
import org.roaringbitmap.longlong.Roaring64Bitmap;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.values.Change;

/**
 * The removals and edits that the search index has not committed yet. The replica's loop reports
 * them, so the indexer need not decode a burst of posts to find them. It takes at most a few bits
 * for each index. Thread-safe.
 */
public final class PendingChanges {
  /** Indexes of removed texts and edited posts, and ids of removed users. */
  static final class Batch {
    final Roaring64Bitmap removed = new Roaring64Bitmap();
    final Roaring64Bitmap edited = new Roaring64Bitmap();
    final Roaring64Bitmap removedUsers = new Roaring64Bitmap();
    long upToIndex;

    Batch(long upToIndex) {
      this.upToIndex = upToIndex;
    }
  }

  private final long startIndex;
  private Batch open;
  private Batch taken = new Batch(0);

  /** Collects the changes after an index. */
  public PendingChanges(long startIndex) {
    this.startIndex = startIndex;
    open = new Batch(startIndex);
  }

  /** Notes the changes of the next slot. Readers must already get the edited texts. */
  public synchronized void applied(AppliedSlot slot) {
    for (Change change : slot.changes()) {
      if (change instanceof Change.TextRemoved text) {
        open.removed.addLong(text.index());
      } else if (change instanceof Change.PostEdited post) {
        open.edited.addLong(post.edit().index());
      } else if (change instanceof Change.UserRemoved user) {
        open.removedUsers.addLong(user.id());
      }
    }
    open.upToIndex = slot.lastIndex();
  }

  /** Reads from the log what an earlier process applied after its last commit of the index. */
  void recover(long committedIndex, TimelineReads reads) {
    for (long index = committedIndex + 1; index <= startIndex; ) {
      for (Entry entry : EntryCodec.decode(reads.run(index, 1 << 20).entries())) {
        recover(index++, entry.command(), reads.community());
      }
    }
  }

  private synchronized void recover(long index, Command command, Community community) {
    if (command instanceof Command.RemovePost remove) {
      open.removed.addLong(remove.index());
    } else if (command instanceof Command.EditPost edit) {
      open.edited.addLong(edit.index());
    } else if (command instanceof Command.RemoveUser remove) {
      open.removedUsers.addLong(community.users().idAt(remove.name(), index));
    }
  }

  /** Returns the changes so far. Their edits stay pending until {@link #committed}. */
  synchronized Batch take() {
    taken = open;
    open = new Batch(taken.upToIndex);
    return taken;
  }

  synchronized void committed() {
    taken = new Batch(0);
  }

  /** Returns the posts whose indexed text may be outdated, in ascending order. */
  synchronized long[] editedPosts() {
    return LongStream.concat(
            Arrays.stream(taken.edited.toArray()), Arrays.stream(open.edited.toArray()))
        .sorted()
        .toArray();
  }
}
