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
import parley.log.GroupRole;
import parley.log.Poll;
import parley.proto.store.LookupRequest;
import parley.proto.store.SheetReply;
import parley.proto.store.SheetRequest;
import parley.timelineservice.state.IdSet;
import parley.timelineservice.state.Sheets;
import parley.timelineservice.state.SocialGraph;
import parley.timelineservice.state.TimelineReads;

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
  private final long post;
  private final int limit;
  private final Sheets.Snapshot sheet;

  SheetStepQuery(LookupRequest request, TimelineReads reads) {
    this.request = request;
    this.reads = reads;
    sheets = reads.graph().community().sheets();
    post = request.getSheet().getIndex();
    limit = request.getSheet().getLimit();
    sheet = sheets.at(post, "");
  }

  SheetReply.Builder answer() {
    SheetReply.Builder reply = SheetReply.newBuilder();
    if (request.getSheet().getPart() == SheetRequest.Part.INDEXES) {
      List<Long> posts = sheets.posts(request.getSheet().getFrom(), limit);
      return reply
          .addAllIndexes(posts)
          .setNext(posts.size() == limit ? posts.get(limit - 1) + 1 : 0);
    } else if (!sheet.exists()) {
      return reply;
    } else if (sheet.isClosed() || reads.graph().id(sheet.author()) == SocialGraph.UNKNOWN) {
      return due(step(Kind.RELEASE, 0));
    } else if (reads.graph().isRemoved(post, sheet.author())) {
      return due(tellAnswered(step(Kind.DELETED, 0), any -> true).orElse(step(Kind.RELEASE, 0)));
    }
    Optional<Poll> poll =
        reads.commands(new TreeSet<>(List.of(post))).stream()
            .findFirst()
            .flatMap(found -> Poll.in(found.entry().command()));
    long closesMs = poll.map(it -> it.closesMs() + Poll.GRACE_MS).orElse(Long.MAX_VALUE);
    return poll.flatMap(this::notice)
        .or(() -> request.getNowMs() < closesMs ? Optional.empty() : Optional.of(closing()))
        .map(this::due)
        .orElse(reply.setDueMs(Math.min(closesMs, request.getNowMs() + RECHECK_MS)))
        .setFinalByHand(
            poll.filter(it -> it.endedEarly() && it.closesMs() == it.endsMs()).isPresent());
  }

  private Optional<SheetStep> notice(Poll poll) {
    int revision = poll.sheet().orElseThrow().getRevision();
    return tellAnswered(step(Kind.CHANGED, revision), answer -> answer.revision() < revision)
        .or(
            () ->
                sheet
                    .last(Kind.REMIND)
                    .filter(last -> last.next() < IdSet.END && !poll.hasEnded(request.getNowMs()))
                    .map(this::remind));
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
    List<String> told = withoutAuthor(batch.stream().map(held -> held.answer().name()));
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
        .telling(
            withoutAuthor(Arrays.stream(batch).mapToObj(graph::name)),
            batch.length < limit ? IdSet.END : batch[limit - 1] + 1L);
  }

  private List<String> withoutAuthor(Stream<String> users) {
    return users.filter(user -> !user.equals(sheet.author())).toList();
  }

  private SheetStep closing() {
    return new SheetStep(
        sheet.author(),
        post,
        Kind.CLOSE,
        0,
        request.getAppliedIndex(),
        0,
        List.of(),
        sheet.totals(),
        sheet.voters(),
        0);
  }

  private SheetStep step(Kind kind, long round) {
    return new SheetStep(sheet.author(), post, kind, sheet.indexOf(kind), round);
  }

  private SheetReply.Builder due(SheetStep step) {
    return SheetReply.newBuilder()
        .setStep(EntryCodec.message(new Entry(0, 0, false, Deed.NONE, sheet.group(), step)));
  }
}
