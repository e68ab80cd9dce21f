package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;
import static parley.frontend.fake.Simulation.runUntil;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import java.io.BufferedReader;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.fake.FakeStore;
import parley.log.Command;
import parley.log.More;
import parley.log.RecordKind;
import parley.log.ScheduledPosts;
import parley.log.Standing;
import parley.testing.Sampled;

/** Alice limits who replies and quotes, and Ann administers. */
@Tag("exhaustive")
class PostPoliciesTest extends MastodonTest {
  private static final String CREATE = "POST /api/v1/statuses";
  private static final String STATUS = " /api/v1/statuses/";
  private static final String POLICY = "quote_approval_policy";
  private static final String LIMITED = "422 The author of this thread has limited who can reply.";
  private static final String CLOSED = "422 A moderator has closed this thread";

  private final FakeStore store = cluster.store();
  private final String carol = newUser("carol");
  private final String ann = newUser("ann");

  @BeforeEach
  void promoteAnn() {
    store.setStanding("ann", Standing.ADMINISTRATOR);
  }

  private HttpResponse<String> tryReply(String token, String to) throws Exception {
    return as(token, CREATE, "status", "Hm", "in_reply_to_id", to);
  }

  private String reply(String token, String to) throws Exception {
    return fields(json(token, CREATE, "status", "Hm", "in_reply_to_id", to), "id");
  }

  private HttpResponse<String> limit(String post, String policy) throws Exception {
    return tryV1(
        alice,
        "PATCH /v1/users/alice/posts/" + post + "/policy",
        "{'replyPolicy': '%s'}".formatted(policy));
  }

  private HttpResponse<String> close(String token, String post, boolean reopen) throws Exception {
    return tryV1(token, "PUT /v1/posts/" + post + "/closure", "{'reopen': %s}".formatted(reopen));
  }

  private void assertMayQuote(String token, String post, boolean may) throws Exception {
    assertThat(fields(json(token, "GET" + STATUS + post), "quote_approval.current_user"))
        .isEqualTo(may ? "automatic" : "denied");
    assertThat(as(token, CREATE, "status", "Look", "quoted_status_id", post).statusCode())
        .isEqualTo(may ? 200 : 422);
  }

  @Test
  @Sampled
  void onlyThoseWhomTheFirstPostMentionsNowReplyAtAnyDepth() throws Exception {
    String first =
        fields(
            v1Json(
                alice,
                "POST /v1/users/alice/posts",
                "{'requestId': '1', 'text': '@bob?', 'replyPolicy': 'MENTIONED'}"),
            "index");
    String middle = reply(bob, first);
    String deep = reply(alice, reply(bob, middle));
    json(bob, "DELETE" + STATUS + middle);
    String boost = fields(json(bob, "POST" + STATUS + deep + "/reblog"), "id");

    for (String post : List.of(first, deep, boost)) {
      assertThat(refusal(tryReply(carol, post))).isEqualTo(LIMITED);
      assertThat(
              tryV1(
                      carol,
                      "POST /v1/users/carol/posts",
                      "{'requestId': '1', 'text': 'x', 'replyTo': %s}".formatted(post))
                  .body())
          .contains("REPLIES_LIMITED");
    }
    assertThat(
            More.decode(((Command.Post) store.command(Long.parseLong(deep))).more())
                .highestAncestor())
        .hasToString(first);

    json(alice, "PUT" + STATUS + first, "status", "@carol?");
    reply(carol, deep);
    assertThat(refusal(tryReply(bob, deep))).isEqualTo(LIMITED);
  }

