package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;
import static parley.frontend.fake.Simulation.runUntil;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.TestWebSocket;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Standing;
import parley.proto.v1.Notification;
import parley.proto.v1.ParleyGrpc;
import parley.testing.Sampled;

/** Members block and report each other in apps, and the administrator Carol acts there. */
@Tag("exhaustive")
class ModerationTest extends MastodonTest {
  private static final String REPORT = "POST /api/v1/reports?account_id=2";
  private static final String NOTIFICATIONS = "GET /api/v1/notifications";

  private final String carol = newUser("carol");

  @BeforeEach
  void nameAdministrator() {
    cluster.store().setTime(1_000);
    cluster.store().setStanding("carol", Standing.ADMINISTRATOR);
    setCommunity(false, Joiners.ANYBODY);
  }

  @Test
  @Sampled
  void aBlockHidesTwoUsersFromEachOther() throws Exception {
    json(alice, "POST /api/v1/accounts/2/follow");
    json(bob, "POST /api/v1/accounts/1/follow");
    String hers = post(alice, "#tea");
    String his = post(bob, "#tea");
    assertThat(
            fields(
                json(alice, "POST /api/v1/accounts/2/block"),
                "blocking",
                "following",
                "followed_by"))
        .isEqualTo("true false false");
    assertThat(
            fieldsOfEach(json(alice, "GET /api/v1/accounts/relationships?id=2&id=3"), "blocking"))
        .containsExactly("true", "false");
    for (String list : List.of("public", "tag/tea", "home")) {
      assertThat(ids(alice, "GET /api/v1/timelines/" + list)).as(list).containsExactly(hers);
      assertThat(ids(bob, "GET /api/v1/timelines/" + list)).as(list).containsExactly(his);
    }
    for (String what :
        List.of(
            "GET /api/v1/accounts/1",
            "GET /api/v1/accounts/lookup?acct=alice",
            "GET /api/v1/statuses/" + hers,
            "POST /api/v1/accounts/1/follow",
            "POST /api/v1/statuses/%s/favourite".formatted(hers),
            "POST /api/v1/statuses?status=x&in_reply_to_id=" + hers)) {
      assertThat(as(bob, what).statusCode()).as(what).isEqualTo(404);
    }
    assertThat(ids(bob, "GET /api/v1/accounts/search?q=alice")).isEmpty();

    assertThat(fields(json(alice, "POST /api/v1/accounts/2/unblock"), "blocking"))
        .isEqualTo("false");
    assertThat(ids(bob, "GET /api/v1/timelines/public")).containsExactly(his, hers);
  }

  @Test
  void onlyTheUserListsWhomItBlocks() throws Exception {
    json(alice, "POST /api/v1/accounts/2/block");
    json(alice, "POST /api/v1/accounts/3/block");
    assertThat(pages(alice, "GET /api/v1/blocks?limit=1")).containsExactly("2", "3");
    assertThat(ids(bob, "GET /api/v1/blocks")).isEmpty();
    assertThat(as("alice.x", "GET /api/v1/blocks").statusCode()).isEqualTo(401);
    assertThat(fieldsOfEach(json("alice.x", "GET /api/v1/accounts/relationships?id=2"), "blocking"))
        .containsExactly("false");
  }

  @Test
  void anUnblockSucceedsThoughTheOtherUserIsHiddenThen() throws Exception {
    json(alice, "POST /api/v1/accounts/2/block");
    cluster.store().commit(new Command.Block("bob", "alice", false));
    assertThat(fields(json(alice, "POST /api/v1/accounts/2/unblock"), "id", "blocking"))
        .isEqualTo("2 false");
    assertThat(as(alice, "GET /api/v1/accounts/2").statusCode()).isEqualTo(404);
  }

