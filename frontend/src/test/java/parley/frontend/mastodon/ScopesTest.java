package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;
import static parley.frontend.fake.Simulation.settle;

import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Photos;
import parley.frontend.fake.TestWebSocket;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Standing;

/** What scoped tokens can do behind the gate, and how an administrator ends a member's tokens. */
class ScopesTest extends MastodonTest {
  private static final String USUAL = "read write follow push";
  private static final String POST = "POST /api/v1/statuses";
  private static final String SIGN_OUT_BOB = "DELETE /v1/users/bob/tokens?everywhere=true";

  private final FakeStore store = cluster.store();

  private static void assertLacks(String scope, HttpResponse<String> answer) {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(403);
    assertThat(fields(answer, "reason", "metadata.scope")).isEqualTo("SCOPE_MISSING " + scope);
  }

  @Test
  void aTokenThatOnlyPostsRepliesQuotesAndBoostsWithoutSeeingThePost() throws Exception {
    String bot = store.signIn("alice", "write:statuses");
    String his = post(bob, "hush");
    for (String field : List.of("in_reply_to_id", "quoted_status_id")) {
      assertThat(json(bot, POST, "status", "Mine", field, his).toString())
          .contains("Mine")
          .doesNotContain("hush");
    }
    assertThat(fields(json(bot, POST + "/" + his + "/reblog"), "reblog.content", "reblog.id"))
        .isEqualTo(" " + his);
    assertLacks("read:statuses", as(bot, "GET /api/v1/statuses/" + his));
    assertLacks(
        "read:statuses",
        http.get("/v1/posts/" + his, "authorization", "Bearer " + bot, "parley-scope-bin", "QU5Z"));
  }

  @Test
  void aTokenThatCannotReadUsesOnlyItsOwnUploadsAndCanRetry() throws Exception {
    String bot = store.signIn("alice", "write");
    long hers = upload(alice);
    assertLacks("read:statuses", as(bot, "GET /api/v1/media/" + hers));
    assertLacks("read:statuses", as(bot, POST, "media_ids[]", "" + hers));

    String body = "{'requestId':'1','pictures':[{'id':%d}]}".formatted(upload(bot));
    String first = fields(v1Json(bot, "POST /v1/users/alice/posts", body), "index");
    assertThat(fields(v1Json(bot, "POST /v1/users/alice/posts", body), "index")).isEqualTo(first);
  }

  private long upload(String token) throws Exception {
    return cluster
        .parleyClient(1, "Bearer " + token)
        .upload("alice", "", Photos.jpeg(9, 9))
        .picture()
        .getId();
  }

  @Test
  void aSocketBringsOnlyWhatItsTokenMayRead() throws Exception {
    store.follow("alice", "bob");
    String path = "/api/v1/streaming?stream=user";
    try (TestWebSocket posts =
            new TestWebSocket(http, path, store.signIn("alice", "read:statuses"));
        TestWebSocket news =
            new TestWebSocket(
                http, path + ":notification", store.signIn("alice", "read:notifications"))) {
      news.send("{\"type\":\"subscribe\",\"stream\":\"user\"}");
      assertThat(news.next()).contains("read:statuses", "403");
      post(bob, "Hello @alice");
      assertThat(posts.next()).contains("\"event\":\"update\"");
      assertThat(news.next()).contains("\"event\":\"notification\"");
      settle();
      assertThat(posts.unread()).isEmpty();
      assertThat(news.unread()).isEmpty();
    }
  }

  @Test
  void anAdministratorsAppAnnouncesSeesReportsAndDeletesPostsButNoMore() throws Exception {
    store.setStanding("alice", Standing.ADMINISTRATOR);
    String app = store.signIn("alice", USUAL);
    String announced = post(app, "No school\n[parley:announcement]");
    assertThat(store.deed(Long.parseLong(announced)).by()).isEqualTo("alice");
    json(newUser("carol"), "POST /api/v1/reports?account_id=2", "comment", "Rude");
    assertThat(json(app, "GET /api/v1/notifications").toString()).contains("Rude");
    json(app, "DELETE /api/v1/statuses/" + post(bob, "Rude"));
    assertThat(store.deed(store.index()).by()).isEqualTo("alice");

    for (String what : List.of("GET /v1/reports", "GET /v1/users?standing=WAITING", SIGN_OUT_BOB)) {
      assertLacks("account", tryV1(app, what, ""));
    }
    assertThat(tryV1(app, "PATCH /v1/users/bob", "{'picture':0}").statusCode()).isEqualTo(403);
  }