  @Test
  void aLaterPolicyKeepsRepliesAndStopsTheirEdits() throws Exception {
    String first = post(alice, "Tea");
    // These replies name no root, like those of earlier releases.
    String old = "" + store.reply("bob", "No", store.reply("carol", "Yes", Long.parseLong(first)));

    assertThat(fields(limit(first, "NOBODY"), "replyPolicy")).isEqualTo("NOBODY");
    assertThat(refusal(tryReply(bob, old))).isEqualTo(LIMITED);
    assertThat(refusal(as(bob, "PUT" + STATUS + old, "status", "Never"))).isEqualTo(LIMITED);
    assertThat(json(bob, "GET" + STATUS + first + "/context").toString()).contains("Yes", "No");
    assertThat(limit(reply(alice, old), "NOBODY").body()).contains("only for the first post");
    assertThat(limit(old, "EVERYBODY").statusCode()).isEqualTo(404);
    assertThat(limit(first, "FOLLOWERS").statusCode()).isEqualTo(400);

    limit(first, "EVERYBODY");
    reply(bob, old);
  }

  private String policies(JsonElement status) throws Exception {
    return fields(
        v1Json(alice, "GET /v1/posts/" + fields(status, "id"), ""),
        "text",
        "replyPolicy",
        "quotePolicy");
  }

  @ParameterizedTest
  @CsvSource({"Tea, public, NOBODY", "Tea, private, MENTIONED", "@class5b Tea, private, NOBODY"})
  void aRedraftKeepsThePresentReplyPolicy(String text, String visibility, String replies)
      throws Exception {
    store.createGroup("class5b", "alice", "bob");
    json(alice, "PATCH /api/v1/accounts/update_credentials", "locked", "true");
    String create = CREATE + "?visibility=" + visibility;
    String first = fields(json(alice, create, "status", text), "id");
    limit(first, replies);

    String draft = fields(json(alice, "DELETE" + STATUS + first), "text");

    assertThat(policies(json(alice, create, "status", draft))).startsWith("Tea " + replies);
  }

  @ParameterizedTest
  @CsvSource({"'', FOLLOWERS", "public, FOLLOWERS", "nobody, NOBODY"})
  void anAppsParameterOnlyNarrowsTheQuotePolicyOfARedraft(String sent, String kept)
      throws Exception {
    String first = fields(json(alice, CREATE, "status", "Tea", POLICY, "followers"), "id");

    String draft = fields(json(alice, "DELETE" + STATUS + first), "text");

    assertThat(policies(json(alice, CREATE, "status", draft, POLICY, sent)))
        .isEqualTo("Tea EVERYBODY " + kept);
  }

  @ParameterizedTest
  @CsvSource({
    "nobody, public, NOBODY, EVERYBODY",
    "nobody, followers, NOBODY, FOLLOWERS",
    "followers, public, FOLLOWERS, EVERYBODY",
    "public, followers, FOLLOWERS, FOLLOWERS",
    "followers, nobody, NOBODY, NOBODY"
  })
  void anEditNarrowsQuotesBeforeItsTextAndWidensThemAfterIt(
      String old, String sent, String ifRefused, String ifAccepted) throws Exception {
    JsonElement status = json(alice, CREATE, "status", "Tea", POLICY, old);
    String edit = "PUT" + STATUS + fields(status, "id");

    assertThat(refusal(as(alice, edit, "status", "x".repeat(5_000), POLICY, sent)))
        .contains("422", "too long");
    assertThat(policies(status)).isEqualTo("Tea EVERYBODY " + ifRefused);
    assertThat(policies(json(alice, edit, "status", "Milk", POLICY, sent)))
        .isEqualTo("Milk EVERYBODY " + ifAccepted);
  }

  @Test
  void aScheduledPostKeepsItsLimitWhenAnAppResendsIt() throws Exception {
    String draft = "Tea\n[parley:replies nobody]";
    JsonElement scheduled =
        json(alice, CREATE, "status", draft, "scheduled_at", "2999-01-01T00:00:00Z");

    assertThat(fields(scheduled, "params.text")).isEqualTo(draft);
    assertThat(refusal(tryReply(bob, post(alice, draft)))).isEqualTo(LIMITED);
  }

