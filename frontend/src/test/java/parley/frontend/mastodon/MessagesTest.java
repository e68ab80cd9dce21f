package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.log.Command;
import parley.log.Standing;
import parley.proto.v1.ParleyGrpc;
import parley.testing.Sampled;

/** Apps read and write messages as direct statuses, and no answer to one becomes a post. */
@Tag("exhaustive")
class MessagesTest extends MastodonTest {
  private static final String WRITE = "POST /api/v1/statuses";
  private static final String TALKS = "GET /api/v1/conversations";

  private final String carol = newUser("carol");
  private final String dora = newUser("dora");

  private HttpResponse<String> write(String token, String text) throws Exception {
    return as(token, WRITE, "status", text, "visibility", "direct");
  }

  private String message(String token, String text) throws Exception {
    return fields(json(token, WRITE, "status", text, "visibility", "direct"), "id");
  }

  private String answer(String token, String id, String text) throws Exception {
    return fields(json(token, WRITE, "status", text, "in_reply_to_id", id), "id");
  }

  private JsonObject status(String token, String path) throws Exception {
    return json(token, "GET /api/v1/statuses/" + path).getAsJsonObject();
  }

  private void leave(String token, String name, String talk) {
    cluster
        .parleyClient(1, "Bearer " + token)
        .call(ParleyGrpc.getLeaveTalkMethod(), "user: '%s' talk: %s".formatted(name, talk));
  }

  @Test
  @Sampled
  void aMessageHasItsPeopleBeforeItsText() throws Exception {
    long picture = cluster.store().addPicture("alice", "A map");
    JsonElement sent =
        json(
            alice,
            WRITE,
            "status",
            "@Carol @bob@127.0.0.1:%d Hi <you>".formatted(http.port()),
            "visibility",
            "direct",
            "spoiler_text",
            "A plan",
            "language",
            "en",
            "media_ids[]",
            Long.toString(picture));
    String id = fields(sent, "id");

    JsonObject read = status(bob, id);

    assertThat(read).isEqualTo(sent);
    assertThat(
            fields(
                read, "visibility", "account.acct", "spoiler_text", "language", "in_reply_to_id"))
        .isEqualTo("direct alice A plan en null");
    assertThat(fields(read, "url")).endsWith("/messages/" + id);
    assertThat(fieldsOfEach(read.get("mentions"), "acct"))
        .containsExactlyInAnyOrder("bob", "carol");
    assertThat(fields(read, "content"))
        .contains(">@bob</a>", ">@carol</a>")
        .endsWith(" Hi &lt;you&gt;</p>");
    assertThat(fieldsOfEach(read.get("media_attachments"), "description")).containsExactly("A map");
    assertThat(fields(status(alice, id + "/source"), "text")).matches("@\\w+ @\\w+ Hi <you>");
    assertThat(((Command.TalkMessage) cluster.store().command(Long.parseLong(id))).text())
        .isEqualTo("Hi <you>");
    assertThat(read.keySet()).isEqualTo(status(bob, post(alice, "A post")).keySet());
  }

  @Test
  void aRepeatedRequestSendsOneMessage() throws Exception {
    String body = "{\"status\":\"@bob Hi\",\"visibility\":\"direct\"}";
    String[] headers = {
      "authorization", "Bearer " + alice, "content-type", "application/json", "idempotency-key", "1"
    };
    String id = fields(http.json(WRITE, body, headers), "id");
    assertThat(fields(http.json(WRITE, body, headers), "id")).isEqualTo(id);
    assertThat(cluster.store().index()).hasToString(id);
  }

