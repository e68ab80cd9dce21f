package parley.timelineservice.pictures;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import parley.common.host.PictureFolder;
import parley.timelineservice.state.reads.PictureUse;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * Removes pictures that were not shown for two days. Deletes files that the log no longer
 * describes, or never did. For one thread.
 *
 * <p>The two days are measured by the newest time in the log, not by a clock. Example: a host was
 * down for a week. By a clock, a picture of the last evening is a week old when the host starts.
 * But the host has yet to copy the post that shows it.
 */
final class PictureRemover {

  private static final long UNUSED_DAYS = 2;

  /** How many of the newest commands to read for the newest time, since some have none. */
  private static final int NEWEST_COMMANDS = 100;

  private final PictureStore store;
  private final TimelineReads reads;
  private final Consumer<Collection<String>> unused;
  private final BooleanSupplier isLogDamaged;
  private final LongSupplier nanos;

  /** Files that no command has added yet, and since when this process knows them. */
  private final Map<String, Long> notAdded = new HashMap<>();

  private final Queue<String> files = new ArrayDeque<>();
  private int nextPart;

  /** The newest time in the log when the round began. The host knows all posts up to then. */
  private long newestMs;

  /**
   * @param unused takes the pictures to remove from the log. Their files must stay until that is
   *     done, or this host would copy them back
   * @param nanos a monotonic clock
   */
  PictureRemover(
      PictureStore store,
      TimelineReads reads,
      Consumer<Collection<String>> unused,
      BooleanSupplier isLogDamaged,
      LongSupplier nanos) {
    this.store = store;
    this.reads = reads;
    this.unused = unused;
    this.isLogDamaged = isLogDamaged;
    this.nanos = nanos;
  }

  /** Begins a new round through all files of this host. */
  void lookAgain() {
    nextPart = 0;
    newestMs = Math.max(newestMs, readNewestMs());
  }

  /**
   * Looks at one more file, and removes it if it is time. Returns false if there is none. A file or
   * folder that fails waits for the next round, so that it does not hold up the others.
   */
  boolean look() throws IOException {
    while (files.isEmpty() && nextPart < PictureFolder.PARTS) {
      files.addAll(store.files(nextPart++).keySet());
    }
    if (files.isEmpty()) {
      return false;
    }
    keeps(files.remove());
    return true;
  }

  /** Returns whether this host should have a file. If not, removes it. */
  boolean keeps(String name) throws IOException {
    PictureUse use = PictureUse.of(reads, name);
    Long knownNanos = notAdded.remove(name);
    if (use.isShown()) {
      return true;
    }
    if (use.isRemoved()) {
      store.delete(name);
      return false;
    }
    if (isLogDamaged.getAsBoolean()) {
      return true; // A damaged command may show it again after a repair.
    }
    if (use.addedMs() == 0) {
      return keepsNotAdded(name, knownNanos == null ? nanos.getAsLong() : knownNanos);
    }
    boolean isDue = newestMs - use.addedMs() >= TimeUnit.DAYS.toMillis(UNUSED_DAYS);
    if (isDue) {
      unused.accept(List.of(name));
    }
    return !isDue;
  }

  /**
   * Keeps a file that no command has added, for two days. Its frontend may be about to add it, or
   * may have died.
   */
  private boolean keepsNotAdded(String name, long sinceNanos) throws IOException {
    if (nanos.getAsLong() - sinceNanos >= TimeUnit.DAYS.toNanos(UNUSED_DAYS)) {
      store.delete(name);
      return false;
    }
    notAdded.put(name, sinceNanos);
    return true;
  }

  private long readNewestMs() {
    long last = reads.appliedIndex();
    TreeSet<Long> newest =
        LongStream.rangeClosed(Math.max(1, last - NEWEST_COMMANDS + 1), last)
            .boxed()
            .collect(Collectors.toCollection(TreeSet::new));
    return reads.commands(newest).stream()
        .mapToLong(found -> found.entry().command().timeMs())
        .max()
        .orElse(0);
  }
}
