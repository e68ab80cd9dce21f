package parley.frontend.mastodon.endpoints;

import io.grpc.MethodDescriptor;
import parley.frontend.error.AppErrors;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.ForwardPage;
import parley.frontend.web.Response;
import parley.proto.v1.AnswerFollowRequestRequest;
import parley.proto.v1.AnswerFollowRequestResponse;
import parley.proto.v1.GetUserRequest;
import parley.proto.v1.ListFollowRequestsRequest;
import parley.proto.v1.ListFollowRequestsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SetLockedRequest;

/** Locks the account of the app's user, and lists and answers its follow requests. */
final class FollowRequestEndpoints {
  private FollowRequestEndpoints() {}

  /** Locks or unlocks the account. Writes nothing for the present value, which apps also send. */
  static void setLocked(AppRequest request, boolean locked) {
    if (locked != isLocked(request)) {
      request.call(
          ParleyGrpc.getSetLockedMethod(),
          SetLockedRequest.newBuilder().setUser(request.self()).setLocked(locked).build());
    }
  }

  static boolean isLocked(AppRequest request) {
    GetUserRequest self = GetUserRequest.newBuilder().setName(request.self()).build();
    return request.call(ParleyGrpc.getGetUserMethod(), self).getLocked();
  }

  static Response list(AppRequest request) {
    return AccountEndpoints.list(
        request,
        ForwardPage.source(
            request,
            ParleyGrpc.getListFollowRequestsMethod(),
            ListFollowRequestsRequest.newBuilder()
                .setUser(request.self())
                .setWithLastPosts(true)
                .build(),
            ListFollowRequestsResponse::getUsersList));
  }

  static Response authorize(AppRequest request) {
    return answer(request, ParleyGrpc.getApproveFollowRequestMethod());
  }

  static Response reject(AppRequest request) {
    return answer(request, ParleyGrpc.getRejectFollowRequestMethod());
  }

  private static Response answer(
      AppRequest request,
      MethodDescriptor<AnswerFollowRequestRequest, AnswerFollowRequestResponse> method) {
    String self = request.self();
    String follower = request.read().accountInPath().getName();
    var answer = AnswerFollowRequestRequest.newBuilder().setUser(self).setFollower(follower);
    if (follower.equals(self) || !request.call(method, answer.build()).getChanged()) {
      throw AppErrors.notFound("there is no follow request from " + follower);
    }
    return RelationshipEndpoints.relationship(request);
  }
}
