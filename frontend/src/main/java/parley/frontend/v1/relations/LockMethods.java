package parley.frontend.v1.relations;

import java.util.List;
import parley.frontend.error.ApiError;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.TokenScope;
import parley.proto.store.UsersRequest;
import parley.proto.v1.AnswerFollowRequestRequest;
import parley.proto.v1.AnswerFollowRequestResponse;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListFollowRequestsRequest;
import parley.proto.v1.ListFollowRequestsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SetLockedRequest;
import parley.proto.v1.SetLockedResponse;

/** Locks accounts, and lets their owners list and answer follow requests. */
public record LockMethods(Pages pages) {
  public static final List<Rpc<LockMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getSetLockedMethod(),
                  "PUT /v1/users/{user}/locked",
                  LockMethods::setLocked)
              .needs(TokenScope.WRITE_ACCOUNTS),
          Rpc.of(
                  ParleyGrpc.getListFollowRequestsMethod(),
                  "GET /v1/users/{user}/followRequests",
                  LockMethods::list)
              .needs(TokenScope.READ_FOLLOWS),
          Rpc.of(
                  ParleyGrpc.getApproveFollowRequestMethod(),
                  "PUT /v1/users/{user}/followRequests/{follower}",
                  LockMethods::approve)
              .needs(TokenScope.WRITE_FOLLOWS),
          Rpc.of(
                  ParleyGrpc.getRejectFollowRequestMethod(),
                  "DELETE /v1/users/{user}/followRequests/{follower}",
                  LockMethods::reject)
              .needs(TokenScope.WRITE_FOLLOWS));

  private SetLockedResponse setLocked(Call call, SetLockedRequest request) {
    NamedUser user = call.user("user", request.getUser());
    if (request.getLocked()) {
      requirePassword(call, user);
    }
    boolean changed =
        call.submit(new Command.SetLocked(user.name(), request.getLocked()))
            .failWith(CallError.noUser(user), Outcome.INVALID_USER)
            .check();
    return SetLockedResponse.newBuilder().setChanged(changed).build();
  }

  private ListFollowRequestsResponse list(Call call, ListFollowRequestsRequest request) {
    NamedUser user = call.user("user", request.getUser());

    UsersRequest.Builder which =
        UsersRequest.newBuilder()
            .setRequestingViewer(true)
            .setLimit(PageSize.of(request.getPageSize()))
            .setWithLastPosts(request.getWithLastPosts());
    Pages.Users page =
        pages.ownUsers(call, ResumeToken.FOLLOW_REQUESTS, user, request.getPageToken(), which);
    return ListFollowRequestsResponse.newBuilder()
        .addAllUsers(page.users())
        .setNextPageToken(page.nextPageToken())
        .build();
  }

  private AnswerFollowRequestResponse approve(Call call, AnswerFollowRequestRequest request) {
    return answer(call, request, true);
  }

  private AnswerFollowRequestResponse reject(Call call, AnswerFollowRequestRequest request) {
    return answer(call, request, false);
  }

  private static AnswerFollowRequestResponse answer(
      Call call, AnswerFollowRequestRequest request, boolean approved) {
    NamedUser user = call.user("user", request.getUser());
    NamedUser other = call.user("follower", request.getFollower());
    Relation relation = Relation.of(call, user, "follow", other);
    requirePassword(call, user);
    boolean changed = relation.end(new Command.AnswerFollow(user.name(), other.name(), approved));
    return AnswerFollowRequestResponse.newBuilder().setChanged(changed).build();
  }

  private static void requirePassword(Call call, NamedUser user) {
    call.sync();
    if (!call.actAs(user).isProtected()) {
      throw needsPassword(user, "approve followers");
    }
  }

  static ApiError needsPassword(NamedUser user, String action) {
    return new ApiError(
        ErrorReason.ACCOUNT_NEEDS_PASSWORD,
        "'{name}' needs a password to {}: ask an operator to set one",
        user.name(),
        action);
  }
}
