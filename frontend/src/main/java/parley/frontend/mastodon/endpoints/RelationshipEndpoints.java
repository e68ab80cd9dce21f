package parley.frontend.mastodon.endpoints;

import com.google.common.collect.Lists;
import com.google.gson.JsonObject;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.AccountEntities;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.ForwardPage;
import parley.frontend.web.Response;
import parley.proto.v1.BlockUserRequest;
import parley.proto.v1.FollowUserRequest;
import parley.proto.v1.ListBlockedRequest;
import parley.proto.v1.ListBlockedResponse;
import parley.proto.v1.ListFolloweesRequest;
import parley.proto.v1.ListFolloweesResponse;
import parley.proto.v1.ListFollowersRequest;
import parley.proto.v1.ListFollowersResponse;
import parley.proto.v1.ListMutedRequest;
import parley.proto.v1.ListMutedResponse;
import parley.proto.v1.ListRelationshipsRequest;
import parley.proto.v1.MuteUserRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Relationship;
import parley.proto.v1.RemoveFollowerRequest;
import parley.proto.v1.UnblockUserRequest;
import parley.proto.v1.UnfollowUserRequest;
import parley.proto.v1.UnmuteUserRequest;
import parley.proto.v1.UpdateRelationshipRequest;
import parley.proto.v1.User;

/** Changes and lists follows, mutes and blocks. */
final class RelationshipEndpoints {

  private RelationshipEndpoints() {}

  static Response relationships(AppRequest request) {
    List<Long> ids = request.form().ids("id");
    List<User> users = request.read().users(ids, request.self());
    Map<Long, JsonObject> byId = new HashMap<>();
    entities(request, users).forEach(each -> byId.put(each.get("id").getAsLong(), each));
    return Response.json(
        Json.array(request.groups().fillIn(ids, byId, AccountEntities::membership)));
  }

  private static List<JsonObject> entities(AppRequest request, List<User> users) {
    Iterator<Relationship> own = ownSettings(request, users).iterator();
    return users.stream().map(user -> AccountEntities.relationship(user, own.next())).toList();
  }

  /** Follows are public in an open community, so an app whose token has ended still gets them. */
  private static List<Relationship> ownSettings(AppRequest request, List<User> users) {
    var which =
        ListRelationshipsRequest.newBuilder()
            .setUser(request.self())
            .addAllIds(Lists.transform(users, User::getId));
    return AppErrors.unless(
            Set.of(Status.Code.UNAUTHENTICATED),
            () ->
                request
                    .call(ParleyGrpc.getListRelationshipsMethod(), which.build())
                    .getRelationshipsList())
        .orElse(Collections.nCopies(users.size(), Relationship.getDefaultInstance()));
  }

  private static JsonObject entity(AppRequest request, User user) {
    return entities(request, List.of(user)).get(0);
  }

  static Response note(AppRequest request) {
    return update(
        request, UpdateRelationshipRequest.newBuilder().setNote(request.form().value("comment")));
  }

  private static Response update(AppRequest request, UpdateRelationshipRequest.Builder change) {
    User other = request.read().accountInPath(request.self());
    change.setUser(request.self()).setOther(other.getName());
    return Response.json(
        AccountEntities.relationship(
            other, request.call(ParleyGrpc.getUpdateRelationshipMethod(), change.build())));
  }

  /** Answers with the relation between the app's user and another one. */
  static Response relationship(AppRequest request) {
    return Response.json(entity(request, request.read().accountInPath(request.self())));
  }

  /** Follows, or asks to. Apps repeat this request to change the settings of a follow. */
  static Response follow(AppRequest request) {
    boolean wasFollowing = request.read().accountInPath(request.self()).getFollowedByViewer();
    User other =
        apply(
            request,
            ParleyGrpc.getFollowUserMethod(),
            (self, name) ->
                FollowUserRequest.newBuilder()
                    .setFollower(self)
                    .setFollowee(name)
                    .setAllowRequest(true)
                    .build());
    Relationship old = ownSettings(request, List.of(other)).get(0);
    // Apps send both settings with a plain follow.
    UpdateRelationshipRequest.Builder change = UpdateRelationshipRequest.newBuilder();
    boolean notify = request.form().flag("notify", old.getNotify());
    // An alert needs a follow. The answer tells the app that a pending request has none.
    if (notify != old.getNotify() && !other.getRequestedByViewer()) {
      change.setNotify(notify);
    }
    boolean hidesBoosts = !request.form().flag("reblogs", !old.getHideBoosts());
    if (hidesBoosts != old.getHideBoosts()) {
      change.setHideBoosts(hidesBoosts);
    }
    if (!change.hasNotify() && !change.hasHideBoosts()) {
      if (wasFollowing) {
        MissingFeatures.refuseSettings(request);
      }
      return Response.json(AccountEntities.relationship(other, old));
    }
    return update(request, change);
  }

