package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;
import static parley.frontend.fake.Simulation.settle;

import java.io.BufferedReader;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.TestWebSocket;
import parley.log.Standing;

/**
 * Alice (id 1) keeps lists of Bob (2) and Carol (3), whom she follows. She does not follow Dave
 * (4).
 */
class ListsTest extends MastodonTest {
  private static final String HOME = "GET /api/v1/timelines/home";
  private final FakeStore store = cluster.store();

  ListsTest() {
    newUser("carol");
    newUser("dave");
    store.follow("alice", "bob");
    store.follow("alice", "carol");
  }

  private String create(String options, String... members) throws Exception {
    String id = fields(json(alice, "POST /api/v1/lists?" + options, "title", "Friends"), "id");
    for (String member : members) {
      json(alice, "POST /api/v1/lists/" + id + "/accounts", "account_ids[]", member);
    }
    return id;
  }

  @Test
  void aListIsCreatedChangedAndDeleted() throws Exception {
    String id = create("", "2", "3", "2");
    String path = "/api/v1/lists/" + id;
    assertThat(json(alice, "GET " + path).toString())
        .isEqualTo(
            "{\"id\":\"%s\",\"title\":\"Friends\",\"replies_policy\":\"list\",\"exclusive\":false}",
            id);
    json(alice, "PUT " + path, "replies_policy", "none", "exclusive", "true");
    assertThat(json(alice, "PUT " + path, "title", " Choir ").toString())
        .endsWith("\"Choir\",\"replies_policy\":\"none\",\"exclusive\":true}");
    String other = create("", "3");
    assertThat(ids(alice, "GET /api/v1/lists")).containsExactly(id, other);
    assertThat(ids(alice, "GET /api/v1/accounts/2/lists")).containsExactly(id);
    assertThat(pages(alice, "GET " + path + "/accounts?limit=1")).containsExactly("3", "2");
    assertThat(ids(alice, "GET " + path + "/accounts?limit=0")).containsExactly("3", "2");
    assertThat(ids(alice, "GET " + path + "/accounts?limit=1&min_id=1")).containsExactly("2");
    json(alice, "DELETE " + path + "/accounts", "account_ids[]", "3", "account_ids[]", "4");
    assertThat(ids(alice, "GET " + path + "/accounts")).containsExactly("2");
    assertThat(json(alice, "DELETE " + path).toString()).isEqualTo("{}");
    assertThat(ids(alice, "GET /api/v1/lists")).containsExactly(other);
  }

  @Test
  void wrongChangesAreRefusedWhole() throws Exception {
    String path = "/api/v1/lists/" + create("");
    assertThat(refusal(as(alice, "POST /api/v1/lists", "title", " ")))
        .isEqualTo("422 The title is empty.");
    assertThat(refusal(as(alice, "PUT " + path, "replies_policy", "all")))
        .startsWith("422")
        .contains("followed");
    assertThat(
            refusal(
                as(
                    alice,
                    "POST " + path + "/accounts",
                    "account_ids[]",
                    "2",
                    "account_ids[]",
                    "4")))
        .startsWith("422 Follow");
    assertThat(ids(alice, "GET " + path + "/accounts")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET lists/%s",
        "PUT lists/%s",
        "DELETE lists/%s",
        "GET lists/%s/accounts",
        "POST lists/%s/accounts?account_ids[]=2",
        "DELETE lists/%s/accounts?account_ids[]=2",
        "GET timelines/list/%s",
        "GET streaming/list?list=%s"
      })
  void anotherUsersListLooksLikeADeletedOne(String route) throws Exception {
    store.setStanding("bob", Standing.ADMINISTRATOR);
    String id = create("", "2");
    String request = route.replace(" ", " /api/v1/").formatted(id);
    HttpResponse<String> foreign = as(bob, request);
    assertThat(foreign.statusCode()).isEqualTo(404);
    assertThat(ids(bob, "GET /api/v1/accounts/2/lists")).isEmpty();
    json(alice, "DELETE /api/v1/lists/" + id);
    assertThat(as(alice, request).body()).isEqualTo(foreign.body());
  }

