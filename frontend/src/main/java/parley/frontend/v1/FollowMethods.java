package parley.frontend.v1;

import java.util.List;
import java.util.function.Function;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.ReplicaCallback;
import parley.frontend.replicas.UserPage;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command;
import parley.log.Outcome;
import parley.proto.v1.FollowUserRequest;
import parley.proto.v1.FollowUserResponse;
import parley.proto.v1.ListFolloweesRequest;
import parley.proto.v1.ListFolloweesResponse;
import parley.proto.v1.ListFollowersRequest;
import parley.proto.v1.ListFollowersResponse;
import parley.proto.v1.UnfollowUserRequest;
import parley.proto.v1.UnfollowUserResponse;

/** Answers FollowUser, UnfollowUser, ListFollowees and ListFollowers. Owned by the loop. */
final class FollowMethods {
  private final FrontendServices services;
  private final ReadBarrier readings;
  private final Pages pages;
  private final UserMethods userMethods;

  FollowMethods(
      FrontendServices services, ReadBarrier readings, Pages pages, UserMethods userMethods) {
    this.services = services;
    this.readings = readings;
    this.pages = pages;
    this.userMethods = userMethods;
  }

  void follow(UnaryCall<?, FollowUserResponse> call, FollowUserRequest request)
      throws InvalidInput {
    NamedUser follower = new NamedUser("follower", request.getFollower());
    NamedUser followee = new NamedUser("followee", request.getFollowee());
    check(follower, followee, "follow");
    change(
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
    check(follower, followee, "follow");
    change(
        call,
        new Command.Unfollow(follower.name(), followee.name()),
        follower,
        followee,
        changed -> UnfollowUserResponse.newBuilder().setChanged(changed).build());
  }

  /**
   * Refuses names that are invalid or the same.
   *
   * @param verb what users can't do with themselves
   */
  void check(NamedUser user, NamedUser other, String verb) throws InvalidInput {
    services.rules().checkAsked(user.field(), user.name());
    services.rules().checkAsked(other.field(), other.name());
    if (user.name().equals(other.name())) {
      throw new InvalidInput(
          other.field(),
          "%s and %s are both %s; users can't %s themselves"
              .formatted(user.field(), other.field(), InputRules.shown(other.name()), verb));
    }
  }

  /**
   * Begins or ends a relation between two users, such as a follow. A repeated request changes
   * nothing.
   *
   * @param response makes the response; takes whether something has changed
   */
  <R> void change(
      UnaryCall<?, R> call,
      Command command,
      NamedUser user,
      NamedUser other,
      Function<Boolean, R> response) {
    boolean takesRoom =
        command instanceof Command.Follow || command instanceof Command.Mute mute && !mute.off();
    if (takesRoom && services.full().getAsBoolean()) {
      call.fail(FrontendServices.NO_ROOM);
      return;
    }
    services.submit(
        call,
        List.of(command),
        (done, outcome, index) -> {
          switch (outcome) {
            // One of the two does not exist. If it is not the first, it is the other.
            case INVALID_USER ->
                readings.whenExisting(call, user, () -> CallError.noUser(other).end(call));
            case NOT_PROVEN -> CallError.mayNotActAs(call.caller(), user.name()).end(call);
            default -> call.reply(response.apply(outcome == Outcome.DONE));
          }
        });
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
    userMethods.read(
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
        .addAllUsers(UserMethods.encode(found.profiles()))
        .setNextPageToken(pages.next(ResumeToken.FOLLOWERS, found, asOf))
        .build();
  }
}
