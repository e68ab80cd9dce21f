package parley.timelineservice.query;

import java.util.List;
import parley.concurrent.Cancellation;
import parley.log.PostingKind;
import parley.proto.store.ReachReply;
import parley.proto.store.ReachRequest;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * Finds how a post has reached users who do not follow its author. No client sees the answer, so it
 * applies no read rule. Any reader thread may call it.
 */
public final class ReachQuery {
  static final int BOOSTS_MAX = 100;

  private final int host;
  private final TimelineReads reads;

  public ReachQuery(int host, TimelineReads reads) {
    this.host = host;
    this.reads = reads;
  }

  /**
   * Answers also for a deleted post. Throws a {@link QueryException} if an index is not applied.
   */
  public ReachReply answer(ReachRequest request) {
    long post = request.getPost();
    long upTo = request.getAppliedIndex();
    if (post < 1 || post > upTo) {
      throw QueryException.invalid("post is %d; it must be from 1 to %d".formatted(post, upTo));
    }
    if (upTo > reads.appliedIndex()) {
      throw QueryException.notApplied(host, upTo, reads.appliedIndex());
    }
    long[] key = {PostingKind.BOOSTS.key(post)};
    List<Long> boosts =
        reads.lists(new TimelineReads.Lists(key, post, upTo, BOOSTS_MAX + 1, false)).get(0);
    ReachReply.Builder reply = ReachReply.newBuilder();
    if (boosts.size() > BOOSTS_MAX || reads.withoutTexts(post).isAnnouncement()) {
      return reply.setEverybody(true).build();
    }
    for (long boost : boosts) {
      Cancellation.check();
      reply.addBoosters(
          reads.community().users().idAt(reads.withoutTexts(boost).command().user(), boost));
    }
    return reply.build();
  }
}
