package parley.client.v1;

/**
 * Receives the events of a home timeline, one after the other and in order.
 *
 * <p>A method may block: the subscription then waits for it. If a method throws, the subscription
 * ends.
 */
@FunctionalInterface
public interface TimelineListener {

  /** A user that this one follows has posted. */
  void onPost(Post post);

  /**
   * A post was deleted, and should not be shown any more. This listener may not have received it
   * before.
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
