package parley.timelineservice.state.core;

import java.util.ArrayList;
import java.util.List;
import parley.timelineservice.state.values.Change;

/** Builds the lists of changes that all domains need. Stateless. */
public final class Changes {
  private Changes() {}

  @SafeVarargs
  public static List<Change> join(List<Change>... parts) {
    List<Change> all = new ArrayList<>();
    for (List<Change> part : parts) {
      all.addAll(part);
    }
    return all;
  }

  /** Returns the end of the entry in force at an index; nothing for 0. */
  public static List<Change> ended(long inForce) {
    return inForce == 0 ? List.of() : List.of(new Change.ForceEnded(inForce));
  }

  public static List<Change> ended(List<Long> inForce) {
    return inForce.stream().<Change>map(Change.ForceEnded::new).toList();
  }

  /** Returns the end of an entry in force, and of its texts; nothing for 0. */
  public static List<Change> erased(long inForce) {
    return inForce == 0
        ? List.of()
        : List.of(new Change.ForceEnded(inForce), new Change.TextRemoved(inForce));
  }

  /** Returns the end of an entry in force, of its texts, and of its files. */
  public static List<Change> erasedWithPictures(long inForce) {
    return join(ended(inForce), removedWithPictures(inForce));
  }

  /** Returns the end of a command's texts and files. */
  public static List<Change> removedWithPictures(long index) {
    return List.of(new Change.TextRemoved(index), new Change.PicturesHidden(index));
  }
}
