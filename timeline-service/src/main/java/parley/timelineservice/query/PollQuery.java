package parley.timelineservice.query;

import com.google.common.collect.Iterables;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import parley.log.Command;
import parley.log.More;
import parley.log.Poll;
import parley.log.PostingKind;
import parley.proto.store.PollResults;
import parley.timelineservice.state.SocialGraph;
import parley.timelineservice.state.TimelineReads;
import parley.timelineservice.state.Visibility;

/**
 * Counts the votes in polls, and finds the caller's own. For one thread and one request.
 *
 * @param upToIndex later votes do not count, so all numbers of one answer agree
 */
record PollQuery(TimelineReads reads, Visibility visibility, long upToIndex) {
  /** Pairs of user and poll may share a key, so the caller's vote need not be alone in its list. */
  private static final int CANDIDATES_MAX = 8;

  /**
   * Returns the results by post, for those of these posts that have a poll and that the caller may
   * read.
   */
  Map<Long, PollResults> results(List<Long> posts) {
    Map<Long, PollResults> results = new TreeMap<>();
    for (List<Long> some : Iterables.partition(posts, LookupQuery.READ_AT_ONCE)) {
      for (TimelineReads.IndexedEntry found : reads.commands(new TreeSet<>(some))) {
        if (found.entry().command() instanceof Command.Post post
            && visibility.mayRead(found.index(), found.entry())) {
          More.decode(post.more())
              .poll()
              .ifPresent(poll -> results.put(found.index(), count(found.index(), poll)));
        }
      }
    }
    return results;
  }

  private PollResults count(long post, Poll poll) {
    int options = poll.options().size();
    long[] keys = new long[options + 1];
    Arrays.setAll(
        keys, i -> i < options ? PostingKind.optionVotes(post, i) : PostingKind.VOTES.key(post));
    int[] lengths = reads.lengths(keys, upToIndex);
    PollResults.Builder results = PollResults.newBuilder().setVoters(lengths[options]);
    Arrays.stream(lengths, 0, options).forEach(results::addTotals);
    if (results.getVoters() > 0 && visibility.callerId() != SocialGraph.UNKNOWN) {
      results.addAllOwnChoices(ownChoices(post));
    }
    return results.build();
  }

  /** Returns the next voters by the indexes of their votes. A deleted user has an empty name. */
  Map<Long, String> voters(long post, long afterIndex, int limit) {
    TreeMap<Long, String> voters = new TreeMap<>();
    new IndexRange(afterIndex, upToIndex, true)
        .list(reads, PostingKind.VOTES.key(post), limit)
        .forEach(vote -> voters.put(vote, ""));
    reads
        .commands(new TreeSet<>(voters.keySet()))
        .forEach(vote -> voters.put(vote.index(), vote.entry().command().user()));
    return voters;
  }

  List<Integer> ownChoices(long post) {
    long key = PostingKind.MY_VOTES.mine(visibility.callerId(), post);
    List<Long> candidates = new IndexRange(post, upToIndex, false).list(reads, key, CANDIDATES_MAX);
    for (TimelineReads.IndexedEntry found : reads.commands(new TreeSet<>(candidates))) {
      if (found.entry().command() instanceof Command.Vote vote
          && vote.index() == post
          && reads.graph().id(vote.name()) == visibility.callerId()) {
        return vote.choices();
      }
    }
    return List.of();
  }
}
