package parley.frontend.replicas;

/**
 * The responses to a post.
 *
 * @param viewerReactions bit n is set if the viewer has a reaction of the kind with number n
 */
public record PostCounts(int replies, int likes, int boosts, int quotes, int viewerReactions) {
  /** For a post that was read without its details. */
  static final PostCounts NONE = new PostCounts(0, 0, 0, 0, 0);
}
