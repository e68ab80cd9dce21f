package parley.client.cli.shared;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import parley.client.base.DaemonThreads;
import parley.client.v1.NewPost;
import parley.client.v1.Outbox;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.PendingPost;
import parley.common.terminal.Printable;
import parley.common.terminal.Utf8Input;

/**
 * Posts texts, and reports their results in order while more texts are posted. A thread of its own
 * waits for each result.
 */
public final class Receipts implements AutoCloseable {

  private static final char NUL = 0;

  private final ExecutorService teller =
      Executors.newSingleThreadExecutor(work -> DaemonThreads.named("tell-receipts", work));
  // Owned by the teller's thread. Other threads may read it when that has ended.
  private boolean anyFailed;

  /** Tells whether a text has only invisible characters. Such lines are skipped. */
  public static boolean isBlank(String text) {
    return text.codePoints().allMatch(c -> Character.isWhitespace(c) || Character.isSpaceChar(c));
  }

  /** Returns why a text that was read is not what its author wrote. Empty if it is. */
  public static Optional<String> whyUnreadable(NewPost content) {
    String typed = content.text() + content.warning();
    if (typed.indexOf(NUL) >= 0) {
      return Optional.of("it contains a NUL character");
    }
    return Utf8Input.isText(typed) ? Optional.empty() : Optional.of("it is not UTF-8 text");
  }

  /**
   * Posts a text exactly as typed, or not at all. Only one thread may call this.
   *
   * @param onCommitted receives the post's index
   * @param onFailed receives the reason why the text was not posted
   */
  public void post(
      NewPost content, Outbox outbox, LongConsumer onCommitted, Consumer<String> onFailed)
      throws InterruptedException, ParleyException {
    Optional<String> unreadable = whyUnreadable(content);
    if (unreadable.isPresent()) {
      teller.execute(() -> tellFailed(unreadable.get(), onFailed));
    } else {
      PendingPost post = outbox.post(content);
      teller.execute(() -> tell(post, onCommitted, onFailed));
    }
  }

  private void tell(PendingPost post, LongConsumer onCommitted, Consumer<String> onFailed) {
    try {
      onCommitted.accept(ParleyClient.await(post.committed()));
    } catch (ParleyException e) {
      tellFailed(Printable.of(e.getMessage()), onFailed);
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void tellFailed(String why, Consumer<String> onFailed) {
    anyFailed = true;
    onFailed.accept(why);
  }

  /**
   * Waits until each post was committed or has failed, and was reported. Returns false if one has
   * failed.
   *
   * @param patience the time without any change after which it gives up
   */
  public boolean awaitAll(Outbox outbox, Duration patience) throws InterruptedException, UserError {
    awaitFlushed(outbox, patience);
    teller.shutdown();
    teller.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
    return !anyFailed;
  }

  private static void awaitFlushed(Outbox outbox, Duration patience)
      throws InterruptedException, UserError {
    CompletableFuture<Void> flushed = outbox.flushed();
    int pending = outbox.pending();
    while (!isDoneWithin(patience, flushed)) {
      int left = outbox.pending();
      if (left >= pending) {
        throw UserError.unreachable(
            "no answer for %s: the last %d posts may not have been posted"
                .formatted(Seconds.shown(patience), left));
      }
      pending = left;
    }
  }

  private static boolean isDoneWithin(Duration time, CompletableFuture<Void> flushed)
      throws InterruptedException {
    try {
      flushed.get(time.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (TimeoutException notYet) {
      return false;
    } catch (ExecutionException e) {
      throw new IllegalStateException("what is flushed cannot fail", e);
    }
  }

  /** Ends the reports. Results that were not reported yet are lost. */
  @Override
  public void close() {
    teller.shutdownNow();
  }
}
