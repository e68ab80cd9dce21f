package parley.frontend.mastodon.streams;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.request.AppRequest;
import parley.proto.v1.Post;
import parley.proto.v1.Standing;
import parley.proto.v1.User;

/**
 * Renders a post once for all live streams that need it at the same time. The first stream reads
 * the users that the post names, and the others wait for its result. Nothing is kept afterwards, so
 * nothing can become stale.
 *
 * <p>Readers see these users alike, unless there is a block, or a user waits for approval. In those
 * cases a stream neither gives nor takes a result ({@code SharedStatusesTest}). Each connection
 * calls on its own thread.
 */
final class SharedStatuses {
  /** After this many results that could not be shared, each waiting stream reads for itself. */
  private static final int ROUNDS_MAX = 3;

  private final BiPredicate<String, User> mayBeBlocked;

  /** At most one for each connection. A result is empty if it cannot be shared. */
  private final Map<Key, CompletableFuture<Optional<Rendered>>> inFlight =
      new ConcurrentHashMap<>();

  /** The post includes its counts and the reader's reactions, and links begin with the origin. */
  private record Key(Post post, String origin, boolean knowsBlur) {}

  private record Rendered(Optional<String> json, Collection<User> users) {}

  /**
   * @param mayBeBlocked see {@code MastodonApi.addTo}
   */
  SharedStatuses(BiPredicate<String, User> mayBeBlocked) {
    this.mayBeBlocked = mayBeBlocked;
  }

  /**
   * Returns a Status as JSON, on the request's thread; empty if its author is gone.
   *
   * @param post as {@code parley.v1} has shown it to this request
   */
  CompletionStage<Optional<String>> json(AppRequest request, Post post) {
    boolean isOwnLimited =
        post.getQuotePolicy() != Post.Policy.EVERYBODY && post.getAuthor().equals(request.self());
    return share(request, isOwnLimited ? post.toBuilder().setViewerMayQuote(true).build() : post, 1)
        .thenApply(Rendered::json);
  }

  private CompletionStage<Rendered> share(AppRequest request, Post post, int round) {
    Key key = new Key(post, request.http().origin(), request.knowsBlur());
    CompletableFuture<Optional<Rendered>> own = new CompletableFuture<>();
    CompletableFuture<Optional<Rendered>> earlier = inFlight.putIfAbsent(key, own);
    if (earlier == null) {
      return render(request, post)
          .whenComplete((rendered, failure) -> {
            inFlight.remove(key);
            own.complete(
                Optional.ofNullable(rendered)
                    .filter(result -> isComplete(result, post) && isCommon(result, request)));
          });
    }
    return earlier.thenComposeAsync(
        shared -> {
          if (shared.isPresent() && isCommon(shared.get(), request)) {
            return CompletableFuture.completedStage(shared.get());
          }
          return shared.isEmpty() && round < ROUNDS_MAX
              ? share(request, post, round + 1)
              : render(request, post);
        },
        request.http().thread());
  }

  /** Reports every error in its result, because other streams wait for that. */
  private static CompletionStage<Rendered> render(AppRequest request, Post post) {
    return CompletableFuture.completedStage(List.of(post))
        .thenCompose(one -> request.read().namingAsync(Entities.names(one)))
        .thenApply(entities ->
            new Rendered(
                entities.statuses(List.of(post)).stream().findFirst().map(Object::toString),
                entities.users().values()));
  }

  /** A user who is missing may be hidden from this reader only. */
  private static boolean isComplete(Rendered rendered, Post post) {
    return rendered.users.size() == Entities.names(List.of(post)).distinct().count();
  }

  /** Returns whether this reader sees the users as any member does. */
  private boolean isCommon(Rendered rendered, AppRequest request) {
    for (User user : rendered.users) {
      if (user.getStanding() == Standing.WAITING
          || !user.getJoinReason().isEmpty()
          || mayBeBlocked.test(request.self(), user)) {
        return false;
      }
    }
    return true;
  }
}