  @Test
  void aBlockHoldsInStreamsThatAreOpenAlready() throws Exception {
    json(bob, "POST /api/v1/accounts/1/follow");
    TestWebSocket socket =
        new TestWebSocket(http, "/api/v1/streaming?stream=user&access_token=" + bob);
    socket.send("{\"type\":\"subscribe\",\"stream\":\"public\"}");
    post(bob, "Is it on?");
    runUntil(
        socket::unread,
        all -> all.stream().anyMatch(message -> message.startsWith("{\"stream\":[\"public\"]")));
    json(alice, "POST /api/v1/accounts/2/block");
    post(alice, "not for him");
    post(carol, "the last one");
    for (String message = ""; !message.contains("the last one"); ) {
      message = socket.next();
      assertThat(message).doesNotContain("not for him");
    }
    socket.close();
  }

  @Test
  void administratorsGetAReportWithItsRules() throws Exception {
    String post = post(bob, "an insult");
    JsonElement report =
        json(
            alice,
            REPORT,
            "status_ids[]",
            post,
            "rule_ids[]",
            "1",
            "rule_ids[]",
            "3",
            "comment",
            "Again");
    assertThat(
            fields(report, "category", "comment", "rule_ids", "status_ids", "target_account.acct"))
        .isEqualTo("violation Again [\"1\",\"3\"] [\"%s\"] bob".formatted(post));
    json(alice, REPORT, "category", "spam");
    json(alice, REPORT, "category", "other", "comment", "Look at this");

    JsonElement told = json(carol, NOTIFICATIONS);
    assertThat(fieldsOfEach(told, "type", "account.acct", "report.target_account.acct"))
        .hasSize(3)
        .containsOnly("admin.report alice bob");
    assertThat(fieldsOfEach(told, "report.comment"))
        .containsExactly("Look at this", "Spam.", "Breaks rules 1, 3.\nAgain");
    assertThat(
            fields(
                told.getAsJsonArray().get(2),
                "report.id",
                "report.status_ids",
                "report.category",
                "report.rule_ids"))
        .isEqualTo(fields(report, "id", "status_ids", "category", "rule_ids"));
    assertThat(ids(carol, NOTIFICATIONS + "?exclude_types=admin.report")).isEmpty();
    assertThat(ids(bob, NOTIFICATIONS)).isEmpty();
  }

  @Test
  void theAnswerToAReportHasOnlyTheRulesThatTheAppSent() throws Exception {
    var report = json(alice, REPORT, "comment", "Breaks rule 77.").getAsJsonObject();
    assertThat(report.get("rule_ids").isJsonNull()).isTrue();
  }

  @Test
  void appsGetNoNotificationOfAResultBecauseMastodonHasNone() throws Exception {
    String report = fields(json(alice, REPORT, "comment", "Look"), "id");
    cluster
        .operator(1)
        .call(ParleyGrpc.getCloseReportMethod(), "result: NO_ACTION index: " + report);
    assertThat(ids(alice, NOTIFICATIONS)).isEmpty();
    assertThat(fields(json(alice, NOTIFICATIONS + "/unread_count"), "count")).isEqualTo("0");
  }

  /** The requests are those of the official Android app, which crashes on a report in version 1. */
  @Test
  void administratorsGetReportsAndSignUpsAsGroups() throws Exception {
    assertThat(fields(json("", "GET /api/v2/instance"), "api_versions"))
        .isEqualTo("{\"mastodon\":7}");
    String report = fields(json(alice, REPORT, "comment", "Look"), "id");
    setCommunity(false, Joiners.APPROVED);
    http.json("POST /v1/users", "{\"name\": \"dora\", \"password\": \"a long password\"}");
    String query = "?grouped_types[]=favourite&grouped_types[]=follow&supported_types[]=mention";

    JsonObject page = json(carol, "GET /api/v2/notifications" + query).getAsJsonObject();

    JsonArray groups = page.getAsJsonArray("notification_groups");
    assertThat(fieldsOfEach(groups, "type", "sample_account_ids"))
        .containsExactly("admin.sign_up [\"4\"]", "admin.report [\"1\"]");
    assertThat(fieldsOfEach(page.get("accounts"), "id", "acct"))
        .containsExactly("4 dora", "1 alice");
    assertThat(fields(groups.get(1), "group_key", "most_recent_notification_id", "page_min_id"))
        .isEqualTo("ungrouped-%1$s %1$s %1$s".formatted(report));
    assertThat(fields(groups.get(1), "report.id", "report.comment", "report.target_account.acct"))
        .isEqualTo(report + " Look bob");
    String count = "GET /api/v2/notifications/unread_count" + query;
    assertThat(fields(json(carol, count), "count")).isEqualTo("2");
    assertThat(fields(json(carol, count + "&exclude_types[]=admin.report"), "count"))
        .isEqualTo("1");
  }

