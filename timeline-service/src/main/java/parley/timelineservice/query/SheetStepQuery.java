package parley.timelineservice.query;

import com.google.common.primitives.Longs;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.Poll;
import parley.log.SheetCommands.SheetWork;
import parley.proto.store.LookupRequest;
import parley.proto.store.Sheet;
import parley.proto.store.SheetAction;
import parley.proto.store.SheetAction.KindCase;
import parley.proto.store.SheetReply;
import parley.proto.store.SheetRequest;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.Visibility;
import parley.timelineservice.state.sheets.Sheets;

/**
 * Finds a host's next step for a sign-up sheet, by comparing its post with the steps in force. So
 * any primary continues where another has stopped. For one thread and one request.
 */
final class SheetStepQuery {
  /** No event reports a deleted author or a repaired post. */
  private static final long RECHECK_MS = Duration.ofDays(1).toMillis();

  private final LookupRequest request;
  private final TimelineReads reads;
  private final Sheets sheets;
  private final PollQuery polls;
  private final long post;
  private final int limit;
  private final Sheets.Snapshot sheet;
  private final SheetNotices notices;

  SheetStepQuery(LookupRequest request, TimelineReads reads, Visibility visibility) {
    polls = new PollQuery(reads, visibility, reads.appliedIndex());
    this.request = request;
    this.reads = reads;
    sheets = reads.community().sheets();
    post = request.getSheet().getIndex();
    limit = request.getSheet().getLimit();
    sheet = sheets.at(post, "");
    notices = new SheetNotices(reads.community(), post, sheet, limit);
  }

  SheetReply.Builder answer() {
    SheetReply.Builder reply = SheetReply.newBuilder();
    if (request.getSheet().getPart() != SheetRequest.Part.STEP) {
      long from = request.getSheet().getFrom();
      List<Long> posts =
          request.getSheet().getPart() == SheetRequest.Part.INDEXES
              ? sheets.posts(from, limit)
              : sheets.vacancies(from, limit);
      return reply
          .addAllIndexes(posts)
          .setNext(posts.size() == limit ? posts.get(limit - 1) + 1 : 0);
    } else if (!sheet.exists()) {
      return firstStep();
    } else if (sheet.isClosed() || reads.community().users().id(sheet.author()) == Users.UNKNOWN) {
      return due(release());
    } else if (reads.community().posts().isRemoved(post, sheet.author())) {
      return due(notices.deletion().orElse(release()));
    }
    Optional<Entry> found = readPost();
    Optional<Poll> poll = found.flatMap(entry -> Poll.in(entry.command()));
    long reminderMs =
        poll.flatMap(
                it -> notices.reminderMs(it, found.get().command().timeMs(), request.getNowMs()))
            .orElse(Long.MAX_VALUE);
    long closesMs = poll.map(it -> it.closesMs() + Poll.GRACE_MS).orElse(Long.MAX_VALUE);
    long nextMs =
        poll.filter(it -> !it.hasEnded(request.getNowMs()) && endsBeforeEvent(it))
            .map(Poll::endsMs)
            .orElse(closesMs);
    return poll.flatMap(it -> notice(it, reminderMs))
        .or(() -> request.getNowMs() < closesMs ? Optional.empty() : poll.map(this::closing))
        .map(this::due)
        .orElse(reply.setDueMs(Longs.min(nextMs, reminderMs, recheckMs())))
        .setFinalByHand(
            poll.filter(it -> it.endedEarly() && it.closesMs() == it.endsMs()).isPresent());
  }

  private Optional<Entry> readPost() {
    return reads.commands(new TreeSet<>(List.of(post))).stream()
        .findFirst()
        .map(TimelineReads.IndexedEntry::entry);
  }

  private long recheckMs() {
    return request.getNowMs() + RECHECK_MS;
  }

  /**
   * Brings a sheet that is not final into memory, because the state machine cannot read its post.
   */
  private SheetReply.Builder firstStep() {
    Optional<Entry> open =
        readPost()
            .filter(
                entry ->
                    Poll.in(entry.command())
                        .filter(
                            poll ->
                                poll.sheet().isPresent() && request.getNowMs() < poll.closesMs())
                        .isPresent());
    if (open.isEmpty() || polls.closing(post).isPresent()) {
      return SheetReply.newBuilder();
    }
    SheetWork first = new SheetWork(open.get().command().user(), post, freed(List.of()), 0);
    return due(first, open.get().group().at(post));
  }

