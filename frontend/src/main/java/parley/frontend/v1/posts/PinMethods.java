package parley.frontend.v1.posts;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import parley.frontend.call.AudienceErrors;
import parley.frontend.call.CommandResult;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostDetails;
import parley.frontend.v1.pages.Viewer;
import parley.frontend.v1.personal.PersonalRulesCache;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.GroupAccess;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.Outcome;
import parley.log.RecordKind;
import parley.log.TokenScope;
import parley.proto.store.Profile;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListPinnedPostsRequest;
import parley.proto.v1.ListPostsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.PinPostRequest;
import parley.proto.v1.PinPostResponse;
import parley.proto.v1.Post;

/**
 * Pins posts to profiles and groups. The records never leave the frontend: it loads each pinned
 * post as the caller, so the read rule applies.
 */
public record PinMethods(Pages pages, PersonalRulesCache personal) {
  public static final List<Rpc<PinMethods>> CALLS =
      List.of(
          Rpc.of(ParleyGrpc.getPinPostMethod(), "PUT /v1/posts/{index}/pin", PinMethods::pin)
              .fromAnywhere()
              .needs(TokenScope.WRITE_ACCOUNTS),
          Rpc.of(ParleyGrpc.getUnpinPostMethod(), "DELETE /v1/posts/{index}/pin", PinMethods::unpin)
              .fromAnywhere()
              .needs(TokenScope.WRITE_ACCOUNTS),
          Rpc.of(ParleyGrpc.getListPinnedPostsMethod(), "GET /v1/pins/{owner}", PinMethods::list)
              .needs(TokenScope.READ_STATUSES));

  private PinPostResponse pin(Call call, PinPostRequest request) {
    NamedUser user = call.user("user", request.getUser());
    GroupRef group = authorize(call, user, request.getIndex(), false);
    Command.Put put =
        RecordKind.PIN.put(
            user.name(), request.getIndex(), ByteString.EMPTY, Command.RecordWrite.NEW);
    List<Long> pins = pins(call, put.ownerIn(group));
    if (!pins.contains(put.key())) {
      call.requireRoom("pins");
      // The host reads, because a post that a block hides from this manager keeps its pin.
      Set<Long> present = call.commands(Reader.HOST.withGroups(), pins).keySet();
      pins.stream()
          .filter(index -> !present.contains(index))
          .forEach(index -> drop(call, user, group, index));
      ApiError tooMany =
          new ApiError(
              ErrorReason.LIMIT_REACHED,
              "at most {limit} posts can be pinned: unpin one first",
              put.limit());
      submit(call, user, group, put).failWith(tooMany, Outcome.TOO_MANY).checkOrConflict();
    }
    return PinPostResponse.getDefaultInstance();
  }

  private PinPostResponse unpin(Call call, PinPostRequest request) {
    NamedUser user = call.user("user", request.getUser());
    drop(call, user, authorize(call, user, request.getIndex(), true), request.getIndex());
    return PinPostResponse.getDefaultInstance();
  }

  /**
   * Fails unless the caller may pin or unpin the post as this user. Returns the post's group, if
   * any.
   */
  private static GroupRef authorize(Call call, NamedUser user, long index, boolean unpins) {
    InputRules.checkIndex("index", index);
    call.sync();
    call.actAs(user);
    Lookup.Found found = call.ask(call.readerAs(user.name()), new Lookup().command(index));
    if (!(found.commands().get(index) instanceof Command.Post post)) {
      Optional<GroupRef> managed = unpins ? managedGroup(call, index) : Optional.empty();
      return managed.orElseThrow(() -> CallError.noPost("index", index));
    }
    GroupRef group = found.group(index).isFollowers() ? GroupRef.NONE : found.group(index);
    if (group.isNone() && !post.author().equals(user.name())) {
      throw new InvalidInput("index", "you can pin only your own posts to your profile");
    }
    if (!group.isNone() && !GroupAccess.find(call, group.name()).isManager()) {
      throw AudienceErrors.notManager(group);
    }
    return group;
  }

  /** Returns a post's group if the caller manages it, even if the caller blocks the author. */
  private static Optional<GroupRef> managedGroup(Call call, long index) {
    return call.ask(Reader.HOST.withGroups(), Lookup.post(index))
        .map(LoggedPost::group)
        .filter(group -> call.caller().readsGroups() && !group.isNone())
        .flatMap(group -> call.ask(Queries.group(group.id())))
        .filter(GroupView::isManager)
        .map(GroupView::ref);
  }

  private static void drop(Call call, NamedUser user, GroupRef group, long index) {
    submit(call, user, group, RecordKind.PIN.drop(user.name(), index, Command.RecordWrite.ANY))
        .check();
  }

  private static CommandResult submit(Call call, NamedUser user, GroupRef group, Command command) {
    return call.submit(Write.of(command).in(group).sizedBy("user"))
        .failWith(CallError.noUser(user), Outcome.INVALID_USER);
  }

  private ListPostsResponse list(Call call, ListPinnedPostsRequest request) {
    NamedUser owner = call.user("owner", request.getOwner());
    call.rules().checkAskedIfAny("viewer", request.getViewer());
    call.sync();
    List<Long> pins = pins(call, resolve(call, owner));
    PostDetails details =
        pages
            .details(call, Viewer.find(call, request.getViewer()))
            .withUsers(request.getWithUsers());
    if (!pins.isEmpty()) {
      details.lookUp(call, call.reader(), new Lookup().commands(pins));
    }
    List<Post> posts =
        pins.stream()
            .map(details.posts()::get)
            .filter(Objects::nonNull)
            .map(post -> post.toBuilder().setPinned(true).build())
            .toList();
    return ListPostsResponse.newBuilder()
        .addAllPosts(details.complete(call, posts))
        .addAllUsers(details.users())
        .build();
  }

  /** Returns the exact name of a user or a group. Fails if the caller knows neither. */
  private static String resolve(Call call, NamedUser owner) {
    return call.profile(call.reader(), owner.name(), "")
        .map(Profile::getName)
        .orElseGet(() -> resolveGroup(call, owner));
  }

  private static String resolveGroup(Call call, NamedUser owner) {
    GroupView group =
        call.ask(Queries.groups(List.of(owner.name()), List.of())).stream()
            .findFirst()
            .orElseThrow(() -> CallError.noUser(owner));
    if (call.caller() instanceof Principal.SignedIn && group.isMember()) {
      GroupAccess.requireReader(call, "");
    }
    return group.ref().name();
  }

  private List<Long> pins(Call call, String owner) {
    return call.ask(personal.of(owner)).pins();
  }
}
