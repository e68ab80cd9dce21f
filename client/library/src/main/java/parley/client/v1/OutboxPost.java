package parley.client.v1;

import java.util.concurrent.CompletableFuture;

/** One post in an outbox. The loop reports its result once. */
final class OutboxPost implements PendingPost {
  private final NewPost content;
  private final CompletableFuture<Long> committed = new CompletableFuture<>();
  private volatile PostState state = new PostState.Pending();

  OutboxPost(NewPost content) {
    this.content = content;
  }

  NewPost content() {
    return content;
  }

  void commit(long index) {
    state = new PostState.Committed(index);
    committed.complete(index);
  }

  void fail(ParleyException why) {
    state = new PostState.Failed(why);
    committed.completeExceptionally(why);
  }

  @Override
  public PostState state() {
    return state;
  }

  @Override
  public CompletableFuture<Long> committed() {
    return committed.copy();
  }
}
