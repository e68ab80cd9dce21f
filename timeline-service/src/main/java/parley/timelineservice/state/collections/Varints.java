package parley.timelineservice.state.collections;

import java.util.function.IntConsumer;

/**
 * Reads numbers that are not negative. Each byte has seven bits, so small numbers take few bytes.
 * For one thread.
 */
public final class Varints {

  private final byte[] bytes;
  private int at;

  public Varints(byte[] bytes) {
    this.bytes = bytes;
  }

  /** Passes on the bytes of a number. */
  public static void put(IntConsumer to, long value) {
    long rest = value;
    while (rest > 0x7F) {
      to.accept((int) (rest & 0x7F) | 0x80);
      rest >>>= 7;
    }
    to.accept((int) rest);
  }

  public boolean hasNext() {
    return at < bytes.length;
  }

  public long next() {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte part = bytes[at++];
      value |= (long) (part & 0x7F) << shift;
      if (part >= 0) {
        return value;
      }
    }
  }

  /**
   * Returns how many numbers the next bytes hold. Only the last byte of a number is not negative.
   */
  public int countIn(int length) {
    int count = 0;
    for (int i = at; i < at + length; i++) {
      count += ~bytes[i] >>> 31; // A branch would be mispredicted for most numbers.
    }
    return count;
  }
}
