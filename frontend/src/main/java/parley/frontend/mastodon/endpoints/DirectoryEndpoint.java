package parley.frontend.mastodon.endpoints;

import com.google.common.collect.Lists;
import com.google.common.primitives.Ints;
import java.util.List;
import parley.frontend.mastodon.entities.JsonText;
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
    Order order = request.form().value("order").equals("new") ? Order.NEWEST : Order.ACTIVE;
    return JsonText.array(accounts(request, users(request, order))).response();
  }

  static Response suggestedAccounts(AppRequest request) {
    return JsonText.array(suggested(request)).response();
  }

  static Response suggestions(AppRequest request) {
    JsonText source = JsonText.object("source", "global", "sources", List.of());
    return JsonText.array(
            Lists.transform(suggested(request), account -> source.with("account", account)))
        .response();
  }

  /** The list is empty for a caller who may not see the members. */
  private static List<JsonText> suggested(AppRequest request) {
    return accounts(request, TagEndpoints.emptyIfRefused(() -> users(request, Order.SUGGESTED)));
  }

  private static List<User> users(AppRequest request, Order order) {
    ListUsersRequest page =
        ListUsersRequest.newBuilder()
            .setWithLastPosts(true)
            .setOrder(order)
            .setSkip(Ints.saturatedCast(request.form().number("offset", 0)))
            .setPageSize(PageLinks.of(request, PAGE_MAX).limit())
            .build();
    return request.call(ParleyGrpc.getListUsersMethod(), page).getUsersList();
  }

  private static List<JsonText> accounts(AppRequest request, List<User> users) {
    return Lists.transform(users, request.entities().accounts()::account);
  }
}
