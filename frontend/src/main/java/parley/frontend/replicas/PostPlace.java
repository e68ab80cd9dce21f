package parley.frontend.replicas;

import parley.log.GroupRef;

/**
 * The index, author and group of a post. A user may have named a boost, but this is the post's own
 * index.
 */
public record PostPlace(long index, String author, GroupRef group) {
  /** Stands for a post that is removed. */
  static final PostPlace NONE = new PostPlace(0, "", GroupRef.NONE);

  /** Returns whether the post is removed. */
  public boolean isNone() {
    return index == 0;
  }
}
