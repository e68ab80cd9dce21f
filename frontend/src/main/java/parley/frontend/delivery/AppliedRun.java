package parley.frontend.delivery;

import java.util.List;

/**
 * Events at consecutive indexes.
 *
 * @param firstIndex the index of the first event
 * @param news for whom these events may bring something new
 */
public record AppliedRun(long firstIndex, List<TimelineEvent> events, News news) {
  /** Creates a run that changes nobody's notifications. */
  public AppliedRun(long firstIndex, List<TimelineEvent> events) {
    this(firstIndex, events, new News());
  }

  long lastIndex() {
    return firstIndex + events.size() - 1;
  }

  TimelineEvent event(long index) {
    return events.get((int) (index - firstIndex));
  }
}
