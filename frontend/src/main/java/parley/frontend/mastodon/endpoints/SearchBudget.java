package parley.frontend.mastodon.endpoints;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.ForwardPage;
import parley.proto.v1.Post;

/**
 * Limits the time of all searches for words in one request, and remembers whether a limit has cut
 * their results short. For the thread of the request's handler.
 */
final class SearchBudget {
  /** No search continues with another page after this time, which leaves some for the hashtags. */
  private static final Duration PAGING = Duration.ofMillis(1_000);

  /** Leaves time to render the results within two seconds. */
  private static final Duration TIMEOUT = Duration.ofMillis(1_700);

  private final AppRequest request;
  private final CompletableFuture<Void> pagingOver;
  private final CompletableFuture<Void> timeout;
  private boolean isIncomplete;
  private boolean isIndexBehind;

  SearchBudget(AppRequest request) {
    this.request = request;
    pagingOver = request.http().after(PAGING);
    timeout = request.http().after(TIMEOUT);
  }

  boolean isIncomplete() {
    return isIncomplete;
  }

  /** Returns whether the results are incomplete because the search index is behind. */
  boolean isIndexBehind() {
    return isIncomplete && isIndexBehind;
  }

  /** Returns whether the results are incomplete for lack of time. */
  boolean hasTimedOut() {
    return isIncomplete && pagingOver.isDone();
  }

  /**
   * Returns a list like {@link ForwardPage#source} that ends with the time, or after so many pages.
   *
   * @param isPartial returns a response's field {@code incomplete}
   * @param isBehind returns its field {@code index_behind}
   */
  <Q extends Message, R extends Message> ForwardPage.Source<Post> source(
      MethodDescriptor<Q, R> method,
      Q question,
      Function<R, List<Post>> posts,
      Predicate<R> isPartial,
      Predicate<R> isBehind,
      int pagesMax) {
    AtomicInteger pages = new AtomicInteger();
    return (size, token) -> {
      boolean isOver =
          pages.incrementAndGet() > pagesMax || (token.isEmpty() ? timeout : pagingOver).isDone();
      Optional<R> page =
          isOver ? Optional.empty() : call(method, ForwardPage.forPage(question, size, token));
      String next = page.map(ForwardPage::nextToken).orElse("");
      isIncomplete |= page.isEmpty() || (next.isEmpty() && isPartial.test(page.get()));
      isIndexBehind |= page.filter(isBehind).isPresent();
      return new ForwardPage<>(page.map(posts).orElse(List.of()), next);
    };
  }

  /** Returns empty at the timeout. The call is then cancelled when the request ends. */
  private <Q, R> Optional<R> call(MethodDescriptor<Q, R> method, Q question) {
    return request.await(() ->
        request
            .callAsync(method, question)
            .thenApply(Optional::of)
            .applyToEither(timeout.thenApply(over -> Optional.<R>empty()), first -> first));
  }
}
