package parley.frontend.delivery;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Finds the posts that users boost, because a boost has only the post's index. It takes a post from
 * the recent events, or else fetches it once for all readers. Owned by the loop.
 */
final class BoostedPosts {
  private static final int FETCHED_AT_ONCE = 64;

  /** The limit for prepared posts while no replica answers. */
  private static final int PREPARED_MAX = 4_096;

  private static final int FETCHED_BYTES = 8 << 20;
  private static final int OVERHEAD_BYTES = 256;

  private final RecentEvents recent;
  private final Consumer<Subscription> onHere;

  /** Fetched posts, with the last used at the end. An empty value is a removed post. */
  private final Map<Long, Optional<TimelineEvent.Posted>> fetched =
      new LinkedHashMap<>(16, 0.75f, true);

  /** The posts to fetch, each with the subscriptions that wait for it. */
  private final Map<Long, Set<Subscription>> missing = new LinkedHashMap<>();

  /** The posts of the question under way, each with its newest edit since the question. */
  private final Map<Long, UnaryOperator<TimelineEvent.Posted>> asked = new LinkedHashMap<>();

  private PostSource source = (indexes, then) -> {};
  private long fetchedBytes;

  /**
   * @param onHere takes each subscription whose post has arrived
   */
  BoostedPosts(RecentEvents recent, Consumer<Subscription> onHere) {
    this.recent = recent;
    this.onHere = onHere;
  }

  void fetchFrom(PostSource olderPosts) {
    source = olderPosts;
  }

  /** Fetches the post if necessary, before a subscription has to wait for it. */
  void prepare(long post) {
    if (missing.size() < PREPARED_MAX && !isHere(post)) {
      missing.putIfAbsent(post, new LinkedHashSet<>());
      fetch();
    }
  }

  /**
   * Returns whether the post is here, or known to be removed. If not, the subscription waits for
   * it.
   */
  boolean isHere(long post, Subscription waiting) {
    if (isHere(post)) {
      return true;
    }
    missing.computeIfAbsent(post, p -> new LinkedHashSet<>()).add(waiting);
    fetch();
    return false;
  }

  private boolean isHere(long post) {
    return post >= recent.firstIndex() || fetched.containsKey(post);
  }

  /** Returns a post that is here; empty if it is removed, or in a group. */
  Optional<TimelineEvent.Posted> get(long post) {
    if (post < recent.firstIndex()) {
      return fetched.get(post);
    }
    return recent.event(post) instanceof TimelineEvent.Posted posted && posted.isPublic()
        ? Optional.of(posted)
        : Optional.empty();
  }

  /**
   * Gives a post its new text, also in an answer that is on its way. If that answer were dropped
   * instead, an author who never stops editing could hold up subscriptions.
   */
  void correct(long post, UnaryOperator<TimelineEvent.Posted> correction) {
    asked.replace(post, correction);
    if (fetched.containsKey(post)) {
      Optional<TimelineEvent.Posted> before = fetched.remove(post);
      fetchedBytes -= size(before);
      keep(post, before.map(correction));
    }
  }

  private void fetch() {
    if (!asked.isEmpty() || missing.isEmpty()) {
      return;
    }
    List<Long> wanted = missing.keySet().stream().limit(FETCHED_AT_ONCE).toList();
    wanted.forEach(post -> asked.put(post, UnaryOperator.identity()));
    source.read(
        wanted,
        found -> {
          found.forEach(this::add);
          asked.clear();
          fetch();
        });
  }

  private void add(long index, Optional<TimelineEvent.Posted> post) {
    keep(index, post.map(asked.get(index)));
    missing.remove(index).forEach(onHere);
  }

  private void keep(long index, Optional<TimelineEvent.Posted> post) {
    fetched.put(index, post);
    fetchedBytes += size(post);
    Iterator<Optional<TimelineEvent.Posted>> eldest = fetched.values().iterator();
    while (fetchedBytes > FETCHED_BYTES) {
      fetchedBytes -= size(eldest.next());
      eldest.remove();
    }
  }

  private static int size(Optional<TimelineEvent.Posted> post) {
    return OVERHEAD_BYTES + post.map(TimelineEvent.Posted::bytes).orElse(0);
  }
}
