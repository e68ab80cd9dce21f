package parley.timelineservice.pictures;

import java.io.IOException;
import java.util.Collection;
import java.util.SplittableRandom;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.Backoff;
import parley.log.DamagedBatch;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * Makes sure that this host has the files of all pictures that the log describes, and no others.
 * Its thread works at most half of the time, since posts need the same disk.
 */
public final class PictureKeeper implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(PictureKeeper.class);

  private static final long TURN_MILLIS = 500;
  private static final long FAILED_MILLIS_MAX = 300_000;
  private static final long ROUND_HOURS = 1;
  private static final long CLOSE_SECONDS = 10;

  /** How many files to look at in each turn. Each needs a few reads from the disk. */
  private static final int FILES_AT_ONCE = 20;

  private final PictureStore store;
  private final PictureRemover remover;
  private final PictureCopier copier;
  private final BooleanSupplier copies;
  private final LongSupplier nanos;
  private long nextRoundNanos;
  private boolean isInRound;
  private final Backoff failures =
      new Backoff(TURN_MILLIS, FAILED_MILLIS_MAX, new SplittableRandom());

  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(
          1,
          task -> {
            Thread pictures = new Thread(task, "pictures");
            pictures.setDaemon(true);
            return pictures;
          },
          new ThreadPoolExecutor.DiscardPolicy());

  /**
   * @param unused asks to remove pictures from the log that nothing shows; {@link #removed} is
   *     called when that is done
   * @param copies whether to copy files now; a newcomer copies the log first
   * @param isLogDamaged whether some commands are unreadable
   * @param nanos a monotonic clock
   */
  public PictureKeeper(
      PictureStore store,
      TimelineReads reads,
      Consumer<Collection<String>> unused,
      OtherHosts others,
      BooleanSupplier copies,
      BooleanSupplier isLogDamaged,
      LongSupplier nanos) {
    this.store = store;
    this.copies = copies;
    this.nanos = nanos;
    remover = new PictureRemover(store, reads, unused, isLogDamaged, nanos);
    copier = new PictureCopier(store, reads, others, remover::keeps, nanos);
    nextRoundNanos = nanos.getAsLong();
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  /** Begins to work. */
  public void start() {
    thread.execute(this::run);
  }

  /** Deletes the files of pictures that the log no longer describes. Any thread may call this. */
  public void removed(Collection<String> names) {
    thread.execute(() -> {
      try {
        for (String name : names) {
          store.delete(name);
        }
      } catch (IOException e) {
        log.warn("Removed pictures are still on the disk; the next round deletes them", e);
      }
    });
  }

  private void run() {
    long pauseMillis = TURN_MILLIS;
    try {
      turn();
      failures.reset();
    } catch (TimelineReads.Incomplete e) {
      log.debug("Pictures have to wait: {}", e.getMessage());
    } catch (IOException | RuntimeException | Error e) {
      pauseMillis = failures.nextMs();
      // A damaged batch is logged once, when it is found.
      if (DamagedBatch.causeOf(e).isEmpty()) {
        log.warn(
            "The files of pictures cannot be looked after; next attempt in {} ms", pauseMillis, e);
      }
    }
    thread.schedule(this::run, pauseMillis, TimeUnit.MILLISECONDS);
  }

  /** Works until there is nothing to do, or until the turn is over. */
  void turn() throws IOException {
    long begunNanos = nanos.getAsLong();
    if (!isInRound && begunNanos - nextRoundNanos >= 0) {
      isInRound = true;
      copier.lookAgain();
      remover.lookAgain();
      nextRoundNanos = begunNanos + TimeUnit.HOURS.toNanos(ROUND_HOURS);
      store.count();
    }
    if (store.takeReport()) {
      copier.lookAgain();
    }
    boolean isBusy = true;
    while (isBusy && nanos.getAsLong() - begunNanos < TimeUnit.MILLISECONDS.toNanos(TURN_MILLIS)) {
      isBusy = copier.look() || (copies.getAsBoolean() && copier.copy());
    }
    copier.recountLost();
    for (int i = 0; i < FILES_AT_ONCE && isInRound; i++) {
      isInRound = remover.look();
    }
  }

  /** Waits for the work under way. The caller must first close the connections to other hosts. */
  @Override
  public void close() {
    // Do not interrupt the thread: an interrupted thread may not read the timeline.
    thread.shutdown();
    try {
      thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
