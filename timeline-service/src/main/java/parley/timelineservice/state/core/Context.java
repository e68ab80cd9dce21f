package parley.timelineservice.state.core;

import java.util.List;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.GroupRef;
import parley.timelineservice.state.values.Change;

/**
 * The entry that is being applied, and its place in the log.
 *
 * @param format the log's format at this position, so that older entries replay as they were
 *     applied
 * @param index that the command gets if it takes effect
 * @param appliedIndex the last index before the present slot
 */
public record Context(Entry entry, int format, long index, long appliedIndex) {
  public GroupRef group() {
    return entry.group();
  }

  public Deed deed() {
    return entry.deed();
  }

  /** Returns the change that keeps this entry {@linkplain InForce in force}. */
  public List<Change> inForce() {
    return List.of(new Change.CameIntoForce(index, entry));
  }
}
