package parley.timelineservice.store.postings;

import parley.log.Hash64;

/**
 * A Bloom filter, which tells that a {@link PostingFile} lacks a list. Most lists that are looked
 * for do not exist, and so their blocks need not be read. The filter has eight bits for each key.
 * For two of a hundred missing keys it wrongly says that they may exist.
 */
final class PostingFilter {

  private static final int BLOCK_BITS = PostingFile.PAYLOAD * Byte.SIZE;
  private static final int PROBES = 4;

  private final byte[] bits;

  /** Creates a filter for at most so many keys. */
  PostingFilter(long keys) {
    bits = new byte[Math.toIntExact(keys / PostingFile.PAYLOAD + 1) * PostingFile.PAYLOAD];
  }

  void add(long key) {
    long hash = Hash64.mix(key);
    int at = block(key, blocks()) * PostingFile.PAYLOAD;
    for (int probe = 0; probe < PROBES; probe++) {
      int bit = bit(hash, probe);
      bits[at + bit / Byte.SIZE] |= (byte) (1 << bit % Byte.SIZE);
    }
  }

  int blocks() {
    return bits.length / PostingFile.PAYLOAD;
  }

  /** Returns all blocks, one after another. */
  byte[] bytes() {
    return bits;
  }

  /**
   * Returns the block that has the bits of a key. All lists of one post or user have the same
   * block.
   */
  static int block(long key, int blocks) {
    return (int) Long.remainderUnsigned(Hash64.mix(key << Byte.SIZE), blocks);
  }

  /**
   * Returns whether the key may exist.
   *
   * @param block has the key's block at position {@code at}
   */
  static boolean mayHold(byte[] block, int at, long key) {
    long hash = Hash64.mix(key);
    for (int probe = 0; probe < PROBES; probe++) {
      int bit = bit(hash, probe);
      if ((block[at + bit / Byte.SIZE] >> bit % Byte.SIZE & 1) == 0) {
        return false;
      }
    }
    return true;
  }

  private static int bit(long hash, int probe) {
    int random = (int) (hash >>> probe * Short.SIZE) & 0xFFFF;
    return random * BLOCK_BITS >>> Short.SIZE;
  }
}
