package parley.client.traffic;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;

/** Records durations, and returns their percentiles. Thread-safe. */
public final class Latencies {

  private static final long LONGEST_US = TimeUnit.HOURS.toMicros(1);
  private static final int DIGITS = 3;
  private static final double US_PER_MS = 1_000;
  // The bounds of the bars are these multiples of powers of ten.
  private static final int[] STEPS = {1, 2, 5};

  /**
   * One bar of a histogram: how many durations are below its bound, and not in an earlier bar.
   *
   * @param belowMs the bound
   */
  public record Bar(double belowMs, long count) {}

  private final Histogram histogram = new ConcurrentHistogram(LONGEST_US, DIGITS);

  void recordNanos(long nanos) {
    long us = TimeUnit.NANOSECONDS.toMicros(nanos);
    histogram.recordValue(Math.max(0, Math.min(us, LONGEST_US)));
  }

  /** Returns how many durations were recorded. */
  public long count() {
    return histogram.getTotalCount();
  }

  /** Returns a percentile; 0 if nothing was recorded. */
  public double percentileMs(double percentile) {
    return histogram.getValueAtPercentile(percentile) / US_PER_MS;
  }

  /**
   * Returns all bars from the shortest duration to the longest, including empty ones between them.
   */
  public List<Bar> bars() {
    SortedMap<Long, Long> counts = new TreeMap<>();
    for (HistogramIterationValue value : histogram.recordedValues()) {
      counts.merge(
          boundAbove(value.getValueIteratedTo()),
          value.getCountAddedInThisIterationStep(),
          Long::sum);
    }
    List<Bar> bars = new ArrayList<>();
    if (!counts.isEmpty()) {
      for (long bound = counts.firstKey(); bound <= counts.lastKey(); bound = boundAbove(bound)) {
        bars.add(new Bar(bound / US_PER_MS, counts.getOrDefault(bound, 0L)));
      }
    }
    return bars;
  }

  private static long boundAbove(long us) {
    for (long power = 1; ; power *= 10) {
      for (int step : STEPS) {
        if (us < step * power) {
          return step * power;
        }
      }
    }
  }
}
