package parley.client.traffic;

import java.util.Optional;

/**
 * Writes a post's number into its text, so that each receiver can check it.
 *
 * @param number 1 for the author's first post, 2 for the next one
 * @param plannedNanos the time at which the post was due, by this process's monotonic clock
 */
record PostTag(long number, long plannedNanos) {

  private static final int WORDS = 3;

  /**
   * @param run identifies the posts of this run
   */
  String toText(String run) {
    return run + " " + number + " " + plannedNanos;
  }

  /** Reads a tag. Empty if the post does not belong to this run. */
  static Optional<PostTag> parse(String run, String text) {
    String[] words = text.split(" ", WORDS);
    if (words.length < WORDS || !words[0].equals(run)) {
      return Optional.empty();
    }
    return Optional.of(new PostTag(Long.parseLong(words[1]), Long.parseLong(words[2])));
  }
}
