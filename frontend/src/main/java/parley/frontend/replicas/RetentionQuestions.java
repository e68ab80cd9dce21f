package parley.frontend.replicas;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.RetentionPolicy;
import parley.proto.store.ExpiredReply;
import parley.proto.store.ExpiredRequest;
import parley.proto.store.IndexedEntry;
import parley.proto.store.RetentionReply;
import parley.proto.store.RetentionRequest;

/**
 * The queries of retention. They need {@link EntryCodec#RETENTION_FORMAT}, and apply no read rule:
 * show clients only rules and totals. Owned by the loop.
 */
public record RetentionQuestions(ReplicaReader replicas, long asOfIndex) {

  private static final int WEIGHT = 100;

  /**
   * The next deletions of a rule.
   *
   * @param throughIndex the last index that was examined; 0 for none
   * @param more whether another page follows
   * @param polls which polls were examined; all zero for the page of a rule, and from an older host
   */
  public record Deletions(List<Entry> entries, long throughIndex, boolean more, Polls polls) {}

  /**
   * A page of the list of all polls.
   *
   * @param firstOpenIndex 0 if all of them have ended
   */
  public record Polls(long firstOpenIndex, long throughIndex, boolean more) {}

  /** What a rule would delete among a page of the log, which ends as {@link Deletions} do. */
  public record Totals(
      long posts, long messages, long files, long pinned, long throughIndex, boolean more) {}

  /** Reads the community's rule, and that of a group unless it is {@link GroupRef#NONE}. */
  public void policyIn(GroupRef group, ReplicaCallback<RetentionPolicy> callback) {
    policy(RetentionRequest.newBuilder().setGroup(group.message()), callback);
  }

  /** Reads all rules. */
  public void policy(ReplicaCallback<RetentionPolicy> callback) {
    policy(RetentionRequest.newBuilder().setAllGroups(true), callback);
  }

  private void policy(RetentionRequest.Builder which, ReplicaCallback<RetentionPolicy> callback) {
    RetentionRequest request = which.setAppliedIndex(asOfIndex).build();
    replicas.<RetentionRequest, RetentionReply>ask(
        request,
        Reader.HOST,
        callback,
        1,
        (replica, call) -> replica.retention(request, call),
        reply -> false,
        reply -> callback.onAnswer().accept(decode(reply)));
  }

  private static RetentionPolicy decode(RetentionReply reply) {
    List<RetentionPolicy.Rule> rules = new ArrayList<>();
    RetentionPolicy.Clock clock = RetentionPolicy.Clock.NONE;
    for (IndexedEntry found : reply.getEntriesList()) {
      Entry entry = EntryCodec.entry(found.getEntry());
      if (entry.command() instanceof Command.SetRetention set) {
        rules.add(new RetentionPolicy.Rule(found.getIndex(), entry.group(), set));
      } else if (entry.command() instanceof Command.SetRetentionClock set) {
        clock = new RetentionPolicy.Clock(found.getIndex(), set);
      }
    }
    return new RetentionPolicy(rules, clock);
  }

  /**
   * Reads the page after a rule's last mark.
   *
   * @param rule as in {@link Command.MarkExpired}
   * @param pollsAfterIndex where the page of {@link Command.MarkExpired#UNPINNED} looks for ended
   *     polls
   */
  public void deletions(long rule, long pollsAfterIndex, ReplicaCallback<Deletions> callback) {
    expired(
        ExpiredRequest.newBuilder().setRule(rule).setPollsAfterIndex(pollsAfterIndex),
        callback,
        reply ->
            new Deletions(
                reply.getDeletionsList().stream().map(EntryCodec::entry).toList(),
                reply.getThroughIndex(),
                reply.getMore(),
                new Polls(
                    reply.getPolls().getFirstOpenIndex(),
                    reply.getPolls().getThroughIndex(),
                    reply.getPolls().getMore())));
  }

  /** Counts what is older than so many days, in the page after an index. */
  public void totals(GroupRef group, int days, long afterIndex, ReplicaCallback<Totals> callback) {
    expired(
        ExpiredRequest.newBuilder()
            .setPreview(
                ExpiredRequest.Preview.newBuilder()
                    .setGroup(group.message())
                    .setDays(days)
                    .setAfterIndex(afterIndex)
                    .setNowMs(replicas.nowMs())),
        callback,
        reply ->
            new Totals(
                reply.getPosts(),
                reply.getMessages(),
                reply.getFiles(),
                reply.getPinned(),
                reply.getThroughIndex(),
                reply.getMore()));
  }

  private <T> void expired(
      ExpiredRequest.Builder which, ReplicaCallback<T> callback, Function<ExpiredReply, T> decode) {
    ExpiredRequest request = which.setAppliedIndex(asOfIndex).build();
    replicas.<ExpiredRequest, ExpiredReply>ask(
        request,
        Reader.HOST,
        callback,
        WEIGHT,
        (replica, call) -> replica.expired(request, call),
        reply -> false,
        reply -> callback.onAnswer().accept(decode.apply(reply)));
  }
}
