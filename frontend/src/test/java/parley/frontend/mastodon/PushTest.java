package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;
import static parley.log.PostCommands.React.Kind.LIKE;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePushService;
import parley.log.Command;
import parley.log.Standing;
import parley.proto.v1.ParleyGrpc;

/** Apps subscribe to push, and find what their phones have rung for. */
class PushTest extends MastodonTest {
  private static final String SUBSCRIPTION = " /api/v1/push/subscription";

  @AutoClose private static final FakePushService SERVICE = FakePushService.inMemory();

  private final FakePhone phone = SERVICE.phone();

  PushTest() {
    super(SERVICE.cluster());
    cluster.store().setStanding("alice", Standing.ADMINISTRATOR);
  }

  private String[] subscription() {
    return new String[] {
      "subscription[endpoint]", phone.endpoint(),
      "subscription[keys][p256dh]", phone.p256dh(),
      "subscription[keys][auth]", phone.auth(),
      "data[alerts][mention]", "1",
      "data[alerts][follow]", "0"
    };
  }

  private static List<String> alerts(JsonElement subscription) {
    JsonObject alerts = subscription.getAsJsonObject().getAsJsonObject("alerts");
    return alerts.keySet().stream().filter(name -> alerts.get(name).getAsBoolean()).toList();
  }

  @Test
  void aSubscriptionIsMadeReadChangedAndEnded() throws Exception {
    assertThat(refusal(as(bob, "GET" + SUBSCRIPTION))).isEqualTo("404 Record not found");
    assertThat(as(bob, "PUT" + SUBSCRIPTION, "policy", "none").statusCode()).isEqualTo(404);
    String body =
        """
        {"subscription": {"endpoint": "%s", "keys": {"p256dh": "%s", "auth": "%s"}, "standard": true},
         "data": {"alerts": {"mention": true, "follow": false, "admin.report": true, "quote": true, "pleroma:chat_mention": true}, "policy": "followed"}}
        """
            .formatted(phone.endpoint(), phone.p256dh(), phone.auth());

    JsonObject made =
        http.json(
            "POST" + SUBSCRIPTION,
            body,
            "authorization",
            "Bearer " + bob,
            "content-type",
            "application/json");

    assertThat(fields(made, "endpoint", "standard", "policy", "alerts.poll"))
        .isEqualTo(phone.endpoint() + " true followed false");
    assertThat(made.getAsJsonPrimitive("id").isNumber()).isTrue();
    assertThat(alerts(made)).containsExactly("mention", "quote", "admin.report");
    assertThat(fields(made, "server_key")).isNotEmpty();
    assertThat(pushKeys()).containsOnly(fields(made, "server_key"));
    assertThat(json(bob, "GET" + SUBSCRIPTION)).isEqualTo(made);
    assertThat(as(cluster.store().signIn("bob"), "GET" + SUBSCRIPTION).statusCode()).isEqualTo(404);
    assertThat(refusal(as(bob, "POST" + SUBSCRIPTION, "policy", "none")))
        .startsWith("422 Name the address");

    JsonElement changed =
        json(bob, "PUT" + SUBSCRIPTION, "data[alerts][reblog]", "true", "policy", "follower");

    assertThat(fields(changed, "endpoint", "policy")).isEqualTo(phone.endpoint() + " follower");
    assertThat(alerts(changed)).containsExactly("reblog");
    assertThat(json(bob, "DELETE" + SUBSCRIPTION)).hasToString("{}");
    assertThat(as(bob, "GET" + SUBSCRIPTION).statusCode()).isEqualTo(404);
  }