  @Test
  void aManagersAppAnnouncesAndDeletesPostsButRemovesNobody() throws Exception {
    store.createGroup("club", "alice", "bob");
    String app = store.signIn("alice", USUAL);
    String announced = post(app, "@club No meeting\n[parley:announcement]");
    assertThat(store.deed(Long.parseLong(announced)).by()).isEqualTo("alice");
    json(app, "DELETE /api/v1/statuses/" + post(bob, "@club Rude"));
    assertLacks("account", tryV1(app, "DELETE /v1/groups/club/members/bob", ""));
  }

  @Test
  void aScopedTokenSeesAndEndsOnlyItself() throws Exception {
    String app = store.signIn("bob", USUAL);
    var listed = v1Json(app, "GET /v1/users/bob/tokens", "").getAsJsonObject().get("tokens");
    assertThat(fieldsOfEach(listed, "current", "scoped")).containsExactly("true true");
    assertLacks("account", tryV1(app, SIGN_OUT_BOB, ""));
    assertLacks(
        "account",
        http.send("POST /v1/users/bob/archive", form("access_token", app), "content-type", FORM));
    json("", "POST /oauth/revoke", "token", app);
    assertThat(as(app, "GET /api/v1/timelines/home").statusCode()).isEqualTo(401);
  }

  @Test
  void anAdministratorSignsAMemberOutWithoutASanction() throws Exception {
    assertThat(tryV1(alice, SIGN_OUT_BOB, "").statusCode()).isEqualTo(403);
    store.setStanding("alice", Standing.ADMINISTRATOR);
    try (var stream = listen(bob, "user")) {
      v1Json(alice, SIGN_OUT_BOB, "");
      assertThat(stream.readLine()).isNull();
    }
    assertThat(as(bob, POST, "status", "x").statusCode()).isEqualTo(401);
    var deeds = v1Json(alice, "GET /v1/community/deeds", "").getAsJsonObject().get("deeds");
    assertThat(fieldsOfEach(deeds, "by", "action", "user")).startsWith("alice SIGN_OUT bob");
    post(store.signIn("bob"), "Back");
  }

  @Test
  void aSocketWithoutAStreamChecksEachSubscription() throws Exception {
    store.follow("alice", "bob");
    try (TestWebSocket news =
        new TestWebSocket(http, "/api/v1/streaming", store.signIn("alice", "read:notifications"))) {
      news.send("{\"type\":\"subscribe\",\"stream\":\"user:notification\"}");
      news.send("{\"type\":\"subscribe\",\"stream\":\"user\"}");
      assertThat(news.next()).contains("read:statuses", "403");
      post(bob, "Hello @alice");
      assertThat(news.next()).contains("\"event\":\"notification\"");
      settle();
      assertThat(news.unread()).isEmpty();
    }
  }

  @Test
  void aTokenWithoutTheScopeOfAPublicRouteReadsAsAVisitor() throws Exception {
    post(bob, "#tea");
    json(alice, "POST /api/v1/tags/tea/follow");
    String app = store.signIn("alice", "read:lists");
    for (String path : List.of("trends", "trends/tags", "tags/tea", "directory", "announcements")) {
      assertThat(json(app, "GET /api/v1/" + path)).isEqualTo(json("", "GET /api/v1/" + path));
    }
    store.setCommunity(true, Joiners.APPROVED);
    settle();
    assertLacks("read:accounts", as(app, "GET /api/v1/directory"));
  }

  @Test
  void anAdministratorsAppIsNotifiedOfApplicantsAndOfReportsDespiteABlock() throws Exception {
    store.setStanding("alice", Standing.ADMINISTRATOR);
    store.commit(new Command.Block("bob", "alice", false));
    json(newUser("carol"), "POST /api/v1/reports?account_id=2", "comment", "Rude");
    store.setCommunity(true, Joiners.APPROVED);
    settle();
    v1Json(
        "",
        "POST /v1/users",
        "{'name':'dora','password':'%s','joinReason':'hush'}".formatted(FakeStore.PASSWORD));
    String app = store.signIn("alice", "read");
    assertThat(json(app, "GET /api/v1/notifications").toString())
        .contains("admin.sign_up", "dora", "Rude", "bob");
    assertThat(tryV1(alice, "GET /v1/users/dora", "").body()).contains("hush");
    assertThat(tryV1(app, "GET /v1/users/dora", "").body()).doesNotContain("hush");
    assertThat(v1Json(app, "GET /v1/users", "").toString()).doesNotContain("hush");
  }
}
