package parley.frontend.mastodon.endpoints;

import com.google.protobuf.util.Timestamps;
import java.util.Comparator;
import java.util.stream.Stream;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.ForwardPage;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.web.Response;
import parley.proto.v1.ListUsersRequest;
import parley.proto.v1.ListUsersResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.User;

/** Answers Mastodon's profile directory, in which people browse the members of a server. */
final class DirectoryEndpoint {
  private static final int PAGE_MAX = 80;

  /** Each page of the directory reads and sorts all of its users, so it has only the first ones. */
  private static final int USERS_MAX = 2_000;

  private DirectoryEndpoint() {}

  /**
   * Lists the users whom the app's user has neither muted nor blocked. Those who posted last come
   * first, or with {@code order=new} those who joined last.
   */
  static Response list(AppRequest request) {
    int limit = PageLinks.of(request, PAGE_MAX).limit();
    long offset = request.number("offset", 0);
    Comparator<User> byId = Comparator.comparingLong(User::getId);
    Comparator<User> order =
        request.value("order").equals("new")
            ? byId
            : Comparator.comparing(User::getLastPostTime, Timestamps.comparator())
                .thenComparing(byId);
    ForwardPage.Source<User> everybody =
        ForwardPage.source(
            request,
            ParleyGrpc.getListUsersMethod(),
            ListUsersRequest.newBuilder().setViewer(request.viewer()).build(),
            ListUsersResponse::getUsersList);
    Entities entities =
        request.naming(
            ForwardPage.first(everybody, USERS_MAX).stream()
                .filter(user -> !user.getMutedByViewer() && !user.getBlockedByViewer())
                .map(User::getName));
    Stream<User> page =
        entities.users().values().stream().sorted(order.reversed()).skip(offset).limit(limit);
    return Response.json(Json.array(page.map(entities.accounts()::account).toList()));
  }
}
