package parley.client.v1;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Delivers the new posts of a home timeline. It resumes after each lost connection, without a gap
 * and without a duplicate. Thread-safe.
 */
public interface Subscription extends AutoCloseable {

  /** Completes with the first cursor. All posts after it will be delivered. */
  CompletableFuture<String> started();

  /**
   * Returns the cursor after the last post that was delivered, for another subscription that
   * continues there. Empty if the first cursor is not known yet.
   */
  Optional<String> cursor();

  /**
   * Completes when the subscription is closed. Fails with a {@link ParleyException} if it can't
   * continue.
   */
  CompletableFuture<Void> ended();

  /** Ends the subscription. If the listener is running, its present post is the last one. */
  @Override
  void close();
}
