package parley.frontend.v1.scheduled;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import parley.frontend.call.Destination;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.CommandLane;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.PostReferences;
import parley.frontend.replicas.UserRecord;
import parley.frontend.v1.pages.PollMapping;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.personal.PersonalRules;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.pictures.Documents;
import parley.frontend.v1.pictures.UploadedPictures;
import parley.frontend.v1.posts.PostMethods;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.CommandResult;
import parley.frontend.v1.steps.FollowersAudience;
import parley.frontend.v1.steps.GroupAccess;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.PostSender;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.Outcome;
import parley.log.RecordKind;
import parley.log.ScheduledPosts;
import parley.proto.records.StoredPost;
import parley.proto.v1.CancelScheduledPostRequest;
import parley.proto.v1.CancelScheduledPostResponse;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListScheduledPostsRequest;
import parley.proto.v1.ListScheduledPostsResponse;
import parley.proto.v1.MoveScheduledPostRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SchedulePostRequest;
import parley.proto.v1.ScheduledPost;

/**
 * Answers the calls that create, list, move and cancel scheduled posts. {@link PostTimer} publishes
 * them.
 */
public record ScheduleMethods(PersonalRulesCache personal, PostSender sender) {
  public static final List<Rpc<ScheduleMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getSchedulePostMethod(),
                  "POST /v1/scheduled",
                  ScheduleMethods::schedule)
              .since(EntryCodec.PROTECTED_FORMAT),
          Rpc.of(
              ParleyGrpc.getListScheduledPostsMethod(),
              "GET /v1/users/{user}/scheduled",
              ScheduleMethods::list),
          Rpc.of(
                  ParleyGrpc.getMoveScheduledPostMethod(),
                  "PATCH /v1/users/{user}/scheduled/{id}",
                  ScheduleMethods::move)
              .since(EntryCodec.PROTECTED_FORMAT),
          Rpc.of(
                  ParleyGrpc.getCancelScheduledPostMethod(),
                  "DELETE /v1/users/{user}/scheduled/{id}",
                  ScheduleMethods::cancel)
              .since(EntryCodec.PROTECTED_FORMAT));

  private static final RecordKind KIND = RecordKind.SCHEDULED_POST;
  private static final Duration AHEAD_MAX = Duration.ofDays(366);

  private ScheduledPost schedule(Call call, SchedulePostRequest request) {
    if (!request.getGroup().isEmpty()) {
      call.rules().checkAsked("group", request.getGroup());
    }
    if (!request.hasPost()) {
      throw new InvalidInput("post", ErrorReason.FIELD_EMPTY, "the request has no post");
    }
    Command.Post post = PostMethods.check(call.rules(), request.getPost());
    NamedUser author = new NamedUser("author", post.author());
    long key = post.key().writer();
    long dueMs = dueMs(call, request.getPublishTime());
    Supplier<Optional<ScheduledPost>> stored =
        () -> read(call, author, List.of(key)).stream().findFirst().map(PendingPost::encode);
    return stored
        .get()
        .orElseGet(
            () -> {
              StoredPost value = draft(call, author, request, More.decode(post.more()));
              PendingPost pending =
                  new PendingPost(author.name(), key, 0, value).movedTo(dueMs, call.cluster());
              long index = create(call, pending);
              // A concurrent retry may have won, or the timer may have published the post already.
              return stored.get().orElse(pending.encode().toBuilder().setId(index).build());
            });
  }

  private StoredPost draft(Call call, NamedUser author, SchedulePostRequest request, More plain) {
    GroupRef group = audience(call, author, request);
    CreatePostRequest post =
        group.isNone()
            ? request.getPost()
            : request.getPost().toBuilder().setUnlisted(false).build();
    PersonalRules rules = call.await(then -> personal.read(author.name(), call::isPending, then));
    More more =
        PostMapping.withDefaults(plain.withPlainFieldsOf(post), post, rules.defaults())
            .withPictures(
                UploadedPictures.findShown(call, author, post.getPicturesList(), List.of()))
            .withDocuments(Documents.find(call, author, post.getDocumentsList()));
    if (post.hasPoll()) {
      more = more.withPoll(PollMapping.start(post.getPoll(), 0));
    }
    return ScheduledPosts.to(group)
        .setAnnounce(post.getAnnounce())
        .setText(post.getText())
        .setMore(more.encode())
        .setHost(call.unary().host())
        .build();
  }

  /** Catches common mistakes early. The log checks all rights when the post is due. */
  private static GroupRef audience(Call call, NamedUser author, SchedulePostRequest request) {
    if (request.getFollowersOnly()) {
      if (!request.getGroup().isEmpty()) {
        throw new InvalidInput("group", "a post is for a group or for followers: choose one");
      }
      GroupRef followers = FollowersAudience.find(call, request.getPost());
      if (followers.thread() == 0
          && call.profile(call.reader(), author.name(), "")
              .filter(own -> own.lock().locked())
              .isEmpty()) {
        throw FollowersAudience.refusal(followers);
      }
      return followers;
    }
    boolean announces = request.getPost().getAnnounce();
    if (request.getGroup().isEmpty()) {
      if (announces && !call.caller().administers()) {
        throw CallError.notAdministrator(call.caller());
      }
      return GroupRef.NONE;
    }
    GroupAccess.requireReader(call, author.name());
    GroupView group = GroupAccess.find(call, request.getGroup());
    if (!group.isMember()) {
      throw GroupAccess.notMember(group.ref());
    }
    if (announces && !group.isManager()) {
      throw GroupAccess.notManager(group.ref());
    }
    return group.ref();
  }

  private long create(Call call, PendingPost pending) {
    checkSize(call, pending.largest());
    checkReferences(call, pending);
    call.requireRoom("scheduled posts");
    ApiError tooMany =
        new ApiError(
            ErrorReason.LIMIT_REACHED,
            "you can have at most {limit} scheduled posts: cancel one first",
            KIND.limit());
    CommandResult result = sender.submit(call, Destination.COMMUNITY, pending.put());
    result
        .failWith(tooMany, Outcome.TOO_MANY)
        .failWith(CallError.noUser(new NamedUser("author", pending.author())), Outcome.INVALID_USER)
        .check(Outcome.OUT_OF_SEQUENCE);
    return result.index();
  }

  private static void checkSize(Call call, PendingPost pending) {
    int bytes = pending.value().getSerializedSize();
    if (bytes > KIND.valueBytesMax()) {
      throw new InvalidInput(
          "text",
          ErrorReason.TOO_MANY_BYTES,
          "this needs {size} bytes, and a scheduled post can have {limit}: shorten its texts",
          bytes,
          KIND.valueBytesMax());
    }
    call.services().checkFits("text", call.caller(), pending.put());
    call.services()
        .checkFits("text", call.caller(), pending.destination(), pending.post(pending.dueMs()));
  }

  private static void checkReferences(Call call, PendingPost pending) {
    Command.Post post = pending.post(pending.dueMs());
    var origin =
        new PostReferences.Origin(
            pending.value().getHost(), pending.destination().group(), call.caller()::proves);
    CommandLane.Found found =
        call.await(
            then ->
                call.services().references().of(origin).find(List.of(post), call::isPending, then));
    if (!found.namedGroup().isEmpty()) {
      throw GroupAccess.namedInText("text", found.namedGroup());
    }
    if (found.refusal().equals(Optional.of(Outcome.NO_SUCH_POST))) {
      throw CallError.noPostToAnswer("reply_to", post);
    }
  }

  private ListScheduledPostsResponse list(Call call, ListScheduledPostsRequest request) {
    List<PendingPost> all = read(call, call.user("user", request.getUser()), List.of());
    return ListScheduledPostsResponse.newBuilder()
        .addAllScheduledPosts(all.stream().map(PendingPost::encode).toList())
        .build();
  }

  private ScheduledPost move(Call call, MoveScheduledPostRequest request) {
    NamedUser user = call.user("user", request.getUser());
    InputRules.checkIndex("id", request.getId());
    long dueMs = dueMs(call, request.getPublishTime());
    PendingPost moved;
    do {
      moved = find(call, user, request.getId()).movedTo(dueMs, call.cluster());
    } while (!maybeWrite(call, moved.put()));
    return moved.encode();
  }

  private CancelScheduledPostResponse cancel(Call call, CancelScheduledPostRequest request) {
    NamedUser user = call.user("user", request.getUser());
    InputRules.checkIndex("id", request.getId());
    Command.Drop drop;
    do {
      PendingPost found = find(call, user, request.getId());
      List<Command.AddPicture> renewals =
          request.getKeepPictures()
              ? UploadedPictures.renewals(found.post(found.dueMs()))
              : List.of();
      call.submitAll(renewals, 0);
      drop = found.drop(!renewals.isEmpty());
    } while (!maybeWrite(call, drop));
    return CancelScheduledPostResponse.getDefaultInstance();
  }

  /** Returns false if the record has changed since it was read. */
  private static boolean maybeWrite(Call call, Command write) {
    return call.submitIfFits("id", write).check(Outcome.OUT_OF_SEQUENCE, Outcome.INVALID_USER);
  }

  private static long dueMs(Call call, Timestamp time) {
    // A frontend that has just started does not know the cluster's time yet.
    call.sync();
    long nowMs = call.services().time().nowMs();
    long dueMs = Timestamps.isValid(time) ? Timestamps.toMillis(time) : 0;
    if (dueMs <= nowMs || dueMs > nowMs + AHEAD_MAX.toMillis()) {
      throw new InvalidInput(
          "publish_time",
          ErrorReason.INVALID_PUBLISH_TIME,
          "a post can't be scheduled for {}: choose a time within the next {} days",
          Instant.ofEpochMilli(dueMs),
          AHEAD_MAX.toDays());
    }
    return dueMs;
  }

  private static PendingPost find(Call call, NamedUser user, long id) {
    return read(call, user, List.of()).stream()
        .filter(pending -> pending.id() == id)
        .findFirst()
        .orElseThrow(
            () ->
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
    List<UserRecord> records =
        call.ask(
            call.reader(),
            (replica, then) ->
                replica.records(user.name(), List.of(KIND), keys, call.asOf(), then));
    return PendingPost.of(user.name(), records).stream()
        .filter(pending -> call.caller().readsGroups() || pending.destination().group().isNone())
        .toList();
  }
}