  @Test
  void anAppFindsTheNotificationForWhichItsPhoneRings() throws Exception {
    json(bob, "POST" + SUBSCRIPTION, subscription());
    String mention = post(alice, "Hi @bob");
    phone.runUntilRung(1);
    String message =
        fields(
            json(alice, "POST /api/v1/statuses", "status", "@bob Psst", "visibility", "direct"),
            "id");
    phone.runUntilRung(2);
    String announcement = announce("text: 'No school today'");

    List<String> rungFor = List.of(mention, message, announcement);
    List<FakePhone.Ring> rings = phone.runUntilRung(rungFor.size());
    for (int i = 0; i < rungFor.size(); i++) {
      FakePhone.Ring ring = rings.get(i);
      assertThat(ring.text("icon")).startsWith("http://127.0.0.1:" + http.port());
      JsonElement found = json(ring.text("access_token"), "GET /api/v1/notifications/" + ring.id());
      assertThat(fields(found, "type", "account.acct", "status.id"))
          .isEqualTo("mention alice " + rungFor.get(i));
      assertThat(ring.text("notification_type")).isEqualTo("mention");
    }
    assertThat(ids(bob, "GET /api/v1/notifications"))
        .containsExactly(announcement, message, mention);
  }

  @Test
  void staffAreNotifiedOfAMessageDespiteABlock() throws Exception {
    String carol = newUser("carol");
    cluster.store().commitDeed(new Command.SetStaff("bob", true), 0);
    v1Json(alice, "PATCH /v1/community", "{'messages': 'WITH_STAFF'}");
    String send = "POST /api/v1/statuses?visibility=direct";
    String talk = fields(json(carol, send, "status", "@alice @bob Hi"), "id");
    json(carol, "POST /api/v1/accounts/2/block");
    json(bob, "POST" + SUBSCRIPTION, subscription());

    json(carol, send, "status", "Psst", "in_reply_to_id", talk);

    assertThat(phone.runUntilRung(1).get(0).text("title")).contains("carol");
  }

  @Test
  void aMuteThatKeepsNotificationsKeepsPush() throws Exception {
    json(bob, "POST /api/v1/accounts/1/mute", "notifications", "false");
    json(bob, "POST" + SUBSCRIPTION, subscription());

    String mention = post(alice, "Hi @bob");

    assertThat(phone.runUntilRung(1).get(0).id()).hasToString(mention);
  }

  private String announce(String fields) {
    String request = "author: 'alice' announce: true request_id: '%d' %s";
    return Long.toString(
        cluster
            .parleyClient(1, "Bearer " + alice)
            .call(
                ParleyGrpc.getCreatePostMethod(),
                request.formatted(cluster.store().index(), fields))
            .getIndex());
  }

  @Test
  void announcementsAreListedAndCountAsReadOnlyOnceDismissed() throws Exception {
    String first = announce("text: 'No <school> today'");
    String post = post(alice, "An ordinary post");
    String second = announce("text: 'The details' warning: 'Bad news'");
    json(bob, "POST /api/v1/markers", "home[last_read_id]", post);
    String list = "GET /api/v1/announcements";

    assertThat(json(bob, "POST /api/v1/announcements/%s/dismiss".formatted(second)))
        .hasToString("{}");

    assertThat(fieldsOfEach(json(bob, list), "id", "read"))
        .containsExactly(first + " false", second + " true");
    for (String other : List.of(alice, "")) {
      assertThat(fieldsOfEach(json(other, list), "read")).containsExactly("false", "false");
    }
    assertThat(
            cluster
                .parleyClient(2)
                .call(ParleyGrpc.getListAnnouncementsMethod(), "viewer: 'bob'")
                .getDismissedList())
        .as("for a stranger")
        .isEmpty();
    assertThat(fieldsOfEach(json("", list), "content"))
        .satisfiesExactly(
            text -> assertThat(text).isEqualTo("<p>No &lt;school&gt; today</p>"),
            text ->
                assertThat(text)
                    .contains("Bad news", "/@alice/" + second)
                    .doesNotContain("details"));
    assertThat(as(bob, "GET /api/v1/notifications/" + post).statusCode()).isEqualTo(404);
  }