  @Test
  void anExclusiveListTakesItsPostsOutOfHome() throws Exception {
    String id = create("exclusive=true", "2");
    BufferedReader home = listen(alice, "user");
    BufferedReader list = listen(alice, "list?list=" + id);
    String bobs = post(bob, "In the list");
    String own = post(alice, "At home");
    assertThat(next(home, "update")).contains("At home");
    assertThat(next(list, "update")).contains("In the list");
    assertThat(ids(alice, HOME)).containsExactly(own);
    assertThat(pages(alice, "GET /api/v1/timelines/list/" + id)).containsExactly(bobs);
    json(bob, "PUT /api/v1/statuses/" + bobs, "status", "Edited");
    assertThat(next(list, "status.update")).contains("Edited");
    json(bob, "DELETE /api/v1/statuses/" + bobs);
    assertThat(next(list, "delete")).isEqualTo(bobs);
  }

  @Test
  void aListStreamGetsOnlyItsOwnEditsAndDeletions() throws Exception {
    String id = create("", "2");
    String earlier = post(bob, "Earlier");
    String unrelated = post(alice, "Unrelated");
    String boosted = post(alice, "Boosted");
    BufferedReader list = listen(alice, "list?list=" + id);
    json(bob, "POST /api/v1/statuses/" + boosted + "/reblog");
    assertThat(next(list, "update")).contains("Boosted");

    json(alice, "PUT /api/v1/statuses/" + unrelated, "status", "Still unrelated");
    json(bob, "PUT /api/v1/statuses/" + earlier, "status", "Edited");
    assertThat(next(list, "status.update")).contains("Edited");
    json(alice, "DELETE /api/v1/statuses/" + unrelated);
    json(bob, "DELETE /api/v1/statuses/" + earlier);
    json(alice, "DELETE /api/v1/statuses/" + boosted);
    assertThat(next(list, "delete")).isEqualTo(earlier);
    assertThat(next(list, "delete")).isEqualTo(boosted);
  }

  @Test
  void aGroupsListGetsOnlyItsOwnDeletions() throws Exception {
    store.createGroup("class5b", "alice", "bob");
    String id = fields(json(alice, "GET /api/v1/lists").getAsJsonArray().get(0), "id");
    String trip = post(bob, "@class5b Trip");
    BufferedReader list = listen(alice, "list?list=" + id);

    json(bob, "DELETE /api/v1/statuses/" + post(bob, "Unrelated"));
    json(bob, "DELETE /api/v1/statuses/" + trip);

    assertThat(next(list, "delete")).isEqualTo(trip);
  }

  @Test
  void aSocketSubscribesToSeveralLists() throws Exception {
    String message = "{\"type\":\"%s\",\"stream\":\"list\",\"list\":\"%s\"}";
    try (TestWebSocket socket = new TestWebSocket(http, "/api/v1/streaming", alice)) {
      String first = create("", "2");
      String second = create("", "2", "3");
      socket.send(message.formatted("subscribe", "7"));
      assertThat(socket.next()).contains("\"status\":404");
      socket.send(message.formatted("subscribe", first));
      socket.send(message.formatted("subscribe", second));
      post(bob, "Both");
      assertThat(List.of(socket.next(), socket.next()))
          .anyMatch(it -> it.contains(first))
          .anyMatch(it -> it.contains(second));
      socket.send(message.formatted("unsubscribe", second));
      store.post("carol", "None");
      post(bob, "One");
      assertThat(socket.next())
          .startsWith("{\"stream\":[\"list\",\"" + first + "\"]")
          .contains("One");
      settle();
      assertThat(socket.unread()).isEmpty();
    }
  }
}