  private static boolean endsBeforeEvent(Poll poll) {
    return !poll.isCancelled()
        && poll.endsMs() < poll.sheet().orElseThrow().getEvent().getStartMs();
  }

  private Optional<SheetWork> notice(Poll poll, long reminderMs) {
    long nowMs = request.getNowMs();
    boolean isOpen = nowMs < poll.closesMs();
    return notices
        .changes(poll.sheet().orElseThrow())
        .or(
            () ->
                isOpen && !poll.isCancelled()
                    ? notices.promotion(poll.sheet().orElseThrow())
                    : Optional.empty())
        .or(
            () ->
                poll.hasEnded(nowMs)
                    ? Optional.empty()
                    : notices.reminder(nowMs, reminderMs <= nowMs))
        .or(() -> isOpen ? watchPlaces(poll) : Optional.empty());
  }

  /**
   * Reports a place that has become free, or tells the state machine which places are limited. The
   * author relies on all answers once they have ended, so every option then counts as limited.
   */
  private Optional<SheetWork> watchPlaces(Poll poll) {
    int least = poll.hasEnded(request.getNowMs()) && endsBeforeEvent(poll) ? 1 : 0;
    List<Integer> places =
        poll.sheet().orElseThrow().getPlacesList().stream().map(it -> Math.max(it, least)).toList();
    List<Integer> listed = sheet.action(KindCase.LIMITS).getLimits().getPlacesList();
    if (sheet.indexOf(KindCase.FREED) == 0) {
      return Optional.of(
          listed.isEmpty() || poll.isCancelled()
              ? notices.step(freed(List.of()))
              : vacancy(poll.sheet().orElseThrow(), listed));
    }
    var limits =
        SheetAction.Limits.newBuilder()
            .setReadIndex(request.getAppliedIndex())
            .addAllPlaces(places);
    return listed.equals(places)
        ? Optional.empty()
        : Optional.of(notices.step(SheetAction.newBuilder().setLimits(limits)));
  }

  /** A place that has passed to the waiting list is no news for the author. */
  private SheetWork vacancy(Sheet present, List<Integer> listed) {
    List<Integer> freed = sheets.freed(post);
    IntPredicate mayBeFree =
        option ->
            listed.get(option) != 0
                && (!sheet.hasWaiters()
                    || present.getPlaces(option) == 0
                    || sheet.total(option) < present.getPlaces(option));
    List<Integer> lost =
        IntStream.range(0, listed.size())
            .mapToObj(i -> mayBeFree.test(i) ? freed.get(i) : 0)
            .toList();
    // A replica that has just started does not know which option has lost an answer.
    boolean isKnown = freed.stream().anyMatch(it -> it > 0);
    boolean isNews =
        !sheet.hasWaiters()
            || IntStream.range(0, listed.size())
                .filter(mayBeFree)
                .anyMatch(i -> !isKnown || freed.get(i) > 0);
    return notices.step(freed(lost)).telling(isNews ? List.of(sheet.author()) : List.of());
  }

  private SheetAction.Builder freed(List<Integer> lost) {
    return SheetAction.newBuilder()
        .setFreed(
            SheetAction.Vacancy.newBuilder()
                .setReadIndex(request.getAppliedIndex())
                .addAllLost(lost));
  }

  private SheetWork closing(Poll poll) {
    var closing =
        SheetAction.Closing.newBuilder()
            .setReadIndex(request.getAppliedIndex())
            .addAllTotals(sheet.totals())
            .setVoters(sheet.voters());
    List<Integer> places = poll.sheet().orElseThrow().getPlacesList();
    for (int option = 0; option < places.size() && sheet.hasWaiters(); option++) {
      int first = places.get(option);
      List<Sheets.Queued> waiting =
          first == 0 ? List.of() : sheets.queued(post, option, first, first + 1);
      closing.addFirstWaiting(waiting.isEmpty() ? 0 : waiting.get(0).ticket());
    }
    return notices.step(SheetAction.newBuilder().setClose(closing));
  }

  private SheetWork release() {
    return notices.step(
        SheetAction.newBuilder().setRelease(SheetAction.Release.getDefaultInstance()));
  }

  private SheetReply.Builder due(SheetWork step) {
    return due(step, sheet.group());
  }

  private SheetReply.Builder due(SheetWork step, GroupRef group) {
    return SheetReply.newBuilder()
        .setStep(EntryCodec.message(new Entry(0, 0, false, Deed.NONE, group, step)));
  }
}
