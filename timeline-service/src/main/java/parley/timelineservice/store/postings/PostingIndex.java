package parley.timelineservice.store.postings;

import com.google.common.collect.Lists;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.collections.IntArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.log.Entry;
import parley.log.PostingKeys;
import parley.log.PostingKind;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.state.core.Removals;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.store.files.Folder;

/**
 * Answers questions about the timeline by lists of indexes. {@link PostingKind} names the
 * questions. The newest part of the index is in memory, all others are in files. All of it can be
 * derived from the log. So a lost or damaged file is rebuilt, and searches that need it fail until
 * then.
 *
 * <p>Any thread may search. The replica's loop adds commands, and never waits for the disk. The
 * thread {@code postings} of this class does everything else.
 */
public final class PostingIndex implements AutoCloseable {

  /**
   * The sizes and times of the index.
   *
   * @param postings a file is written as soon as memory holds so many
   * @param commandsAtStart a start waits for missing parts if they have no more commands than this,
   *     and counts posts if the files have no more postings
   * @param forgetMillis how often the files are searched for removed texts
   */
  public record Sizes(int postings, int commandsAtStart, int forgetMillis) {
    public static final Sizes USUAL =
        new Sizes(64 * 1024, 256 * 1024, (int) TimeUnit.DAYS.toMillis(1));
  }

  /**
   * Reads some commands that took effect, from an index on. At least one comes. A command that is
   * lost to damage is empty.
   */
  public interface Commands {
    Stream<Optional<Entry>> from(long index);
  }

  /**
   * A part that must be rebuilt.
   *
   * @param removed the texts that were removed before the replica started; null if the posts of
   *     this part are counted already
   */
  private record Missing(long firstIndex, long lastIndex, BitSet removed) implements PostingPart {

    @Override
    public boolean isWhole() {
      return false;
    }

    @Override
    public long keysMax() {
      throw new TimelineReads.Incomplete();
    }

    @Override
    public Lists lists(BlockCache cache) {
      throw new TimelineReads.Incomplete();
    }

    @Override
    public Cursor cursor(long firstKey) {
      throw new TimelineReads.Incomplete();
    }
  }

  private static final Logger log = LoggerFactory.getLogger(PostingIndex.class);

  /** How many neighbouring files of one size are merged into one. */
  private static final int MERGED = 8;

  /** How often a posting is merged. */
  private static final int MERGES = 3;

  /**
   * The pause between two pieces of a merge. So the log has the disk for itself most of the time.
   */
  private static final int PAUSE_MILLIS = 50;

  /** Readers wait so long for the counts after a start, before they ask another host. */
  private static final Duration COUNTS_TIMEOUT = Duration.ofSeconds(1);

  private final Folder folder;
  private final long incarnation;
  private final Sizes sizes;
  private final StateMachine timeline;
  private final Removals removals;
  private final ReplacedTexts replaced;
  private final Commands commands;
  private final Runnable onComplete;
  private final Consumer<Throwable> onFailure;

  private final PostingParts parts;
  private final ChangeJournal journal = new ChangeJournal();
  private final RemovedAuthors removedAuthors = new RemovedAuthors(journal);
  private final PostRegions postRegions = new PostRegions();

  /** Parts that lack damaged commands. They get no file, so that each start tries again. */
  private final Set<PostingPart> withGaps = new HashSet<>();

  /** The indexes of those commands. */
  private final NavigableSet<Long> gaps = new ConcurrentSkipListSet<>();

  /** The files whose posts are not counted yet, with the texts that were removed at the start. */
  private final Map<PostingFile, BitSet> uncounted = new LinkedHashMap<>();

  private final CountDownLatch counted = new CountDownLatch(1);

  /** The last part, which still grows. */
  private MemoryPostings newest;

  private final Thread thread = new Thread(this::run, "postings");
  private final Semaphore work = new Semaphore(0);
  private final CountDownLatch closing = new CountDownLatch(1);
  private volatile long storedIndex;

  /** When the last round of {@link #forget} ended, and how far the present one has come. */
  private long forgotNanos;

  private long forgotUpToIndex;

