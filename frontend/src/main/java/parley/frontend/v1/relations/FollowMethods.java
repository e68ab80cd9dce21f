package parley.frontend.v1.relations;

import com.google.common.collect.Iterables;
import java.util.List;
import parley.frontend.call.CommandResult;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Queries;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.Profiles;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.TokenScope;
import parley.proto.store.FolloweesReply;
import parley.proto.store.FolloweesRequest;
import parley.proto.store.Profile;
import parley.proto.store.UsersRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.FollowUserRequest;
import parley.proto.v1.FollowUserResponse;
import parley.proto.v1.ListFolloweesRequest;
import parley.proto.v1.ListFolloweesResponse;
import parley.proto.v1.ListFollowersRequest;
import parley.proto.v1.ListFollowersResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.RemoveFollowerRequest;
import parley.proto.v1.RemoveFollowerResponse;
import parley.proto.v1.UnfollowUserRequest;
import parley.proto.v1.UnfollowUserResponse;

/** Answers FollowUser, UnfollowUser, RemoveFollower, ListFollowees and ListFollowers. */
public record FollowMethods(Pages pages) {
  public static final List<Rpc<FollowMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getFollowUserMethod(),
                  "PUT /v1/users/{follower}/followees/{followee}",
                  FollowMethods::follow)
              .fromAnywhere()
              .needs(TokenScope.WRITE_FOLLOWS),
          Rpc.of(
                  ParleyGrpc.getUnfollowUserMethod(),
                  "DELETE /v1/users/{follower}/followees/{followee}",
                  FollowMethods::unfollow)
              .fromAnywhere()
              .needs(TokenScope.WRITE_FOLLOWS),
          Rpc.of(
                  ParleyGrpc.getRemoveFollowerMethod(),
                  "DELETE /v1/users/{user}/followers/{follower}",
                  FollowMethods::removeFollower)
              .needs(TokenScope.WRITE_FOLLOWS),
          Rpc.of(
                  ParleyGrpc.getListFolloweesMethod(),
                  "GET /v1/users/{user}/followees",
                  FollowMethods::listFollowees)
              .needs(TokenScope.READ_ACCOUNTS),
          Rpc.of(
                  ParleyGrpc.getListFollowersMethod(),
                  "GET /v1/users/{user}/followers",
                  FollowMethods::listFollowers)
              .needs(TokenScope.READ_ACCOUNTS));

  private FollowUserResponse follow(Call call, FollowUserRequest request) {
    NamedUser user = call.user("follower", request.getFollower());
    NamedUser other = call.user("followee", request.getFollowee());
    Relation relation = Relation.of(call, user, "follow", other);
    call.requireRoom("users or follows");
    CommandResult sent;
    // The result is a conflict if the account was unlocked between the two commands.
    do {
      sent = relation.submit(new Command.Follow(user.name(), other.name()));
      if (sent.is(Outcome.ACCOUNT_LOCKED)) {
        sent = requestFollow(relation, request.getAllowRequest());
      }
    } while (sent.isConflict());
    return FollowUserResponse.newBuilder()
        .setChanged(sent.check())
        .setRequested(
            sent.command() instanceof Command.RequestFollow
                && sent.kind() != CommandResult.Kind.UNCHANGED)
        .build();
  }

  /** Fails unless the client allows a request, because older clients take success for a follow. */
  private static CommandResult requestFollow(Relation relation, boolean isAllowed) {
    NamedUser user = relation.user();
    NamedUser other = relation.other();
    if (!isAllowed) {
      throw CallError.unmet(
          ErrorReason.ACCOUNT_LOCKED,
          "'{name}' approves followers: ask on the web page, or call FollowUser with allow_request",
          other);
    }
    String tooMany = "you or '{name}' have too many pending follow requests: try again later";
    return relation
        .submit(new Command.RequestFollow(user.name(), other.name(), 0))
        .failWith(
            LockMethods.needsPassword(user, "follow a locked account"), Outcome.ACCOUNT_LOCKED)
        .failWith(
            new ApiError(ErrorReason.TOO_MANY_FOLLOW_REQUESTS, tooMany, other.name()),
            Outcome.TOO_MANY);
  }

  private UnfollowUserResponse unfollow(Call call, UnfollowUserRequest request) {
    NamedUser user = call.user("follower", request.getFollower());
    NamedUser other = call.user("followee", request.getFollowee());
    Relation relation = Relation.of(call, user, "follow", other);
    boolean changed = relation.end(new Command.Unfollow(user.name(), other.name()));
    return UnfollowUserResponse.newBuilder().setChanged(changed).build();
  }

  private RemoveFollowerResponse removeFollower(Call call, RemoveFollowerRequest request) {
    NamedUser user = call.user("user", request.getUser());
    NamedUser other = call.user("follower", request.getFollower());
    Relation relation = Relation.of(call, user, "follow", other);
    call.sync();
    call.actAs(user);
    Profile follower = relation.findOther().orElseThrow(() -> CallError.noUser(other));
    boolean changed = follower.getFollowsViewer() && unfollowFor(call, other.name(), user.name());
    return RemoveFollowerResponse.newBuilder().setChanged(changed).build();
  }

  /**
   * Sends an Unfollow with this host's authority, because the log takes it only in the follower's
   * name.
   */
  private static boolean unfollowFor(Call call, String follower, String followee) {
    return call.submit(Write.of(new Command.Unfollow(follower, followee)).by(Principal.OPERATOR))
        .check(Outcome.INVALID_USER);
  }

  private ListFolloweesResponse listFollowees(Call call, ListFolloweesRequest request) {
    NamedUser user =
        NamedUser.checked(call.rules(), "user", request.getUser(), request.getUserId());
    int size = PageSize.of(request.getPageSize());
    long from = pages.resume(call, ResumeToken.FOLLOWEES, request.getPageToken());
    FolloweesRequest.Builder which =
        FolloweesRequest.newBuilder()
            .setUser(user.name())
            .setBehindIndex(from)
            .setLimit(size)
            .setWithNames(true)
            .setWithProfiles(true)
            .setWithLastPosts(request.getWithLastPosts());
    user.id().ifPresent(which::setUserId);
    FolloweesReply found = call.ask(Queries.followees(which));
    user.requireKnown(found.getUnknownUser());
    return ListFolloweesResponse.newBuilder()
        .addAllUsers(Profiles.encode(found.getProfilesList()))
        .setNextPageToken(
            found.getMore()
                ? ResumeToken.FOLLOWEES.of(call.cluster(), Iterables.getLast(found.getSinceList()))
                : "")
        .build();
  }

  private ListFollowersResponse listFollowers(Call call, ListFollowersRequest request) {
    NamedUser user =
        NamedUser.checked(call.rules(), "user", request.getUser(), request.getUserId());
    int size = PageSize.of(request.getPageSize());
    long from = pages.resume(call, ResumeToken.FOLLOWERS, request.getPageToken());
    UsersRequest.Builder which =
        UsersRequest.newBuilder()
            .setFollowee(user.name())
            .setLimit(size)
            .setWithLastPosts(request.getWithLastPosts());
    user.id().ifPresent(which::setFolloweeId);
    Pages.Users page = pages.users(call, ResumeToken.FOLLOWERS, user, from, which);
    return ListFollowersResponse.newBuilder()
        .addAllUsers(page.users())
        .setNextPageToken(page.nextPageToken())
        .build();
  }
}