  @Test
  void theAuthorCannotUndoAClosure() throws Exception {
    store.createGroup("class5b", "alice", "bob", "ann");
    String first = post(alice, "@class5b Tea");
    String answer = reply(bob, first);
    assertThat(close(bob, answer, false).body()).contains("NOT_GROUP_MANAGER");
    close(alice, first, false);
    assertThat(close(ann, answer, false).statusCode()).isEqualTo(200);

    limit(first, "EVERYBODY");
    close(alice, first, false);
    assertThat(close(alice, first, true).body()).contains("OWN_THREAD_CLOSED");
    assertThat(refusal(as(alice, "PUT" + STATUS + first, "status", "@class5b Coffee")))
        .startsWith(CLOSED);
    json(alice, "DELETE" + STATUS + first);
    assertThat(refusal(tryReply(alice, answer))).startsWith(CLOSED);
    assertThat(fields(v1Json(bob, "GET /v1/posts/" + answer, ""), "threadClosed"))
        .isEqualTo("true");
    store.commit(new Command.RemoveUser("alice"));
    assertThat(refusal(tryReply(bob, answer))).startsWith(CLOSED);

    close(ann, answer, true);
    reply(bob, answer);
    assertThat(v1Json(ann, "GET /v1/community/deeds", "").toString())
        .contains("closed a thread by alice (group class5b)")
        .contains("REOPEN_THREAD");
  }

  @Test
  void managersAndOnlyAdministratorsWhoReadAThreadCloseIt() throws Exception {
    store.createGroup("class5b", "alice", "bob");
    String inGroup = post(alice, "@class5b Tea");
    assertThat(close(ann, inGroup, false).statusCode()).isEqualTo(404);
    assertThat(close(alice, inGroup, false).statusCode()).isEqualTo(200);
    assertThat(refusal(tryReply(bob, inGroup))).startsWith(CLOSED);
    assertThat(close(alice, inGroup, true).statusCode()).isEqualTo(200);
    assertThat(close(alice, post(alice, "Tea"), false).statusCode()).isEqualTo(403);

    store.follow("ann", "alice");
    store.commit(new Command.SetLocked("alice", true));
    String forFollowers =
        fields(json(alice, CREATE, "status", "Psst", "visibility", "private"), "id");
    assertThat(close(ann, forFollowers, false).statusCode()).isEqualTo(200);
    assertThat(refusal(tryReply(alice, forFollowers))).startsWith(CLOSED);
  }

  @Test
  void aStreamOfPostsReportsARuleLikeAMissingPost() throws Exception {
    String first = post(alice, "Tea");
    close(ann, first, false);
    var stream = cluster.parleyClient(3, "Bearer " + bob).posting("bob", 7);
    stream.say("post { sequence: 1 text: 'x' reply_to: %s }".formatted(first));

    assertThat(stream.end().toString()).contains("NOT_FOUND", "closed this thread");
    assertThat(store.posts("bob")).isEmpty();
  }

  @Test
  void aRetryFindsItsReplyInAClosedThread() throws Exception {
    String first = post(alice, "Tea");
    String request = "{'requestId': '1', 'text': 'x', 'replyTo': %s}".formatted(first);
    JsonElement sent = v1Json(bob, "POST /v1/users/bob/posts", request);
    close(ann, first, false);

    assertThat(v1Json(bob, "POST /v1/users/bob/posts", request)).isEqualTo(sent);
  }

  @Test
  void aScheduledPostIsJudgedWhenItIsDueAndKeepsItsPolicy() throws Exception {
    String first = post(alice, "Tea");
    long dueMs = store.timeMs() + 600_000;
    String due = Instant.ofEpochMilli(dueMs).toString();
    String[] answer = {"status", "Later", "in_reply_to_id", first, "scheduled_at", due};
    json(bob, CREATE, answer);
    assertThat(
            fields(
                json(carol, CREATE, "status", "Mine", POLICY, "nobody", "scheduled_at", due),
                "params." + POLICY))
        .isEqualTo("nobody");
    close(ann, first, false);
    assertThat(refusal(as(bob, CREATE, answer))).startsWith(CLOSED);

    store.setTime(dueMs);
    runUntil(() ->
        !store.posts("carol").isEmpty()
            && ScheduledPosts.decode(store.records("bob", RecordKind.SCHEDULED_POST).get(0))
                    .orElseThrow()
                    .getFailure()
                != 0);
    assertThat(store.posts("bob")).isEmpty();
    assertMayQuote(bob, ids(bob, "GET /api/v1/timelines/public").get(0), false);
  }

