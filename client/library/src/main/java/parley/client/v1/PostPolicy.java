package parley.client.v1;

/** Who besides its author may reply to a post, or quote it. */
public enum PostPolicy {
  /** All who may read the post. */
  EVERYBODY,
  /** Those whom the post mentions. Only for replies. */
  MENTIONED,
  /** The author's followers. Only for quotes. */
  FOLLOWERS,
  NOBODY
}
