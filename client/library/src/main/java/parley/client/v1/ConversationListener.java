package parley.client.v1;

/**
 * Receives the events of a home timeline, as {@link TimelineListener} does, but with the details of
 * each post.
 */
@FunctionalInterface
public interface ConversationListener {

  /** A user that this one follows has posted, or boosted a post. */
  void onPost(PostDetails post);

  /**
   * A post was deleted, and should not be shown any more. This listener may not have received it
   * before.
   *
   * @param index that of the post, or of a boost that its user has taken back
   */
  default void onPostRemoved(String author, long index) {}

  /**
   * The author has changed a post. {@link Conversations#post} returns the new text. This listener
   * may not have received the post before.
   */
  default void onPostEdited(String author, long index) {}

  /** An author was deleted, with all posts. */
  default void onAuthorRemoved(String author) {}
}
