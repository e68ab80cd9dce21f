package parley.log;

/** Computes hashes of 64 bits. Hosts compare and store them, so they must never change. */
public final class Hash64 {

  private Hash64() {}

  /** Spreads each bit of the value over all bits of the result (the last step of SplitMix64). */
  public static long mix(long value) {
    long z = value + 0x9E3779B97F4A7C15L;
    z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
    return z ^ (z >>> 31);
  }

  /** Returns the hash of a text. Two texts have the same hash only by a rare accident. */
  public static long of(String text) {
    long hash = text.length();
    for (int i = 0; i < text.length(); i++) {
      hash = mix(hash ^ text.charAt(i));
    }
    return hash;
  }
}
