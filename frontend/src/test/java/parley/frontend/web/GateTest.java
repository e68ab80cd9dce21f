package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import io.grpc.Status.Code;
import java.io.InputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.TestClient;
import parley.frontend.mastodon.MastodonApi;
import parley.proto.v1.ParleyGrpc;

/**
 * Asks as a stranger at each door of a frontend: every route of the HTTP port, and so every method
 * of {@code parley.v1}. A route that the table does not know fails the build, because its author
 * has to say who gets in.
 */
class GateTest {
  private static final String FILE = "0".repeat(64);

  /**
   * The status for a stranger, the route, and what it needs of a query or a body. Ann has a
   * password and has posted; Bob has none. 401 asks to sign in, 403 leaves it to operators, and 422
   * is for what Parley lacks.
   */
  private static final String DOORS =
      """
      200 GET /livez
      200 GET /readyz
      200 POST /v1/users {"name":"new"}
      200 GET /v1/users
      200 GET /v1/users:batchGet
      200 GET /v1/users/{name}
      401 PATCH /v1/users/{name}
      401 DELETE /v1/users/{name}
      401 POST /v1/users/{name}/tokens {"password":"wrong"}
      401 GET /v1/users/{name}/tokens
      401 DELETE /v1/users/{name}/tokens
      401 DELETE /v1/users/{name}/tokens/{tokenId}
      401 PUT /v1/users/{name}/password {"oldPassword":"wrong","newPassword":"12345678"}
      401 PUT /v1/users/{follower}/followees/{followee}
      401 DELETE /v1/users/{follower}/followees/{followee}
      200 GET /v1/users/{user}/followees
      200 GET /v1/users/{user}/followers
      401 POST /v1/users/{author}/posts {"text":"x","requestId":"1"}
      401 POST /v1/users/{author}/posts:stream {"opening":{"writer":7}}
      401 POST /v1/users/{user}/pictures
      401 GET /v1/users/{user}/pictures/{id}
      401 PATCH /v1/users/{user}/pictures/{id}
      403 DELETE /v1/pictures/{name}
      200 GET /v1/users/{author}/posts
      401 DELETE /v1/users/{author}/posts/{index}
      401 PUT /v1/users/{user}/reactions/{reaction}/{index}
      401 DELETE /v1/users/{user}/reactions/{reaction}/{index}
      200 GET /v1/users/{user}/reactions/{reaction}
      401 GET /v1/users/{user}/notifications
      401 PUT /v1/users/{user}/muted/{muted}
      401 DELETE /v1/users/{user}/muted/{muted}
      401 GET /v1/users/{user}/muted
      200 GET /v1/posts
      200 GET /v1/posts:search ?query=tea
      200 GET /v1/posts/{index}
      200 GET /v1/posts/{index}/thread
      200 GET /v1/posts/{index}/reactions/{reaction}
      401 GET /v1/users/{user}/home
      401 PUT /v1/users/{user}/home/read {"index":1}
      401 GET /v1/users/{user}/home/events
      200 GET /v1/cluster
      404 GET /media/{name}
      404 GET /media/{name}/small
      200 GET /avatars/{name}
      200 GET /
      200 GET /@{name}
      200 GET /@{name}/{index}
      200 GET /public
      200 GET /search
      200 GET /settings
      200 GET /cluster
      200 GET /people
      200 GET /notifications
      200 GET /tags/{name}
      200 GET /community
      200 GET /invite/{code}
      200 GET /login
      200 GET /signup
      200 GET /api
      200 GET /api/v1/instance
      200 GET /api/v2/instance
      200 GET /.well-known/nodeinfo
      200 GET /nodeinfo/2.0
      200 GET /.well-known/host-meta
      200 GET /.well-known/webfinger ?resource=acct:ann@localhost
      200 GET /.well-known/oauth-authorization-server
      200 POST /api/v1/apps {"client_name":"x","redirect_uris":"urn:ietf:wg:oauth:2.0:oob"}
      401 GET /api/v1/apps/verify_credentials
      400 GET /oauth/authorize
      400 GET /oauth/authorize/
      400 POST /oauth/authorize
      400 POST /oauth/token
      200 POST /oauth/revoke
      200 GET /api/v1/accounts/familiar_followers
      200 GET /api/v1/announcements
      200 GET /api/v1/blocks
      200 GET /api/v1/conversations
      200 GET /api/v1/custom_emojis
      200 GET /api/v1/domain_blocks
      200 GET /api/v1/endorsements
      200 GET /api/v1/featured_tags
      200 GET /api/v1/featured_tags/suggestions
      200 GET /api/v1/filters
      200 GET /api/v1/follow_requests
      200 GET /api/v1/followed_tags
      200 GET /api/v1/instance/peers
      200 GET /api/v1/instance/rules
      200 GET /api/v1/lists
      200 GET /api/v1/scheduled_statuses
      200 GET /api/v1/trends/links
      200 GET /api/v1/trends/statuses
      200 GET /api/v1/trends/tags
      200 GET /api/v2/filters
      200 GET /api/v2/suggestions
      200 GET /api/v1/accounts/{id}/featured_tags
      200 GET /api/v1/accounts/{id}/lists
      422 POST /api/v1/statuses/{id}/pin
      422 POST /api/v1/accounts/{id}/endorse
      422 POST /api/v1/accounts/{id}/pin
      422 POST /api/v1/statuses/{id}/translate
      422 POST /api/v1/reports
      422 POST /api/v1/push/subscription
      422 POST /api/v1/domain_blocks
      422 POST /api/v1/featured_tags
      422 POST /api/v1/accounts/{id}/remove_from_followers
      422 POST /api/v1/filters
      422 POST /api/v2/filters
      422 POST /api/v1/tags/{tag}/follow
      422 POST /api/v1/statuses/{id}/mute
      422 POST /api/v1/accounts/{id}/block
      422 POST /api/v1/accounts
      422 POST /api/v1/accounts/{id}/note
      422 POST /api/v1/lists
      422 POST /api/v1/tags/{tag}/feature
      200 POST /api/v1/tags/{tag}/unfollow
      401 POST /api/v1/accounts/{id}/unblock
      200 POST /api/v1/statuses/{id}/unpin
      401 POST /api/v1/accounts/{id}/unpin
      401 POST /api/v1/accounts/{id}/unendorse
      200 POST /api/v1/statuses/{id}/unmute
      200 POST /api/v1/tags/{tag}/unfeature
      200 GET /api/v1/preferences
      401 GET /api/v1/accounts/verify_credentials
      401 PATCH /api/v1/accounts/update_credentials
      401 DELETE /api/v1/profile/avatar
      401 DELETE /api/v1/profile/header
      401 GET /api/v1/accounts/relationships
      200 GET /api/v1/accounts/lookup ?acct=ann
      200 GET /api/v1/accounts/search
      200 GET /api/v1/accounts/{id}
      200 GET /api/v1/accounts/{id}/statuses
      200 GET /api/v1/accounts/{id}/following
      200 GET /api/v1/accounts/{id}/followers
      401 POST /api/v1/accounts/{id}/follow
      401 POST /api/v1/accounts/{id}/unfollow
      401 POST /api/v1/accounts/{id}/mute
      401 POST /api/v1/accounts/{id}/unmute
      401 GET /api/v1/mutes
      401 GET /api/v1/timelines/home
      200 GET /api/v1/timelines/public
      200 GET /api/v1/timelines/tag/{tag}
      200 GET /api/v1/statuses
      401 POST /api/v1/statuses {"status":"x"}
      200 GET /api/v1/statuses/{id}
      401 DELETE /api/v1/statuses/{id}
      422 PUT /api/v1/statuses/{id}
      200 GET /api/v1/statuses/{id}/source
      200 GET /api/v1/statuses/{id}/context
      401 POST /api/v1/media
      401 POST /api/v2/media
      401 GET /api/v1/media/{id}
      401 PUT /api/v1/media/{id}
      401 DELETE /api/v1/media/{id}
      401 POST /api/v1/statuses/{id}/favourite
      401 POST /api/v1/statuses/{id}/unfavourite
      401 POST /api/v1/statuses/{id}/bookmark
      401 POST /api/v1/statuses/{id}/unbookmark
      401 POST /api/v1/statuses/{id}/reblog
      401 POST /api/v1/statuses/{id}/unreblog
      200 GET /api/v1/statuses/{id}/favourited_by
      200 GET /api/v1/statuses/{id}/reblogged_by
      401 GET /api/v1/favourites
      401 GET /api/v1/bookmarks
      200 GET /api/v1/tags/{tag}
      401 GET /api/v1/notifications
      401 GET /api/v1/notifications/unread_count
      401 POST /api/v1/notifications/clear
      401 GET /api/v1/notifications/{id}
      401 POST /api/v1/notifications/{id}/dismiss
      401 GET /api/v1/markers
      401 POST /api/v1/markers
      200 GET /api/v2/search ?q=tea
      401 GET /api/v1/streaming
      401 GET /api/v1/streaming/user
      401 GET /api/v1/streaming/user/notification
      401 GET /api/v1/streaming/public
      401 GET /api/v1/streaming/public/local
      401 GET /api/v1/streaming/public/remote
      401 GET /api/v1/streaming/hashtag
      401 GET /api/v1/streaming/hashtag/local
      401 GET /api/v1/streaming/direct
      200 GET /api/v1/streaming/health
      404 POST /api/v1/accounts/{id}/{action}
      404 POST /api/v1/statuses/{id}/{action}
      """;