  @Test
  void aRefusedMessageSaysWhyAndSendsNothing() throws Exception {
    cluster.store().createUsers("emil");
    json(dora, "POST /api/v1/accounts/1/block");
    long before = cluster.store().index();
    assertThat(refusal(write(alice, "@bob I quarrelled with @carol")))
        .isEqualTo(
            "422 @carol won't get this message. Write carol without @, or put @carol at the"
                + " beginning.");
    assertThat(refusal(write(alice, "Hi"))).startsWith("422 Begin with the names");
    assertThat(refusal(write(alice, "@bob "))).startsWith("422 The message is empty");
    assertThat(refusal(write(alice, "@emil Hi"))).startsWith("422").contains("has no password");
    assertThat(refusal(write(alice, "@dora Hi"))).startsWith("422 @dora can't get your messages");
    assertThat(refusal(write("", "@bob Hi"))).startsWith("401");
    assertThat(cluster.store().index()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "public", "unlisted", "private", "direct", "local"})
  void anAnswerToAMessageStaysInItsTalk(String visibility) throws Exception {
    String first = message(alice, "@bob @carol Are you coming?");
    String second = answer(carol, first, "@alice @bob No");

    JsonElement third =
        json(bob, WRITE, "status", "Yes", "in_reply_to_id", second, "visibility", visibility);

    assertThat(fields(third, "visibility", "in_reply_to_id")).isEqualTo("direct " + first);
    assertThat(fieldsOfEach(json(alice, TALKS), "id", "last_status.id"))
        .containsExactly(first + " " + fields(third, "id"));
    assertThat(ids(dora, "GET /api/v1/timelines/public")).isEmpty();
    assertThat(ids(alice, "GET /api/v1/accounts/2/statuses")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "public", "direct"})
  void anAnswerThatCannotReachTheTalkGoesNowhere(String visibility) throws Exception {
    String first = message(alice, "@bob @carol Are you coming?");
    String deleted = answer(alice, first, "Or not?");
    json(alice, "DELETE /api/v1/statuses/" + deleted);
    leave(carol, "carol", first);
    String ended = cluster.store().signIn("bob");
    json("", "POST /oauth/revoke", "token", ended);
    long before = cluster.store().index();

    List<Integer> statuses = new ArrayList<>();
    for (List<String> attempt :
        List.of(
            List.of(bob, deleted, "@alice Yes"),
            List.of(carol, first, "@alice @bob Yes"),
            List.of(dora, first, "@alice Yes"),
            List.of(ended, first, "@alice Yes"),
            List.of(bob, first, "@alice @dora Yes"))) {
      statuses.add(
          as(
                  attempt.get(0),
                  WRITE,
                  "in_reply_to_id",
                  attempt.get(1),
                  "status",
                  attempt.get(2),
                  "visibility",
                  visibility)
              .statusCode());
    }

    assertThat(statuses).containsExactly(404, 404, 404, 404, 422);
    assertThat(cluster.store().index()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"leaves", "is deleted", "blocks", "is blocked", "blocks and leaves"})
  void anAnswerMayBeginWithTheNamesThatParleyHandedOut(String carolThen) throws Exception {
    String first = message(alice, "@bob @carol Are you coming?");
    switch (carolThen) {
      case "is deleted" -> cluster.store().commit(new Command.RemoveUser("carol"));
      case "is blocked" -> json(bob, "POST /api/v1/accounts/3/block");
      case "blocks", "blocks and leaves" -> json(carol, "POST /api/v1/accounts/2/block");
      default -> {}
    }
    if (carolThen.endsWith("leaves")) {
      leave(carol, "carol", first);
    }
    for (String names : List.of("@alice @carol", "@Carol @alice", "@alice")) {
      JsonObject sent = status(bob, answer(bob, first, names + " Yes"));
      assertThat(fields(sent, "text")).as(names).isEqualTo("@alice Yes");
    }
    for (String wrong :
        List.of("@carol Only you", "@alice @carol @dora Hi", "@alice @carol @x Hi")) {
      assertThat(refusal(as(bob, WRITE, "status", wrong, "in_reply_to_id", first)))
          .as(wrong)
          .startsWith("422");
    }
  }

  @Test
  void anAnswerReachesAPersonWhoseNameEndsWithAFullStop() throws Exception {
    String first = message(newUser("dora."), "@bob Hi");
    assertThat(fields(status(bob, answer(bob, first, "@dora. Yes")), "text"))
        .isEqualTo("@dora. Yes");
  }

