package parley.frontend.mastodon.endpoints;

import com.google.common.collect.Lists;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import parley.frontend.error.AppErrors;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.entities.AccountEntities;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.ForwardPage;
import parley.frontend.mastodon.request.GroupLookup;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.mastodon.request.Routes;
import parley.frontend.web.Response;
import parley.proto.v1.Group;
import parley.proto.v1.JoinGroupRequest;
import parley.proto.v1.ListGroupMembersRequest;
import parley.proto.v1.ListGroupMembersResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.RemoveGroupMemberRequest;
import parley.proto.v1.UpdateGroupChoicesRequest;
import parley.proto.v1.User;

/**
 * Presents a group as an account that its members follow, and as a read-only list of each member.
 * {@link GroupAddress} decides which posts go to it.
 */
final class GroupEndpoints {

  /** Answers a request whose path names a group. */
  interface Handler {
    Response answer(AppRequest request, Group group);
  }

  private GroupEndpoints() {}

  /** Combines the handlers for an account id. Users come first, so they cost no further call. */
  static Routes.Handler accountOr(Routes.Handler forUser, Handler forGroup) {
    return request -> {
      try {
        return forUser.answer(request);
      } catch (StatusRuntimeException e) {
        if (!AppErrors.hasCode(e, Status.Code.NOT_FOUND) || request.isFromNobody(e)) {
          throw e;
        }
        return forGroup.answer(request, request.groups().withId(request.id()).orElseThrow(() -> e));
      }
    };
  }

  /** Combines the handlers for a list id. */
  static Routes.Handler listOr(Routes.Handler forList, Handler forGroup) {
    return request -> {
      String id = request.http().part("id");
      return GroupLookup.isListId(id)
          ? forGroup.answer(request, request.await(() -> request.groups().ofListAsync(id)))
          : forList.answer(request);
    };
  }

  static Response account(AppRequest request, Group group) {
    return request.entities().accounts().groupAccount(group).response();
  }

  static Response relationship(AppRequest request, Group group) {
    return Response.json(AccountEntities.membership(group));
  }

  static Response list(AppRequest request, Group group) {
    return Response.json(listEntity(group));
  }

  static JsonObject listEntity(Group group) {
    return Json.object(
        "id",
        GroupLookup.listId(group.getId()),
        "title",
        group.getName(),
        "replies_policy",
        "list",
        "exclusive",
        group.getHideFromHome());
  }

  static Response empty(AppRequest request, Group group) {
    return Response.json(new JsonArray());
  }

  @SuppressWarnings("DoNotCallSuggester") // A handler refuses by throwing.
  static Response refuse(AppRequest request, Group group) {
    throw AppErrors.impossible(
        Text.of(
            "@{name} is a group. Unfollow it to leave. Its members and settings are on the web"
                + " page.",
            group.getName()));
  }

  /** Joins or asks to join. Apps repeat this request to change {@code notify}. */
  static Response join(AppRequest request, Group group) {
    Group joined =
        request.call(
            ParleyGrpc.getJoinGroupMethod(),
            JoinGroupRequest.newBuilder()
                .setUser(request.self())
                .setGroup(group.getName())
                .build());
    boolean notify = request.form().flag("notify", joined.getNotify());
    if (!AccountEntities.isMember(joined) || notify == joined.getNotify()) {
      return relationship(request, joined);
    }
    var choice =
        UpdateGroupChoicesRequest.newBuilder()
            .setUser(request.self())
            .setGroup(group.getName())
            .setNotify(notify);
    return relationship(
        request, request.call(ParleyGrpc.getUpdateGroupChoicesMethod(), choice.build()));
  }

  /** Leaves, or withdraws a request. */
  static Response leave(AppRequest request, Group group) {
    request.call(
        ParleyGrpc.getRemoveGroupMemberMethod(),
        RemoveGroupMemberRequest.newBuilder()
            .setUser(request.self())
            .setGroup(group.getName())
            .setMember(request.self())
            .build());
    return relationship(request, group.toBuilder().clearRole().build());
  }

  static Response followers(AppRequest request, Group group) {
    return AccountEntities.isMember(group)
        ? AccountEndpoints.list(
            request, AccountEndpoints.withLastPosts(request, members(request, group)))
        : empty(request, group);
  }

  /** Lists a page of the members, or 1,000 of them for {@code limit=0}. */
  static Response listMembers(AppRequest request, Group group) {
    if (request.form().number("limit", 1) > 0) {
      return followers(request, group);
    }
    PageLinks links = new PageLinks(request, ForwardPage.WIDEST);
    ForwardPage<User> page = ForwardPage.read(links, User::getId, members(request, group));
    return links.answer(page, User::getId, AccountEndpoints.accounts(request, page.items()));
  }

  private static ForwardPage.Source<User> members(AppRequest request, Group group) {
    return ForwardPage.source(
        request,
        ParleyGrpc.getListGroupMembersMethod(),
        ListGroupMembersRequest.newBuilder().setGroup(group.getName()).build(),
        page -> Lists.transform(page.getMembersList(), ListGroupMembersResponse.Member::getUser));
  }
}