  @Test
  void appsLearnTruthfullyWhoMayQuote() throws Exception {
    store.follow("bob", "alice");
    JsonElement created = json(alice, CREATE, "status", "Tea", POLICY, "followers");
    String id = fields(created, "id");
    assertThat(fields(created, "quote_approval.automatic", "quote_approval.current_user"))
        .isEqualTo("[\"followers\"] automatic");
    assertThat(fieldsOfEach(json(bob, "GET /api/v1/timelines/home"), "quote_approval.current_user"))
        .containsExactly("automatic");
    assertMayQuote(bob, id, true);
    assertMayQuote(carol, id, false);

    String change = "PUT" + STATUS + id + "/interaction_policy";
    assertThat(as(bob, change, POLICY, "public").statusCode()).isEqualTo(404);
    assertThat(as(bob, change, POLICY, "followers").statusCode()).isEqualTo(404);
    assertThat(as(alice, change, POLICY, "friends").statusCode()).isEqualTo(422);
    assertThat(fields(json(alice, change, POLICY, "nobody"), "quote_approval.automatic"))
        .isEqualTo("[]");
    json(alice, "PUT" + STATUS + id, "status", "Green tea");
    assertMayQuote(bob, id, false);
    assertMayQuote(bob, fields(json(carol, "POST" + STATUS + id + "/reblog"), "id"), false);
    assertMayQuote(alice, id, true);

    json(alice, "PUT" + STATUS + id, "status", "Black tea", POLICY, "public");
    assertMayQuote(carol, id, true);
  }

  @Test
  void aStreamOffersNoQuoteThatWouldBeRefused() throws Exception {
    store.follow("bob", "alice");
    try (BufferedReader events = listen(bob, "user")) {
      String id = fields(json(alice, CREATE, "status", "Tea", POLICY, "nobody"), "id");
      assertThat(
              fields(JsonParser.parseString(next(events, "update")), "quote_approval.current_user"))
          .isEqualTo("denied");
      json(alice, "PUT" + STATUS + id + "/interaction_policy", POLICY, "public");
      for (String policy : List.of("followers", "nobody")) {
        json(alice, "PUT" + STATUS + id, "status", "Tea for " + policy, POLICY, policy);
        JsonElement edited = JsonParser.parseString(next(events, "status.update"));
        assertThat(fields(edited, "quote_approval.current_user"))
            .isEqualTo(policy.equals("nobody") ? "denied" : "automatic");
      }
    }
  }

  @Test
  void theAccountsDefaultAppliesUnlessAPostHasAPolicy() throws Exception {
    assertThat(
            fields(
                json(
                    alice,
                    "PATCH /api/v1/accounts/update_credentials",
                    "source[quote_policy]",
                    "nobody"),
                "source.quote_policy"))
        .isEqualTo("nobody");
    assertThat(fields(json(alice, "GET /api/v1/preferences"), "posting:default:quote_policy"))
        .isEqualTo("nobody");

    assertMayQuote(bob, post(alice, "Tea"), false);
    assertMayQuote(bob, fields(json(alice, CREATE, "status", "Tea", POLICY, "public"), "id"), true);
  }

  @Test
  void aDeletedPostMakesRoomForAnotherChange() throws Exception {
    long first = store.index() + 1;
    for (int i = 0; i < RecordKind.POST_POLICY.limit(); i++) {
      store.commit(
          RecordKind.POST_POLICY.put("alice", store.post("alice", "Tea"), ByteString.EMPTY, 0));
    }
    String further = post(alice, "Coffee");
    assertThat(limit(further, "NOBODY").body()).contains("LIMIT_REACHED");

    json(alice, "DELETE" + STATUS + first);
    assertThat(limit(further, "NOBODY").statusCode()).isEqualTo(200);
  }
}
