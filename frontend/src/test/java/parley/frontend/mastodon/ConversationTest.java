package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;
import static parley.frontend.fake.Simulation.runUntil;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Answers, favourites, boosts, notifications, tags and muting, as apps made for Mastodon see them.
 */
class ConversationTest extends MastodonTest {

  private JsonObject status(String token, String id) throws Exception {
    return json(token, "GET /api/v1/statuses/" + id).getAsJsonObject();
  }

  private String answer(String token, String id, String text) throws Exception {
    return json(token, "POST /api/v1/statuses", "status", text, "in_reply_to_id", id)
        .getAsJsonObject()
        .get("id")
        .getAsString();
  }

  private JsonObject react(String token, String id, String action) throws Exception {
    return json(token, "POST /api/v1/statuses/%s/%s".formatted(id, action)).getAsJsonObject();
  }

  @Test
  void anAnswerKnowsItsThread() throws Exception {
    String question = post(alice, "Who has #Tea?");
    JsonObject reply =
        json(
                bob,
                "POST /api/v1/statuses",
                "status",
                "@alice I have",
                "spoiler_text",
                "About tea",
                "in_reply_to_id",
                question)
            .getAsJsonObject();
    assertThat(
            fields(reply, "in_reply_to_id", "in_reply_to_account_id", "spoiler_text", "sensitive"))
        .isEqualTo(question + " 1 About tea true");
    assertThat(fieldsOfEach(reply.get("mentions"), "acct", "id")).containsExactly("alice 1");
    String id = fields(reply, "id");
    String thanks = answer(alice, id, "Thanks");
    assertThat(fieldsOfEach(status("", thanks).get("mentions"), "acct"))
        .as("who is told of an answer without a name")
        .containsExactly("bob");
    assertThat(status("", answer(bob, id, "By the way")).get("mentions"))
        .as("an answer to oneself")
        .isEqualTo(new JsonArray());

    JsonObject first = status("", question);
    assertThat(fields(first, "replies_count", "in_reply_to_id")).isEqualTo("1 null");
    assertThat(fieldsOfEach(first.get("tags"), "name", "url"))
        .containsExactly("tea http://127.0.0.1:%d/tags/tea".formatted(http.port()));
    JsonObject thread = json("", "GET /api/v1/statuses/%s/context".formatted(id)).getAsJsonObject();
    assertThat(fieldsOfEach(thread.get("ancestors"), "id")).containsExactly(question);
    assertThat(fieldsOfEach(thread.get("descendants"), "id", "content"))
        .contains(thanks + " <p>Thanks</p>");
    String some = "GET /api/v1/statuses?id%5B%5D=" + thanks + "&id%5B%5D=999&id%5B%5D=" + id;
    assertThat(ids("", some)).containsExactly(thanks, id);
  }

  @Test
  void reactionsCountUntilTheyAreTakenBack() throws Exception {
    String post = post(alice, "a");
    for (String action : List.of("favourite", "bookmark", "favourite")) {
      react(bob, post, action);
    }
    String[] flags = {"favourited", "reblogged", "bookmarked", "favourites_count", "reblogs_count"};
    assertThat(fields(status(bob, post), flags)).isEqualTo("true false true 1 0");
    assertThat(fields(status(alice, post), flags)).isEqualTo("false false false 1 0");
    for (String list : List.of("favourites", "bookmarks")) {
      assertThat(ids(bob, "GET /api/v1/" + list)).containsExactly(post);
      assertThat(ids(alice, "GET /api/v1/" + list)).isEmpty();
    }
    String likers = "GET /api/v1/statuses/%s/favourited_by".formatted(post);
    assertThat(ids("", likers)).containsExactly("2");
    assertThat(fields(react(bob, post, "unfavourite"), flags)).isEqualTo("false false true 0 0");
    assertThat(fields(react(bob, post, "unbookmark"), flags)).isEqualTo("false false false 0 0");
    assertThat(ids("", likers)).isEmpty();
  }