  static Response unfollow(AppRequest request) {
    return change(
        request,
        ParleyGrpc.getUnfollowUserMethod(),
        (self, other) ->
            UnfollowUserRequest.newBuilder().setFollower(self).setFollowee(other).build());
  }

  static Response removeFollower(AppRequest request) {
    return change(
        request,
        ParleyGrpc.getRemoveFollowerMethod(),
        (self, other) ->
            RemoveFollowerRequest.newBuilder().setUser(self).setFollower(other).build());
  }

  static Response mute(AppRequest request) {
    boolean keepsNotifications = !request.form().flag("notifications", true);
    long seconds = request.form().number("duration", 0);
    return change(
        request,
        ParleyGrpc.getMuteUserMethod(),
        (self, other) ->
            MuteUserRequest.newBuilder()
                .setUser(self)
                .setMuted(other)
                .setSeconds(seconds)
                .setKeepNotifications(keepsNotifications)
                .build());
  }

  static Response unmute(AppRequest request) {
    return change(
        request,
        ParleyGrpc.getUnmuteUserMethod(),
        (self, other) -> UnmuteUserRequest.newBuilder().setUser(self).setMuted(other).build());
  }

  static Response block(AppRequest request) {
    return change(
        request,
        ParleyGrpc.getBlockUserMethod(),
        (self, other) -> BlockUserRequest.newBuilder().setUser(self).setBlocked(other).build());
  }

  static Response unblock(AppRequest request) {
    return change(
        request,
        ParleyGrpc.getUnblockUserMethod(),
        (self, other) -> UnblockUserRequest.newBuilder().setUser(self).setBlocked(other).build());
  }

  /**
   * Changes the relation between the app's user and another one, and answers with the new one. If
   * both block each other, the other one is hidden after an unblock. There is no relation then.
   */
  private static <Q> Response change(
      AppRequest request, MethodDescriptor<Q, ?> method, BiFunction<String, String, Q> change) {
    return Response.json(entity(request, apply(request, method, change)));
  }

  /** Does the same, but returns the other user. */
  private static <Q> User apply(
      AppRequest request, MethodDescriptor<Q, ?> method, BiFunction<String, String, Q> change) {
    String self = request.self();
    User other = request.read().accountInPath();
    if (other.getName().equals(self)) {
      throw AppErrors.impossible(Text.of("This is your own account."));
    }
    request.call(method, change.apply(self, other.getName()));
    return request.read().accountOrPlaceholder(request.id(), self);
  }

  static Response followees(AppRequest request) {
    return AccountEndpoints.list(
        request, followeesOf(request, ListFolloweesRequest.newBuilder().setUserId(request.id())));
  }

  static ForwardPage.Source<User> followeesOf(
      AppRequest request, ListFolloweesRequest.Builder whose) {
    return ForwardPage.source(
        request,
        ParleyGrpc.getListFolloweesMethod(),
        whose.setWithLastPosts(true).build(),
        ListFolloweesResponse::getUsersList);
  }

  static Response followers(AppRequest request) {
    ListFollowersRequest question =
        ListFollowersRequest.newBuilder().setUserId(request.id()).setWithLastPosts(true).build();
    try {
      return AccountEndpoints.list(
          request,
          ForwardPage.source(
              request,
              ParleyGrpc.getListFollowersMethod(),
              question,
              ListFollowersResponse::getUsersList));
    } catch (StatusRuntimeException e) {
      if (AppErrors.hasCode(e, Status.Code.INVALID_ARGUMENT)) {
        // The page token may be that of a group's members. Then no user has this id.
        request.read().accountInPath();
      }
      throw e;
    }
  }

  static Response muted(AppRequest request) {
    return AccountEndpoints.list(
        request,
        request.entities().accounts()::mutedAccount,
        ForwardPage.source(
            request,
            ParleyGrpc.getListMutedMethod(),
            ListMutedRequest.newBuilder().setUser(request.self()).setWithLastPosts(true).build(),
            ListMutedResponse::getUsersList));
  }

  static Response blocked(AppRequest request) {
    return AccountEndpoints.list(
        request,
        ForwardPage.source(
            request,
            ParleyGrpc.getListBlockedMethod(),
            ListBlockedRequest.newBuilder().setUser(request.self()).setWithLastPosts(true).build(),
            ListBlockedResponse::getUsersList));
  }
}
