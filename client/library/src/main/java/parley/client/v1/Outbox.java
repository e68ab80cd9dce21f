package parley.client.v1;

import java.time.Instant;
import java.util.concurrent.CompletableFuture;

/**
 * Posts for one author. It keeps each post until a majority of the hosts has stored it, and sends
 * it again after a failure. Each post is made exactly once, and all are made in the order in which
 * they were added.
 *
 * <p>The outbox holds a limited number of posts ({@link ClientOptions#outboxPosts}) in memory.
 * Posts that are pending when the program ends may be lost.
 *
 * <p>Thread-safe. Posts of two outboxes have no common order, even for one author.
 */
public interface Outbox extends AutoCloseable {

  /** Adds a post with this machine's time. See {@link #post(String, Instant)}. */
  PendingPost post(String text) throws InterruptedException, ParleyException;

  /**
   * Adds a post. Waits while the outbox is full.
   *
   * @param time the time of the post that readers see
   * @throws ParleyException if the outbox has failed or was closed, or if the text has more than a
   *     million characters, which no message holds. A shorter text that is too long for this
   *     cluster fails later, through {@link PendingPost#committed}
   */
  PendingPost post(String text, Instant time) throws InterruptedException, ParleyException;

  /**
   * Adds a post that may answer another one, or have a warning. If the answered post does not
   * exist, only this post fails.
   */
  default PendingPost post(NewPost post) throws InterruptedException, ParleyException {
    throw new UnsupportedOperationException("this outbox takes only texts");
  }

  /** Returns how many posts are pending. */
  int pending();

  /**
   * Completes when all posts that were added before this call have been committed or have failed.
   */
  CompletableFuture<Void> flushed();

  /**
   * Gives up all pending posts, and takes no more. To lose none, wait for {@link #flushed} first.
   */
  @Override
  void close();
}