  /**
   * Opens the files. {@link #start} begins to write, and to count the posts of a large index.
   *
   * @param timeline the state as stored
   * @param replaced as stored; the caller adds further ones
   * @param onComplete called when no part is missing any more
   * @param onFailure hears why no file can be written any more; the replica must halt
   */
  public PostingIndex(
      Folder folder,
      long incarnation,
      Sizes sizes,
      StateMachine timeline,
      ReplacedTexts replaced,
      Commands commands,
      Runnable onComplete,
      Consumer<Throwable> onFailure)
      throws IOException {
    this.folder = folder;
    this.incarnation = incarnation;
    this.sizes = sizes;
    this.timeline = timeline;
    this.removals = timeline.removals();
    this.replaced = replaced;
    this.commands = commands;
    this.onComplete = onComplete;
    this.onFailure = onFailure;
    storedIndex = timeline.appliedIndex();
    forgotNanos = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(sizes.forgetMillis());
    List<PostingPart> found = new ArrayList<>();
    long next = 1;
    for (PostingFile file : PostingFile.openAll(folder, incarnation, storedIndex)) {
      found.addAll(missing(next, file.firstIndex() - 1, removals::texts));
      found.add(file);
      uncounted.put(file, removals.texts(file.firstIndex(), file.lastIndex()));
      next = file.lastIndex() + 1;
    }
    found.addAll(missing(next, storedIndex, removals::texts));
    newest = new MemoryPostings(storedIndex + 1);
    found.add(newest);
    parts = new PostingParts(found);
    if (uncounted.keySet().stream().mapToLong(PostingFile::postings).sum()
        <= sizes.commandsAtStart()) {
      while (countFile()) {}
    }
    long missing =
        parts.all().stream().filter(Missing.class::isInstance).count() * sizes.postings();
    if (missing > sizes.commandsAtStart()) {
      log.info("The posting index is made anew; other hosts answer some questions until then");
    } else {
      while (readMissing()) {}
    }
  }

  /** Deletes the files of a closed index. The next start rebuilds them from the log. */
  public static void delete(Folder folder) throws IOException {
    for (String name : folder.names()) {
      if (name.startsWith(PostingFile.NAME)) {
        folder.delete(name);
      }
    }
    folder.sync();
  }

  public void start() {
    thread.setDaemon(true);
    thread.start();
  }

  /** Returns the parts, for searches. */
  public PostingParts parts() {
    return parts;
  }

  /** Returns whether a command in this range is in no list, because it is damaged. */
  public boolean hasGap(long afterIndex, long upToIndex) {
    Long next = gaps.higher(afterIndex);
    return next != null && next <= upToIndex;
  }

  /** Returns the posts of removed users, for lists that leave them out. */
  public RemovedAuthors removedAuthors() {
    return removedAuthors;
  }

  /**
   * Returns the journal. {@link RemovedAuthors} adds its posts, and the caller all other changes.
   */
  public ChangeJournal journal() {
    return journal;
  }

  /**
   * Waits until the posts in the files are counted, and those of removed users are known.
   *
   * @throws TimelineReads.Incomplete if that takes too long
   */
  public void awaitCounts() {
    if (counted.getCount() > 0 && !Uninterruptibles.awaitUninterruptibly(counted, COUNTS_TIMEOUT)) {
      throw new TimelineReads.Incomplete();
    }
  }

  /**
   * Brings {@link #removedAuthors} up to date.
   *
   * @throws TimelineReads.Incomplete if this replica cannot find their posts now
   */
  public void updateRemovedAuthors() {
    awaitCounts();
    removedAuthors.update(parts);
  }

  /** Returns whether {@link #postRegions} knows all posts. */
  public boolean hasAllRegions() {
    return counted.getCount() == 0 && parts.isComplete();
  }

  public PostRegions postRegions() {
    return postRegions;
  }

  /** Returns the indexes whose postings edits have outdated. */
  public ReplacedTexts replacedTexts() {
    return replaced;
  }

  /** Adds the next commands, each with its keys. Only the replica's loop calls this. */
  public void add(List<long[]> commandKeys) {
    long index = newest.lastIndex();
    for (long[] keys : commandKeys) {
      index++;
      for (long key : keys) {
        if (PostingKind.POSTS.has(key)) {
          postRegions.add(key, index);
        }
      }
    }
    newest.add(commandKeys);
    // Count commands, too, since some have no postings. A start reads all those again that are only
    // in memory.
    long commands = newest.lastIndex() - newest.firstIndex() + 1;
    if (newest.size() >= sizes.postings() || commands >= 4L * sizes.postings()) {
      newest = new MemoryPostings(newest.lastIndex() + 1);
      parts.add(newest);
      work.release();
    }
  }

  /**
   * Notes that the effects of all commands up to this index are stored. Files may contain them now.
   */
  public void stored(long appliedIndex) {
    storedIndex = appliedIndex;
    work.release();
  }

  private void run() {
    try {
      while (closing.getCount() > 0) {
        if (!doNext()) {
          work.tryAcquire(sizes.forgetMillis(), TimeUnit.MILLISECONDS);
          work.drainPermits();
        }
      }
    } catch (CancellationException e) {
      log.debug("A merge was given up: the index is closed");
    } catch (InterruptedException e) {
      throw new IllegalStateException("the thread of the posting index is never interrupted", e);
    } catch (IOException | RuntimeException | Error e) {
      onFailure.accept(e);
    }
  }

