package parley.client.traffic;

import java.util.concurrent.CompletableFuture;
import parley.client.v1.Outbox;
import parley.client.v1.ParleyException;

/**
 * Numbers the posts of one author, and adds them to an outbox. For one thread, except {@link
 * #committed}.
 */
final class Author implements AutoCloseable {

  private final Outbox outbox;
  private final String run;
  private final OnOver onOver;
  private final Tally committed = new Tally();
  private long posted;

  /** Receives the result of each post. */
  interface OnOver {
    /**
     * @param index of a committed post; null if the post failed
     * @param failure null if the post was committed
     */
    void accept(PostTag post, Long index, Throwable failure);
  }

  Author(Outbox outbox, String run, OnOver onOver) {
    this.outbox = outbox;
    this.run = run;
    this.onOver = onOver;
  }

  void post(long plannedNanos) throws InterruptedException, ParleyException {
    PostTag post = new PostTag(++posted, plannedNanos);
    outbox
        .post(post.toText(run))
        .committed()
        .whenComplete((index, failure) -> {
          if (failure == null) {
            committed.add();
          }
          onOver.accept(post, index, failure);
        });
  }

  /** Completes when all posts so far were committed or have failed. */
  CompletableFuture<Void> flushed() {
    return outbox.flushed();
  }

  /** Returns how many posts were committed. */
  long committed() {
    return committed.count();
  }

  @Override
  public void close() {
    outbox.close();
  }
}
