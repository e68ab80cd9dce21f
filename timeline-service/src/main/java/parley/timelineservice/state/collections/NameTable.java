package parley.timelineservice.state.collections;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.agrona.collections.Int2IntHashMap;
import parley.log.Hash64;

/**
 * Finds the id of a user by name, in any case. The name of a declined user may pass to a new user,
 * so an entry means the user who had the name at the entry's index. Not thread-safe.
 */
public final class NameTable {
  /** The id of a name that no user has. */
  public static final int UNKNOWN = -1;

  /**
   * The newest user of each name, by its {@link #key}. Names as keys would make the garbage
   * collector scan a random part of this table for each new user.
   */
  private final Int2IntHashMap ids = new Int2IntHashMap(UNKNOWN);

  private final IntFunction<String> nameOf;

  /**
   * The earlier users of the few names that were reused, by the index at which the next one was
   * created.
   */
  private final Map<String, NavigableMap<Long, Integer>> formerIds = new TreeMap<>();

  public NameTable(IntFunction<String> nameOf) {
    this.nameOf = nameOf;
  }

  /** Returns the first key from a name's hash on that no other name has. Keys are never freed. */
  private int key(String lower) {
    for (int key = (int) Hash64.mix(lower.hashCode()); ; key++) {
      int id = ids.get(key);
      if (id == UNKNOWN || lowerCase(nameOf.apply(id)).equals(lower)) {
        return key;
      }
    }
  }

  /** Returns the id of the newest user with this name, or {@link #UNKNOWN}. */
  public int id(String name) {
    return ids.get(key(lowerCase(name)));
  }

  /** Returns the id that an entry at this index means by a name. */
  public int idAt(String name, long index) {
    NavigableMap<Long, Integer> former =
        formerIds.isEmpty() ? null : formerIds.get(lowerCase(name));
    Map.Entry<Long, Integer> owner = former == null ? null : former.higherEntry(index);
    return owner == null ? id(name) : owner.getValue();
  }

  /** Gives a name to the user who is created at this index. */
  public void add(String name, int id, long index) {
    String lower = lowerCase(name);
    int former = ids.put(key(lower), id);
    if (former != UNKNOWN) {
      formerIds.computeIfAbsent(lower, first -> new TreeMap<>()).put(index, former);
    }
  }

  /** Lowers ASCII letters only. For other letters the rules differ between versions of Java. */
  public static String lowerCase(String name) {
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
