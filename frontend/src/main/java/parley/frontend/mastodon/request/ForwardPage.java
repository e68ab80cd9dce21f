package parley.frontend.mastodon.request;

import com.google.common.collect.EvictingQueue;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import parley.frontend.error.AppErrors;
import parley.proto.v1.User;

/**
 * A page of a list that {@code parley.v1} reads only forward. Apps also go back.
 *
 * @param next the token of the next page; empty on the last one
 * @param users those of the items' users who came with them
 */
public record ForwardPage<T>(List<T> items, String next, List<User> users) {

  /** The largest page of {@code parley.v1}. */
  public static final int WIDEST = 1_000;

  /** Going back reads the list from its beginning, but no further than this. */
  private static final int BACK_MAX = 10_000;

  public ForwardPage(List<T> items, String next) {
    this(items, next, List.of());
  }

  /** Reads the list from a token on; an empty token stands for its beginning. */
  public interface Source<T> {
    ForwardPage<T> read(int size, String token);

    /** Returns the same list with further items before and after it. */
    default Source<T> between(List<T> first, List<T> last) {
      return (size, token) -> {
        ForwardPage<T> page = read(size, token);
        List<T> items = new ArrayList<>(token.isEmpty() ? first : List.of());
        items.addAll(page.items);
        items.addAll(page.next.isEmpty() ? last : List.of());
        return new ForwardPage<>(items, page.next);
      };
    }

    default Source<T> filter(Predicate<T> isWanted) {
      return (size, token) -> {
        ForwardPage<T> page = read(size, token);
        return new ForwardPage<>(page.items.stream().filter(isWanted).toList(), page.next);
      };
    }
  }

  /**
   * Returns the list behind a method that has {@code page_size} and {@code page_token}. Reading it
   * blocks.
   */
  public static <Q extends Message, R extends Message, T> Source<T> source(
      AppRequest request, MethodDescriptor<Q, R> method, Q question, Function<R, List<T>> items) {
    return source(request, method, question, items, found -> List.of());
  }

  /** Does the same for a list whose pages bring their users. */
  public static <Q extends Message, R extends Message, T> Source<T> source(
      AppRequest request,
      MethodDescriptor<Q, R> method,
      Q question,
      Function<R, List<T>> items,
      Function<R, List<User>> users) {
    return (size, token) -> {
      R found = request.call(method, forPage(question, size, token));
      return new ForwardPage<>(items.apply(found), nextToken(found), users.apply(found));
    };
  }

  /** Sets the size and the token of a page. A token replaces the range, which it contains. */
  public @SuppressWarnings("unchecked") // A message builds its own type.
  static <Q extends Message> Q forPage(Q question, int size, String token) {
    Descriptor type = question.getDescriptorForType();
    Message.Builder page = question.toBuilder().setField(type.findFieldByName("page_size"), size);
    if (!token.isEmpty()) {
      page.setField(type.findFieldByName("page_token"), token);
      Optional.ofNullable(type.findFieldByName("range")).ifPresent(page::clearField);
    }
    return (Q) page.build();
  }

  public static String nextToken(Message page) {
    return (String) page.getField(page.getDescriptorForType().findFieldByName("next_page_token"));
  }

  /**
   * Reads the page that an app wants.
   *
   * @param id returns the id of an item, which the app's links may contain
   */
  public static <T> ForwardPage<T> read(
      PageLinks pageLinks, ToLongFunction<T> id, Source<T> source) {
    if (pageLinks.isBelowAll()) {
      return new ForwardPage<>(List.of(), "");
    }
    return pageLinks.first() > 0
        ? new ForwardPage<>(before(pageLinks, id, source), "")
        : find(source, pageLinks.limit(), pageLinks.token());
  }

  /** Reads on until it finds an item, because apps take an empty page for the last one. */
  public static <T> ForwardPage<T> find(Source<T> source, int size, String token) {
    ForwardPage<T> page = source.read(size, token);
    while (page.items.isEmpty() && !page.next.isEmpty()) {
      page = source.read(size, page.next);
    }
    return page;
  }

  /** Reads the first items of a list, so many if there are enough. */
  public static <T> List<T> first(Source<T> source, int count) {
    List<T> items = new ArrayList<>();
    String token = "";
    do {
      ForwardPage<T> page = source.read(Math.min(WIDEST, count - items.size()), token);
      items.addAll(page.items);
      token = page.next;
    } while (items.size() < count && !token.isEmpty());
    return items;
  }

  /**
   * Scans the list for the item that the app names, and returns the page before it; empty if it is
   * missing.
   */
  private static <T> List<T> before(PageLinks pageLinks, ToLongFunction<T> id, Source<T> source) {
    long end = pageLinks.first();
    Queue<T> nearest = EvictingQueue.create(pageLinks.limit());
    String token = "";
    int read = 0;
    do {
      if (read >= BACK_MAX) {
        throw AppErrors.impossible(
            "the id %d is not among the first %d of this list: follow the next links from its beginning"
                .formatted(end, BACK_MAX));
      }
      int size = Math.min(WIDEST, read + pageLinks.limit());
      read += size;
      ForwardPage<T> page = source.read(size, token);
      for (T item : page.items) {
        if (id.applyAsLong(item) == end) {
          return List.copyOf(nearest);
        }
        nearest.add(item);
      }
      token = page.next;
    } while (!token.isEmpty());
    return List.of();
  }
}