  @Test
  void nothingIsSentToAccountsOutsideAllowedMentions() throws Exception {
    String first = message(alice, "@bob @carol Are you coming?");
    long before = cluster.store().index();
    String onlyBob = WRITE + "?allowed_mentions%5B%5D=2&";
    for (String kind :
        List.of("visibility=direct", "visibility=public", "in_reply_to_id=" + first)) {
      assertThat(unexpected(as(alice, onlyBob + kind, "status", "@alice @bob @Carol hi")))
          .as(kind)
          .containsExactly("3 carol");
    }
    assertThat(unexpected(as(alice, onlyBob + "in_reply_to_id=" + first, "status", "No names")))
        .containsExactly("3 carol");
    String[] headers = {"authorization", "Bearer " + alice, "content-type", "application/json"};
    String body = "{\"status\":\"@bob hi\",\"allowed_mentions\":%s}";
    assertThat(unexpected(http.send(WRITE, body.formatted("[]"), headers)))
        .containsExactly("2 bob");
    assertThat(cluster.store().index()).isEqualTo(before);

    for (String allowed : List.of("null", "[\"2\",\"3\"]", "[2]")) {
      assertThat(http.send(WRITE, body.formatted(allowed), headers).statusCode()).isEqualTo(200);
    }
    json(alice, onlyBob + "visibility=direct", "status", "@bob hi");
  }

  private static List<String> unexpected(HttpResponse<String> answer) {
    assertThat(refusal(answer)).startsWith("422 Nothing was sent");
    JsonObject error = JsonParser.parseString(answer.body()).getAsJsonObject();
    return fieldsOfEach(error.get("unexpected_accounts"), "id", "acct");
  }

  @Test
  void aMessageHasNoReactions() throws Exception {
    String path = " /api/v1/statuses/" + message(alice, "@bob Hi");
    for (String reader : List.of(alice, bob)) {
      assertThat(json(reader, "GET" + path + "/favourited_by")).hasToString("[]");
      assertThat(json(reader, "GET" + path + "/reblogged_by")).hasToString("[]");
      assertThat(fields(json(reader, "POST" + path + "/unbookmark"), "bookmarked"))
          .isEqualTo("false");
    }
  }

  @Test
  void aTalkOfTwoEndsWithABlockOrWhenOneLeaves() throws Exception {
    String blocked = message(alice, "@bob Hi");
    json(bob, "POST /api/v1/accounts/1/block");
    String left = message(alice, "@carol Hi");
    leave(carol, "carol", left);
    for (String id : List.of(blocked, left)) {
      assertThat(refusal(as(alice, WRITE, "status", "Well?", "in_reply_to_id", id)))
          .startsWith("422");
    }
    for (JsonElement talk : json(alice, TALKS).getAsJsonArray()) {
      assertThat(fieldsOfEach(talk.getAsJsonObject().get("accounts"), "acct"))
          .containsExactly("alice");
    }
  }

  @Test
  void aDirectAnswerToAPostRefersToIt() throws Exception {
    String post = post(alice, "Who comes?");
    JsonElement sent =
        json(
            bob, WRITE, "status", "@carol Do you?", "in_reply_to_id", post, "visibility", "direct");
    assertThat(fields(sent, "visibility", "in_reply_to_id", "in_reply_to_account_id"))
        .isEqualTo("direct %s 1".formatted(post));
    assertThat(fieldsOfEach(sent.getAsJsonObject().get("mentions"), "acct"))
        .containsExactly("carol");
    assertThat(fieldsOfEach(status(carol, fields(sent, "id") + "/context").get("ancestors"), "id"))
        .containsExactly(post);
    assertThat(fields(status(alice, post), "replies_count")).isEqualTo("0");
    assertThat(fields(status(carol, post + "/context"), "descendants")).isEqualTo("[]");
    assertThat(ids(alice, "GET /api/v1/notifications")).isEmpty();
  }