  /** Lists that are sorted by reactions have no ids for their pages. */
  @Test
  void favouritesHavePagesInTheOrderOfLiking() throws Exception {
    List<String> posts = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      posts.add(post(alice, "post " + i));
    }
    Collections.swap(posts, 0, 3);
    for (String post : posts) {
      react(bob, post, "favourite");
    }
    Collections.reverse(posts);
    assertThat(pages(bob, "GET /api/v1/favourites?limit=2")).isEqualTo(posts);
    assertThat(ids(bob, "GET /api/v1/favourites?limit=2&min_id=" + posts.get(3)))
        .isEqualTo(posts.subList(1, 3));
    assertThat(ids(bob, "GET /api/v1/favourites?max_id=0")).isEmpty();
  }

  @Test
  void aBoostIsAPostOfItsOwnInHomeTimelines() throws Exception {
    String carol = newUser("carol");
    json(carol, "POST /api/v1/accounts/2/follow");
    String old = post(bob, "old");
    String post = post(alice, "worth it");
    JsonObject boost = react(bob, post, "reblog");
    String[] parts = {"account.acct", "reblog.id", "reblog.account.acct", "reblog.reblogs_count"};
    assertThat(fields(boost, parts)).isEqualTo("bob %s alice 1".formatted(post));
    String id = fields(boost, "id");
    assertThat(react(bob, post, "reblog").get("id").getAsString()).isEqualTo(id);

    for (String list : List.of("timelines/home", "accounts/2/statuses")) {
      assertThat(pages(carol, "GET /api/v1/%s?limit=1".formatted(list))).containsExactly(id, old);
    }
    assertThat(ids("", "GET /api/v1/accounts/2/statuses?exclude_reblogs=true"))
        .containsExactly(old);
    assertThat(fields(status(carol, id), parts)).isEqualTo("bob %s alice 1".formatted(post));

    // Whatever is done with a boost is meant for the post.
    assertThat(fields(react(carol, id, "favourite"), "reblog.favourites_count")).isEqualTo("1");
    answer(carol, id, "Yes");
    assertThat(fields(status("", post), "favourites_count", "replies_count")).isEqualTo("1 1");
    assertThat(as(carol, "DELETE /api/v1/statuses/" + id).statusCode()).isEqualTo(404);
    assertThat(fields(react(bob, id, "unreblog"), "id", "reblogged")).isEqualTo(post + " false");
    id = react(bob, post, "reblog").get("id").getAsString();
    json(bob, "DELETE /api/v1/statuses/" + id);
    assertThat(fields(status(bob, post), "reblogged", "reblogs_count")).isEqualTo("false 0");
    assertThat(ids(carol, "GET /api/v1/timelines/home")).doesNotContain(id);
  }

  @Test
  void notificationsHavePagesWithoutGapsAndFilters() throws Exception {
    cluster.store().setTime(1_000); // a follow without a time notifies nobody
    String post = post(alice, "a");
    json(bob, "POST /api/v1/accounts/1/follow");
    react(bob, post, "favourite");
    react(bob, post, "reblog");
    String mention = post(bob, "Hi @alice");
    String reply = answer(bob, post, "b");
    String all = "GET /api/v1/notifications?limit=2";
    assertThat(fieldsOfEach(json(alice, "GET /api/v1/notifications"), "type", "account.acct"))
        .containsExactly("mention bob", "mention bob", "reblog bob", "favourite bob", "follow bob");
    List<String> ids = pages(alice, all);
    assertThat(ids).hasSize(5).startsWith(reply, mention);
    assertThat(ids(alice, all + "&min_id=" + ids.get(4))).isEqualTo(ids.subList(2, 4));
    assertThat(ids(alice, all + "&types%5B%5D=mention")).containsExactly(reply, mention);
    assertThat(ids(alice, all + "&exclude_types%5B%5D=mention")).isEqualTo(ids.subList(2, 4));
    assertThat(ids(alice, all + "&types%5B%5D=poll")).isEmpty();
    JsonElement one = json(alice, "GET /api/v1/notifications/" + ids.get(3));
    assertThat(fields(one, "type", "status.id")).isEqualTo("favourite " + post);
    assertThat(json(bob, "GET /api/v1/notifications")).isEqualTo(new JsonArray());
  }

  @Test
  void whatWasReadOrClearedIsSoEverywhere() throws Exception {
    List<String> ids = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      ids.add(post(bob, "@alice " + i));
    }
    String unread = "GET /api/v1/notifications/unread_count";
    assertThat(json(alice, unread)).hasToString("{\"count\":3}");
    json(alice, "POST /api/v1/markers", "notifications[last_read_id]", ids.get(1));
    assertThat(json(alice, unread)).hasToString("{\"count\":1}");
    assertThat(json(alice, unread + "?types=follow")).hasToString("{\"count\":0}");
    JsonObject markers =
        json(alice, "GET /api/v1/markers?timeline%5B%5D=notifications").getAsJsonObject();
    assertThat(fields(markers, "notifications.last_read_id")).isEqualTo(ids.get(1));

    String dismiss = "POST /api/v1/notifications/%s/dismiss";
    assertThat(as(alice, dismiss.formatted(ids.get(2))).body()).contains("Only the oldest");
    json(alice, dismiss.formatted(ids.get(0)));
    assertThat(as(alice, dismiss.formatted(ids.get(0))).statusCode()).isEqualTo(404);
    assertThat(ids(alice, "GET /api/v1/notifications")).containsExactly(ids.get(2), ids.get(1));
    json(alice, "POST /api/v1/notifications/clear");
    assertThat(json(alice, "GET /api/v1/notifications")).isEqualTo(new JsonArray());
    assertThat(json(alice, unread)).hasToString("{\"count\":0}");
  }

  @ParameterizedTest
  @CsvSource({"user", "user/notification"})
  void aMentionArrivesWhileOneLooks(String stream) throws Exception {
    post(bob, "@alice before");
    try (BufferedReader events = listen(alice, stream)) {
      String own = post(alice, "from another device");
      if (stream.equals("user")) {
        assertThat(next(events, "update")).startsWith("{\"id\":\"%s\"".formatted(own));
      }
      String id = post(bob, "@alice now");
      JsonElement notification = JsonParser.parseString(next(events, "notification"));
      assertThat(fields(notification, "id", "type", "status.content"))
          .startsWith(id + " mention")
          .endsWith("now</p>");
    }
  }

  @Test
  void aBoostComesAndGoesWhileOneLooks() throws Exception {
    String post = post(newUser("carol"), "worth it");
    json(alice, "POST /api/v1/accounts/2/follow");
    try (BufferedReader events = listen(alice, "user")) {
      String id = react(bob, post, "reblog").get("id").getAsString();
      JsonElement boost = JsonParser.parseString(next(events, "update"));
      assertThat(fields(boost, "id", "account.acct", "reblog.id", "reblog.content"))
          .isEqualTo("%s bob %s <p>worth it</p>".formatted(id, post));
      react(bob, post, "unreblog");
      assertThat(next(events, "delete")).isEqualTo(id);
    }
  }

  @Test
  void aTagBringsAllItsPosts() throws Exception {
    List<String> posts = new ArrayList<>();
    for (String text : List.of("#tea 0", "#Tea 1", "tea", "#teapot", "more #TEA")) {
      posts.add(0, post(alice, text));
    }
    List<String> tagged = List.of(posts.get(0), posts.get(3), posts.get(4));
    assertThat(pages("", "GET /api/v1/timelines/tag/TEA?limit=1")).isEqualTo(tagged);
    assertThat(ids("", "GET /api/v1/timelines/tag/tea?limit=1&min_id=" + tagged.get(2)))
        .containsExactly(tagged.get(1));
    assertThat(fields(json("", "GET /api/v1/tags/Tea"), "name", "following"))
        .isEqualTo("tea false");
    assertThat(as("", "GET /api/v1/tags/1").statusCode()).isEqualTo(404);
    for (String query : List.of("%23Tea", "tea")) {
      JsonObject found = json("", "GET /api/v2/search?type=hashtags&q=" + query).getAsJsonObject();
      assertThat(fieldsOfEach(found.get("hashtags"), "name")).containsExactly("tea", "teapot");
    }
    JsonObject half = json("", "GET /api/v2/search?type=hashtags&q=te").getAsJsonObject();
    assertThat(fieldsOfEach(half.get("hashtags"), "name")).containsExactly("tea", "teapot");
    JsonObject second =
        json("", "GET /api/v2/search?type=hashtags&q=te&limit=1&offset=1").getAsJsonObject();
    assertThat(fieldsOfEach(second.get("hashtags"), "name")).containsExactly("teapot");
    assertThat(json("", "GET /api/v2/search?q=coffee").getAsJsonObject().get("hashtags"))
        .isEqualTo(new JsonArray());
  }

  /** These beginnings are no tags themselves, or are spelled otherwise at the end of a word. */
  @ParameterizedTest
  @CsvSource({"202, 2024年", "'#col·', col·laboració", "ΚΟΣ, κοσμος", "κοσμοσ, κοσμος"})
  void aTagIsFoundByAnyBeginning(String typed, String tag) throws Exception {
    post(alice, "#" + tag);
    String search =
        "GET /api/v2/search?type=hashtags&q=" + URLEncoder.encode(typed, StandardCharsets.UTF_8);
    assertThat(fieldsOfEach(json("", search).getAsJsonObject().get("hashtags"), "name"))
        .containsExactly(tag);
  }

  @Test
  void listsOfTagsHaveWhatTheAppAsksFor() throws Exception {
    String art = post(alice, "#art");
    String books = post(bob, "#books");
    String both = post(bob, "#Art about #books");
    String list = "GET /api/v1/timelines/tag/art?";
    assertThat(ids("", list + "any%5B%5D=books")).containsExactly(both, books, art);
    assertThat(pages("", list + "any%5B%5D=books&limit=1")).containsExactly(both, books, art);
    assertThat(ids("", list + "all%5B%5D=books")).containsExactly(both);
    assertThat(ids("", list + "none%5B%5D=books")).containsExactly(art);
    String reply = answer(bob, art, "More #art");
    String bobs = "GET /api/v1/accounts/2/statuses?tagged=art";
    assertThat(ids("", bobs)).containsExactly(reply, both);
    assertThat(ids("", bobs + "&exclude_replies=true")).containsExactly(both);
  }

  @Test
  void searchesGoOnAndAreNarrowed() throws Exception {
    List<String> posts = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      posts.add(0, post(i == 1 ? bob : alice, "tea " + i));
    }
    String search = "GET /api/v2/search?type=statuses&q=tea";
    assertThat(statuses(search + "&limit=2&offset=0")).isEqualTo(posts.subList(0, 2));
    assertThat(statuses(search + "&limit=2&offset=2")).isEqualTo(posts.subList(2, 3));
    assertThat(statuses(search + "&offset=3")).isEmpty();
    assertThat(statuses(search + "&offset=99999999999")).isEmpty();
    assertThat(statuses(search + "&account_id=2")).containsExactly(posts.get(1));
    assertThat(statuses(search + "&account_id=999")).isEmpty();
    assertThat(statuses(search + "&max_id=" + posts.get(1))).containsExactly(posts.get(2));

    newUser("alicia");
    String people = "GET /api/v1/accounts/search?q=ali";
    assertThat(ids(bob, people)).containsExactly("1", "3");
    assertThat(ids(bob, people + "&offset=1")).containsExactly("3");
    json(bob, "POST /api/v1/accounts/3/follow");
    assertThat(ids(bob, people + "&following=true")).containsExactly("3");
  }

  private List<String> statuses(String search) throws Exception {
    return fieldsOfEach(json(alice, search).getAsJsonObject().get("statuses"), "id");
  }

  @Test
  void anUnlistedPostIsForThoseWhoFollowOrLook() throws Exception {
    json(alice, "POST /api/v1/accounts/2/follow");
    JsonElement post =
        json(
            bob,
            "POST /api/v1/statuses",
            "status",
            "#tea",
            "visibility",
            "unlisted",
            "language",
            "de_AT");
    assertThat(fields(post, "visibility", "language")).isEqualTo("unlisted de-AT");
    String id = fields(post, "id");
    for (String list : List.of("timelines/home", "accounts/2/statuses")) {
      assertThat(ids(alice, "GET /api/v1/" + list)).as(list).containsExactly(id);
    }
    for (String list : List.of("timelines/public", "timelines/tag/tea")) {
      assertThat(ids(alice, "GET /api/v1/" + list)).as(list).isEmpty();
    }
    assertThat(statuses("GET /api/v2/search?q=tea")).isEmpty();
  }

  @Test
  void thePostsTextIsThereToWriteItAnew() throws Exception {
    String post =
        fields(
            json(bob, "POST /api/v1/statuses", "status", "a <b>\n#c", "spoiler_text", "w"), "id");
    assertThat(json(bob, "GET /api/v1/statuses/%s/source".formatted(post)))
        .hasToString(
            "{\"id\":\"%s\",\"text\":\"a <b>\\n#c\",\"spoiler_text\":\"w\"}".formatted(post));
  }

  @Test
  void aMuteEndsWhenTheAppSaysSo() throws Exception {
    cluster.store().setTime(1_800_000_000_000L);
    String mutes = "GET /api/v1/mutes";
    runUntil(() -> {
      json(alice, "POST /api/v1/accounts/2/mute", "duration", "3600");
      return fieldsOfEach(json(alice, mutes), "mute_expires_at")
          .get(0)
          .startsWith("2027-01-15T09:");
    });
    cluster.store().setTime(1_800_004_000_000L);
    runUntil(() -> ids(alice, mutes).isEmpty());
    json(alice, "POST /api/v1/accounts/2/mute");
    assertThat(fieldsOfEach(json(alice, mutes), "mute_expires_at")).containsExactly("null");
  }

  @Test
  void whoIsMutedIsNotSeen() throws Exception {
    json(alice, "POST /api/v1/accounts/2/follow");
    String post = post(bob, "Hi @alice");
    assertThat(fields(json(alice, "POST /api/v1/accounts/2/mute"), "muting", "following"))
        .isEqualTo("true true");
    assertThat(ids(alice, "GET /api/v1/mutes")).containsExactly("2");
    for (String list : List.of("timelines/home", "timelines/public", "notifications")) {
      assertThat(json(alice, "GET /api/v1/" + list)).as(list).isEqualTo(new JsonArray());
    }
    // Alice can still look Bob up, and Bob learns nothing of it.
    assertThat(ids(alice, "GET /api/v1/accounts/2/statuses")).containsExactly(post);
    JsonElement seen = json(bob, "GET /api/v1/accounts/relationships?id=1").getAsJsonArray().get(0);
    assertThat(fields(seen, "muting", "blocked_by")).isEqualTo("false false");
    assertThat(fields(json(alice, "POST /api/v1/accounts/2/unmute"), "muting")).isEqualTo("false");
    assertThat(ids(alice, "GET /api/v1/notifications")).containsExactly(post);
  }
}
