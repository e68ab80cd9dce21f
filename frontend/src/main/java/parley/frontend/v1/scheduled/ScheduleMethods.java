package parley.frontend.v1.scheduled;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import parley.frontend.call.CommandResult;
import parley.frontend.call.Destination;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.CommandLane;
import parley.frontend.replicas.Denial;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.PostReferences;
import parley.frontend.replicas.Verdict;
import parley.frontend.v1.pages.PollMapping;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.SheetMapping;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.pictures.UploadedPictures;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.PendingPost;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.writing.ContentKeys;
import parley.frontend.v1.writing.Draft;
import parley.frontend.v1.writing.DraftRules;
import parley.frontend.v1.writing.PostPipeline;
import parley.frontend.v1.writing.PostingRights;
import parley.log.Command;
import parley.log.More;
import parley.log.Outcome;
import parley.log.Poll;
import parley.log.RecordKind;
import parley.log.ScheduledPosts;
import parley.log.TokenScope;
import parley.proto.records.StoredPost;
import parley.proto.v1.CancelScheduledPostRequest;
import parley.proto.v1.CancelScheduledPostResponse;
import parley.proto.v1.EditScheduledPostRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListScheduledPostsRequest;
import parley.proto.v1.ListScheduledPostsResponse;
import parley.proto.v1.MoveScheduledPostRequest;
import parley.proto.v1.NewSheet;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Preferences;
import parley.proto.v1.SchedulePostRequest;
import parley.proto.v1.ScheduledPost;

/**
 * Answers the calls that create, list, move, edit and cancel scheduled posts. {@link PostTimer}
 * publishes them.
 */