  @Test
  void theContextIsTheWholeTalk() throws Exception {
    List<String> ids = new ArrayList<>(List.of(message(alice, "@bob @carol 0")));
    ids.add(answer(carol, ids.get(0), "1"));
    leave(carol, "carol", ids.get(0));
    message(alice, "@dora Another talk");
    for (int i = 2; i < 5; i++) {
      ids.add(answer(bob, ids.get(0), Integer.toString(i)));
    }
    JsonObject context = status(alice, ids.get(2) + "/context");
    assertThat(fieldsOfEach(context.get("ancestors"), "id")).isEqualTo(ids.subList(0, 2));
    assertThat(fieldsOfEach(context.get("descendants"), "id")).isEqualTo(ids.subList(3, 5));
    assertThat(fieldsOfEach(context.get("descendants"), "in_reply_to_id")).containsOnly(ids.get(2));
  }

  @Test
  void onlyItsAuthorDeletesAMessageAndNobodyEditsOrLikesIt() throws Exception {
    String id = message(alice, "@bob Hi");
    String path = " /api/v1/statuses/" + id;
    assertThat(refusal(as(alice, "PUT" + path, "status", "@bob Ho")))
        .startsWith("422 Messages can't be edited.");
    for (String action : List.of("favourite", "reblog", "bookmark")) {
      assertThat(refusal(as(bob, "POST" + path + "/" + action)))
          .startsWith("422 Messages can't be liked");
    }
    assertThat(as(bob, "DELETE" + path).statusCode()).isEqualTo(404);

    String text = fields(json(alice, "DELETE" + path), "text");

    assertThat(as(bob, "GET" + path).statusCode()).isEqualTo(404);
    assertThat(ids(bob, TALKS)).isEmpty();
    assertThat(fields(status(bob, message(alice, text)), "text")).isEqualTo("@bob Hi");
  }

  @Test
  void strangersGetTheAnswersForAnIndexWhereNothingIs() throws Exception {
    String emil = newUser("emil");
    cluster.store().setStanding("emil", Standing.ADMINISTRATOR);
    cluster.store().createUsers("finn");
    // Both indexes need two digits, which no error has for another reason.
    String id = message(alice, "@bob @carol A secret");
    leave(carol, "carol", id);
    // Carol may still report what she got before she left.
    String afterwards = answer(alice, id, "Another secret");
    String nothing = Long.toString(cluster.store().commit(new Command.Follow("finn", "bob")));
    assertThat(id).hasSize(2);
    List<String> questions =
        """
        GET /api/v1/statuses/ID
        GET /api/v1/statuses?id=ID
        GET /api/v1/statuses/ID/context
        GET /api/v1/statuses/ID/source
        GET /api/v1/statuses/ID/history
        PUT /api/v1/statuses/ID?status=x
        DELETE /api/v1/statuses/ID
        POST /api/v1/statuses/ID/favourite
        POST /api/v1/statuses/ID/unfavourite
        GET /api/v1/statuses/ID/favourited_by
        POST /api/v1/statuses?status=x&in_reply_to_id=ID
        POST /api/v1/statuses?status=@bob+x&in_reply_to_id=ID&visibility=direct
        POST /api/v1/conversations/ID/read
        DELETE /api/v1/conversations/ID
        GET /api/v1/notifications/ID
        GET /api/v2/notifications/ungrouped-ID
        POST /api/v1/reports?account_id=1&status_ids=ID
        """
            .lines()
            .toList();
    for (String stranger : List.of("", "bob.guessed", "finn.guessed", carol, dora, emil)) {
      for (String question : questions) {
        String secret = stranger.equals(carol) && question.contains("reports") ? afterwards : id;
        HttpResponse<String> one = as(stranger, question.replace("ID", secret));
        HttpResponse<String> other = as(stranger, question.replace("ID", nothing));
        assertThat(withoutIndex(one, secret))
            .as("%s for %s", question, stranger)
            .isEqualTo(withoutIndex(other, nothing));
      }
    }
  }

  /** The port goes first, because it may have the digits of the index. */
  private String withoutIndex(HttpResponse<String> answer, String index) {
    return answer.statusCode()
        + answer.body().replace(":" + http.port(), ":PORT").replace(index, "ID");
  }

