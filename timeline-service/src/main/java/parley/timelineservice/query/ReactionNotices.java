package parley.timelineservice.query;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import parley.concurrent.Cancellation;
import parley.log.PostingKind;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * One list of the likes or boosts that a user has received. It skips the reactions to a post
 * without reading them.
 *
 * <p>The list is the union of the posts' own lists, without the user's reactions, and none of these
 * lists ever loses an index. So their lengths tell how many reactions to <em>other</em> posts
 * precede an index, and a binary search finds the next one.
 */
record ReactionNotices(TimelineReads reads, int user, long key) {
  private static final int BATCH = 128;
  private static final int BATCHES_MAX = 256;

  long begunKey(long post) {
    return (isLikes() ? PostingKind.LIKES : PostingKind.BOOSTS).key(post);
  }

  long endedKey(long post) {
    return (isLikes() ? PostingKind.LIKES_ENDED : PostingKind.BOOSTS_ENDED).key(post);
  }

  long ownKey(long post) {
    return (isLikes() ? PostingKind.MY_LIKES : PostingKind.MY_BOOSTS).mine(user, post);
  }

  private boolean isLikes() {
    return PostingKind.LIKE_NOTICES.has(key);
  }

  /**
   * Returns the first indexes of a range. After {@link #BATCHES_MAX} batches it skips no more.
   *
   * @param postToSkip returns the post of the reaction at an index, if its further reactions are
   *     unwanted
   */
  List<Long> list(IndexRange range, int limit, LongFunction<Optional<Long>> postToSkip) {
    List<Long> listed = new ArrayList<>();
    Set<Long> skipped = new HashSet<>();
    // Only posts that have filled a batch are worth counting in each step of a search.
    Set<Long> popular = new HashSet<>();
    IndexRange rest = range;
    for (int i = 0; i < BATCHES_MAX && listed.size() < limit; i++) {
      Cancellation.check();
      List<Long> batch = rest.list(reads, key, BATCH);
      if (batch.isEmpty()) {
        return listed;
      }
      IndexRange covered = rest.through(Iterables.getLast(batch));
      rest = rest.after(covered.last());
      Map<Long, Long> postByReaction = new HashMap<>();
      skipped.forEach(post -> addReactions(post, covered, postByReaction));
      if (batch.size() == BATCH && postByReaction.keySet().containsAll(batch)) {
        popular.addAll(postByReaction.values());
        rest = skip(popular, rest);
      }
      for (long index : batch) {
        if (listed.size() < limit && !postByReaction.containsKey(index)) {
          listed.add(index);
          postToSkip
              .apply(index)
              .filter(skipped::add)
              .ifPresent(post -> addReactions(post, covered, postByReaction));
        }
      }
    }
    listed.addAll(rest.list(reads, key, limit - listed.size()));
    return listed;
  }

  private void addReactions(long post, IndexRange batch, Map<Long, Long> postByReaction) {
    // The post's list may also have the user's own reaction.
    batch.list(reads, begunKey(post), BATCH + 1).forEach(index -> postByReaction.put(index, post));
  }

  /** Returns a range from its first reaction to any other post on. */
  private IndexRange skip(Set<Long> posts, IndexRange range) {
    long[] keys =
        LongStream.concat(
                LongStream.of(key),
                posts.stream().flatMapToLong(post -> LongStream.of(begunKey(post), ownKey(post))))
            .toArray();
    long near = range.ascending() ? range.low() : range.high();
    long far = range.ascending() ? range.high() : range.low();
    int others = countOthers(keys, near);
    if (countOthers(keys, far) == others) {
      return range.after(range.last());
    }
    while (Math.abs(far - near) > 1) {
      long middle = (near + far) / 2;
      if (countOthers(keys, middle) == others) {
        near = middle;
      } else {
        far = middle;
      }
    }
    return range.ascending() ? range.within(near, range.high()) : range.within(range.low(), near);
  }

  private int countOthers(long[] keys, long upToIndex) {
    int[] lengths = reads.lengths(keys, upToIndex);
    int others = lengths[0];
    for (int i = 1; i < lengths.length; i += 2) {
      others -= lengths[i] - lengths[i + 1];
    }
    return others;
  }
}
