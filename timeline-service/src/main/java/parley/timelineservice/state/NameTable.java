package parley.timelineservice.state;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.agrona.collections.Object2IntHashMap;

/**
 * Finds the id of a user by name, in any case. The name of a declined user may pass to a new user,
 * so an entry means the user who had the name at the entry's index. {@link SocialGraph} guards it.
 */
final class NameTable {

  /** The newest user of each name in lower case. */
  private final Object2IntHashMap<String> ids = new Object2IntHashMap<>(SocialGraph.UNKNOWN);

  /**
   * The earlier users of the few names that were reused, by the index at which the next one was
   * created.
   */
  private final Map<String, NavigableMap<Long, Integer>> formerIds = new TreeMap<>();

  /** Returns the id of the newest user with this name, or {@link SocialGraph#UNKNOWN}. */
  int id(String name) {
    return ids.getValue(lowerCase(name));
  }

  /** Returns the id that an entry at this index means by a name. */
  int idAt(String name, long index) {
    NavigableMap<Long, Integer> former =
        formerIds.isEmpty() ? null : formerIds.get(lowerCase(name));
    Map.Entry<Long, Integer> owner = former == null ? null : former.higherEntry(index);
    return owner == null ? id(name) : owner.getValue();
  }

  /** Gives a name to the user who is created at this index. */
  void add(String name, int id, long index) {
    String key = lowerCase(name);
    int former = ids.put(key, id);
    if (former != SocialGraph.UNKNOWN) {
      formerIds.computeIfAbsent(key, first -> new TreeMap<>()).put(index, former);
    }
  }

  /** Lowers ASCII letters only. For other letters the rules differ between versions of Java. */
  static String lowerCase(String name) {
    int first = 0;
    while (first < name.length() && (name.charAt(first) < 'A' || name.charAt(first) > 'Z')) {
      first++;
    }
    if (first == name.length()) {
      return name;
    }
    StringBuilder lower = new StringBuilder(name);
    for (int i = first; i < lower.length(); i++) {
      char c = lower.charAt(i);
      lower.setCharAt(i, c >= 'A' && c <= 'Z' ? (char) (c + 'a' - 'A') : c);
    }
    return lower.toString();
  }
}
