package parley.client.traffic;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import parley.client.v1.Post;
import parley.client.v1.TimelineListener;

/**
 * Checks the posts that one follower receives: each post as it comes, and at the end that none is
 * missing. Thread-safe.
 */
final class FollowerLog implements TimelineListener {

  private final String follower;
  private final String run;
  private final PostIndexes indexes;
  private final Anomalies anomalies;
  private final LongConsumer onDelivered;
  // By author: the number of the post that was received last.
  private final Map<String, Long> last = new HashMap<>();
  private long lastIndex;

  /**
   * @param onDelivered receives the planned time of each post
   */
  FollowerLog(
      String follower,
      Set<String> followees,
      String run,
      PostIndexes indexes,
      Anomalies anomalies,
      LongConsumer onDelivered) {
    this.follower = follower;
    this.run = run;
    this.indexes = indexes;
    this.anomalies = anomalies;
    this.onDelivered = onDelivered;
    followees.forEach(followee -> last.put(followee, 0L));
  }

  @Override
  public void onPost(Post post) {
    Optional<PostTag> mark = PostTag.parse(run, post.text());
    if (mark.isEmpty()) {
      return;
    }
    check(post, mark.get());
    onDelivered.accept(mark.get().plannedNanos());
  }

  private synchronized void check(Post post, PostTag postTag) {
    Long before = last.get(post.author());
    if (before == null) {
      anomalies.add("%s received a post by %s".formatted(follower, post.author()));
      return;
    }
    if (postTag.number() != before + 1) {
      anomalies.add(
          "%s received post %d by %s after post %d"
              .formatted(follower, postTag.number(), post.author(), before));
    }
    if (post.index() <= lastIndex) {
      anomalies.add(
          "%s received index %d after index %d".formatted(follower, post.index(), lastIndex));
    }
    if (!indexes.agree(post.author(), postTag.number(), post.index())) {
      anomalies.add(
          "%s received post %d by %s at index %d, and others at another one"
              .formatted(follower, postTag.number(), post.author(), post.index()));
    }
    last.put(post.author(), postTag.number());
    lastIndex = post.index();
  }

  /**
   * Checks that no post is missing. Call this at the end, with the number of committed posts of
   * each author.
   */
  synchronized void checkAllHaveCome(Map<String, Long> committed) {
    last.forEach((author, number) -> {
      long expected = committed.getOrDefault(author, 0L);
      if (number < expected) {
        anomalies.add(
            "%s received posts by %s up to %d, but not up to %d"
                .formatted(follower, author, number, expected));
      }
    });
  }
}
