package parley.frontend.delivery;

import java.util.List;

/**
 * The timelines of one user that get a post.
 *
 * @param lists the keys of lists
 */
public record Destinations(boolean home, List<Long> lists) {
  private static final Destinations HOME = new Destinations(true, List.of());
  private static final Destinations NONE = new Destinations(false, List.of());

  /** Allocates nothing in the usual case, without lists. */
  static Destinations of(boolean home, List<Long> lists) {
    if (lists.isEmpty()) {
      return home ? HOME : NONE;
    }
    return new Destinations(home, lists);
  }

  boolean isEmpty() {
    return !home && lists.isEmpty();
  }

  Destinations without(Destinations other) {
    return of(
        home && !other.home, lists.stream().filter(key -> !other.lists.contains(key)).toList());
  }
}
