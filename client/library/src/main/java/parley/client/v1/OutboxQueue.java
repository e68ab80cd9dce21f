package parley.client.v1;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Orders the posts of one outbox, and numbers them. Has no effects outside. Owned by the loop.
 *
 * <p>The cluster expects the posts of a writer to have the sequences 1, 2, 3 and so on. Posts do
 * not keep a sequence here. The first post that is not acknowledged always has the next sequence
 * after the last acknowledged one. So a refused post leaves no gap. Example:
 *
 * <ol>
 *   <li>Posts a, b and c are sent with the sequences 1, 2 and 3.
 *   <li>The cluster acknowledges 1 and refuses 2. It ends the stream, and has taken nothing after
 *       it.
 *   <li>Post c is sent again, now with the sequence 2.
 * </ol>
 *
 * <p>{@code sent} comes before {@code unsent}. The first {@code doubtful} posts of both together
 * were sent over broken streams. The cluster may or may not have them.
 */
final class OutboxQueue {
  private final Deque<OutboxPost> sent = new ArrayDeque<>();
  private final Deque<OutboxPost> unsent = new ArrayDeque<>();
  private long acknowledged;
  private int doubtful;

  void add(OutboxPost post) {
    unsent.add(post);
  }

  boolean isEmpty() {
    return sent.isEmpty() && unsent.isEmpty();
  }

  /** Returns how many posts were sent over this stream, and are not acknowledged. */
  int underWay() {
    return sent.size();
  }

  boolean hasUnsent() {
    return !unsent.isEmpty();
  }

  /** Returns the sequence of the next post to be sent. */
  long nextSequence() {
    return acknowledged + sent.size() + 1;
  }

  /** Moves the next post from {@code unsent} to {@code sent}, and returns it. */
  OutboxPost send() {
    OutboxPost post = unsent.remove();
    sent.add(post);
    return post;
  }

  /** Returns all sent posts to {@code unsent}, because the stream is broken. */
  void reopen() {
    doubtful = Math.max(doubtful, sent.size());
    takeBack();
  }

  private void takeBack() {
    while (!sent.isEmpty()) {
      unsent.addFirst(sent.removeLast());
    }
  }

  /** Removes the first sent post, if this is its sequence. */
  Optional<OutboxPost> acknowledge(long sequence) {
    if (sent.isEmpty() || sequence != acknowledged + 1) {
      return Optional.empty();
    }
    acknowledged++;
    doubtful = Math.max(0, doubtful - 1);
    return Optional.of(sent.remove());
  }

  /**
   * Removes the first sent post, because it was refused. It uses no sequence. The cluster has taken
   * none of the posts after it.
   */
  OutboxPost refuse() {
    doubtful = 0;
    return sent.remove();
  }

  /**
   * Numbers all posts from 1 for a new writer, because the cluster does not know the present one.
   * Returns false, and changes nothing, if the cluster may have taken some of them over earlier
   * streams: they could be posted twice.
   */
  boolean maybeRenumber() {
    if (doubtful > 0) {
      return false;
    }
    acknowledged = 0;
    takeBack();
    return true;
  }

  /** Removes the first post, sent or not. Empty if there is none. */
  Optional<OutboxPost> giveUp() {
    OutboxPost post = sent.poll();
    return Optional.ofNullable(post == null ? unsent.poll() : post);
  }
}
