package parley.frontend.v1.pages;

import parley.frontend.call.InvalidInput;

/** The limits for pages. */
public final class PageSize {
  /** The most entries of a page. */
  public static final int MAX = 1_000;

  private static final int DEFAULT = 50;

  /**
   * A page ends with the post that reaches this size. It has room for a thousand posts of usual
   * length. A client may request many pages at once.
   */
  public static final int BYTES_MAX = 256 << 10;

  private PageSize() {}

  /** Returns the requested size, or the default. */
  public static int of(int asked) {
    if (asked < 0 || asked > MAX) {
      throw new InvalidInput("page_size", "the page_size is %d; use 0 to %d".formatted(asked, MAX));
    }
    return asked == 0 ? DEFAULT : asked;
  }
}
