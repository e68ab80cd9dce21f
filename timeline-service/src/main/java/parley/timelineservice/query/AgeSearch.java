package parley.timelineservice.query;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import parley.concurrent.Cancellation;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.PostingKind;
import parley.log.RetentionPolicy;
import parley.log.RetentionPolicy.Clock;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.TimelineReads.Run;
import parley.timelineservice.state.retention.Retention;

/**
 * Finds the index up to which all entries have a given age. An entry is at least as old as any
 * later one, so one entry with a reliable time dates all before it. In doubt, the result is lower.
 *
 * <p>Ticks of the retention clock are reliable. Only the log before the first tick needs the
 * timestamps of its entries, which a wrong clock may have written. Example ({@code AgeSearchTest}):
 *
 * <ol>
 *   <li>Post 10 has day 100. The clock is set back, and post 11 gets day 5. Post 12 gets day 102.
 *   <li>For day 101, a binary search finds post 11. Post 10 contradicts it, and is the result.
 *   <li>For day 102, the result is 12. Post 11 expires only now.
 * </ol>
 *
 * <p>For one thread and one question.
 *
 * <p>Timestamps before 2025 or in the future are ignored. Without a later reliable one, a post's
 * age counts from the first tick.
 */
final class AgeSearch {

  /** How many neighboring entries are read for a timestamp, or for a contradiction. */
  private static final int WINDOW = 1_000;

  private static final int RUN_BYTES = 8 << 10;
  private static final int ATTEMPTS_MAX = 8;
  private static final long[] TICKS = {PostingKind.RETENTION_TICKS.key(PostingKind.EVERYBODY)};

  private record Stamp(long index, long timeMs) {}

  private final TimelineReads reads;
  private final Clock clock;
  private final Clock start;
  private final long nowMs;

  /**
   * @param clusterMs the cluster's time, which counts only until the retention clock has started
   */
  AgeSearch(TimelineReads reads, long clusterMs) {
    this.reads = reads;
    Retention retention = reads.community().retention();
    clock = retention.clock();
    start = retention.start();
    long tickedMs = start.last().timeMs() + RetentionPolicy.TICK.toMillis() * clock.last().tick();
    nowMs = clock.index() == 0 ? clusterMs : Math.min(tickedMs, clock.last().timeMs());
  }

  /** Returns the index up to which all entries are so many days old; 0 if none is. */
  long lastOlderThan(int days) {
    if (start.index() == 0) {
      return byStamps(cutoffMs(days), reads.appliedIndex());
    }
    return hasTicked(days)
        ? byTicks(days)
        : byStamps(cutoffMs(days), Math.min(start.index(), reads.appliedIndex()));
  }

  /**
   * Returns whether a command up to {@link #lastOlderThan} is younger after all, and so are all
   * after it. The search only samples the log, so whoever reads each command must ask.
   */
  boolean isYoungerThan(int days, Command command) {
    return !hasTicked(days) && command.timeMs() > cutoffMs(days) && command.timeMs() <= nowMs;
  }

  private boolean hasTicked(int days) {
    return clock.ticksUntilAge(start.last().tick(), days) <= 0;
  }

  private long cutoffMs(int days) {
    return nowMs - TimeUnit.DAYS.toMillis(days);
  }

  private long byTicks(int days) {
    long found = 0;
    long low = start.index();
    long high = Math.min(clock.index(), reads.appliedIndex());
    while (low <= high) {
      long middle = (low + high) >>> 1;
      List<Long> newest =
          reads.lists(new TimelineReads.Lists(TICKS, low - 1, middle, 1, false)).get(0);
      if (newest.isEmpty()) {
        low = middle + 1;
      } else if (clock.ticksUntilAge(tickAt(newest.get(0)), days) <= 0) {
        found = newest.get(0);
        low = middle + 1;
      } else {
        high = newest.get(0) - 1;
      }
    }
    return found;
  }

  private long tickAt(long index) {
    return ((Command.SetRetentionClock) reads.withoutTexts(index).command()).tick();
  }

  private long byStamps(long cutoffMs, long upToIndex) {
    long high = upToIndex;
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      Optional<Stamp> found = lastStampUpTo(cutoffMs, high);
      Optional<Stamp> contradiction = found.flatMap(this::laterTimeBefore);
      if (contradiction.isEmpty()) {
        return found.map(Stamp::index).orElse(0L);
      }
      high = contradiction.get().index();
    }
    return 0;
  }

  private Optional<Stamp> lastStampUpTo(long cutoffMs, long upToIndex) {
    Optional<Stamp> found = Optional.empty();
    long low = 1;
    long high = upToIndex;
    while (low <= high) {
      long middle = (low + high) >>> 1;
      long end = Math.min(high, middle + WINDOW);
      Optional<Stamp> next = stamps(middle, end).findFirst();
      if (next.isPresent() && next.get().timeMs() <= cutoffMs) {
        found = next;
        low = next.get().index() + 1;
      } else if (next.isEmpty() && end < high) {
        // The oldest log formats have no timestamps, so the first one comes later.
        low = end + 1;
      } else {
        high = middle - 1;
      }
    }
    return found;
  }

  /** Reads the nearest earlier entries, and samples the others at doubling distances. */
  private Optional<Stamp> laterTimeBefore(Stamp stamp) {
    long index = stamp.index();
    Stream<Stamp> samples =
        LongStream.iterate(2L * WINDOW, distance -> distance < index, distance -> 2 * distance)
            .mapToObj(distance -> stamps(index - distance, index - distance + WINDOW).findFirst())
            .flatMap(Optional::stream);
    return Stream.concat(stamps(Math.max(1, index - WINDOW), index), samples)
        .filter(earlier -> earlier.timeMs() > stamp.timeMs())
        .max(Comparator.comparingLong(Stamp::timeMs));
  }

  /** Reads lazily. Leaves out the times of a clock that was not set, and those in the future. */
  private Stream<Stamp> stamps(long fromIndex, long toIndex) {
    return Stream.iterate(
            reads.run(fromIndex, RUN_BYTES),
            Objects::nonNull,
            run -> {
              Cancellation.check();
              long next = run.firstIndex() + run.count();
              return next > toIndex ? null : reads.run(next, RUN_BYTES);
            })
        .flatMap(AgeSearch::stampsOf)
        .filter(stamp -> stamp.index() <= toIndex)
        .filter(stamp -> stamp.timeMs() >= EntryCodec.EARLIEST_TIME_MS && stamp.timeMs() <= nowMs);
  }

  private static Stream<Stamp> stampsOf(Run run) {
    long[] times = EntryCodec.times(run.entries());
    return IntStream.range(0, times.length)
        .mapToObj(i -> new Stamp(run.firstIndex() + i, times[i]));
  }
}
