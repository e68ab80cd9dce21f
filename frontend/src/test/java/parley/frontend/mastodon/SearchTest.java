package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;

/** Apps find posts, people and hashtags in one request, because they know no page tokens. */
class SearchTest extends MastodonTest {
  private List<String> find(String type, String query, String options) throws Exception {
    String request =
        "GET /api/v2/search?type=%s&q=%s%s"
            .formatted(type, URLEncoder.encode(query, StandardCharsets.UTF_8), options);
    return fieldsOfEach(
        json(alice, request).getAsJsonObject().get(type), type.equals("hashtags") ? "name" : "id");
  }

  private void postOthers(int count) {
    IntStream.range(0, count).forEach(i -> cluster.store().post("bob", "hay"));
  }

  @Test
  void operatorsNarrowASearch() throws Exception {
    String own = post(alice, "café");
    String other = post(bob, "café");
    assertThat(find("statuses", "cafe from:me", "")).containsExactly(own);
    assertThat(find("statuses", "from:@bob@example.org", "")).containsExactly(other);
  }

  @Test
  void aSearchContinuesPastEmptyPagesInBothDirections() throws Exception {
    postOthers(60);
    String post = post(bob, "#vidéo");
    postOthers(60);
    cluster.store().lookAtMost(2);
    assertThat(find("statuses", "#video", "")).containsExactly(post);
    assertThat(find("statuses", "#video", "&min_id=1")).containsExactly(post);
    assertThat(find("hashtags", "#video", "")).containsExactly("vidéo");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "&min_id=1"})
  void theWorkOfOneRequestIsBounded(String options) throws Exception {
    postOthers(1_300);
    cluster.store().lookAtMost(1);
    int before = cluster.store().calls("History");
    assertThat(find("statuses", "needle", options)).isEmpty();
    assertThat(cluster.store().calls("History") - before).isEqualTo(1_200);
  }

  @ParameterizedTest
  @CsvSource({"José, jose", "田中\u3000太郎, 田中太郎", "Robert, @bo"})
  void aPersonIsFoundInAnotherSpelling(String name, String query) throws Exception {
    json(bob, "PATCH /api/v1/accounts/update_credentials", "display_name", name);
    json(alice, "POST /api/v1/accounts/2/follow");
    assertThat(find("accounts", query, "")).containsExactly("2");
    assertThat(find("accounts", query, "&following=true")).containsExactly("2");
  }

  private HttpResponse<String> searchInTime(String query) throws Exception {
    long start = Simulation.platform().nanoTime();
    HttpResponse<String> answer = as(alice, "GET /api/v2/search?q=" + query);
    assertThat(Duration.ofNanos(Simulation.platform().nanoTime() - start))
        .isLessThan(Duration.ofSeconds(2));
    return answer;
  }

  @ParameterizedTest
  @CsvSource({"100, ''", "900, ''", "100, &min_id=1"})
  void aSlowSearchSaysThatItIsIncomplete(int answerMs, String options) throws Exception {
    post(bob, "needle");
    postOthers(1_000);
    post(bob, "needle");
    assertThat(searchInTime("needle" + options).body()).doesNotContain("incomplete");
    cluster.store().lookAtMost(10);
    cluster.store().delaySearches(Duration.ofMillis(answerMs));

    JsonObject partial =
        JsonParser.parseString(searchInTime("needle" + options).body()).getAsJsonObject();
    assertThat(fields(partial, "incomplete")).isEqualTo("true");
    assertThat(fieldsOfEach(partial.get("statuses"), "text")).containsExactly("needle");
    assertThat(refusal(searchInTime("thimble" + options)))
        .startsWith("503 The search is incomplete");
  }

  /** The fake replica has no search index, so all its commands count as the index's lag. */
  @Test
  @Tag("exhaustive")
  void afterManyPostsASearchHasResultsOrSaysThatTheIndexIsBehind() throws Exception {
    GroupRef choir = cluster.store().createGroup("choir", "alice");
    post(bob, "needle");
    for (int i = 0; i < 1_100; i++) {
      cluster.store().post("bob", "hay");
      cluster.store().commitIn(choir, Deed.NONE, new Command.Post("alice", "hay", 0, 0, false));
    }
    cluster.store().lookAtMost(300);
    cluster.store().delaySearches(Duration.ofMillis(100));
    assertThat(http.get("/v1/posts:search?query=needle&pageSize=1").body())
        .contains("needle", "\"indexBehind\":false");

    cluster.store().lookAtMost(10);
    String[] asMember = {"authorization", "Bearer " + alice, "parley-features", "groups"};
    for (String path : List.of("/v1/posts:search", "/v1/groups/choir/posts")) {
      assertThat(fields(http.get(path + "?query=needle", asMember), "incomplete", "indexBehind"))
          .as(path)
          .isEqualTo("true true");
    }
    for (String options : List.of("", "&min_id=1", "&account_id=" + (choir.id() + 1))) {
      assertThat(refusal(searchInTime("thimble" + options)))
          .startsWith("503 The search is incomplete: the search index is behind");
    }
    assertThat(fields(searchInTime("bob"), "index_behind")).isEqualTo("true");
  }

  @Test
  void aSlowSearchInAGroupSaysThatItIsIncomplete() throws Exception {
    int account = cluster.store().createGroup("choir", "alice").id() + 1;
    cluster.store().delaySearches(Duration.ofMillis(1_900));
    assertThat(refusal(searchInTime("needle&min_id=1&account_id=" + account)))
        .startsWith("503 The search is incomplete");
  }
}