  @Test
  void anAnnouncementIsListedAsAMention() throws Exception {
    String before = post(newUser("carol"), "Hi @bob");
    String first = announce("text: 'No school today'");
    String like =
        Long.toString(cluster.store().react("carol", LIKE, Long.parseLong(post(bob, "Yay"))));
    String second = announce("text: 'Nor tomorrow, @bob'");
    cluster.store().commit(new Command.Mute("bob", "alice", false));
    String list = "GET /api/v1/notifications";

    assertThat(pages(bob, list + "?limit=1")).containsExactly(second, like, first, before);
    assertThat(ids(bob, list + "?limit=1&min_id=" + before)).containsExactly(first);
    assertThat(fieldsOfEach(json(bob, list + "?types[]=mention"), "type", "status.id"))
        .containsExactly("mention " + second, "mention " + first, "mention " + before);
    assertThat(ids(bob, list + "?exclude_types[]=mention")).containsExactly(like);
    JsonObject grouped = json(bob, "GET /api/v2/notifications?since_id=" + like).getAsJsonObject();
    assertThat(fieldsOfEach(grouped.get("notification_groups"), "type", "status_id"))
        .containsExactly("mention " + second);
    assertThat(fieldsOfEach(grouped.get("statuses"), "id")).containsExactly(second);

    json(bob, "POST /api/v1/markers", "notifications[last_read_id]", before);
    assertThat(fields(json(bob, list + "/unread_count"), "count")).isEqualTo("3");
    json(bob, "POST /api/v1/notifications/clear");
    assertThat(ids(bob, list)).isEmpty();
    assertThat(ids(bob, "GET /api/v1/announcements")).containsExactly(first, second);
  }

  @Test
  void streamsReportNewEditedAndDeletedAnnouncements() throws Exception {
    String older = announce("text: 'Welcome'");
    try (BufferedReader events = listen(bob, "user")) {
      String id = announce("text: 'No shcool'");
      assertThat(fields(JsonParser.parseString(next(events, "announcement")), "id", "content"))
          .isEqualTo(id + " <p>No shcool</p>");
      assertThat(fields(JsonParser.parseString(next(events, "notification")), "type", "status.id"))
          .isEqualTo("mention " + id);

      json(bob, "POST /api/v1/announcements/%s/dismiss".formatted(id));
      json(alice, "PUT /api/v1/statuses/" + id, "status", "No school");
      assertThat(
              fields(JsonParser.parseString(next(events, "announcement")), "id", "content", "read"))
          .isEqualTo(id + " <p>No school</p> false");
      next(events, "status.update");
      String correction = fields(JsonParser.parseString(next(events, "notification")), "id");
      assertThat(ids(bob, "GET /api/v1/notifications?since_id=" + id)).containsExactly(correction);
      assertThat(fields(json(bob, "GET /api/v1/notifications/" + correction), "type", "status.id"))
          .isEqualTo("mention " + id);
      json(bob, "POST /api/v1/announcements/%s/dismiss".formatted(id));
      assertThat(fieldsOfEach(json(bob, "GET /api/v1/announcements"), "read"))
          .containsExactly("false", "true");

      json(alice, "DELETE /api/v1/statuses/" + older);
      assertThat(next(events, "announcement.delete")).isEqualTo(older);
      assertThat(next(events, "delete")).isEqualTo(older);

      cluster.store().commit(new Command.RemoveUser("alice"));
      assertThat(next(events, "announcement.delete")).isEqualTo(id);
    }
  }

  @Test
  void notificationsHaveTheLanguageOfTheAppUntilTheUserChoosesOne() throws Exception {
    String token = cluster.store().signUp("polyglot");
    String bearer = "Bearer " + token;
    http.send(
        "POST" + SUBSCRIPTION,
        form(subscription()),
        "authorization",
        bearer,
        "content-type",
        "application/x-www-form-urlencoded",
        "accept-language",
        "en-XA");
    post(alice, "Hi @polyglot");
    phone.runUntilRung(1);
    http.send(
        "PATCH /v1/users/polyglot/preferences",
        "{\"locale\": \"en\"}",
        "authorization",
        bearer,
        "content-type",
        "application/json");
    post(alice, "Bye @polyglot");

    assertThat(phone.runUntilRung(2))
        .map(ring -> fields(ring.json(), "preferred_locale", "title", "body"))
        .containsExactly(
            "en-XA ⟦alice mentioned you⟧ Hi @polyglot", "en alice mentioned you Bye @polyglot");
  }
}