  @Test
  void aSuspendedFollowerIsRemovedLikeAnyOther() throws Exception {
    json(bob, "POST /api/v1/accounts/1/follow");
    cluster.store().setStanding("bob", Standing.SUSPENDED);

    assertThat(fields(json(alice, "POST /api/v1/accounts/2/remove_from_followers"), "followed_by"))
        .isEqualTo("false");
  }

  @Test
  void aReportIsTakenWithoutThePostThatWasJustDeleted() throws Exception {
    String kept = post(bob, "an insult");
    String deleted = post(bob, "a worse one");
    json(bob, "DELETE /api/v1/statuses/" + deleted);
    assertThat(
            fields(
                json(alice, REPORT, "status_ids[]", kept, "status_ids[]", deleted), "status_ids"))
        .isEqualTo("[\"%s\"]".formatted(kept));
    json(alice, REPORT, "status_ids[]", deleted, "comment", "He threatened me");
    assertThat(fieldsOfEach(json(carol, NOTIFICATIONS), "report.comment", "report.status_ids"))
        .containsExactly("He threatened me []", " [\"%s\"]".formatted(kept));
  }

  @Test
  void aUserWhoBlocksTheReporterIsReportedAndStaysHidden() throws Exception {
    String post = post(bob, "an insult");
    String message =
        fields(json(bob, "POST /api/v1/statuses?visibility=direct", "status", "@alice Rude"), "id");
    json(bob, "POST /api/v1/accounts/1/block");

    JsonElement report = json(alice, REPORT, "status_ids[]", post, "status_ids[]", message);

    assertThat(fields(report, "target_account.id")).isEqualTo("2");
    assertThat(report.toString()).doesNotContain("bob");
    assertThat(refusal(as(alice, REPORT, "status_ids[]", "999"))).doesNotContain("bob");
    assertThat(
            fieldsOfEach(
                json(carol, NOTIFICATIONS), "report.target_account.acct", "report.status_ids"))
        .containsExactly("bob [\"%s\",\"%s\"]".formatted(post, message));
    assertThat(refusal(as(bob, REPORT))).isEqualTo("422 Users can't report themselves.");
  }

  @Test
  void aReportArrivesWhileAnAdministratorLooks() throws Exception {
    try (BufferedReader events = listen(carol, "user/notification")) {
      json(alice, REPORT, "comment", "Now");
      assertThat(
              fields(
                  JsonParser.parseString(next(events, "notification")), "type", "report.comment"))
          .isEqualTo("admin.report Now");
    }
  }

  @Test
  void aReportArrivesWithoutTheRulesThatAreGone() throws Exception {
    JsonObject report = json(alice, REPORT, "rule_ids[]", "2", "rule_ids[]", "3").getAsJsonObject();
    assertThat(report.get("rule_ids")).hasToString("[\"3\"]");
    assertThat(fields(json(alice, REPORT, "rule_ids[]", "2"), "category")).isEqualTo("violation");
    assertThat(ids(carol, NOTIFICATIONS)).hasSize(2);
  }

