package parley.timelineservice.store.tables;

import java.io.ByteArrayOutputStream;

/**
 * Reads numbers that are not negative. Each byte has seven bits, so small numbers take few bytes.
 */
final class Varints {

  private final byte[] bytes;
  private int at;

  Varints(byte[] bytes) {
    this.bytes = bytes;
  }

  static void put(ByteArrayOutputStream to, long value) {
    long rest = value;
    while (rest > 0x7F) {
      to.write((int) (rest & 0x7F) | 0x80);
      rest >>>= 7;
    }
    to.write((int) rest);
  }

  boolean hasNext() {
    return at < bytes.length;
  }

  long next() {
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
  int countIn(int length) {
    int count = 0;
    for (int i = at; i < at + length; i++) {
      count += ~bytes[i] >>> 31; // A branch would be mispredicted for most numbers.
    }
    return count;
  }
}
