package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePushService;
import parley.log.EntryCodec;

/** While some hosts know no messages, edits and push, apps say so, and all else works. */
class OlderHostsTest extends MastodonTest {
  @AutoClose private static final FakePushService SERVICE = FakePushService.inMemory();

  OlderHostsTest() {
    super(older());
  }

  private static FakeCluster older() {
    FakeCluster cluster = SERVICE.cluster();
    cluster.store().setFormat(EntryCodec.TALK_FORMAT - 1);
    return cluster;
  }

  @Test
  void newFeaturesAreRefusedWithTheReason() throws Exception {
    FakePhone phone = SERVICE.phone();
    List<HttpResponse<String>> answers =
        List.of(
            as(bob, "POST /api/v1/statuses", "status", "@alice Hi", "visibility", "direct"),
            as(bob, "PUT /api/v1/statuses/" + post(bob, "Tae"), "status", "Tea"),
            as(
                bob,
                "POST /api/v1/push/subscription",
                "subscription[endpoint]",
                phone.endpoint(),
                "subscription[keys][p256dh]",
                phone.p256dh(),
                "subscription[keys][auth]",
                phone.auth()));
    assertThat(answers)
        .map(MastodonTest::refusal)
        .allMatch(refusal -> refusal.startsWith("422 Not all hosts run this release yet"));
    assertThat(pushKeys()).containsOnly("");
  }

  @Test
  void listsAndStreamsGoOn() throws Exception {
    try (BufferedReader events = listen(alice, "user")) {
      String id = post(bob, "Hi @alice");
      assertThat(fields(JsonParser.parseString(next(events, "notification")), "id")).isEqualTo(id);
      assertThat(ids(alice, "GET /api/v1/notifications")).containsExactly(id);
    }
    for (String list :
        List.of("conversations", "announcements", "lists", "accounts/search?q=class5b")) {
      assertThat(json(alice, "GET /api/v1/" + list)).hasToString("[]");
    }
    assertThat(as(bob, "POST /api/v1/statuses", "status", "@nobody Hi").statusCode())
        .isEqualTo(200);
    for (String one : List.of("statuses/1", "notifications/1")) {
      assertThat(as(alice, "GET /api/v1/" + one).statusCode()).isEqualTo(404);
    }
  }

  @Test
  void aFollowAndAMuteTakeEffectWithoutTheirOptions() throws Exception {
    String follow = "POST /api/v1/accounts/2/follow?reblogs=false";
    assertThat(fields(json(alice, follow), "following", "showing_reblogs")).isEqualTo("true true");
    assertThat(refusal(as(alice, follow))).startsWith("422 Not all hosts");
    String mute = "POST /api/v1/accounts/2/mute?notifications=false";
    assertThat(fields(json(alice, mute), "muting", "muting_notifications")).isEqualTo("true true");
  }

  @Test
  void nothingIsPinned() throws Exception {
    String status = "POST /api/v1/statuses/" + post(alice, "Hi");
    assertThat(refusal(as(alice, status + "/pin"))).startsWith("422 Not all hosts");
    assertThat(fields(json(alice, status + "/unpin"), "pinned")).isEqualTo("false");
    assertThat(ids(bob, "GET /api/v1/accounts/1/statuses?pinned=true")).isEmpty();
  }
}
