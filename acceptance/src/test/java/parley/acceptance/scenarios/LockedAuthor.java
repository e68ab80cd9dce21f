package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import parley.acceptance.cluster.LocalCluster;

/**
 * The writer of the {@link Penfriends} uses HTTP after an upgrade: she locks her account, posts to
 * followers, schedules a post and adds a profile field.
 */
record LockedAuthor(Penfriends users) implements Operated {
  static final String SECRET = "for my followers";

  private static final String WRITER = "/v1/users/" + Penfriends.WRITER;

  /** The JSON has single quotes. */
  private record Write(String method, String path, String json) {}

  @Override
  public LocalCluster hosts() {
    return users.hosts();
  }

  private static List<Write> writes() {
    String tomorrow = Instant.now().plus(Duration.ofDays(1)).toString();
    return List.of(
        new Write("PUT", WRITER + "/locked", "{'locked': true}"),
        new Write(
            "POST",
            WRITER + "/followers-posts",
            "{'text': '%s', 'requestId': 'now'}".formatted(SECRET)),
        new Write(
            "POST",
            "/api/v1/statuses",
            "{'status': '%s, by app', 'visibility': 'private'}".formatted(SECRET)),
        new Write(
            "POST",
            "/api/v1/statuses",
            "{'status': 'for tomorrow', 'scheduled_at': '%s'}".formatted(tomorrow)),
        new Write("PATCH", WRITER, "{'fields': {'items': [{'name': 'Room', 'value': '12'}]}}"));
  }

  /** Requires that every write works, and that a follower from before the upgrade has access. */
  void writeAndReadAtEveryHost() throws Exception {
    for (Write write : writes()) {
      HttpResponse<String> answer = write(1, write);
      assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      assertThat(read(host, WRITER + "/posts", users.friendsToken()))
          .contains(SECRET)
          .doesNotContain("for tomorrow");
      assertThat(read(host, WRITER, users.friendsToken())).contains("Room");
      assertThat(read(host, WRITER + "/scheduled", users.writersToken())).contains("for tomorrow");
    }
  }

  private HttpResponse<String> write(int host, Write write) throws Exception {
    return send(
        request(host, write.path(), users.writersToken())
            .header("content-type", "application/json")
            .method(
                write.method(),
                HttpRequest.BodyPublishers.ofString(write.json().replace('\'', '"'))));
  }

  private String read(int host, String path, String token) throws Exception {
    return send(request(host, path, token)).body();
  }

  private HttpRequest.Builder request(int host, String path, String token) {
    return request(host, path)
        .header("authorization", "Bearer " + token)
        .header("parley-features", "groups");
  }
}
