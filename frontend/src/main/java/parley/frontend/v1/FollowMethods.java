package parley.frontend.v1;

import java.util.List;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.ReplicaCallback;
import parley.frontend.replicas.UserPage;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.Profiles;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Relations;
import parley.log.Command;
import parley.proto.v1.FollowUserRequest;
import parley.proto.v1.FollowUserResponse;
import parley.proto.v1.ListFolloweesRequest;
import parley.proto.v1.ListFolloweesResponse;
import parley.proto.v1.ListFollowersRequest;
import parley.proto.v1.ListFollowersResponse;
import parley.proto.v1.RemoveFollowerRequest;
import parley.proto.v1.RemoveFollowerResponse;
import parley.proto.v1.UnfollowUserRequest;
import parley.proto.v1.UnfollowUserResponse;

/**
 * Answers FollowUser, UnfollowUser, RemoveFollower, ListFollowees and ListFollowers. Owned by the
 * loop.
 */
final class FollowMethods {
  private final FrontendServices services;
  private final Relations relations;
  private final Pages pages;
  private final Profiles profiles;

  FollowMethods(FrontendServices services, Relations relations, Pages pages, Profiles profiles) {
    this.services = services;
    this.relations = relations;
    this.pages = pages;
    this.profiles = profiles;
  }

  void follow(UnaryCall<?, FollowUserResponse> call, FollowUserRequest request)
      throws InvalidInput {
    NamedUser follower = new NamedUser("follower", request.getFollower());
    NamedUser followee = new NamedUser("followee", request.getFollowee());
    relations.check(follower, followee, "follow");
    relations.change(
        call,
        new Command.Follow(follower.name(), followee.name()),
        follower,
        followee,
        changed -> FollowUserResponse.newBuilder().setChanged(changed).build());
  }

  void unfollow(UnaryCall<?, UnfollowUserResponse> call, UnfollowUserRequest request)
      throws InvalidInput {
    NamedUser follower = new NamedUser("follower", request.getFollower());
    NamedUser followee = new NamedUser("followee", request.getFollowee());
    relations.check(follower, followee, "follow");
    relations.change(
        call,
        new Command.Unfollow(follower.name(), followee.name()),
        follower,
        followee,
        changed -> UnfollowUserResponse.newBuilder().setChanged(changed).build());
  }

  void removeFollower(UnaryCall<?, RemoveFollowerResponse> call, RemoveFollowerRequest request)
      throws InvalidInput {
    NamedUser user = new NamedUser("user", request.getUser());
    NamedUser follower = new NamedUser("follower", request.getFollower());
    relations.check(user, follower, "follow");
    relations.removeFollower(
        call,
        user,
        follower,
        changed -> call.reply(RemoveFollowerResponse.newBuilder().setChanged(changed).build()));
  }

  void listFollowees(UnaryCall<?, ListFolloweesResponse> call, ListFolloweesRequest request)
      throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "user", request.getUser());
    int size = PageSize.of(request.getPageSize());
    pages.whenResumed(
        call,
        ResumeToken.FOLLOWEES,
        request.getPageToken(),
        from -> readFollowees(call, user, from, size));
  }

  private void readFollowees(
      UnaryCall<?, ListFolloweesResponse> call, NamedUser user, long behindIndex, int size) {
    long asOf = services.timeline().appliedIndex();
    ReplicaCallback<UserPage> then = user.callback(call, names -> readProfiles(call, names));
    services.replicas().as(call.reader()).followees(user.name(), asOf, behindIndex, size, then);
  }

  private void readProfiles(UnaryCall<?, ListFolloweesResponse> call, UserPage followees) {
    ListFolloweesResponse.Builder page = ListFolloweesResponse.newBuilder();
    if (followees.more()) {
      page.setNextPageToken(
          ResumeToken.FOLLOWEES.of(services.timeline().cluster(), followees.next()));
    }
    profiles.read(
        call,
        followees.names(),
        List.of(),
        "",
        users -> call.reply(page.addAllUsers(users).build()));
  }

  void listFollowers(UnaryCall<?, ListFollowersResponse> call, ListFollowersRequest request)
      throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "user", request.getUser());
    int size = PageSize.of(request.getPageSize());
    pages.whenResumed(
        call,
        ResumeToken.FOLLOWERS,
        request.getPageToken(),
        from -> readFollowers(call, user, from, size));
  }

  private void readFollowers(
      UnaryCall<?, ListFollowersResponse> call, NamedUser user, long from, int size) {
    long asOf = services.timeline().appliedIndex();
    ReplicaCallback<UserPage> then =
        user.callback(call, found -> call.reply(followers(found, asOf)));
    services.replicas().as(call.reader()).followers(user.name(), asOf, from, size, then);
  }

  private ListFollowersResponse followers(UserPage found, long asOf) {
    return ListFollowersResponse.newBuilder()
        .addAllUsers(Profiles.encode(found.profiles()))
        .setNextPageToken(pages.next(ResumeToken.FOLLOWERS, found, asOf))
        .build();
  }
}
