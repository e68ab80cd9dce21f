package parley.client.traffic;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that the writer and all followers learn the same index of a post. Followers who each see
 * ascending indexes then also see one order. Takes eight bytes a post. Thread-safe.
 */
final class PostIndexes {

  // By author, and by number of the post; 0 if it is not known yet.
  private final Map<String, long[]> indexes = new HashMap<>();

  /**
   * Records the index of a post as one program has received it. Returns false if another program
   * received a different index.
   */
  synchronized boolean agree(String author, long number, long index) {
    int position = Math.toIntExact(number);
    long[] known = indexes.computeIfAbsent(author, newcomer -> new long[16]);
    if (position >= known.length) {
      known = Arrays.copyOf(known, Math.max(position + 1, known.length * 2));
      indexes.put(author, known);
    }
    if (known[position] == 0) {
      known[position] = index;
    }
    return known[position] == index;
  }
}
