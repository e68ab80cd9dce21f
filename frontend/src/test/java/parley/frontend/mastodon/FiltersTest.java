package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.Simulation;

/** Apps keep filters, and get the matches with each status. */
class FiltersTest extends MastodonTest {
  private static final String FILTERS = " /api/v2/filters";
  private static final String HOME = "GET /api/v1/timelines/home";

  FiltersTest() {
    cluster.store().follow("bob", "alice");
  }

  private String filter(String word) throws Exception {
    return FILTERS
        + "/"
        + fields(
            json(
                bob,
                "POST" + FILTERS,
                "title",
                "No " + word,
                "context[]",
                "home",
                "keywords_attributes[][keyword]",
                word),
            "id");
  }

  private JsonObject sendJson(String what, String body) throws Exception {
    return http.json(
        what, body, "authorization", "Bearer " + bob, "content-type", "application/json");
  }

  private static List<String> matches(JsonElement status) {
    return fieldsOfEach(status.getAsJsonObject().get("filtered"), "filter.title");
  }

  private JsonElement first(String token, String list) throws Exception {
    return json(token, list).getAsJsonArray().get(0);
  }

  @Test
  void nestedKeywordsComeAsJsonOrAsAForm() throws Exception {
    JsonObject made =
        sendJson(
            "POST" + FILTERS,
            """
            {"title": "Pets", "context": ["home", "thread"], "filter_action": "blur", "expires_in": 60,
             "keywords_attributes": [{"keyword": "cat", "whole_word": false}, {"keyword": "dog"}]}
            """);
    String path = FILTERS + "/" + fields(made, "id");
    assertThat(fieldsOfEach(made.get("keywords"), "keyword", "whole_word"))
        .containsExactly("cat false", "dog true");
    assertThat(json(bob, "GET" + path)).isEqualTo(made).isEqualTo(first(bob, "GET" + FILTERS));

    List<String> ids = fieldsOfEach(made.get("keywords"), "id");
    String each = "keywords_attributes[]";
    JsonObject changed =
        json(
                bob,
                "PUT" + path,
                each + "[id]",
                ids.get(0),
                each + "[_destroy]",
                "true",
                each + "[id]",
                ids.get(1),
                each + "[keyword]",
                "wolf",
                each + "[keyword]",
                "fox")
            .getAsJsonObject();
    assertThat(fieldsOfEach(changed.get("keywords"), "keyword")).containsExactly("wolf", "fox");
    assertThat(fields(changed, "title", "filter_action", "expires_at"))
        .isEqualTo("Pets blur " + fields(made, "expires_at"));
    assertThat(changed.get("context")).hasToString("[\"home\",\"thread\"]");
    assertThat(sendJson("PUT" + path, "{\"expires_in\": null}").get("expires_at").isJsonNull())
        .isTrue();
    assertThat(refusal(as(bob, "PUT" + path, "context[]", "moon")))
        .startsWith("422 A filter has no option 'moon'");

    assertThat(json(bob, "DELETE" + path)).hasToString("{}");
    assertThat(as(bob, "PUT" + path, "title", "Back").statusCode()).isEqualTo(404);
  }

  @Test
  void keywordsAndStatusesHaveTheirOwnAddresses() throws Exception {
    String path = filter("cat");
    String post = post(alice, "Dogs");
    String keyword =
        FILTERS
            + "/keywords/"
            + fields(json(bob, "POST" + path + "/keywords", "keyword", "dog"), "id");
    assertThat(matches(first(bob, HOME))).isEmpty();
    assertThat(json(bob, "PUT" + keyword, "whole_word", "0")).isEqualTo(json(bob, "GET" + keyword));
    assertThat(first(bob, HOME).toString()).contains("\"keyword_matches\":[\"dog\"]");
    json(bob, "DELETE" + keyword);
    assertThat(fieldsOfEach(json(bob, "GET" + path + "/keywords"), "keyword"))
        .containsExactly("cat");

    String status =
        FILTERS
            + "/statuses/"
            + fields(json(bob, "POST" + path + "/statuses", "status_id", post), "id");
    assertThat(json(bob, "GET" + status)).isEqualTo(first(bob, "GET" + path + "/statuses"));
    assertThat(first(bob, HOME).toString()).contains("\"status_matches\":[\"" + post + "\"]");
    json(bob, "DELETE" + status);
    assertThat(matches(first(bob, HOME))).isEmpty();
  }

  @Test
  void oldAppsSeeEachKeywordAsAFilter() throws Exception {
    String old = " /api/v1/filters";
    String phrase =
        old
            + "/"
            + fields(
                json(
                    bob,
                    "POST" + old,
                    "phrase",
                    "cat",
                    "context[]",
                    "home",
                    "irreversible",
                    "true"),
                "id");
    assertThat(fields(json(bob, "PUT" + phrase, "phrase", "dog"), "phrase", "irreversible"))
        .isEqualTo("dog true");
    JsonElement whole = first(bob, "GET" + FILTERS);
    assertThat(fields(whole, "title", "filter_action")).isEqualTo("dog hide");
    json(bob, "POST" + FILTERS + "/" + fields(whole, "id") + "/keywords", "keyword", "fox");
    assertThat(refusal(as(bob, "PUT" + phrase, "context[]", "public")))
        .startsWith("422 This change would affect");
    assertThat(fieldsOfEach(json(bob, "GET" + old), "phrase")).containsExactly("dog", "fox");
    for (String id : ids(bob, "GET" + old)) {
      json(bob, "DELETE" + old + "/" + id);
    }
    assertThat(ids(bob, "GET" + FILTERS)).isEmpty();
  }

