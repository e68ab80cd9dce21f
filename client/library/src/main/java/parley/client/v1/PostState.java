package parley.client.v1;

/** The state of a post that was added to an outbox. */
public sealed interface PostState {

  /** The outbox keeps the post, and sends it again until it is acknowledged. */
  record Pending() implements PostState {}

  /**
   * A majority of the hosts has stored the post, exactly once.
   *
   * @param index the post's position in the timeline; 0 if it is no longer known, because the
   *     author has posted a thousand times since
   */
  record Committed(long index) implements PostState {}

  /**
   * The outbox gave the post up.
   *
   * @param why {@link ParleyException.Kind#INVALID} if the cluster refused the text, and {@link
   *     ParleyException.Kind#NOT_FOUND} if the answered post does not exist. Such a post was not
   *     made. After any other kind the outbox has failed or was closed, and the post may have been
   *     made
   */
  record Failed(ParleyException why) implements PostState {}
}