  @Test
  void conversationsHavePagesAndAreReadOnAllDevices() throws Exception {
    String withBob = message(bob, "@alice Hi");
    String withCarol = message(alice, "@carol Hi");
    String withBoth = message(carol, "@alice @bob Hi");
    String last = answer(bob, withBob, "Hello?");

    assertThat(pages(alice, TALKS + "?limit=1")).containsExactly(withBob, withBoth, withCarol);
    assertThat(ids(alice, TALKS + "/?limit=1&min_id=" + withCarol)).containsExactly(withBoth);
    assertThat(fieldsOfEach(json(alice, TALKS), "unread", "last_status.id"))
        .containsExactly("true " + last, "true " + withBoth, "false " + withCarol);

    JsonObject read =
        json(alice, "POST /api/v1/conversations/%s/read".formatted(withBoth)).getAsJsonObject();

    assertThat(fields(read, "id", "unread")).isEqualTo(withBoth + " false");
    assertThat(fieldsOfEach(read.get("accounts"), "acct"))
        .containsExactlyInAnyOrder("bob", "carol");
    assertThat(fieldsOfEach(json(cluster.store().signIn("alice"), TALKS), "unread"))
        .containsExactly("true", "false", "false");
    assertThat(ids(dora, TALKS)).isEmpty();
    assertThat(ids("", TALKS)).isEmpty();
    assertThat(as("alice.guessed", TALKS).statusCode()).isEqualTo(401);
  }

  @Test
  void aDeletedConversationIsHiddenFromOneListUntilItsNextMessage() throws Exception {
    String talk = message(bob, "@alice One");
    json(alice, "DELETE /api/v1/conversations/" + talk);

    assertThat(ids(alice, TALKS)).isEmpty();
    assertThat(ids(bob, TALKS)).containsExactly(talk);
    JsonObject all = json(alice, "GET /v1/users/alice/talks?withHidden=true").getAsJsonObject();
    assertThat(fieldsOfEach(all.get("talks"), "id", "unread")).containsExactly(talk + " false");

    answer(bob, talk, "Two");
    assertThat(fieldsOfEach(json(alice, TALKS), "id", "unread")).containsExactly(talk + " true");
  }

  @Test
  void pagesSkipHiddenConversationsInBothDirections() throws Exception {
    String first = message(bob, "@alice One");
    for (String other : List.of(carol, dora)) {
      json(alice, "DELETE /api/v1/conversations/" + message(other, "@alice Hi"));
    }
    String last = message(bob, "@alice @carol Two");

    assertThat(pages(alice, TALKS + "?limit=1")).containsExactly(last, first);
    assertThat(ids(alice, TALKS + "?limit=1&min_id=" + first)).containsExactly(last);
  }

  @Test
  void eachTalkHasOneNotification() throws Exception {
    String older = message(bob, "@alice One");
    String post = post(carol, "Hi @alice");
    String newer = answer(bob, older, "Two");
    String own = answer(alice, older, "Three");
    String list = "GET /api/v1/notifications";

    assertThat(fieldsOfEach(json(alice, list), "id", "type", "status.visibility"))
        .containsExactly(newer + " mention direct", post + " mention public");
    assertThat(pages(alice, list + "?limit=1")).containsExactly(newer, post);
    assertThat(ids(alice, list + "?exclude_types=mention")).isEmpty();
    for (String id : List.of(older, newer)) {
      assertThat(fields(json(alice, list + "/" + id), "type", "account.acct", "status.id"))
          .isEqualTo("mention bob " + id);
    }
    assertThat(as(alice, list + "/" + own).statusCode()).isEqualTo(404);
    json(alice, "POST /api/v1/markers", "notifications[last_read_id]", post);
    assertThat(json(alice, list + "/unread_count")).hasToString("{\"count\":1}");
    json(alice, "POST /api/v1/notifications/clear");
    assertThat(ids(alice, list)).isEmpty();
    assertThat(json(alice, list + "/unread_count")).hasToString("{\"count\":0}");
  }

