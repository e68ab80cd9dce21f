package parley.frontend.mastodon.endpoints;

import com.google.common.collect.Lists;
import com.google.common.primitives.Ints;
import com.google.gson.JsonArray;
import java.util.List;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.web.Response;
import parley.proto.v1.ListUsersRequest;
import parley.proto.v1.ListUsersRequest.Order;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.User;

/** Answers Mastodon's profile directory and its suggestions, in which people find each other. */
final class DirectoryEndpoint {
  private static final int PAGE_MAX = 80;

  private DirectoryEndpoint() {}

  /**
   * Lists the users whom the app's user has neither muted nor blocked. Those who posted last come
   * first, or with {@code order=new} those who joined last.
   */
  static Response list(AppRequest request) {
    Order order = request.value("order").equals("new") ? Order.NEWEST : Order.ACTIVE;
    return Response.json(accounts(request, users(request, order)));
  }

  static Response suggestedAccounts(AppRequest request) {
    return Response.json(suggested(request));
  }

  static Response suggestions(AppRequest request) {
    return Response.json(
        Json.array(
            Lists.transform(
                suggested(request).asList(),
                account ->
                    Json.object("source", "global", "sources", List.of(), "account", account))));
  }

  /** The list is empty for a caller who may not see the members. */
  private static JsonArray suggested(AppRequest request) {
    List<User> users = TagEndpoints.emptyIfRefused(() -> users(request, Order.SUGGESTED));
    return users.isEmpty() ? new JsonArray() : accounts(request, users);
  }

  private static List<User> users(AppRequest request, Order order) {
    ListUsersRequest page =
        ListUsersRequest.newBuilder()
            .setOrder(order)
            .setSkip(Ints.saturatedCast(request.number("offset", 0)))
            .setPageSize(PageLinks.of(request, PAGE_MAX).limit())
            .build();
    return request.call(ParleyGrpc.getListUsersMethod(), page).getUsersList();
  }

  private static JsonArray accounts(AppRequest request, List<User> users) {
    return AccountEndpoints.accounts(request, users, request.entities().accounts()::account);
  }
}
