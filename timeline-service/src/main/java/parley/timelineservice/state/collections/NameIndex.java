package parley.timelineservice.state.collections;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import parley.log.Hash64;
import parley.log.NameQuery;
import parley.log.TextFolding;

/**
 * Proposes the users and groups whose names may contain some terms, so that a search reads few
 * names. It is a bit-sliced signature index: each id has a Bloom filter of its names' substrings of
 * one to three characters, and one word holds the same bit of 64 filters. It may propose too many,
 * but never misses a match.
 *
 * <p>Any thread may change it. Readers take no lock: a change never clears a bit that the new names
 * need, and readers see all changes up to the applied index that they have read.
 */
public final class NameIndex {

  private static final int FILTER_BITS = 512;

  /** The memory for each id. */
  public static final int ID_BYTES = FILTER_BITS / Byte.SIZE;

  /** ASCII characters are so frequent that they would fill any bits that they shared. */
  private static final int ASCII_BITS = 64;

  private static final int GRAM_MAX = 3;
  private static final int ROW_WORDS = 64;
  private static final int SEGMENT_IDS = ROW_WORDS * Long.SIZE;

  /** The padding keeps the rows of one id out of each other's cache sets. */
  private static final int ROW_STRIDE = ROW_WORDS + 1;

  /** Each segment has one row for each bit of the filters. */
  private volatile long[][] segments = {};

  /** Adds a name to those of an id. */
  public synchronized void add(int id, String name) {
    mark(TextFolding.fold(name), segmentOf(id), id % SEGMENT_IDS / Long.SIZE, ROW_STRIDE, 1L << id);
  }

  /** Replaces all names of an id. */
  public synchronized void replace(int id, String name, String displayName) {
    long[] filter = filter(List.of(TextFolding.fold(name), TextFolding.fold(displayName)));
    long[] segment = segmentOf(id);
    for (int bit = 0; bit < FILTER_BITS; bit++) {
      int at = bit * ROW_STRIDE + id % SEGMENT_IDS / Long.SIZE;
      segment[at] = segment[at] & ~(1L << id) | filter[bit] << id;
    }
  }

  private long[] segmentOf(int id) {
    while (id / SEGMENT_IDS >= segments.length) {
      long[][] more = Arrays.copyOf(segments, segments.length + 1);
      more[segments.length] = new long[FILTER_BITS * ROW_STRIDE];
      segments = more;
    }
    return segments[id / SEGMENT_IDS];
  }

  /** Returns a superset of the ids whose names contain all of these folded terms. */
  public IdSet candidates(List<String> terms) {
    long[] wanted = filter(terms);
    // Descending, because the bits of ASCII characters exclude the fewest ids.
    int[] rows =
        IntStream.iterate(FILTER_BITS - 1, bit -> bit >= 0, bit -> bit - 1)
            .filter(bit -> wanted[bit] != 0)
            .map(bit -> bit * ROW_STRIDE)
            .toArray();
    return from -> ceiling(rows, from);
  }

  private int ceiling(int[] rows, int from) {
    long[][] all = segments;
    long ids = -1L << from;
    for (int word = from / Long.SIZE; word < all.length * ROW_WORDS; word++, ids = -1L) {
      long[] segment = all[word / ROW_WORDS];
      int column = word % ROW_WORDS;
      for (int i = 0; i < rows.length && ids != 0; i++) {
        ids &= segment[rows[i] + column];
      }
      if (ids != 0) {
        return word * Long.SIZE + Long.numberOfTrailingZeros(ids);
      }
    }
    return IdSet.END;
  }

  /** Returns the filter of some folded texts, with 0 or 1 for each bit. */
  private static long[] filter(List<String> texts) {
    long[] filter = new long[FILTER_BITS];
    texts.forEach(text -> mark(text, filter, 0, 1, 1));
    return filter;
  }

  /** Sets a mask in {@code words[offset + stride * bit]} for each bit of a text's filter. */
  private static void mark(String folded, long[] words, int offset, int stride, long mask) {
    long recent = 0;
    int length = 0;
    for (char c : folded.toCharArray()) {
      if (NameQuery.isSeparator(c)) {
        continue;
      }
      recent = recent << Character.SIZE | c;
      length = Math.min(length + 1, GRAM_MAX);
      boolean isAscii = c < 0x80;
      if (isAscii) {
        words[offset + stride * (c % ASCII_BITS)] |= mask;
      }
      for (int gram = isAscii ? 2 : 1; gram <= length; gram++) {
        long hash = Hash64.mix(recent & (1L << gram * Character.SIZE) - 1);
        // One Chinese character is a whole query, so it needs more bits than other substrings.
        for (int left = gram == 1 ? 4 : 2; left > 0; left--, hash >>>= Character.SIZE) {
          int bit = ASCII_BITS + ((char) hash * (FILTER_BITS - ASCII_BITS) >>> Character.SIZE);
          words[offset + stride * bit] |= mask;
        }
      }
    }
  }
}
