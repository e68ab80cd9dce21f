package parley.timelineservice.store.search;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.lucene.search.Query;
import org.apache.lucene.util.IOUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.host.RepeatedTask;
import parley.log.EntryCodec;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * Keeps a host's search index in the background, and has one remedy for whatever goes wrong with
 * it: delete and rebuild. No failure reaches replication or a reader, who scans the log meanwhile.
 *
 * <p>One thread calls {@link #step}. Any thread may call the other methods.
 */
public final class SearchIndexer implements AutoCloseable {
  /**
   * The log as far as the tables have stored it.
   *
   * @param incarnation identifies the replica's data
   */
  public record StoredLog(long incarnation, int format, long index, long bytes) {}

  private static final Logger log = LoggerFactory.getLogger(SearchIndexer.class);

  private static final long MB = 1_000_000;
  private static final long FREE_BYTES_MIN = 256 * MB;
  private static final long TICK_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);

  // Both grow with a large index: see LogFollower.scaled.
  private static final long ERASURE_MINUTES = 10;
  private static final long PURGE_DEADLINE_NANOS = TimeUnit.MINUTES.toNanos(8);

  /** Above so many commands a second, the indexer takes long pauses unless a processor is idle. */
  private static final int BUSY_RATE = 100;

  /**
   * With fewer idle processors, it takes short pauses. A machine with one processor can reach it.
   */
  private static final double IDLE_PROCESSORS_MIN = 0.75;

  // The pauses between two steps that add posts. The short one still outpaces BUSY_RATE.
  private static final long LONG_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long SHORT_PAUSE_NANOS = TICK_NANOS;

  /**
   * A shorter gap does not end a burst. The indexer would be at full speed when the next wave
   * arrives.
   */
  private static final long LULL_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final int NOTABLE_LAG = 10_000;

  private final Path folder;
  private final TimelineReads reads;
  private final Supplier<StoredLog> stored;
  private final PendingChanges changes;
  private final Machine machine;

  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(
          2,
          task -> {
            Thread thread = new Thread(task, "search-index");
            thread.setDaemon(true);
            return thread;
          });

  /** The follower whose index searches use; null if none. Taking it away requests a rebuild. */
  private final AtomicReference<LogFollower> serving = new AtomicReference<>();

  private LogFollower follower;
  private volatile String obstacle = "";

  /** Texts that were removed before this time are in no file. */
  private volatile long cleanNanos;

  private boolean mustDelete;
  private long retryNanos;
  private long sampledNanos;
  private long sampledIndex;
  private long addedNanos;
  private long pauseNanos;
  private long calmNanos;

  /** Creates an indexer that touches no file before its first step. */
  public SearchIndexer(
      Path folder,
      TimelineReads reads,
      Supplier<StoredLog> stored,
      PendingChanges changes,
      Machine machine) {
    this.folder = folder;
    this.reads = reads;
    this.stored = stored;
    this.changes = changes;
    this.machine = machine;
    retryNanos = machine.nanoTime();
    sampledNanos = retryNanos;
    addedNanos = retryNanos;
    calmNanos = retryNanos;
    cleanNanos = retryNanos;
    sampledIndex = reads.appliedIndex();
  }

  /** Runs {@link #step} and {@link #enforceDeadline} on two threads of its own. */
  public void start() {
    repeat(
        "indexing posts",
        () -> {
          boolean hasMore = true;
          while (hasMore && !threads.isShutdown()) {
            hasMore = step();
          }
        });
    repeat("watching the search index", this::enforceDeadline);
  }

  private void repeat(String what, Runnable task) {
    threads.scheduleWithFixedDelay(
        new RepeatedTask(what, task), TICK_NANOS, TICK_NANOS, TimeUnit.NANOSECONDS);
  }

  /** Does some work, for seconds at most, and returns whether more is waiting. */
  public synchronized boolean step() {
    StoredLog now = stored.get();
    try {
      if (follower != serving.get()) {
        IOUtils.closeWhileHandlingException(follower.index());
        follower = null;
        mustDelete = true;
      }
      if (mustDelete || now.format() < EntryCodec.SEARCH_FORMAT) {
        LuceneIndex.delete(folder);
        mustDelete = false;
        cleanNanos = machine.nanoTime();
      }
      if (follower == null
          && now.format() >= EntryCodec.SEARCH_FORMAT
          && machine.nanoTime() - retryNanos >= 0) {
        open(now);
      }
      if (follower == null) {
        return false;
      }
      sample();
      boolean mayAdd = machine.nanoTime() - addedNanos >= pauseNanos;
      boolean hasMore = follower.step(now.index(), mayAdd);
      if (mayAdd) {
        addedNanos = machine.nanoTime();
      }
      cleanNanos = follower.cleanNanos();
      return hasMore;
    } catch (IOException | RuntimeException | Error e) {
      serving.set(null);
      mustDelete = true;
      report(e);
      return false;
    }
  }

  private void open(StoredLog now) throws IOException {
    Files.createDirectories(folder);
    boolean isNew = !LuceneIndex.exists(folder);
    if (isNew) {
      retryNanos = machine.nanoTime() + RETRY_NANOS;
      requireFree(2 * (now.bytes() + FREE_BYTES_MIN));
    }
    follower =
        new LogFollower(
            new LuceneIndex(folder, now.incarnation(), now.index()), reads, changes, machine);
    changes.recover(follower.index().cursors().changed(), reads);
    serving.set(follower);
    obstacle = "";
    log.info(
        "The search index has {} of {} commands", follower.index().cursors().added(), now.index());
  }

  private void sample() throws IOException {
    long nanos = machine.nanoTime() - sampledNanos;
    if (nanos >= TICK_NANOS) {
      long commands = reads.appliedIndex() - sampledIndex;
      sampledNanos += nanos;
      pauseNanos = pauseFor(commands * 1e9 / nanos, machine.idleProcessors());
      sampledIndex += commands;
      requireFree(FREE_BYTES_MIN);
    }
  }

  /** The machine's load stands for reads, because they may run in any of its processes. */
  private long pauseFor(double commandRate, double idleProcessors) {
    if (commandRate > BUSY_RATE && idleProcessors < 1) {
      calmNanos = sampledNanos + LULL_NANOS;
    }
    if (sampledNanos - calmNanos < 0) {
      return LONG_PAUSE_NANOS;
    }
    return idleProcessors < IDLE_PROCESSORS_MIN ? SHORT_PAUSE_NANOS : 0;
  }

  private void requireFree(long bytes) throws IOException {
    if (machine.freeBytes(folder) < bytes) {
      throw new Obstacle("it needs %d MB of free disk space".formatted(bytes / MB));
    }
  }

  /** Publishes no path and no exception, because anybody may read the status. */
  private void report(Throwable cause) {
    String why =
        cause instanceof Obstacle
            ? cause.getMessage()
            : "its files are unusable, see the host's log";
    if (!why.equals(obstacle)) {
      log.warn(
          "The search index in {} is discarded, and will be rebuilt: {}",
          folder,
          cause instanceof Obstacle ? why : cause.toString());
    }
    obstacle = why;
  }

  /** A reason that is worded for operators. */
  private static final class Obstacle extends IOException {
    private static final long serialVersionUID = 1;

    Obstacle(String reason) {
      super(reason);
    }
  }

  /**
   * Deletes the index if a removed text may have been in it beyond the deadline, even while {@link
   * #step} hangs.
   */
  public void enforceDeadline() {
    LogFollower current = serving.get();
    long deadlineNanos =
        current == null ? PURGE_DEADLINE_NANOS : current.scaled(PURGE_DEADLINE_NANOS);
    if (machine.nanoTime() - cleanNanos > deadlineNanos) {
      abandon(
          current,
          new Obstacle(
              "removed texts were not purged within %d minutes"
                  .formatted(TimeUnit.NANOSECONDS.toMinutes(deadlineNanos))));
      try {
        LuceneIndex.delete(folder);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private void abandon(LogFollower failed, Exception cause) {
    if (serving.compareAndSet(failed, null)) {
      report(cause);
    }
  }

  /** Runs a search with the index's candidates. Returns empty if the caller has to scan instead. */
  public <T> Optional<T> search(TimelineReads.Selection wanted, Function<Candidates, T> search) {
    LogFollower current = serving.get();
    Optional<Query> query = current == null ? Optional.empty() : PostSchema.query(wanted);
    if (query.isEmpty()) {
      return Optional.empty();
    }
    try {
      // The edits are read first: one that is no longer pending is in the commit by then.
      return current.index().search(query.get(), changes.editedPosts(), search);
    } catch (IOException | Candidates.Unreadable e) {
      abandon(current, e);
      return Optional.empty();
    }
  }

  /** Returns the lag, and what operators should know. Never blocks. */
  public TimelineReads.SearchStatus status() {
    LogFollower current = serving.get();
    long added = current == null ? 0 : current.index().cursors().added();
    long lag = reads.appliedIndex() - added;
    List<String> notices = new ArrayList<>();
    if (current == null && !obstacle.isEmpty()) {
      notices.add("the search index is unavailable, so searches are slow: " + obstacle);
    } else if (lag > NOTABLE_LAG) {
      notices.add(
          stored.get().format() < EntryCodec.SEARCH_FORMAT
              ? "the search index is built once the log has format " + EntryCodec.SEARCH_FORMAT
              : "the search index is being built (%d %%), so searches are slow"
                  .formatted(100 * added / (added + lag)));
    }
    if (current != null && current.hasPurgedSlowly()) {
      notices.add(
          ("purging the search index (%d MB) is slow, and it is rebuilt if removed texts cannot be"
                  + " purged in %d minutes: see storage.md")
              .formatted(current.index().bytes() / MB, current.scaled(ERASURE_MINUTES)));
    }
    return new TimelineReads.SearchStatus(lag, String.join("; ", notices));
  }

  /** Waits for the running step. Uncommitted work is lost, as in a crash. */
  @Override
  public void close() throws IOException {
    threads.shutdown();
    synchronized (this) {
      if (follower != null) {
        follower.index().close();
      }
    }
  }
}
