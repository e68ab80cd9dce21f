package parley.timelineservice.query;

import com.google.common.collect.Iterables;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import parley.log.Command;
import parley.log.More;
import parley.log.Poll;
import parley.log.PostingKind;
import parley.proto.store.PollResults;
import parley.proto.store.Sheet;
import parley.proto.store.SheetAction.Closing;
import parley.proto.store.SheetAction.KindCase;
import parley.proto.store.SheetClaim;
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
              .ifPresent(poll ->
                  results.put(
                      found.index(),
                      poll.sheet().isPresent() ? countAnswers(found, poll) : count(found, poll)));
        }
      }
    }
    return results;
  }

  private PollResults count(TimelineReads.IndexedEntry found, Poll poll) {
    long post = found.index();
    int options = poll.options().size();
    long[] keys = new long[options + 1];
    Arrays.setAll(
        keys, i -> i < options ? PostingKind.optionVotes(post, i) : PostingKind.VOTES.key(post));
    int[] lengths = reads.lengths(keys, upToIndex);
    PollResults.Builder results = PollResults.newBuilder().setVoters(lengths[options]);
    Arrays.stream(lengths, 0, options).forEach(results::addTotals);
    if (results.getVoters() > 0 && visibility.callerId() != Users.UNKNOWN) {
      results.mergeFrom(own(found));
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
    Optional<Closing> closing = closing(post);
    SheetClaims claims =
        new SheetClaims(reads.community(), post, poll.sheet().orElseThrow(), closing);
    List<Integer> totals = closing.map(Closing::getTotalsList).orElse(sheet.totals());
    PollResults.Builder results =
        PollResults.newBuilder()
            .setCorrectable(true)
            .setOrganizes(rights.organizes())
            .setManagesAnswers(rights.managesAnswers())
            .setClosed(closing.isPresent())
            .setVoters(closing.map(Closing::getVoters).orElse(sheet.voters()));
    for (int i = 0; i < poll.options().size(); i++) {
      int total = i < totals.size() ? totals.get(i) : 0;
      results.addTotals(total - claims.waiting(i, total)).addWaiting(claims.waiting(i, total));
    }
    if (closing.isEmpty() && (rights.organizes() || visibility.isOwn(sheet.author()))) {
      results
          .setReminder(sheet.indexOf(KindCase.REMIND))
          .setRemindedMs(sheet.action(KindCase.REMIND).getRemind().getAskedMs());
    }
    if (user.isEmpty()) {
      return results.build();
    }
    if (closing.isPresent()) {
      findOwn(post)
          .ifPresent(it ->
              addOwn(
                  new Sheets.Held(it.index(), (Command.Answer) it.entry().command()),
                  claims,
                  results));
    } else {
      sheet.own().ifPresent(held -> addOwn(held, claims, results));
    }
    if (claims.sheet().hasSeries()) {
      results.addAllOwnAbsences(Absences.on(reads.community(), claims.sheet(), user));
    }
    return results.setOwnAnswerVersion(ownVersion(post, claims.sheet(), results)).build();
  }

  /**
   * Counts the beginning and the end of each of the caller's answers, and with a waiting list also
   * the end of each person's wait and the removal of her name. An end has no posting, but a list's
   * length includes erased answers, and all except the one in force have ended. That one may be too
   * new for the index, so only those before it are read.
   */
  private int ownVersion(long post, Sheet sheet, PollResults.Builder results) {
    long inForce = results.getOwnAnswer();
    long[] key = {PostingKind.MY_VOTES.mine(visibility.callerId(), post)};
    int ended = reads.lengths(key, inForce == 0 ? upToIndex : inForce - 1)[0];
    int perAnswer =
        sheet.getSeveralPeople()
            ? 2 + 2 * Command.Answer.PEOPLE_MAX
            : sheet.getWaitingList() ? 3 : 2;
    List<SheetClaim> claims = results.getOwnClaimsList();
    int toCome =
        people(claims, SheetClaim::getWaits) + people(claims, it -> !it.getName().isEmpty());
    return perAnswer * ended + (inForce == 0 ? 0 : perAnswer - 1 - toCome);
  }

  private static int people(List<SheetClaim> claims, Predicate<SheetClaim> which) {
    return (int) claims.stream().filter(which).map(SheetClaim::getPerson).distinct().count();
  }

  /** Finds the step that has made a sheet final. */
  Optional<Closing> closing(long post) {
    List<Long> steps =
        new IndexRange(post, reads.appliedIndex(), true)
            .list(reads, PostingKind.SHEET_TOTALS.key(post), 1);
    return steps.stream()
        .map(index -> ((Command.Step) reads.withoutTexts(index).command()).action().getClose())
        .findFirst();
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

  /** Returns only the fields about the caller's vote or answer on a post with a poll. */
  PollResults own(TimelineReads.IndexedEntry post) {
    Optional<Sheet> sheet = Poll.in(post.entry().command()).flatMap(Poll::sheet);
    PollResults.Builder results = PollResults.newBuilder();
    for (TimelineReads.IndexedEntry found : findOwn(post.index()).stream().toList()) {
      if (found.entry().command() instanceof Command.Answer answer) {
        var claims =
            new SheetClaims(
                reads.community(), post.index(), sheet.orElseThrow(), closing(post.index()));
        addOwn(new Sheets.Held(found.index(), answer), claims, results);
      } else {
        results.addAllOwnChoices(((Command.Vote) found.entry().command()).choices());
      }
    }
    return results.build();
  }

  private static void addOwn(Sheets.Held held, SheetClaims claims, PollResults.Builder results) {
    results
        .setOwnAnswer(held.index())
        .setOwnAnswerBy(held.answer().by())
        .setOwnRevision(held.answer().revision())
        .addAllOwnClaims(claims.of(held))
        .addAllOwnChoices(SheetClaims.heldOptions(results.getOwnClaimsList()));
  }

  /** Finds the caller's vote or answer in the log. */
  private Optional<TimelineReads.IndexedEntry> findOwn(long post) {
    long key = PostingKind.MY_VOTES.mine(visibility.callerId(), post);
    List<Long> candidates = new IndexRange(post, upToIndex, false).list(reads, key, CANDIDATES_MAX);
    return reads.commands(new TreeSet<>(candidates)).stream()
        .filter(found ->
            found.entry().command() instanceof Command.OfPost vote
                && vote.index() == post
                && reads.community().users().id(vote.user()) == visibility.callerId())
        .findFirst();
  }
}