  /** Does the most urgent work. Returns false if there is none. */
  private boolean doNext() throws IOException, InterruptedException {
    try {
      return countFile() || writeMemory() || dropDamaged() || merge() || makeAnew() || forget();
    } catch (TimelineReads.Incomplete e) {
      // A merge has met a damaged file, which is dropped next.
      return true;
    }
  }

  /** Counts the posts of one more file that the start has found. */
  private boolean countFile() throws IOException {
    if (uncounted.isEmpty()) {
      counted.countDown();
      return false;
    }
    PostingFile file = uncounted.keySet().iterator().next();
    BitSet removed = uncounted.remove(file);
    try {
      countPosts(file, removed);
    } catch (TimelineReads.Incomplete e) {
      long first = file.firstIndex();
      drop(file, (from, to) -> removed.get((int) (from - first), (int) (to - first + 1)));
    }
    return true;
  }

  /** Writes the oldest part in memory that no longer grows. */
  private boolean writeMemory() throws IOException, InterruptedException {
    List<PostingPart> all = parts.all();
    for (PostingPart part : all.subList(0, all.size() - 1)) {
      if (part instanceof MemoryPostings
          && part.lastIndex() <= storedIndex
          && !withGaps.contains(part)) {
        write(List.of(part));
        return true;
      }
    }
    return false;
  }

  private boolean dropDamaged() throws IOException {
    for (PostingPart part : parts.all()) {
      if (part instanceof PostingFile file && !file.isWhole()) {
        drop(file, (from, to) -> null);
        return true;
      }
    }
    return false;
  }

  private void drop(PostingFile file, BiFunction<Long, Long, BitSet> removed) throws IOException {
    log.warn("{} is damaged, and is made anew", file);
    parts.replace(List.of(file), missing(file.firstIndex(), file.lastIndex(), removed));
    file.delete();
  }

  /** Merges neighbouring files, so that a search needs few of them. */
  private boolean merge() throws IOException, InterruptedException {
    List<PostingFile> equal = new ArrayList<>();
    for (PostingPart part : parts.all()) {
      if (!(part instanceof PostingFile file) || merges(file) == MERGES) {
        equal.clear();
        continue;
      }
      if (!equal.isEmpty() && merges(equal.get(0)) != merges(file)) {
        equal.clear();
      }
      equal.add(file);
      if (equal.size() == MERGED) {
        write(equal);
        return true;
      }
    }
    return false;
  }

  /** Returns about how often the postings of a file were merged, judging by its size. */
  private int merges(PostingFile file) {
    int merges = 0;
    long size = file.postings() / 3;
    while (size >= sizes.postings() && merges < MERGES) {
      size /= MERGED;
      merges++;
    }
    return merges;
  }

  /**
   * Rewrites a file that still has postings of removed or replaced texts. A round rewrites each
   * file at most once.
   */
  private boolean forget() throws IOException, InterruptedException {
    long sinceNanos = System.nanoTime() - forgotNanos;
    if (sinceNanos < TimeUnit.MILLISECONDS.toNanos(sizes.forgetMillis())) {
      return false;
    }
    removedAuthors.update(parts);
    for (PostingPart part : parts.all()) {
      if (part instanceof PostingFile file
          && file.firstIndex() > forgotUpToIndex
          && file.removals() < lostTexts(file.firstIndex(), file.lastIndex())) {
        write(List.of(file));
        forgotUpToIndex = file.lastIndex();
        return true;
      }
    }
    forgotUpToIndex = 0;
    forgotNanos = System.nanoTime();
    return false;
  }

  /** Returns a number that grows whenever a part of the timeline may have lost a text. */
  private long lostTexts(long firstIndex, long lastIndex) {
    return removals.texts(firstIndex, lastIndex).cardinality()
        + removedAuthors.count(firstIndex, lastIndex)
        + replaced.between(firstIndex, lastIndex).cardinality();
  }

  /** Writes one file in place of neighbouring parts. */
  private void write(List<? extends PostingPart> old) throws IOException, InterruptedException {
    long firstIndex = old.get(0).firstIndex();
    long lastIndex = old.get(old.size() - 1).lastIndex();
    long removed = lostTexts(firstIndex, lastIndex);
    long keysMax = old.stream().mapToLong(PostingPart::keysMax).sum();
    PostingPart.Cursor postings = new PostingMerge(old, removals, replaced);
    PostingFile written;
    try (PostingWriter writer = new PostingWriter(folder, incarnation, firstIndex, keysMax)) {
      while (postings.next()) {
        boolean isPieceWritten = writer.add(postings.key(), postings.index());
        if (isPieceWritten && old.get(0) instanceof PostingFile) {
          pause();
        }
      }
      written = writer.finish(lastIndex, removed);
    }
    parts.replace(old, List.of(written));
    for (PostingPart part : old) {
      // A file that was rewritten alone has kept its name.
      if (part instanceof PostingFile file && old.size() > 1) {
        file.delete();
      }
    }
  }

