package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The Mastodon API serves an app's main path. {@link AppsIT} runs real third-party programs. */
interface MastodonApps extends Operated {
  @Test
  default void appsAtTwoHostsSignInFollowPostStreamAndReply() throws Exception {
    String author = signIn(1, "app-author");
    String reader = signIn(2, "app-reader");
    String account = id(call(2, reader, "GET /api/v1/accounts/lookup?acct=app-author", ""));
    call(2, reader, "POST /api/v1/accounts/" + account + "/follow", "");

    HttpRequest.Builder stream = authorized(2, reader, "/api/v1/streaming/user");
    try (Stream<String> events =
        HttpClient.newHttpClient()
            .send(stream.build(), HttpResponse.BodyHandlers.ofLines())
            .body()) {
      CompletableFuture<Boolean> heard =
          CompletableFuture.supplyAsync(() -> events.anyMatch(line -> line.contains("Live")));
      // A stream begins to deliver a moment after its headers.
      PATIENCE
          .lookingEvery(Duration.ofMillis(200))
          .await(
              "the stream brings a post",
              () -> {
                call(1, author, "POST /api/v1/statuses", "{'status': 'Live'}");
                return heard.isDone();
              });
      assertThat(heard).isCompletedWithValue(true);
    }

    String post = id(call(1, author, "POST /api/v1/statuses", "{'status': 'Who has tea?'}"));
    assertThat(ids(call(2, reader, "GET /api/v1/timelines/home", ""))).startsWith(post);
    call(2, reader, "POST /api/v1/statuses/" + post + "/favourite", "");
    String answer = "{'status': '@app-author I have', 'in_reply_to_id': '%s'}".formatted(post);
    String reply = id(call(2, reader, "POST /api/v1/statuses", answer));

    JsonElement thread = call(3, author, "GET /api/v1/statuses/" + post + "/context", "");
    assertThat(ids(thread.getAsJsonObject().get("descendants"))).containsExactly(reply);
    assertThat(call(3, author, "GET /api/v1/notifications", "").getAsJsonArray())
        .extracting(notification -> notification.getAsJsonObject().get("type").getAsString())
        .containsExactly("mention", "favourite", "follow");
  }

  /** Creates a user, registers an app, and returns its token. */
  private String signIn(int host, String name) throws Exception {
    String password = SingleHost.PASSWORD;
    operate("POST", "/v1/users", "{'name': '%s', 'password': '%s'}".formatted(name, password));
    String registration = "{'client_name': 'Pocket', 'redirect_uris': 'urn:ietf:wg:oauth:2.0:oob'}";
    JsonObject app = call(request(host, "/api/v1/apps"), "POST", registration).getAsJsonObject();
    String grant =
        """
        {'grant_type': 'password', 'client_id': %s, 'client_secret': %s,
         'username': '%s', 'password': '%s'}
        """
            .formatted(app.get("client_id"), app.get("client_secret"), name, password);
    JsonElement token = call(request(host, "/oauth/token"), "POST", grant);
    return token.getAsJsonObject().get("access_token").getAsString();
  }

  private HttpRequest.Builder authorized(int host, String token, String path) {
    return request(host, path).header("authorization", "Bearer " + token);
  }

  private JsonElement call(int host, String token, String route, String json) throws Exception {
    String[] methodAndPath = route.split(" ");
    return call(authorized(host, token, methodAndPath[1]), methodAndPath[0], json);
  }

  private JsonElement call(HttpRequest.Builder request, String method, String json)
      throws Exception {
    HttpResponse<String> answer =
        send(
            request
                .header("content-type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json.replace('\'', '"'))));
    assertThat(answer.statusCode()).as("%s: %s", answer.uri(), answer.body()).isEqualTo(200);
    return JsonParser.parseString(answer.body());
  }

  private static String id(JsonElement entity) {
    return entity.getAsJsonObject().get("id").getAsString();
  }

  private static List<String> ids(JsonElement list) {
    return list.getAsJsonArray().asList().stream().map(MastodonApps::id).toList();
  }
}
