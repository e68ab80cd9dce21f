package parley.frontend.mastodon;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import parley.proto.v1.User;

/**
 * A page of a list that {@code parley.v1} reads only forward. Apps also go back.
 *
 * @param users the users whom the items name; empty if they must still be read
 * @param next the token of the next page; empty on the last one
 */
record ForwardPage<T>(List<T> items, List<User> users, String next) {
  ForwardPage(List<T> items, String next) {
    this(items, List.of(), next);
  }

  /** The largest page of {@code parley.v1}. */
  static final int WIDEST = 1_000;

  /** Reads the list from a token on; an empty token stands for its beginning. */
  interface Source<T> {
    CompletionStage<ForwardPage<T>> read(int size, String token);

    /** Returns a source for one request, whose list ends after this many pages. */
    default Source<T> limitedTo(int pages) {
      AtomicInteger left = new AtomicInteger(pages);
      return (size, token) ->
          read(size, token)
              .thenApply(
                  page ->
                      left.decrementAndGet() > 0
                          ? page
                          : new ForwardPage<>(page.items, page.users, ""));
    }
  }

  /**
   * Reads the page that an app wants.
   *
   * @param id returns the id of an item, which the app's links may contain
   */
  static <T> CompletionStage<ForwardPage<T>> read(
      PageLinks pageLinks, ToLongFunction<T> id, Source<T> source) {
    if (pageLinks.isBelowAll()) {
      return CompletableFuture.completedStage(new ForwardPage<>(List.of(), ""));
    }
    return pageLinks.first() > 0
        ? before(pageLinks, id, source, "", List.of())
        : find(source, pageLinks.limit(), pageLinks.token());
  }

  /** Reads on until it finds an item, because apps take an empty page for the last one. */
  static <T> CompletionStage<ForwardPage<T>> find(Source<T> source, int size, String token) {
    return source
        .read(size, token)
        .thenCompose(
            found ->
                found.items.isEmpty() && !found.next.isEmpty()
                    ? find(source, size, found.next)
                    : CompletableFuture.completedStage(found));
  }

  /** Reads the first items of a list, so many if there are enough. */
  static <T> CompletionStage<List<T>> first(Source<T> source, int count) {
    return first(source, count, "", List.of());
  }

  private static <T> CompletionStage<List<T>> first(
      Source<T> source, int count, String token, List<T> before) {
    return source
        .read(Math.min(WIDEST, count - before.size()), token)
        .thenCompose(
            found -> {
              List<T> all = Stream.concat(before.stream(), found.items.stream()).toList();
              return all.size() >= count || found.next.isEmpty()
                  ? CompletableFuture.completedStage(all)
                  : first(source, count, found.next, all);
            });
  }

  /**
   * Reads the page before an item. Starts at the beginning of the list.
   *
   * @param last the items closest to that one, among those read so far
   */
  private static <T> CompletionStage<ForwardPage<T>> before(
      PageLinks pageLinks, ToLongFunction<T> id, Source<T> source, String token, List<T> last) {
    return source
        .read(WIDEST, token)
        .thenCompose(
            found -> {
              List<T> earlier =
                  Stream.concat(
                          last.stream(),
                          found.items.stream()
                              .takeWhile(item -> id.applyAsLong(item) != pageLinks.first()))
                      .toList();
              List<T> nearest =
                  earlier.subList(Math.max(0, earlier.size() - pageLinks.limit()), earlier.size());
              boolean isThere = earlier.size() < last.size() + found.items.size();
              return isThere || found.next.isEmpty()
                  ? CompletableFuture.completedStage(
                      new ForwardPage<>(isThere ? nearest : List.of(), ""))
                  : before(pageLinks, id, source, found.next, nearest);
            });
  }
}