  /**
   * Leaves the disk to the log for a while. Then writes the parts in memory that no longer grow.
   */
  private void pause() throws IOException, InterruptedException {
    if (closing.await(parts.isComplete() ? PAUSE_MILLIS : 0, TimeUnit.MILLISECONDS)) {
      throw new CancellationException("closed");
    }
    while (writeMemory()) {}
  }

  // ------------------------------------------------------------------ rebuilding

  private List<Missing> missing(
      long firstIndex, long lastIndex, BiFunction<Long, Long, BitSet> removed) {
    List<Missing> missing = new ArrayList<>();
    for (long from = firstIndex; from <= lastIndex; from += sizes.postings()) {
      long to = Math.min(lastIndex, from + sizes.postings() - 1);
      missing.add(new Missing(from, to, removed.apply(from, to)));
    }
    return missing;
  }

  private boolean makeAnew() throws IOException {
    boolean isMade = readMissing();
    if (isMade && parts.isComplete()) {
      log.info("The posting index is complete");
      onComplete.run();
    }
    return isMade;
  }

  /** Rebuilds the oldest missing part. Returns false if there is none. */
  private boolean readMissing() throws IOException {
    for (PostingPart part : parts.all()) {
      if (part instanceof Missing missing) {
        MemoryPostings postings = read(missing.firstIndex(), missing.lastIndex());
        if (missing.removed() != null) {
          countPosts(postings, missing.removed());
        }
        parts.replace(List.of(missing), List.of(postings));
        return true;
      }
    }
    return false;
  }

  private MemoryPostings read(long firstIndex, long lastIndex) {
    MemoryPostings postings = new MemoryPostings(firstIndex);
    while (postings.lastIndex() < lastIndex) {
      long first = postings.lastIndex() + 1;
      List<long[]> keys = new ArrayList<>();
      for (Optional<Entry> entry :
          commands.from(first).limit(lastIndex - postings.lastIndex()).toList()) {
        long index = first + keys.size();
        if (entry.isPresent()) {
          keys.add(
              PostingKeys.of(
                  index, entry.get(), name -> timeline.community().users().idAt(name, index)));
        } else {
          keys.add(new long[0]);
          withGaps.add(postings);
          gaps.add(index);
        }
      }
      postings.add(keys);
    }
    return postings;
  }

  /**
   * Counts the posts of each author, marks their regions, and notes the texts of removed users.
   *
   * @param removed the removed texts, by position in the part
   */
  private void countPosts(PostingPart part, BitSet removed) {
    noteRemovedEdits(part);
    IntArrayList authors = new IntArrayList();
    IntArrayList counts = new IntArrayList();
    PostingPart.Cursor postings = part.cursor();
    boolean hasMore = postings.next();
    while (hasMore && PostingKind.POSTS.has(postings.key())) {
      long key = postings.key();
      boolean isAuthorRemoved = removals.hasUser((int) key);
      int count = 0;
      for (; hasMore && postings.key() == key; hasMore = postings.next()) {
        long index = postings.index();
        if (isAuthorRemoved) {
          removedAuthors.addPost(index);
        } else if (!removed.get((int) (index - part.firstIndex()))) {
          postRegions.add(key, index);
          count++;
        }
      }
      if (count > 0 && !PostingKind.isGroupPosts(key)) {
        authors.addInt((int) key);
        counts.addInt(count);
      }
    }
    // This comes last, because a part with a damaged block is rebuilt and counted again.
    for (int i = 0; i < authors.size(); i++) {
      timeline.restorePosts(authors.getInt(i), counts.getInt(i));
    }
  }

  private void noteRemovedEdits(PostingPart part) {
    PostingPart.Cursor postings = part.cursor(PostingKind.EDITED.key(0));
    while (postings.next() && postings.key() <= PostingKind.EDITED.key(Integer.MAX_VALUE)) {
      if (PostingKind.EDITED.has(postings.key()) && removals.hasUser((int) postings.key())) {
        removedAuthors.addPost(postings.index());
      }
    }
  }

  /** Waits for running searches, then closes the files. */
  @Override
  public void close() throws IOException {
    closing.countDown();
    work.release();
    try {
      thread.join();
    } catch (InterruptedException e) {
      throw new IllegalStateException("closing the posting index is never interrupted", e);
    }
    parts.close();
  }
}
