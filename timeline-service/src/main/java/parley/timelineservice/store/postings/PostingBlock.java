package parley.timelineservice.store.postings;

/** Reads the lists in one block of a {@link PostingFile}. That class describes the format. */
final class PostingBlock {

  private final byte[] bytes;
  private final long firstIndex;
  private int at;

  /** How many indexes of the first list are in earlier blocks. */
  final int before;

  /** The key of the present list. */
  long key;

  /** The present index of this list. Before the first one, it is lower than all of them. */
  long index;

  private boolean isInList = true;

  /**
   * @param at where the lists begin
   * @param firstIndex the first index of the whole file
   */
  PostingBlock(byte[] bytes, int at, long firstIndex) {
    this.bytes = bytes;
    this.at = at;
    this.firstIndex = firstIndex;
    before = (int) readVarint();
    key = readVarint();
    index = firstIndex - 1;
  }

  int offset() {
    return at;
  }

  /** Moves a new reader to a later list, whose indexes begin at this {@link #offset}. */
  void skipTo(long listKey, int offset) {
    key = listKey;
    at = offset;
  }

  /** Goes to the next index of the list. Returns false at its end. */
  boolean nextIndex() {
    long difference = isInList ? readVarint() : 0;
    isInList = difference != 0;
    index += difference;
    return isInList;
  }

  /** Goes to the next list. Returns false at the end of the block. */
  boolean nextKey() {
    int end = at;
    for (boolean isInside = isInList; isInside; ) {
      isInside = bytes[end++] != 0;
    }
    at = end;
    isInList = false;
    // Zeros follow the last list.
    if (bytes[at] == 0) {
      return false;
    }
    key += readVarint();
    index = firstIndex - 1;
    isInList = true;
    return true;
  }

  private long readVarint() {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte part = bytes[at++];
      value |= (long) (part & 0x7F) << shift;
      if (part >= 0) {
        return value;
      }
    }
  }
}
