package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import com.google.gson.JsonParser;
import com.google.protobuf.BoolValue;
import java.io.BufferedReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeStore;
import parley.log.RecordKind;

/** Alice hides Bob's boosts, or mutes him and keeps his notifications. */
class RelationshipOptionsTest extends MastodonTest {
  private static final String BOB = "POST /api/v1/accounts/2/";
  private static final String HOME = "GET /api/v1/timelines/home";
  private static final String NOTIFICATIONS = "GET /api/v1/notifications";

  private final FakeStore store = cluster.store();
  private final String carol = newUser("carol");

  private String boost(String token, String post) throws Exception {
    return fields(json(token, "POST /api/v1/statuses/" + post + "/reblog"), "id");
  }

  private String follow(String... form) throws Exception {
    return fields(json(alice, BOB + "follow", form), "following", "showing_reblogs");
  }

  private String mute(String... form) throws Exception {
    return fields(json(alice, BOB + "mute", form), "muting", "muting_notifications");
  }

  private static String nextId(BufferedReader events, String event) throws Exception {
    return fields(JsonParser.parseString(next(events, event)), "id");
  }

  @Test
  void homeAndListsOmitHiddenBoostsButTheProfileHasThem() throws Exception {
    assertThat(follow("reblogs", "false")).isEqualTo("true false");
    String list = fields(json(alice, "POST /api/v1/lists", "title", "Choir"), "id");
    json(alice, "POST /api/v1/lists/" + list + "/accounts", "account_ids[]", "2");
    String own = post(bob, "Coffee");
    String boost = boost(bob, post(carol, "Tea"));

    assertThat(follow("notify", "true")).isEqualTo("true false");
    assertThat(ids(alice, HOME)).containsExactly(own);
    assertThat(ids(alice, "GET /api/v1/timelines/list/" + list)).containsExactly(own);
    assertThat(ids(alice, "GET /api/v1/accounts/2/statuses")).containsExactly(boost, own);
    assertThat(follow("reblogs", "true")).isEqualTo("true true");
    assertThat(ids(alice, HOME)).containsExactly(boost, own);
  }

  @Test
  void aStreamOmitsHiddenBoostsButNotThoseOfOthers() throws Exception {
    String dora = newUser("dora");
    String tea = post(dora, "Tea");
    store.follow("alice", "carol");
    follow("reblogs", "false");
    try (BufferedReader events = listen(alice, "user")) {
      boost(bob, tea);
      String ofCarol = boost(carol, tea);
      assertThat(nextId(events, "update")).isEqualTo(ofCarol);
      assertThat(ids(alice, HOME)).containsExactly(ofCarol);

      v1Json(alice, "PATCH /v1/users/alice/relationships/bob", "{'hideBoosts': false}");
      String shown = boost(bob, post(dora, "Milk"));
      assertThat(nextId(events, "update")).isEqualTo(shown);
    }
  }

  @Test
  void aFollowRequestKeepsItsChoice() throws Exception {
    json(bob, "PATCH /api/v1/accounts/update_credentials", "locked", "true");
    assertThat(follow("reblogs", "false", "notify", "true")).isEqualTo("false false");
    json(bob, "POST /api/v1/follow_requests/1/authorize");

    assertThat(follow()).isEqualTo("true false");
  }

  @Test
  void aMuteHidesPostsAndKeepsNotificationsAndMessages() throws Exception {
    follow();
    String tea = post(alice, "Tea");
    assertThat(mute("notifications", "false")).isEqualTo("true false");
    try (BufferedReader events = listen(alice, "user")) {
      String mention = post(bob, "Hi @alice");
      assertThat(nextId(events, "notification")).isEqualTo(mention);
      String message =
          fields(json(bob, "POST /api/v1/statuses?visibility=direct", "status", "@alice Hi"), "id");
      assertThat(nextId(events, "notification")).isEqualTo(message);
      assertThat(ids(alice, NOTIFICATIONS)).containsExactly(message, mention);
    }
    json(bob, "POST /api/v1/statuses/" + tea + "/favourite");

    assertThat(ids(alice, HOME)).containsExactly(tea);
    assertThat(fieldsOfEach(json(alice, "GET /api/v1/conversations"), "unread"))
        .containsExactly("true");
    assertThat(
            fieldsOfEach(
                json(alice, "GET /api/v2/notifications")
                    .getAsJsonObject()
                    .get("notification_groups"),
                "type",
                "notifications_count"))
        .containsExactly("favourite 1", "mention 1", "mention 1");
    assertThat(
            fields(v1Json(carol, "GET /v1/users/bob?viewer=alice", ""), "muteKeepsNotifications"))
        .isEqualTo("false");
    assertThat(mute()).isEqualTo("true true");
    assertThat(ids(alice, NOTIFICATIONS)).isEmpty();
  }

  @Test
  void aManagersAnnouncementsCountAsNotifications() throws Exception {
    store.createGroup("choir", "bob", "alice");
    mute("notifications", "false");
    String announcement = post(bob, "@choir No rehearsal\n[parley:announcement]");

    assertThat(ids(alice, NOTIFICATIONS)).contains(announcement);
  }

  @Test
  void aLaterMuteDoesNotInheritTheChoice() throws Exception {
    mute("notifications", "false");
    json(alice, BOB + "unmute");

    assertThat(mute()).isEqualTo("true true");
  }

  @Test
  void recordsWithoutAFollowOrAMuteMakeRoom() throws Exception {
    for (RecordKind kind : List.of(RecordKind.HIDDEN_BOOSTS, RecordKind.KEPT_NOTIFICATIONS)) {
      for (int i = 0; i < kind.limit(); i++) {
        store.commit(kind.put("alice", 2L + i, BoolValue.of(true).toByteString(), 0));
      }
    }

    assertThat(follow("reblogs", "false")).isEqualTo("true false");
    assertThat(mute("notifications", "false")).isEqualTo("true false");
  }
}
