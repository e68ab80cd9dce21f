package parley.timelineservice.query;

import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.Poll;
import parley.log.SheetCommands.SheetStep;
import parley.log.SheetCommands.SheetStep.Kind;
import parley.proto.store.LookupRequest;
import parley.proto.store.Sheet;
import parley.proto.store.SheetReply;
import parley.proto.store.SheetRequest;
import parley.timelineservice.state.collections.IdSet;
import parley.timelineservice.state.community.Community;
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

  /** Nor does one report that all hosts are upgraded. */
  private static final long UPGRADE_RECHECK_MS = Duration.ofMinutes(1).toMillis();

  /** Added to a user's id in the progress of a round, which then lies after all answers. */
  private static final long AFTER_ANSWERS = 1L << 62;

  private final LookupRequest request;
  private final TimelineReads reads;
  private final Sheets sheets;
  private final PollQuery polls;
  private final long post;
  private final int limit;
  private final Sheets.Snapshot sheet;

  SheetStepQuery(LookupRequest request, TimelineReads reads, Visibility visibility) {
    polls = new PollQuery(reads, visibility, reads.appliedIndex());
    this.request = request;
    this.reads = reads;
    sheets = reads.community().sheets();
    post = request.getSheet().getIndex();
    limit = request.getSheet().getLimit();
    sheet = sheets.at(post, "");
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
      return due(step(Kind.RELEASE, 0));
    } else if (reads.community().posts().isRemoved(post, sheet.author())) {
      return due(tellAnswered(step(Kind.DELETED, 0), any -> true).orElse(step(Kind.RELEASE, 0)));
    }
    Optional<Poll> poll = readPost().flatMap(entry -> Poll.in(entry.command()));
    long closesMs = poll.map(it -> it.closesMs() + Poll.GRACE_MS).orElse(Long.MAX_VALUE);
    long nextMs =
        poll.filter(it -> !it.hasEnded(request.getNowMs()) && endsBeforeEvent(it))
            .map(Poll::endsMs)
            .orElse(closesMs);
    return poll.flatMap(this::notice)
        .or(() -> request.getNowMs() < closesMs ? Optional.empty() : Optional.of(closing()))
        .map(this::due)
        .orElse(reply.setDueMs(Math.min(nextMs, recheckMs())))
        .setFinalByHand(
            poll.filter(it -> it.endedEarly() && it.closesMs() == it.endsMs()).isPresent());
  }

  private Optional<Entry> readPost() {
    return reads.commands(new TreeSet<>(List.of(post))).stream()
        .findFirst()
        .map(TimelineReads.IndexedEntry::entry);
  }

  private boolean listsSheets() {
    return reads.format() >= EntryCodec.ORGANIZER_FORMAT;
  }

  private long recheckMs() {
    return request.getNowMs() + (listsSheets() ? RECHECK_MS : UPGRADE_RECHECK_MS);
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
    SheetStep first =
        new SheetStep(open.get().command().user(), post, Kind.FREED, 0, request.getAppliedIndex());
    return listsSheets()
        ? due(first, open.get().group().at(post))
        : SheetReply.newBuilder().setDueMs(recheckMs());
  }

  private static boolean endsBeforeEvent(Poll poll) {
    return !poll.isCancelled()
        && poll.endsMs() < poll.sheet().orElseThrow().getEvent().getStartMs();
  }

  /**
   * Reports a place that has become free, or tells the state machine which places are limited. The
   * author relies on all answers once they have ended, so every option then counts as limited.
   */
  private Optional<SheetStep> watchPlaces(Poll poll) {
    int least = poll.hasEnded(request.getNowMs()) && endsBeforeEvent(poll) ? 1 : 0;
    List<Integer> places =
        poll.sheet().orElseThrow().getPlacesList().stream().map(it -> Math.max(it, least)).toList();
    Optional<List<Integer>> listed = sheet.last(Kind.LIST).map(SheetStep::totals);
    if (sheet.indexOf(Kind.FREED) == 0) {
      return listed
          .filter(any -> !poll.isCancelled())
          .map(this::vacancy)
          .or(() -> Optional.of(step(Kind.FREED, request.getAppliedIndex())));
    }
    return listed.equals(Optional.of(places))
        ? Optional.empty()
        : Optional.of(counted(Kind.LIST, places, 0));
  }

  private SheetStep vacancy(List<Integer> listed) {
    List<Integer> freed = sheets.freed(post);
    List<Integer> limited =
        IntStream.range(0, listed.size())
            .mapToObj(i -> listed.get(i) == 0 ? 0 : freed.get(i))
            .toList();
    return counted(Kind.FREED, limited, 0).telling(List.of(sheet.author()), 0);
  }

  /** A cancellation comes first, because a later edit of the post must not take its place. */
  private Optional<SheetStep> tellChanges(Sheet present) {
    int revision = present.getRevision();
    Optional<Sheet.Change> cancellation =
        present.getChangesList().stream()
            .filter(it -> it.getKind() == Sheet.Change.Kind.CANCELLED)
            .findFirst();
    Optional<SheetStep> cancelled = cancellation.flatMap(it -> tellAll(Kind.CANCELLED, it));
    if (cancelled.isPresent()
        || revision == cancellation.map(Sheet.Change::getRevision).orElse(0)) {
      return cancelled;
    }
    // An early end has no revision of its own.
    String organizer =
        present.getChangesList().stream()
            .filter(
                it ->
                    it.getRevision() == revision
                        && !(present.getEndedEarly() && it.getKind() == Sheet.Change.Kind.END))
            .map(Sheet.Change::getBy)
            .findFirst()
            .orElse(sheet.author());
    return tellMove(present).or(() -> tellChange(step(Kind.CHANGED, revision).causedBy(organizer)));
  }

  /** After a reminder, a move finishes its own round, because a later edit notifies fewer users. */
  private Optional<SheetStep> tellMove(Sheet present) {
    long lastRound = sheet.last(Kind.CHANGED).map(SheetStep::round).orElse(0L);
    return present.getChangesList().stream()
        .filter(
            it ->
                it.getKind() == Sheet.Change.Kind.TIME
                    || it.getKind() == Sheet.Change.Kind.LOCATION)
        .max(Comparator.comparingInt(Sheet.Change::getRevision))
        .filter(
            move ->
                !present.getCancelled() && move.getRevision() >= lastRound && followsReminder(move))
        .flatMap(move -> tellAll(Kind.CHANGED, move));
  }

  /** Notifies those who have answered. After a reminder, it then notifies the other members. */
  private Optional<SheetStep> tellAll(Kind kind, Sheet.Change change) {
    SheetStep step = step(kind, change.getRevision()).causedBy(change.getBy());
    long member = Math.max(0, progress(step) - AFTER_ANSWERS);
    return tellChange(step)
        .or(
            () ->
                followsReminder(change) && member < IdSet.END
                    ? Optional.of(tellUnanswered(step, member, AFTER_ANSWERS))
                    : Optional.empty());
  }

  /** A step of round 0 reminds only a user whose vote was refused. */
  private boolean followsReminder(Sheet.Change change) {
    return sheet
        .last(Kind.REMIND)
        .filter(last -> last.round() != 0 && last.round() <= change.getTimeMs())
        .isPresent();
  }

  /** Returns where the round of this step continues; 0 if it has not begun. */
  private long progress(SheetStep step) {
    return sheet
        .last(step.kind())
        .filter(last -> last.round() == step.round())
        .map(SheetStep::next)
        .orElse(0L);
  }

  /** A manager's change first reaches the author, whether or not she has answered. */
  private Optional<SheetStep> tellChange(SheetStep step) {
    boolean hasBegun =
        sheet.last(step.kind()).filter(last -> last.round() == step.round()).isPresent();
    return hasBegun || step.by().isEmpty()
        ? tellAnswered(step, answer -> answer.revision() < step.round())
        : Optional.of(step.telling(List.of(sheet.author()), 0));
  }

  private Optional<SheetStep> notice(Poll poll) {
    return tellChanges(poll.sheet().orElseThrow())
        .or(
            () ->
                sheet
                    .last(Kind.REMIND)
                    .filter(last -> last.next() < IdSet.END && !poll.hasEnded(request.getNowMs()))
                    .map(this::remind))
        .or(
            () ->
                listsSheets() && request.getNowMs() < poll.closesMs()
                    ? watchPlaces(poll)
                    : Optional.empty());
  }

  /** Revisions grow with the index, so the outdated answers come first. */
  private Optional<SheetStep> tellAnswered(SheetStep step, Predicate<Command.Answer> isOutdated) {
    List<Sheets.Held> batch =
        sheets.answers(post, progress(step), limit).stream()
            .takeWhile(held -> isOutdated.test(held.answer()))
            .toList();
    if (batch.isEmpty()) {
      return Optional.empty();
    }
    List<String> told = others(step, batch.stream().map(held -> held.answer().name()));
    return Optional.of(step.telling(told, batch.get(batch.size() - 1).index() + 1));
  }

  private SheetStep remind(SheetStep last) {
    return tellUnanswered(
        step(Kind.REMIND, last.round()).causedBy(last.organizer()), last.next(), 0);
  }

  /** Notifies the next members from an id on. The step's progress is an id plus the offset. */
  private SheetStep tellUnanswered(SheetStep step, long fromId, long offset) {
    Community community = reads.community();
    int[] batch =
        community
            .groups()
            .users(sheet.group().id(), GroupRole.MEMBER, (int) fromId)
            .filter(member -> sheets.answerOf(community.users().name(member), post).isEmpty())
            .limit(limit)
            .toArray();
    return step.telling(
        others(step, Arrays.stream(batch).mapToObj(community.users()::name)),
        offset + (batch.length < limit ? IdSet.END : batch[limit - 1] + 1L));
  }

  private static List<String> others(SheetStep step, Stream<String> users) {
    return users.filter(user -> !user.equals(step.author()) && !user.equals(step.by())).toList();
  }

  private SheetStep closing() {
    return counted(Kind.CLOSE, sheet.totals(), sheet.voters());
  }

  private SheetStep counted(Kind kind, List<Integer> totals, int voters) {
    return new SheetStep(
        sheet.author(),
        post,
        kind,
        sheet.indexOf(kind),
        request.getAppliedIndex(),
        0,
        List.of(),
        totals,
        voters,
        0);
  }

  private SheetStep step(Kind kind, long round) {
    return new SheetStep(sheet.author(), post, kind, sheet.indexOf(kind), round);
  }

  private SheetReply.Builder due(SheetStep step) {
    return due(step, sheet.group());
  }

  private static SheetReply.Builder due(SheetStep step, GroupRef group) {
    return SheetReply.newBuilder()
        .setStep(EntryCodec.message(new Entry(0, 0, false, Deed.NONE, group, step)));
  }
}
