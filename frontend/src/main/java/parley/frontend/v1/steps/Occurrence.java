package parley.frontend.v1.steps;

import java.time.LocalDateTime;
import java.util.List;

/**
 * What one date of a series is now, whether its plan or its post says so. All times and minutes
 * count on the local clock. Immutable.
 *
 * @param durationMinutes 0 for no end
 * @param leadMinutes from the end of the answers to the start
 * @param skipped for a posted date, whether it is cancelled
 * @param cutOff whether it does not exist, because it would lie after the last day
 */
public record Occurrence(
    int number,
    String text,
    LocalDateTime start,
    int durationMinutes,
    int leadMinutes,
    String location,
    List<Option> options,
    boolean skipped,
    boolean cutOff) {
  /** An option, which has the same id on all dates. The id is 0 if only one post has the option. */
  public record Option(int id, String text, int places) {}

  public Occurrence {
    options = List.copyOf(options);
  }

  /** Returns whether it takes place. */
  public boolean isOn() {
    return !skipped && !cutOff;
  }

  public Occurrence withCutOff(boolean isCutOff) {
    return new Occurrence(
        number, text, start, durationMinutes, leadMinutes, location, options, skipped, isCutOff);
  }
}
