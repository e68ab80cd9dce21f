package parley.timelineservice.store.search;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * Brings one open index up to date in short steps: new posts, removals, edits, purges and
 * checksums. For one thread.
 */
final class LogFollower {
  private static final long COMMIT_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Removals within this time, {@link #scaled}, share one purge. */
  private static final long PURGE_DELAY_NANOS = TimeUnit.MINUTES.toNanos(2);

  /** A removal may wait for one purge and then need another, so each has half of the deadline. */
  private static final long PURGE_WARNING_NANOS = TimeUnit.MINUTES.toNanos(3);

  /** Spaces the checks of checksums so that they read 1 MB a second on average. */
  private static final long VERIFY_NANOS_PER_BYTE = 1_000;

  private static final int POSTS_PER_STEP = 256;

  /** Beyond so many unindexed commands, the indexer commits as soon as it has caught up. */
  private static final int TAIL_COMMANDS = 2_000;

  private final LuceneIndex index;
  private final TimelineReads reads;
  private final PendingChanges changes;
  private final Machine machine;

  /** The segments that had deletions when the running purge began. */
  private final List<String> toPurge = new ArrayList<>();

  private long added;
  private long committedNanos;
  private long verifiedNanos;
  private long verifiedBytes;
  private long purgeBegunNanos;
  private boolean isFirstCommit = true;
  private long cleanNanos;
  private volatile boolean hasPurgedSlowly;

  /** The largest size since the index was last clean. A purge must not shorten its own deadline. */
  private volatile long peakBytes;

  LogFollower(LuceneIndex index, TimelineReads reads, PendingChanges changes, Machine machine) {
    this.index = index;
    this.reads = reads;
    this.changes = changes;
    this.machine = machine;
    added = index.cursors().added();
    verifiedNanos = machine.nanoTime();
    cleanNanos = verifiedNanos;
    peakBytes = index.bytes();
    verifiedBytes = Math.min(index.bytes(), LuceneIndex.VERIFIED_BYTES_PER_STEP);
  }

  LuceneIndex index() {
    return index;
  }

  /** Returns the time before which all removed texts have left the files. */
  long cleanNanos() {
    return cleanNanos;
  }

  /** Returns whether a purge has come close to its deadline. Any thread may ask. */
  boolean hasPurgedSlowly() {
    return hasPurgedSlowly;
  }

  /** Extends a time limit for a large index, since a purge may rewrite all of it. Thread-safe. */
  long scaled(long limit) {
    return (long) Math.ceil(limit * Math.max(1, (double) peakBytes / machine.purgeableBytes()));
  }

  /**
   * Does the next piece of work, and returns whether more is waiting.
   *
   * @param mayAdd false to index no new posts; removals never pause
   */
  boolean step(long storedIndex, boolean mayAdd) throws IOException {
    if (mayAdd) {
      addPosts(storedIndex);
    }
    if (!toPurge.isEmpty()) {
      index.purge(toPurge.get(0));
    }
    boolean hasCaughtUp = added == storedIndex && added - index.cursors().added() > TAIL_COMMANDS;
    if (isFirstCommit
        || hasCaughtUp
        || !toPurge.isEmpty()
        || machine.nanoTime() - committedNanos >= COMMIT_NANOS) {
      commit(storedIndex);
    }
    if (machine.nanoTime() - verifiedNanos
        >= Math.max(COMMIT_NANOS, verifiedBytes * VERIFY_NANOS_PER_BYTE)) {
      verifiedBytes = index.verify(LuceneIndex.VERIFIED_BYTES_PER_STEP);
      verifiedNanos = machine.nanoTime();
    }
    return !toPurge.isEmpty() || (mayAdd && added < storedIndex);
  }

  private void addPosts(long storedIndex) throws IOException {
    TimelineReads.Found found = add(added, storedIndex);
    if (found.posts().size() == POSTS_PER_STEP) {
      added = found.posts().get(POSTS_PER_STEP - 1).index();
    } else {
      added = found.goOnAt() == 0 ? storedIndex : found.goOnAt();
    }
  }

  private TimelineReads.Found add(long afterIndex, long upToIndex) throws IOException {
    TimelineReads.Found found =
        reads.posts(
            new TimelineReads.Selection(
                Optional.empty(),
                afterIndex,
                upToIndex,
                POSTS_PER_STEP,
                true,
                false,
                Optional.empty(),
                Optional.empty(),
                Set.of(),
                TimelineReads.Sources.ALL));
    for (TimelineReads.IndexedPost one : found.posts()) {
      index.add(
          PostSchema.document(
              one.index(),
              reads.community().users().idEver(one.post().author()),
              one.post(),
              one.group()));
    }
    return found;
  }

  private void commit(long storedIndex) throws IOException {
    long now = machine.nanoTime();
    PendingChanges.Batch batch = changes.take();
    long[] edited = Arrays.stream(batch.edited.toArray()).filter(post -> post <= added).toArray();
    index.deletePosts(edited);
    for (long post : edited) {
      add(post - 1, post);
    }
    index.deletePosts(batch.removed.toArray());
    for (long user : batch.removedUsers.toArray()) {
      index.deleteAuthor(user);
    }
    index.commit(new LuceneIndex.Cursors(added, Math.min(batch.upToIndex, storedIndex)));
    changes.committed();
    committedNanos = machine.nanoTime();
    planPurge(now);
    isFirstCommit = false;
  }

  private void planPurge(long changesTakenNanos) {
    List<String> dirty = index.segmentsWithDeletions();
    boolean isClean = dirty.isEmpty() && toPurge.isEmpty();
    peakBytes = isClean ? index.bytes() : Math.max(peakBytes, index.bytes());
    if (toPurge.retainAll(dirty) && toPurge.isEmpty()) {
      cleanNanos = purgeBegunNanos;
      hasPurgedSlowly |= committedNanos - purgeBegunNanos > scaled(PURGE_WARNING_NANOS);
    }
    // A process that restarts often would never reach the end of the delay.
    boolean isDue = isFirstCommit || changesTakenNanos - cleanNanos >= scaled(PURGE_DELAY_NANOS);
    if (dirty.isEmpty()) {
      cleanNanos = changesTakenNanos;
    } else if (toPurge.isEmpty() && isDue) {
      toPurge.addAll(dirty);
      purgeBegunNanos = changesTakenNanos;
    }
  }
}