  @AutoClose private final FakeCluster cluster = new FakeCluster();

  private record Door(int status, String route, String needs) {
    static Door of(String line) {
      String[] words = line.split(" ", 4);
      return new Door(
          Integer.parseInt(words[0]), words[1] + " " + words[2], words.length > 3 ? words[3] : "");
    }
  }

  @Test
  void eachRouteSaysWhatAStrangerGets() throws Exception {
    cluster.store().signUp("ann");
    cluster.store().createUsers("bob");
    long post = cluster.store().post("ann", "#tea");
    List<Door> doors = DOORS.lines().map(Door::of).toList();
    List<String> known = doors.stream().map(Door::route).toList();
    List<String> routes = routes();
    assertThat(routes.stream().filter(route -> !known.contains(route)))
        .as("routes that the table lacks")
        .isEmpty();
    assertThat(known.stream().filter(route -> !routes.contains(route)))
        .as("routes that are gone")
        .isEmpty();
    await().until(() -> cluster.browser(1).get("/readyz").statusCode() == 200);
    List<String> wrong = new ArrayList<>();
    for (Door door : doors) {
      int status = knock(door, post);
      if (status != door.status()) {
        wrong.add("%s: %d, not %d".formatted(door.route(), status, door.status()));
      }
    }
    assertThat(wrong).isEmpty();
  }

