package parley.frontend.v1.posts;

import java.util.ArrayDeque;
import java.util.Map;
import parley.frontend.replicas.LoggedPost;
import parley.proto.v1.StreamPostsResponse;
import parley.proto.v1.StreamPostsResponse.Acknowledgement;

/**
 * Keeps the acknowledgements of one stream in the order of its posts. Example ({@code
 * AcknowledgementsTest}):
 *
 * <ol>
 *   <li>A client sends posts 5 and 6 again, and then post 7. The first two were committed before,
 *       so the outcome does not name their indexes. Post 7 gets index 900.
 *   <li>The acknowledgement of post 7 waits. One search finds post 5 at index 880, and post 6 at
 *       881.
 *   <li>The client gets all three acknowledgements, in order.
 * </ol>
 *
 * <p>Owned by the loop. It cannot have more entries than the stream may have posts under way.
 */
final class Acknowledgements {
  private static final long UNKNOWN_INDEX = -1;

  private record Waiting(long sequence, long index) {}

  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

  /**
   * The found posts by sequence. A sequence up to {@link #foundUpTo} that is missing here cannot be
   * found.
   */
  private Map<Long, LoggedPost> found = Map.of();

  private long foundUpTo;

  private boolean searching;

  /** Adds a post that has just taken effect. */
  void addPlaced(long sequence, long index) {
    waiting.add(new Waiting(sequence, index));
  }

  /** Adds a post that was committed before. */
  void addEarlier(long sequence) {
    waiting.add(new Waiting(sequence, UNKNOWN_INDEX));
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Returns whether the next acknowledgement waits for {@link #onFound}. */
  boolean mustFind() {
    return !waiting.isEmpty() && !isReady(waiting.peek());
  }

  /** Returns whether the caller must start a search, whose result goes to {@link #onFound}. */
  boolean maybeSearch() {
    boolean begins = !searching && mustFind();
    searching |= begins;
    return begins;
  }

  /** Returns the highest sequence to search for, among the posts at the front. */
  long mustFindUpTo() {
    return waiting.stream()
        .takeWhile(next -> next.index == UNKNOWN_INDEX)
        .mapToLong(Waiting::sequence)
        .max()
        .orElse(0);
  }

  /** Returns an index behind all posts that the search must find. */
  long mustFindBefore() {
    // A writer's posts take effect in order, so the first known index is behind them.
    return waiting.stream()
        .filter(next -> next.index != UNKNOWN_INDEX)
        .mapToLong(Waiting::index)
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  /**
   * Takes the writer's posts by sequence.
   *
   * @param upTo {@link #mustFindUpTo} when the search began; posts that are still missing are too
   *     old to be found
   */
  void onFound(Map<Long, LoggedPost> posts, long upTo) {
    searching = false;
    found = posts;
    // The writer's posts are in order. So a search that found one has seen all earlier ones that it
    // could see.
    foundUpTo = Math.max(upTo, posts.keySet().stream().mapToLong(n -> n).max().orElse(0));
  }

  /** Removes and returns the acknowledgements that can be sent now. */
  StreamPostsResponse poll() {
    StreamPostsResponse.Builder response = StreamPostsResponse.newBuilder();
    while (!waiting.isEmpty() && isReady(waiting.peek())) {
      Waiting next = waiting.poll();
      response.addAcknowledgements(
          Acknowledgement.newBuilder().setSequence(next.sequence).setIndex(index(next)));
    }
    return response.build();
  }

  private boolean isReady(Waiting next) {
    return next.index != UNKNOWN_INDEX || next.sequence <= foundUpTo;
  }

  private long index(Waiting next) {
    if (next.index != UNKNOWN_INDEX) {
      return next.index;
    }
    LoggedPost post = found.get(next.sequence);
    return post == null ? 0 : post.index();
  }
}
