package parley.frontend.mastodon.endpoints;

import com.google.common.collect.Lists;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Predicate;
import parley.frontend.error.AppErrors;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.entities.JsonText;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.Form;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.web.Response;
import parley.proto.v1.CreateUserListRequest;
import parley.proto.v1.ListUserListsRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.UpdateUserListRequest;
import parley.proto.v1.User;
import parley.proto.v1.UserList;
import parley.proto.v1.UserListRequest;

/** Reads and changes lists of people. */
final class ListEndpoints {
  private static final int PAGE_MAX = 80;

  private ListEndpoints() {}

  static Response all(AppRequest request) {
    JsonArray lists = matching(request, list -> true);
    request.groups().joined("").forEach(group -> lists.add(GroupEndpoints.listEntity(group)));
    return Response.json(lists);
  }

  static Response withAccount(AppRequest request) {
    long id = request.read().accountInPath().getId();
    return Response.json(matching(request, list -> list.getMemberIdsList().contains(id)));
  }

  private static JsonArray matching(AppRequest request, Predicate<UserList> test) {
    List<UserList> lists =
        request
            .call(
                ParleyGrpc.getListUserListsMethod(),
                ListUserListsRequest.newBuilder().setUser(request.self()).build())
            .getListsList();
    return Json.array(lists.stream().filter(test).map(ListEndpoints::entity).toList());
  }

  static Response one(AppRequest request) {
    return Response.json(entity(request.call(ParleyGrpc.getGetUserListMethod(), inPath(request))));
  }

  static Response create(AppRequest request) {
    CreateUserListRequest list =
        CreateUserListRequest.newBuilder()
            .setUser(request.self())
            .setTitle(request.form().value("title"))
            .setRepliesPolicy(policy(request))
            .setExclusive(request.form().flag("exclusive"))
            .setRequestId(UUID.randomUUID().toString())
            .build();
    return Response.json(entity(request.call(ParleyGrpc.getCreateUserListMethod(), list)));
  }

  static Response update(AppRequest request) {
    UpdateUserListRequest.Builder change =
        UpdateUserListRequest.newBuilder().setRepliesPolicy(policy(request));
    request.form().field("title").ifPresent(change::setTitle);
    if (request.form().has("exclusive")) {
      change.setExclusive(request.form().flag("exclusive"));
    }
    return Response.json(entity(save(request, change)));
  }

  static Response remove(AppRequest request) {
    request.call(ParleyGrpc.getDeleteUserListMethod(), inPath(request));
    return Response.json(Json.object());
  }

  /** Lists a page of the members, or all of them for {@code limit=0}. */
  static Response members(AppRequest request) {
    List<Long> ids =
        Lists.reverse(
            request.call(ParleyGrpc.getGetUserListMethod(), inPath(request)).getMemberIdsList());
    return request.form().number("limit", PAGE_MAX) == 0
        ? JsonText.array(accounts(request, ids)).response()
        : PageLinks.of(request, PAGE_MAX).slice(ids, id -> id, page -> accounts(request, page));
  }

  private static List<JsonText> accounts(AppRequest request, List<Long> ids) {
    List<User> users = request.read().users(ids, "");
    return Lists.transform(users, request.entities().accounts()::account);
  }

  static Response addMembers(AppRequest request) {
    List<Long> ids = request.form().all("account_ids").stream().map(id -> Form.id(id)).toList();
    save(request, UpdateUserListRequest.newBuilder().addAllAddMemberIds(ids));
    return Response.json(Json.object());
  }

  static Response removeMembers(AppRequest request) {
    save(
        request,
        UpdateUserListRequest.newBuilder()
            .addAllRemoveMemberIds(request.form().ids("account_ids")));
    return Response.json(Json.object());
  }

  private static UserList save(AppRequest request, UpdateUserListRequest.Builder change) {
    return request.call(
        ParleyGrpc.getUpdateUserListMethod(),
        change.setUser(request.self()).setId(request.http().part("id")).build());
  }

  private static UserListRequest inPath(AppRequest request) {
    return UserListRequest.newBuilder()
        .setUser(request.self())
        .setId(request.http().part("id"))
        .build();
  }

  /** Reads the policy. It ignores an unknown one if the request has another setting. */
  private static UserList.RepliesPolicy policy(AppRequest request) {
    String policy = request.form().value("replies_policy");
    if (List.of("followed", "list", "none").contains(policy)) {
      return UserList.RepliesPolicy.valueOf(policy.toUpperCase(Locale.ROOT));
    }
    if (policy.isEmpty() || request.form().has("title") || request.form().has("exclusive")) {
      return UserList.RepliesPolicy.REPLIES_POLICY_UNSPECIFIED;
    }
    throw AppErrors.impossible("the replies_policy must be followed, list or none, not " + policy);
  }

  private static JsonObject entity(UserList list) {
    return Json.object(
        "id",
        list.getId(),
        "title",
        list.getTitle(),
        "replies_policy",
        list.getRepliesPolicy().name().toLowerCase(Locale.ROOT),
        "exclusive",
        list.getExclusive());
  }
}