  @Test
  void eachMethodHasARoute() {
    Set<String> methods = new TreeSet<>();
    ParleyRoutes.ROUTES.forEach(route -> methods.add(route.call().getFullMethodName()));
    assertThat(methods)
        .containsExactlyInAnyOrderElementsOf(
            ParleyGrpc.getServiceDescriptor().getMethods().stream()
                .map(method -> method.getFullMethodName())
                .toList());
  }

  /** Clients of {@code hw2} know no passwords. So names with one are closed to them. */
  @Test
  void existingClientsActInNoNameWithAPassword() {
    cluster.store().signUp("ann");
    cluster.store().createUsers("bob");
    TestClient client = cluster.client(1);
    assertThat(client.login("ann")).isEqualTo("Invalid Username");
    List<Runnable> calls =
        List.of(
            () -> client.list("ann"),
            () -> client.join("ann", "bob"),
            () -> client.leave("ann", "bob"));
    for (Runnable call : calls) {
      assertThat(ParleyClient.failure(call).getCode()).isEqualTo(Code.PERMISSION_DENIED);
    }
    assertThat(client.chat("ann").end().getCode()).isEqualTo(Code.PERMISSION_DENIED);
    assertThat(client.list("bob").getAllRoomsList()).containsExactly("ann", "bob");
  }

  private static List<String> routes() {
    WebSettings settings = new WebSettings(true, Set.of(), 64, 4_096);
    Web web =
        new Web(
            null,
            List.of(),
            List.of(),
            name -> CompletableFuture.failedStage(Status.NOT_FOUND.asRuntimeException()),
            settings,
            () -> 0);
    MastodonApi.addTo(web.router(), () -> 0, settings);
    return web.router().routes();
  }

  /** Asks without any identity, and returns the status. Does not wait for the end of a stream. */
  private int knock(Door door, long post) throws Exception {
    String[] words =
        door.route()
            .replace("/accounts/{id}", "/accounts/1")
            .replaceAll("\\{(id|index)}", Long.toString(post))
            .replace("/pictures/{name}", "/pictures/" + FILE)
            .replaceAll("\\{(name|user|author|follower)}", "ann")
            .replaceAll("\\{(followee|muted)}", "bob")
            .replace("{reaction}", "LIKE")
            .replace("{tag}", "tea")
            .replace("{code}", "3f9a")
            .replace("{action}", "x")
            .replace("{tokenId}", "ab")
            .split(" ");
    boolean isQuery = door.needs().startsWith("?");
    Browser browser = cluster.browser(1);
    HttpResponse<InputStream> answer =
        browser
            .client()
            .send(
                browser
                    .request(words[1] + (isQuery ? door.needs() : ""))
                    .header("content-type", "application/json")
                    .method(
                        words[0],
                        isQuery || door.needs().isEmpty()
                            ? BodyPublishers.noBody()
                            : BodyPublishers.ofString(door.needs()))
                    .build(),
                BodyHandlers.ofInputStream());
    answer.body().close();
    return answer.statusCode();
  }
}