public record ScheduleMethods(PersonalRulesCache personal) {
  public static final List<Rpc<ScheduleMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getSchedulePostMethod(),
                  "POST /v1/scheduled",
                  ScheduleMethods::schedule)
              .needs(TokenScope.WRITE_STATUSES),
          Rpc.of(
                  ParleyGrpc.getListScheduledPostsMethod(),
                  "GET /v1/users/{user}/scheduled",
                  ScheduleMethods::list)
              .seesGroups()
              .needs(TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getMoveScheduledPostMethod(),
                  "PATCH /v1/users/{user}/scheduled/{id}",
                  ScheduleMethods::move)
              .seesGroups()
              .needs(TokenScope.WRITE_STATUSES, TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getEditScheduledPostMethod(),
                  "PUT /v1/users/{user}/scheduled/{id}",
                  ScheduleMethods::edit)
              .seesGroups()
              .needs(TokenScope.WRITE_STATUSES, TokenScope.READ_STATUSES),
          Rpc.of(
                  ParleyGrpc.getCancelScheduledPostMethod(),
                  "DELETE /v1/users/{user}/scheduled/{id}",
                  ScheduleMethods::cancel)
              .seesGroups()
              .needs(TokenScope.WRITE_STATUSES));

  private static final RecordKind KIND = RecordKind.SCHEDULED_POST;
  private static final long LAST_MS = Timestamps.toMillis(Timestamps.MAX_VALUE);

  private ScheduledPost schedule(Call call, SchedulePostRequest request) {
    call.rules().checkAskedIfAny("group", request.getGroup());
    if (!request.hasPost()) {
      throw new InvalidInput("post", ErrorReason.FIELD_EMPTY, "the request has no post");
    }
    Draft draft = Draft.of(request.getPost(), request.getGroup(), request.getFollowersOnly());
    NamedUser author = DraftRules.validate(call.rules(), draft).user();
    long dueMs = dueMs(call, request.getPublishTime());
    List<Long> keys = keys(draft);
    for (PendingPost first : read(call, author, keys)) {
      if (!draft.hasContentKey()
          || ContentKeys.repeats(call.unary(), first.value().getRequestedMs())) {
        return encode(first);
      }
      keys.remove(Long.valueOf(first.key()));
    }
    long key = keys.get(0);
    PendingPost pending =
        new PendingPost(author.name(), key, 0, resolve(call, draft, dueMs))
            .movedTo(dueMs, call.cluster());
    NewSheet sheet = request.getPost().getPoll().getSheet();
    if (sheet.hasEndTime()) {
      long endsMs =
          Math.min(SheetMapping.millis(sheet.getEndTime()), pending.sheetEndsMs().orElseThrow());
      checkSheetLength(dueMs, endsMs);
      pending = pending.withSheetEnd(endsMs);
    }
    long index = create(call, pending);
    // A concurrent retry may have won, or the timer may have published the post already.
    return read(call, author, List.of(key)).stream()
        .findFirst()
        .map(ScheduleMethods::encode)
        .orElse(encode(pending).toBuilder().setId(index).build());
  }

  /**
   * Returns the keys that a draft's record may have. Equal drafts with a content key take the first
   * free one, so concurrent copies choose the same, and the log accepts only one.
   */
  private static List<Long> keys(Draft draft) {
    return LongStream.rangeClosed(0, draft.hasContentKey() ? KIND.limit() : 0)
        .mapToObj(i -> draft.key().writer() + i)
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private StoredPost resolve(Call call, Draft draft, long dueMs) {
    Destination to = PostPipeline.resolveAudience(call, draft);
    PostPipeline.checkRetention(call, draft, to, dueMs);
    Preferences defaults = call.ask(personal.of(draft.author())).defaults();
    Draft whole = PostPipeline.resolveFiles(call, draft, List.of());
    return ScheduledPosts.to(to.group())
        .setAnnounce(to.isDeed())
        .setText(draft.text())
        .setMore(PostPipeline.assemble(whole, defaults, 0).more())
        .setHost(call.unary().host())
        .setRequestedMs(draft.hasContentKey() ? call.services().time().nowMs() : 0)
        .build();
  }

  private static long create(Call call, PendingPost pending) {
    pending.checkSize(call, "text");
    checkPublishable(call, pending);
    call.requireRoom("scheduled posts");
    ApiError tooMany =
        new ApiError(
            ErrorReason.LIMIT_REACHED,
            "you can have at most {limit} scheduled posts: cancel one first",
            KIND.limit());
    CommandResult result = call.submit(PostPipeline.write(pending.put()));
    result
        .failWith(tooMany, Outcome.TOO_MANY)
        .failWith(CallError.noUser(new NamedUser("author", pending.author())), Outcome.INVALID_USER)
        .checkOrConflict();
    return result.index();
  }

  /** Refuses a post that could not be published now. The log checks again when it is due. */
  private static void checkPublishable(Call call, PendingPost pending) {
    Command.Post post = pending.post(pending.dueMs());
    if (Poll.in(post).filter(poll -> poll.endsMs() > LAST_MS).isPresent()) {
      throw new InvalidInput(
          "publish_time",
          ErrorReason.INVALID_PUBLISH_TIME,
          "the poll would end after the year 9999: choose a time before {}",
          Instant.ofEpochMilli(LAST_MS).minusMillis(pending.more().poll().orElseThrow().endsMs()));
    }
    long startMs =
        Poll.in(post).flatMap(Poll::sheet).map(it -> it.getEvent().getStartMs()).orElse(0L);
    if (startMs != 0 && startMs <= pending.dueMs() && !Poll.isDraft(pending.dueMs())) {
      throw new InvalidInput(
          "publish_time",
          ErrorReason.INVALID_PUBLISH_TIME,
          "the sign-up's event starts at {start}: publish it before that",
          Instant.ofEpochMilli(startMs));
    }
    Destination to = pending.destination();
    Outcome outcome = PostingRights.predict(call, pending.author(), to, pending.more().isReply());
    Optional<Verdict> refusal =
        outcome == Outcome.DONE
            ? findRefusal(call, pending, post)
            : Optional.of(new Verdict.Decided(outcome));
    if (refusal.isPresent()) {
      throw PostingRights.refusal("", new CommandResult(call.caller(), to, post, refusal.get(), 0));
    }
  }

  /** Leaves outcomes other than a missing post to the write of the record. */
  private static Optional<Verdict> findRefusal(Call call, PendingPost pending, Command.Post post) {
    var origin =
        new PostReferences.Origin(
            pending.value().getHost(), pending.destination().group(), call.caller()::proves, true);
    CommandLane.References references = call.services().writer().references().of(origin);
    CommandLane.Found found = call.await(then -> references.find(List.of(post), call, then));
    Verdict missing = new Verdict.Decided(Outcome.NO_SUCH_POST);
    return found.refusal().filter(why -> why instanceof Denial || why.equals(missing));
  }

  private ListScheduledPostsResponse list(Call call, ListScheduledPostsRequest request) {
    List<PendingPost> all = read(call, call.user("user", request.getUser()), List.of());
    return ListScheduledPostsResponse.newBuilder()
        .addAllScheduledPosts(all.stream().map(ScheduleMethods::encode).toList())
        .build();
  }

  private ScheduledPost move(Call call, MoveScheduledPostRequest request) {
    NamedUser user = call.user("user", request.getUser());
    return replace(
        call,
        user,
        request.getId(),
        Optional.of(request.getPublishTime()),
        Optional.empty(),
        UnaryOperator.identity());
  }

  private ScheduledPost edit(Call call, EditScheduledPostRequest request) {
    NamedUser user = call.user("user", request.getUser());
    call.rules().checkPost("", request.getText(), request.getWarning());
    if (request.hasSheetEndTime() && SheetMapping.millis(request.getSheetEndTime()) <= 0) {
      throw PollMapping.invalid("sheet_end_time", "the sign-up must end between 1970 and 9999");
    }
    return replace(
        call,
        user,
        request.getId(),
        Optional.of(request.getPublishTime()).filter(any -> !request.getKeepPublishTime()),
        Optional.of(request.getSheetEndTime()).filter(any -> request.hasSheetEndTime()),
        old -> edited(call, old, request));
  }

  private static PendingPost edited(Call call, PendingPost old, EditScheduledPostRequest request) {
    More more = old.more();
    String text =
        request.getKeepText()
            ? old.value().getText()
            : SheetMapping.withoutNotice(request.getText(), more);
    String warning = request.getKeepWarning() ? more.warning() : request.getWarning();
    call.rules().checkPost("", text, warning);
    DraftRules.checkNotEmpty(text, more, "write something, or cancel it");
    PendingPost edited = old.withText(text, warning);
    edited.checkSize(call, "text");
    return edited;
  }

  /** Replaces the record with one command, so the timer publishes either version, never both. */
  private static ScheduledPost replace(
      Call call,
      NamedUser user,
      long id,
      Optional<Timestamp> time,
      Optional<Timestamp> sheetEnd,
      UnaryOperator<PendingPost> change) {
    InputRules.checkIndex("id", id);
    Optional<Long> wantedMs = time.map(wanted -> dueMs(call, wanted));
    PendingPost changed;
    do {
      PendingPost present = find(call, user, id);
      long dueMs = wantedMs.orElseGet(() -> dueMs(call, PostMapping.time(present.dueMs())));
      changed = moved(call, change.apply(present), dueMs, sheetEnd.map(SheetMapping::millis));
      checkPublishable(call, changed);
    } while (!maybeWrite(call, changed.put()));
    return encode(changed);
  }

  /** A sheet's end is a date that its author has chosen, so it does not move with the post. */
  private static PendingPost moved(
      Call call, PendingPost old, long dueMs, Optional<Long> newEndMs) {
    PendingPost moved = old.movedTo(dueMs, call.cluster());
    if (newEndMs.isPresent() && old.sheetEndsMs().isEmpty()) {
      throw new InvalidInput(
          "sheet_end_time",
          "scheduled post %d has no sign-up: leave out 'sheet_end_time'".formatted(old.id()));
    }
    Optional<Long> endsMs = newEndMs.or(() -> old.sheetEndsMs().filter(it -> !Poll.isDraft(it)));
    if (endsMs.isEmpty() || endsMs.equals(moved.sheetEndsMs())) {
      return moved;
    }
    checkSheetLength(dueMs, endsMs.get());
    if (endsMs.get() > moved.sheetEndsMs().orElseThrow()) {
      PostPipeline.checkRetention(
          call,
          old.destination().group(),
          TimeUnit.MILLISECONDS.toSeconds(endsMs.get() - dueMs),
          "publish_time");
    }
    PendingPost ending = moved.withSheetEnd(endsMs.get());
    ending.checkSize(call, "text");
    return ending;
  }

  private static void checkSheetLength(long dueMs, long endsMs) {
    long lengthMs = endsMs - dueMs;
    if (lengthMs < Poll.DURATION_MIN.toMillis() || lengthMs > Poll.SHEET_DURATION_MAX.toMillis()) {
      throw new InvalidInput(
          "publish_time",
          ErrorReason.INVALID_PUBLISH_TIME,
          "the sign-up ends at {}: publish it from {} days to {} minutes before that, or change its"
              + " end",
          Instant.ofEpochMilli(endsMs),
          Poll.SHEET_DURATION_MAX.toDays(),
          Poll.DURATION_MIN.toMinutes());
    }
  }

  private CancelScheduledPostResponse cancel(Call call, CancelScheduledPostRequest request) {
    NamedUser user = call.user("user", request.getUser());
    InputRules.checkIndex("id", request.getId());
    Command.Drop drop;
    do {
      PendingPost found = find(call, user, request.getId());
      List<Command.AddPicture> renewals =
          request.getKeepPictures() ? UploadedPictures.renewAll(found) : List.of();
      call.submitAll(Write.of(renewals));
      drop = found.drop(!renewals.isEmpty());
    } while (!maybeWrite(call, drop));
    return CancelScheduledPostResponse.getDefaultInstance();
  }

  /** Returns false if the record has changed since it was read. */
  private static boolean maybeWrite(Call call, Command write) {
    return call.submit(Write.of(write).sizedBy("id")).checkOrConflict(Outcome.INVALID_USER);
  }

  private static long dueMs(Call call, Timestamp time) {
    // A frontend that has just started does not know the cluster's time yet.
    call.sync();
    long dueMs = Timestamps.isValid(time) ? Timestamps.toMillis(time) : 0;
    if (dueMs <= call.services().time().nowMs()) {
      throw new InvalidInput(
          "publish_time",
          ErrorReason.INVALID_PUBLISH_TIME,
          "a post can't be scheduled for {}: choose a time in the future, before the year 10000",
          Timestamps.isValid(time)
              ? Instant.ofEpochMilli(dueMs)
              : time.getSeconds() + " s after 1970");
    }
    return dueMs;
  }

  private static PendingPost find(Call call, NamedUser user, long id) {
    return read(call, user, List.of()).stream()
        .filter(pending -> pending.id() == id)
        .findFirst()
        .orElseThrow(() ->
            new ApiError(
                    ErrorReason.SCHEDULED_POST_NOT_FOUND,
                    "there is no scheduled post {id}: it may have been published or cancelled",
                    id)
                .at("id"));
  }

  /** Reads the current records with these keys, or all for none. */
  private static List<PendingPost> read(Call call, NamedUser user, List<Long> keys) {
    call.sync();
    call.requireOwnToken(user, "schedule posts");
    return PendingPost.read(call, user.name(), keys).stream()
        .filter(pending -> call.caller().readsGroups() || pending.destination().group().isNone())
        .toList();
  }

  private static ScheduledPost encode(PendingPost pending) {
    Command.Post post = pending.post(pending.dueMs());
    Destination to = pending.destination();
    return ScheduledPost.newBuilder()
        .setId(pending.id())
        .setPublishTime(PostMapping.time(pending.dueMs()))
        .setPost(
            PostMapping.encode(
                new LoggedPost(0, to.isDeed() ? post.asAnnouncement() : post, to.group())))
        .setFailureValue(pending.value().getFailure())
        .build();
  }
}
