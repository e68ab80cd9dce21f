package parley.client.cli.shared;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import parley.client.v1.Conversations;
import parley.client.v1.Conversations.PostThread;
import parley.client.v1.Page;
import parley.client.v1.PageRequest;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.PostDetails;

/** Reads whole lists from the cluster, page by page. */
public final class Pages {

  /** The largest page of the cluster. */
  public static final int SIZE = 1_000;

  private Pages() {}

  /** Returns the first items of a list. */
  public static <T> List<T> first(int count, Function<PageRequest, CompletableFuture<Page<T>>> list)
      throws InterruptedException, ParleyException {
    List<T> items = new ArrayList<>();
    Optional<String> next = Optional.of("");
    while (items.size() < count && next.isPresent()) {
      PageRequest request = PageRequest.first(Math.min(count - items.size(), SIZE));
      Page<T> page = ParleyClient.await(list.apply(request.from(next.get())));
      items.addAll(page.items());
      next = page.next();
    }
    return items;
  }

  /** Returns all items of a list that is known to be short. */
  public static <T> List<T> all(Function<PageRequest, CompletableFuture<Page<T>>> list)
      throws InterruptedException, ParleyException {
    return first(Integer.MAX_VALUE, list);
  }

  /**
   * Reads a whole thread.
   *
   * @param above receives the posts that lead to the post, oldest first
   * @param below receives the replies in reading order
   */
  public static void thread(
      Conversations conversations,
      long index,
      Consumer<PostDetails> above,
      Consumer<PostDetails> post,
      Consumer<PostDetails> below)
      throws InterruptedException, ParleyException {
    Optional<String> next = Optional.of("");
    while (next.isPresent()) {
      PostThread page = ParleyClient.await(conversations.thread(index, next.get()));
      page.ancestors().forEach(above);
      page.post().ifPresent(post);
      page.replies().forEach(below);
      next = page.next();
    }
  }

  /** Reads until the list ends, or the reader returns false. */
  public static <T> void forEach(
      Function<PageRequest, CompletableFuture<Page<T>>> list, Predicate<T> reader)
      throws InterruptedException, ParleyException {
    PageRequest request = PageRequest.first(SIZE);
    Optional<String> next;
    boolean goesOn;
    do {
      Page<T> page = ParleyClient.await(list.apply(request));
      goesOn = page.items().stream().allMatch(reader);
      next = page.next();
      request = request.from(next.orElse(""));
    } while (goesOn && next.isPresent());
  }
}
