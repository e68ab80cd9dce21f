package parley.timelineservice.state.collections;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Keeps millions of small byte strings in a few large arrays, which the garbage collector neither
 * scans nor copies. It frees nothing, so it takes only what a start restores. Not thread-safe.
 */
public final class ByteArena {
  /** The address of an empty string. */
  public static final long EMPTY = 0;

  /** An address has the page, then so many bits of offset, and as many of length. */
  private static final int BITS = 24;

  private static final int MASK = (1 << BITS) - 1;

  /** With its header, a page fills whole regions of the heap. */
  private static final int PAGE_BYTES_MAX = (8 << 20) - 64;

  private final List<byte[]> pages = new ArrayList<>(List.of(new byte[0]));
  private int used;

  /** Copies a range of less than 16 MB, and returns its address. */
  public long add(byte[] bytes, int from, int to) {
    int length = to - from;
    byte[] page = pages.get(pages.size() - 1);
    if (used + length > page.length) {
      page = new byte[Math.max(length, Math.min(2 * page.length, PAGE_BYTES_MAX))];
      pages.add(page);
      used = 0;
    }
    System.arraycopy(bytes, from, page, used, length);
    long address = (pages.size() - 1L << BITS | used) << BITS | length;
    used += length;
    return address;
  }

  public byte[] get(long address) {
    return Arrays.copyOfRange(page(address), offset(address), offset(address) + length(address));
  }

  /** Copies a string into an array, and returns where it ends there. */
  public int copy(long address, byte[] into, int at) {
    System.arraycopy(page(address), offset(address), into, at, length(address));
    return at + length(address);
  }

  public static int length(long address) {
    return (int) address & MASK;
  }

  private static int offset(long address) {
    return (int) (address >>> BITS) & MASK;
  }

  private byte[] page(long address) {
    return pages.get((int) (address >>> 2 * BITS));
  }
}
