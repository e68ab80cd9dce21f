package parley.timelineservice.query;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.Command.SheetStep;
import parley.log.Command.SheetStep.Kind;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.Poll;
import parley.proto.store.LookupRequest;
import parley.proto.store.Sheet;
import parley.proto.store.SheetReply;
import parley.proto.store.SheetRequest;
import parley.timelineservice.state.IdSet;
import parley.timelineservice.state.SocialGraph;
import parley.timelineservice.state.TimelineReads;
import parley.timelineservice.state.Visibility;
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
    sheets = reads.graph().community().sheets();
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
    } else if (sheet.isClosed() || reads.graph().id(sheet.author()) == SocialGraph.UNKNOWN) {
      return due(step(Kind.RELEASE, 0));
    } else if (reads.graph().isRemoved(post, sheet.author())) {
      return due(tellAnswered(step(Kind.DELETED, 0), any -> true).orElse(step(Kind.RELEASE, 0)));
    }
    Optional<Poll> poll = readPost().flatMap(entry -> Poll.in(entry.command()));
    long closesMs = poll.map(it -> it.closesMs() + Poll.GRACE_MS).orElse(Long.MAX_VALUE);
    return poll.flatMap(this::notice)
        .or(() -> request.getNowMs() < closesMs ? Optional.empty() : Optional.of(closing()))
        .map(this::due)
        .orElse(reply.setDueMs(Math.min(closesMs, recheckMs())))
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

  /** Reports a place that has become free, or tells the state machine which places are limited. */
  private Optional<SheetStep> watchPlaces(Poll poll) {
    List<Integer> places = poll.sheet().orElseThrow().getPlacesList();
    Optional<List<Integer>> listed = sheet.last(Kind.LIST).map(SheetStep::totals);
    if (sheet.indexOf(Kind.FREED) == 0) {
      boolean isNews = listed.isPresent() && !poll.isCancelled();
      return Optional.of(
          step(Kind.FREED, request.getAppliedIndex())
              .telling(isNews ? List.of(sheet.author()) : List.of(), 0));
    }
    return listed.equals(Optional.of(places))
        ? Optional.empty()
        : Optional.of(counted(Kind.LIST, places, 0));
  }

  /** A cancellation comes first, because a later edit of the post must not take its place. */
  private Optional<SheetStep> tellChanges(Sheet present) {
    int revision = present.getRevision();
    Optional<Sheet.Change> cancellation =
        present.getChangesList().stream()
            .filter(it -> it.getKind() == Sheet.Change.Kind.CANCELLED)
            .findFirst();
    Optional<SheetStep> cancelled =
        cancellation.flatMap(
            it -> tellChange(step(Kind.CANCELLED, it.getRevision()).causedBy(it.getBy())));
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
    return tellChange(step(Kind.CHANGED, revision).causedBy(organizer));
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
    long from =
        sheet
            .last(step.kind())
            .filter(last -> last.round() == step.round())
            .map(SheetStep::next)
            .orElse(0L);
    List<Sheets.Held> batch =
        sheets.answers(post, from, limit).stream()
            .takeWhile(held -> isOutdated.test(held.answer()))
            .toList();
    if (batch.isEmpty()) {
      return Optional.empty();
    }
    List<String> told = others(step, batch.stream().map(held -> held.answer().name()));
    return Optional.of(step.telling(told, batch.get(batch.size() - 1).index() + 1));
  }

  private SheetStep remind(SheetStep last) {
    SocialGraph graph = reads.graph();
    int[] batch =
        graph
            .groups()
            .users(sheet.group().id(), GroupRole.MEMBER, (int) last.next())
            .filter(member -> sheets.answerOf(graph.name(member), post).isEmpty())
            .limit(limit)
            .toArray();
    return step(Kind.REMIND, last.round())
        .causedBy(last.organizer())
        .telling(
            others(last, Arrays.stream(batch).mapToObj(graph::name)),
            batch.length < limit ? IdSet.END : batch[limit - 1] + 1L);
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