  @Test
  void eachNotificationIsAGroupOfItsOwn() throws Exception {
    String post = post(bob, "Hi @alice");
    String id = message(bob, "@alice Hi");
    String list = "GET /api/v2/notifications";

    JsonObject all = json(alice, list).getAsJsonObject();

    assertThat(fieldsOfEach(all.get("accounts"), "acct")).containsExactly("bob");
    assertThat(fieldsOfEach(all.get("statuses"), "id")).containsExactly(id, post);
    assertThat(
            fieldsOfEach(all.get("notification_groups"), "type", "status_id", "sample_account_ids"))
        .containsExactly("mention %s [\"2\"]".formatted(id), "mention %s [\"2\"]".formatted(post));
    assertThat(as(alice, list + "?limit=1").headers().firstValue("link").orElseThrow())
        .contains("/api/v2/notifications?limit=1&max_id=" + id);
    JsonObject one = json(alice, list + "/ungrouped-" + id).getAsJsonObject();
    assertThat(fieldsOfEach(one.get("notification_groups"), "group_key"))
        .containsExactly("ungrouped-" + id);
    assertThat(ids(alice, list + "/ungrouped-" + id + "/accounts")).containsExactly("2");
    json(alice, "POST /api/v2/notifications/ungrouped-%s/dismiss".formatted(post));
    assertThat(json(alice, list + "/unread_count")).hasToString("{\"count\":1}");
  }

  @Test
  void eachMessageComesLiveOnceAndOnlyToItsPeople() throws Exception {
    try (BufferedReader talks = listen(alice, "direct");
        BufferedReader home = listen(alice, "user");
        BufferedReader others = listen(dora, "direct")) {
      String first = message(bob, "@alice @carol One");
      String own = answer(alice, first, "Two");
      String third = answer(carol, first, "Three");

      for (String expected : List.of(first + " true", own + " false", third + " true")) {
        JsonObject talk = JsonParser.parseString(next(talks, "conversation")).getAsJsonObject();
        assertThat(fields(talk, "id", "last_status.id", "unread"))
            .isEqualTo(first + " " + expected);
        assertThat(fieldsOfEach(talk.get("accounts"), "acct"))
            .containsExactlyInAnyOrder("bob", "carol");
      }
      for (String id : List.of(first, third)) {
        assertThat(fields(JsonParser.parseString(next(home, "notification")), "type", "status.id"))
            .isEqualTo("mention " + id);
      }

      // Only now, because a stream that is behind leaves a deleted message out.
      json(bob, "DELETE /api/v1/statuses/" + first);
      String forDora = message(bob, "@dora Four");
      assertThat(next(talks, "delete")).isEqualTo(first);
      assertThat(next(home, "delete")).isEqualTo(first);
      assertThat(fields(JsonParser.parseString(next(others, "conversation")), "id"))
          .isEqualTo(forDora);
    }
  }

  @Test
  void aNameThatHasLostItsPasswordGetsAllButItsMessages() throws Exception {
    String id = message(bob, "@alice A secret");
    cluster.store().commit(new Command.SetPassword("alice", ""));
    String anybody = "alice.guessed";
    try (BufferedReader events = listen(anybody, "user")) {
      json(bob, WRITE, "status", "Another secret", "in_reply_to_id", id);
      String post = post(bob, "Hi @alice");
      assertThat(fields(JsonParser.parseString(next(events, "notification")), "id"))
          .isEqualTo(post);
      assertThat(ids(anybody, "GET /api/v1/notifications")).containsExactly(post);
    }
    assertThat(as(anybody, "GET /api/v1/statuses/" + id).statusCode()).isEqualTo(404);
    assertThat(refusal(as(anybody, TALKS))).startsWith("422 Messages need a password");
  }

  @Test
  void aMessageIsReportedLikeAPost() throws Exception {
    String id = message(bob, "@alice An insult");
    cluster.store().setStanding("dora", Standing.ADMINISTRATOR);
    JsonElement report = json(alice, "POST /api/v1/reports", "account_id", "2", "status_ids[]", id);
    assertThat(fields(report, "status_ids")).isEqualTo("[\"%s\"]".formatted(id));
    assertThat(fieldsOfEach(json(dora, "GET /api/v1/notifications"), "report.status_ids"))
        .containsExactly("[\"%s\"]".formatted(id));
  }
}