  @Test
  void aWrongReportIsRefusedWithAReason() throws Exception {
    assertThat(refusal(as(alice, REPORT, "category", "spam", "comment", "x".repeat(1_000))))
        .isEqualTo("422 The comment is too long: shorten it by 6 characters.");
    assertThat(as(alice, REPORT, "status_ids[]", post(carol, "not his")).statusCode())
        .isEqualTo(404);
    assertThat(as(alice, "POST /api/v1/reports?account_id=999").statusCode()).isEqualTo(404);
    assertThat(as("alice.x", REPORT).statusCode()).isEqualTo(401);
    assertThat(ids(carol, NOTIFICATIONS)).isEmpty();
  }

  @Test
  void anAdministratorHasARole() throws Exception {
    JsonElement self = json(carol, "GET /api/v1/accounts/verify_credentials");
    assertThat(fields(self, "role.name", "role.permissions")).isEqualTo("Administrator 1040");
    assertThat(
            fieldsOfEach(
                json(bob, "GET /api/v1/accounts/3").getAsJsonObject().get("roles"), "name"))
        .containsExactly("Administrator");
  }

  @Test
  void onlyAnAdministratorDeletesThePostsOfOthers() throws Exception {
    cluster.store().createUsers("bot");
    for (String post : List.of(post(bob, "an insult"), "" + cluster.store().post("bot", "spam"))) {
      String path = "/api/v1/statuses/" + post;
      assertThat(as(alice, "DELETE " + path).statusCode()).isEqualTo(404);
      assertThat(as("carol.x", "DELETE " + path).statusCode()).isIn(401, 404);
      assertThat(fields(json(carol, "DELETE " + path), "id")).isEqualTo(post);
      assertThat(cluster.store().deed(cluster.store().index()).by()).isEqualTo("carol");
      assertThat(as(alice, "GET " + path).statusCode()).isEqualTo(404);
    }
  }

  @Test
  void pagesAndCountsLeaveOutWhatOnlyThePageShows() throws Exception {
    List<String> mentions = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      mentions.add(0, post(alice, "@bob " + i));
      json(carol, "DELETE /api/v1/statuses/" + post(bob, "an insult"));
    }
    assertThat(
            cluster
                .operator(1)
                .call(ParleyGrpc.getListNotificationsMethod(), "user: 'bob'")
                .getNotificationsList())
        .filteredOn(each -> each.getKind() == Notification.Kind.MODERATED)
        .hasSize(3);
    assertThat(pages(bob, NOTIFICATIONS + "?limit=1")).isEqualTo(mentions);
    assertThat(fields(json(bob, NOTIFICATIONS + "/unread_count"), "count")).isEqualTo("3");
    json(bob, "POST /api/v1/markers", "notifications[last_read_id]", mentions.get(0));
    assertThat(fields(json(bob, NOTIFICATIONS + "/unread_count"), "count")).isEqualTo("0");
    try (BufferedReader events = listen(bob, "user/notification")) {
      json(carol, "DELETE /api/v1/statuses/" + post(bob, "another one"));
      String live = post(alice, "@bob live");
      assertThat(fields(JsonParser.parseString(next(events, "notification")), "id"))
          .isEqualTo(live);
    }
  }

  @Test
  void aReportStaysWhenItsUsersAreDeleted() throws Exception {
    json(alice, REPORT, "status_ids[]", post(bob, "an insult"), "comment", "Again");
    cluster.store().commit(new Command.RemoveUser("bob"));
    cluster.store().commitDeed(new Command.RemoveUser("alice"), 0);

    assertThat(
            fieldsOfEach(
                json(carol, NOTIFICATIONS),
                "account.display_name",
                "report.target_account.display_name",
                "report.comment"))
        .containsExactly("alice (deleted) bob (deleted) Again");
    assertThat(
            cluster
                .operator(2)
                .call(ParleyGrpc.getListReportsMethod(), "")
                .getReports(0)
                .getPosts(0)
                .getText())
        .isEqualTo("an insult");
  }

  @Test
  void aReportGoesWithAReporterWhoDeletesTheOwnAccount() throws Exception {
    json(alice, REPORT, "comment", "Again");
    cluster.store().commit(new Command.RemoveUser("alice"));
    assertThat(ids(carol, NOTIFICATIONS)).isEmpty();
  }
}
