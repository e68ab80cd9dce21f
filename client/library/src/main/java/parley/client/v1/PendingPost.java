package parley.client.v1;

import java.util.concurrent.CompletableFuture;

/** Shows the state of a post that was added to an outbox. Thread-safe. */
public interface PendingPost {

  /** Returns the present state of the post. */
  PostState state();

  /**
   * Completes with the post's index when the post is committed, see {@link PostState.Committed}.
   * Fails with a {@link ParleyException} if the outbox gives the post up.
   */
  CompletableFuture<Long> committed();
}
