package parley.acceptance.evaluation.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import parley.client.ServerAddress;

/** Fills an empty host with a class of 12 members, 60 posts and an announcement. */
final class School {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String PASSWORD = "only for the laboratory";
  private static final int MEMBERS = 12;
  private static final int POSTS = 60;
  private static final String WORDS =
      "Am Dienstag fährt unsere Klasse ins Museum, bitte gebt den Kindern Regenjacke, Frühstück und"
          + " drei Euro mit. Wer kann uns begleiten?";

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Map<String, String> tokens = new HashMap<>();
  private final ServerAddress web;

  School(ServerAddress web) {
    this.web = web;
  }

  /** Returns a parent's session, as the page stores it. */
  String create() throws IOException, InterruptedException {
    for (int i = 0; i < MEMBERS; i++) {
      String name = "member" + i;
      post(
          name,
          "/v1/users",
          Map.of("name", name, "password", PASSWORD, "displayName", "Familie " + i));
      tokens.put(
          name,
          post(name, "/v1/users/" + name + "/tokens", Map.of("password", PASSWORD))
              .path("token")
              .asText());
      if (i == 0) {
        post(
            name, "/v1/groups", Map.of("user", name, "group", "class", "displayName", "Klasse 3b"));
      } else {
        post(name, "/v1/groups/class/members", Map.of("user", name));
      }
    }
    List<String> words = Arrays.asList(WORDS.split(" "));
    Random random = new Random(1);
    for (int i = 0; i <= POSTS; i++) {
      Collections.shuffle(words, random);
      String author = "member" + i % MEMBERS;
      post(
          author,
          "/v1/groups/class/posts",
          Map.of(
              "post",
              Map.of(
                  "author",
                  author,
                  "text",
                  String.join(" ", words),
                  "requestId",
                  "post" + i,
                  "announce",
                  i == POSTS)));
    }
    return JSON.writeValueAsString(Map.of("name", "member1", "token", tokens.get("member1")));
  }

  private JsonNode post(String user, String path, Map<String, ?> body)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://" + web + path))
            .timeout(Duration.ofMinutes(1))
            .header("Content-Type", "application/json")
            .header("Parley-Features", "groups")
            .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)));
    if (tokens.containsKey(user)) {
      request.header("Authorization", "Bearer " + tokens.get(user));
    }
    HttpResponse<String> response =
        http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IOException("POST %s failed: %s".formatted(path, response.body()));
    }
    return JSON.readTree(response.body());
  }
}
