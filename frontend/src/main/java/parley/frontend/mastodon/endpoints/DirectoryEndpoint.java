package parley.frontend.mastodon.endpoints;

import com.google.common.primitives.Ints;
import java.util.List;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.web.Response;
import parley.proto.v1.ListUsersRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.User;

/** Answers Mastodon's profile directory, in which people browse the members of a server. */
final class DirectoryEndpoint {
  private static final int PAGE_MAX = 80;

  private DirectoryEndpoint() {}

  /**
   * Lists the users whom the app's user has neither muted nor blocked. Those who posted last come
   * first, or with {@code order=new} those who joined last.
   */
  static Response list(AppRequest request) {
    ListUsersRequest page =
        ListUsersRequest.newBuilder()
            .setOrder(
                request.value("order").equals("new")
                    ? ListUsersRequest.Order.NEWEST
                    : ListUsersRequest.Order.ACTIVE)
            .setSkip(Ints.saturatedCast(request.number("offset", 0)))
            .setPageSize(PageLinks.of(request, PAGE_MAX).limit())
            .build();
    List<User> users = request.call(ParleyGrpc.getListUsersMethod(), page).getUsersList();
    return Response.json(
        AccountEndpoints.accounts(request, users, request.entities().accounts()::account));
  }
}
