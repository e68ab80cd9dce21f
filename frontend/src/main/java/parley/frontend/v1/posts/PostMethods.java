package parley.frontend.v1.posts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import parley.frontend.call.AudienceErrors;
import parley.frontend.call.Destination;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Principal;
import parley.frontend.call.UnaryCall;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.LoggedPost;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.pictures.UploadedPictures;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.OpenReports;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.writing.Draft;
import parley.frontend.v1.writing.PostPipeline;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.Outcome;
import parley.log.TokenScope;
import parley.proto.store.HistoryReply;
import parley.proto.v1.CreateGroupPostRequest;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.DeletePostRequest;
import parley.proto.v1.DeletePostResponse;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;

/** Creates and deletes posts. */
public record PostMethods(PostPipeline pipeline) {
  public static final List<Rpc<PostMethods>> CALLS =
      List.of(
          Rpc.onLoop(
                  ParleyGrpc.getCreatePostMethod(),
                  "POST /v1/users/{author}/posts",
                  PostMethods::create)
              .fromAnywhere()
              .needs(TokenScope.WRITE_STATUSES),
          Rpc.onLoop(
                  ParleyGrpc.getCreateGroupPostMethod(),
                  "POST /v1/groups/{group}/posts",
                  PostMethods::createInGroup)
              .fromAnywhere()
              .needs(CreateGroupPostRequest.class, PostMethods::scopes),
          Rpc.onLoop(
                  ParleyGrpc.getCreateFollowersPostMethod(),
                  "POST /v1/users/{author}/followers-posts",
                  PostMethods::createForFollowers)
              .fromAnywhere()
              .needs(TokenScope.WRITE_STATUSES),
          Rpc.of(
                  ParleyGrpc.getDeletePostMethod(),
                  "DELETE /v1/users/{author}/posts/{index}",
                  PostMethods::delete)
              .needs(TokenScope.WRITE_STATUSES));

  private void create(UnaryCall<?, Post> call, CreatePostRequest request) {
    pipeline.publish(call, Draft.of(request, "", false));
  }

  /** Other fields could publish the author's private uploads, or reveal which posts exist. */
  private static List<TokenScope> scopes(CreateGroupPostRequest request) {
    CreatePostRequest rest =
        request.getPost().toBuilder().clearAuthor().clearText().clearRequestId().build();
    return List.of(
        rest.getSerializedSize() == 0 ? TokenScope.POST_GROUP : TokenScope.WRITE_STATUSES);
  }

  private void createInGroup(UnaryCall<?, Post> call, CreateGroupPostRequest request) {
    call.services().rules().checkAsked("group", request.getGroup());
    if (!request.hasPost()) {
      throw new InvalidInput("post", ErrorReason.FIELD_EMPTY, "the request has no post");
    }
    pipeline.publish(call, Draft.of(request.getPost(), request.getGroup(), false));
  }

  private void createForFollowers(UnaryCall<?, Post> call, CreatePostRequest request) {
    pipeline.publish(call, Draft.of(request, "", true));
  }

  /** Reads the post before it removes it, because the state machine does not know who wrote it. */
  private DeletePostResponse delete(Call call, DeletePostRequest request) {
    NamedUser author = call.user("author", request.getAuthor());
    long index = request.getIndex();
    InputRules.checkIndex("index", index);
    call.requireRule(request.getRule());
    call.sync();
    ApiError gone = CallError.noPost("index", author.name(), index);
    if (index > call.asOf()) {
      throw gone;
    }
    LoggedPost found =
        findInGroup(call, author, index)
            .or(() -> findPublic(call, author, index))
            .orElseThrow(() -> gone);
    Command.Post post = found.post();
    boolean moderates =
        found.group().isNone()
            ? call.caller().moderates() && !call.caller().mayActAs(post.author())
            : !call.caller().proves(post.author());
    List<Command> commands = new ArrayList<>();
    if (request.getKeepPictures() && !moderates) {
      commands.addAll(UploadedPictures.renewals(post));
    }
    commands.add(Command.RemovePost.of(post, index, !commands.isEmpty()));
    call.submit(
            Write.of(commands)
                .to(new Destination(found.group(), moderates))
                .underRule(request.getRule()))
        .failWith(gone, Outcome.NO_SUCH_POST, Outcome.INVALID_USER)
        .check();
    return DeletePostResponse.getDefaultInstance();
  }

  private static Optional<LoggedPost> findPublic(Call call, NamedUser author, long index) {
    Reader reader = call.caller().moderates() ? Reader.HOST : call.reader();
    HistoryReply newest =
        call.ask(reader, Queries.newestPosts(author.name(), GroupRef.NONE, index, 1));
    author.requireKnown(newest.getUnknownUser());
    return LoggedPost.all(newest).stream().filter(post -> post.index() == index).findFirst();
  }

  /**
   * Finds a group's post for its author, for a manager, and for an administrator if an open report
   * has it. Fails for other members who can read it.
   */
  private static Optional<LoggedPost> findInGroup(Call call, NamedUser author, long index) {
    Principal caller = call.caller();
    if (!caller.readsGroups() && !caller.moderates()) {
      return Optional.empty();
    }
    return call.ask(Reader.HOST.withGroups(), Lookup.post(index))
        .filter(found -> !found.group().isNone() && found.post().author().equals(author.name()))
        .filter(found -> mayDelete(call, found));
  }

  private static boolean mayDelete(Call call, LoggedPost found) {
    Principal caller = call.caller();
    GroupRef group = found.group();
    boolean isAuthor = caller.readsGroups() && caller.proves(found.post().author());
    boolean hasRole =
        caller.readsGroups()
            && call.ask(Queries.group(group.id()))
                .filter(it -> it.isManager() || it.isMember() && isAuthor)
                .isPresent();
    if (hasRole || isAuthor || caller.moderates() && OpenReports.include(call, found.index())) {
      return true;
    }
    if (!group.isFollowers() && call.ask(Lookup.post(found.index())).isPresent()) {
      throw AudienceErrors.notManager(group);
    }
    return false;
  }
}
