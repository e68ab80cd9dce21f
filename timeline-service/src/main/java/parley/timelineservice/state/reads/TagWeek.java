package parley.timelineservice.state.reads;

import java.util.List;

/**
 * Counts the public, listed posts with one hashtag.
 *
 * @param days {@link #DAYS} days in UTC, oldest first
 */
public record TagWeek(List<Day> days, Progress progress) {
  public static final int DAYS = 7;

  /** The posts of one day, and their distinct authors. */
  public record Day(int posts, int authors) {}

  /** Tells whether the counts are exact. */
  public enum Progress {
    COMPLETE,
    /** The next call continues to count. */
    COUNTING,
    /** The tag has more posts than the replica has memory to count. */
    TRUNCATED
  }
}
