package parley.timelineservice.query;

import com.google.common.collect.Iterables;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.More;
import parley.log.Poll;
import parley.log.PostingKind;
import parley.log.SheetCommands.SheetStep;
import parley.log.SheetCommands.SheetStep.Kind;
import parley.proto.store.PollResults;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.Visibility;
import parley.timelineservice.state.sheets.Sheets;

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
              .ifPresent(
                  poll ->
                      results.put(
                          found.index(),
                          poll.sheet().isPresent()
                              ? countAnswers(found, poll)
                              : count(found.index(), poll)));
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
    if (results.getVoters() > 0 && visibility.callerId() != Users.UNKNOWN) {
      results.mergeFrom(own(post));
    }
    return results.build();
  }

  /**
   * Reads the memory first. If a release has begun to empty it, the posting index then has the
   * closing step, which is from an earlier slot.
   */
  private PollResults countAnswers(TimelineReads.IndexedEntry found, Poll poll) {
    long post = found.index();
    SheetRights rights = SheetRights.of(reads, visibility, found.entry());
    int caller = visibility.callerId();
    String user = caller == Users.UNKNOWN ? "" : reads.community().users().name(caller);
    Sheets.Snapshot sheet = reads.community().sheets().at(post, user);
    Optional<SheetStep> closing = closing(post);
    List<Integer> totals = closing.map(SheetStep::totals).orElse(sheet.totals());
    PollResults.Builder results =
        PollResults.newBuilder()
            .setCorrectable(reads.format() >= EntryCodec.ORGANIZER_FORMAT)
            .setOrganizes(rights.organizes())
            .setManagesAnswers(rights.managesAnswers())
            .setClosed(closing.isPresent())
            .setVoters(closing.map(SheetStep::voters).orElse(sheet.voters()));
    for (int i = 0; i < poll.options().size(); i++) {
      results.addTotals(i < totals.size() ? totals.get(i) : 0);
    }
    if (closing.isPresent()) {
      return user.isEmpty() ? results.build() : withOwnVersion(post, results.mergeFrom(own(post)));
    }
    sheet
        .own()
        .ifPresent(
            own ->
                results
                    .setOwnAnswer(own.index())
                    .setOwnRevision(own.answer().revision())
                    .addAllOwnChoices(own.answer().choices()));
    if (rights.organizes() || visibility.isOwn(sheet.author())) {
      results
          .setReminder(sheet.indexOf(Kind.REMIND))
          .setRemindedMs(sheet.last(Kind.REMIND).map(SheetStep::round).orElse(0L));
    }
    return user.isEmpty() ? results.build() : withOwnVersion(post, results);
  }

  /**
   * Counts the beginning and the end of each of the caller's answers. An end has no posting, but a
   * list's length includes erased answers, and all except the one in force have ended. That one may
   * be too new for the index, so only those before it are read.
   */
  private PollResults withOwnVersion(long post, PollResults.Builder results) {
    long inForce = results.getOwnAnswer();
    long[] key = {PostingKind.MY_VOTES.mine(visibility.callerId(), post)};
    int ended = reads.lengths(key, inForce == 0 ? upToIndex : inForce - 1)[0];
    return results.setOwnAnswerVersion(2 * ended + (inForce == 0 ? 0 : 1)).build();
  }

  /** Finds the step that has made a sheet final. */
  Optional<SheetStep> closing(long post) {
    List<Long> steps =
        new IndexRange(post, reads.appliedIndex(), true)
            .list(reads, PostingKind.SHEET_TOTALS.key(post), 1);
    return steps.stream().map(index -> (SheetStep) reads.withoutTexts(index).command()).findFirst();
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

  /** Returns only the fields about the caller's vote or answer. */
  PollResults own(long post) {
    long key = PostingKind.MY_VOTES.mine(visibility.callerId(), post);
    List<Long> candidates = new IndexRange(post, upToIndex, false).list(reads, key, CANDIDATES_MAX);
    for (TimelineReads.IndexedEntry found : reads.commands(new TreeSet<>(candidates))) {
      Command command = found.entry().command();
      boolean isOwn = reads.community().users().id(command.user()) == visibility.callerId();
      if (isOwn && command instanceof Command.Vote vote && vote.index() == post) {
        return PollResults.newBuilder().addAllOwnChoices(vote.choices()).build();
      } else if (isOwn && command instanceof Command.Answer answer && answer.index() == post) {
        return PollResults.newBuilder()
            .addAllOwnChoices(answer.choices())
            .setOwnAnswer(found.index())
            .setOwnRevision(answer.revision())
            .build();
      }
    }
    return PollResults.getDefaultInstance();
  }
}
