package parley.timelineservice.state.values;

import parley.timelineservice.state.collections.Varints;

/**
 * Some authors by id, each with the index at which the follow began, ascending. Only later posts
 * count.
 */
public record Followees(int[] ids, long[] since) {
  /** Names one author, with all posts. */
  public static Followees only(int id) {
    return new Followees(new int[] {id}, new long[] {0});
  }

  /** Decodes the form in which storage keeps follows. */
  public static Followees decode(byte[] packed) {
    Varints numbers = new Varints(packed);
    int count = countIn(packed);
    int[] ids = new int[count];
    long[] since = new long[count];
    long index = 0;
    for (int i = 0; i < count; i++) {
      index += numbers.next();
      since[i] = index;
      ids[i] = (int) numbers.next();
    }
    return new Followees(ids, since);
  }

  public static int countIn(byte[] packed) {
    return new Varints(packed).countIn(packed.length) / 2;
  }
}