  @Test
  void onlyTheOwnerGetsMatchesAndOnlyUntilTheFilterExpires() throws Exception {
    String post = post(alice, "Café, @bob? #coffee");
    String path = filter("cafe");
    for (String list :
        List.of(
            "timelines/home",
            "timelines/public",
            "timelines/tag/coffee",
            "accounts/1/statuses",
            "statuses?id=" + post)) {
      for (String reader : List.of(alice, bob, alice)) {
        assertThat(matches(first(reader, "GET /api/v1/" + list)))
            .as(list)
            .hasSize(reader.equals(bob) ? 1 : 0);
      }
    }
    assertThat(matches(first(bob, "GET /api/v1/notifications").getAsJsonObject().get("status")))
        .containsExactly("No cafe");
    for (String method : List.of("GET", "PUT", "DELETE")) {
      assertThat(as(alice, method + path).statusCode()).isEqualTo(404);
    }

    String end = fields(json(bob, "PUT" + path, "expires_in", "60"), "expires_at");
    assertThat(matches(first(bob, HOME))).hasSize(1);
    cluster.store().setTime(Instant.parse(end).toEpochMilli());
    Simulation.advance(Duration.ofSeconds(61));
    assertThat(matches(first(bob, HOME))).isEmpty();
  }

  @Test
  void aStreamReportsTheChangeAndMarksTheNextPostForItsOwnerOnly() throws Exception {
    try (BufferedReader bobs = listen(bob, "user");
        BufferedReader alices = listen(alice, "user")) {
      String path = filter("cat");
      post(alice, "A cat");
      next(bobs, "filters_changed");
      assertThat(matches(JsonParser.parseString(next(bobs, "update")))).containsExactly("No cat");
      assertThat(matches(JsonParser.parseString(next(alices, "update")))).isEmpty();
      json(bob, "DELETE" + path);
      post(alice, "Another cat");
      next(bobs, "filters_changed");
      assertThat(matches(JsonParser.parseString(next(bobs, "update")))).isEmpty();
    }
  }

  /** Returns the action of Bob's filter in the list of filters, and then in his first status. */
  private List<String> actions(String userAgent) throws Exception {
    String[] headers = {"authorization", "Bearer " + bob, "user-agent", userAgent};
    JsonElement filters = JsonParser.parseString(http.send("GET" + FILTERS, "", headers).body());
    JsonElement home = JsonParser.parseString(http.send(HOME, "", headers).body());
    JsonElement matches = home.getAsJsonArray().get(0).getAsJsonObject().get("filtered");
    return List.of(
        fieldsOfEach(filters, "filter_action").get(0),
        fieldsOfEach(matches, "filter.filter_action").get(0));
  }

  @Test
  void appsSeeTheActionThatWasSet() throws Exception {
    String path = filter("cat");
    post(alice, "A cat");
    for (String action : List.of("blur", "warn", "hide", "blur")) {
      assertThat(fields(json(bob, "PUT" + path, "filter_action", action), "filter_action"))
          .isEqualTo(action);
      json(bob, "PUT" + path, "title", "Cats");
      assertThat(actions("Tusky/29.0")).containsExactly(action, action);
    }
  }

  @Test
  void iceCubesSeesBlurAsWarn() throws Exception {
    String change = "PUT" + filter("cat");
    json(bob, change, "filter_action", "blur");
    post(alice, "A cat");
    String[] headers = {
      "authorization", "Bearer " + bob, "content-type", FORM, "user-agent", "Ice%20Cubes/2130"
    };
    assertThat(http.send(change, "title=Cats&filter_action=warn", headers).statusCode())
        .isEqualTo(200);

    assertThat(actions("Tusky/29.0")).containsExactly("blur", "blur");
    assertThat(actions("Ice%20Cubes/2130 CFNetwork/3860 Darwin/25.3.0"))
        .containsExactly("warn", "warn");
    assertThat(actions("Tusky/29.0")).containsExactly("blur", "blur");
  }

  @Test
  void aWordThatOnlyTheCardHasIsFiltered() throws Exception {
    filter("football");
    String post = post(alice, "Read this");
    assertThat(matches(first(bob, HOME))).isEmpty();

    try (BufferedReader bobs = listen(bob, "user")) {
      addCard(post, "Football results");
      assertThat(matches(JsonParser.parseString(next(bobs, "status.update"))))
          .containsExactly("No football");
    }
    assertThat(matches(first(bob, HOME))).containsExactly("No football");
    assertThat(as(bob, "GET /v1/posts/%s?viewer=bob".formatted(post)).body())
        .contains("No football");
  }

  @Test
  void aChangeWithANegativeDurationIsSavedAndTheFilterIsExpired() throws Exception {
    String path = filter("cat");
    post(alice, "A cat");
    String second = fields(json(bob, "POST" + path + "/keywords", "keyword", "dog"), "id");

    assertThat(fields(json(bob, "PUT" + path, "title", "Pets", "expires_in", "-3600"), "title"))
        .isEqualTo("Pets");
    assertThat(
            fields(
                json(bob, "PUT /api/v1/filters/" + second, "phrase", "fox", "expires_in", "-3600"),
                "phrase"))
        .isEqualTo("fox");
    assertThat(matches(first(bob, HOME))).isEmpty();
  }
}
