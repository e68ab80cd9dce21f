package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePushService;
import parley.frontend.fake.Simulation;
import parley.testing.Sampled;

/** Apps choose which notifications come, keep notes, and set defaults for posts. */
@Tag("exhaustive")
class PersonalSettingsTest extends MastodonTest {
  private static final String NOTIFICATIONS = "GET /api/v1/notifications";
  private static final String STATUSES = "POST /api/v1/statuses";
  private static final String FOLLOW = "POST /api/v1/accounts/1/follow";
  private static final String CREDENTIALS = "PATCH /api/v1/accounts/update_credentials";

  @AutoClose private static final FakePushService SERVICE = FakePushService.inMemory();

  private final FakePhone phone = SERVICE.phone();

  PersonalSettingsTest() throws Exception {
    super(SERVICE.cluster());
    json(
        bob,
        "POST /api/v1/push/subscription",
        "subscription[endpoint]",
        phone.endpoint(),
        "subscription[keys][p256dh]",
        phone.p256dh(),
        "subscription[keys][auth]",
        phone.auth(),
        "data[alerts][mention]",
        "1",
        "data[alerts][favourite]",
        "1",
        "data[alerts][status]",
        "1");
  }

  private List<String> pushed() {
    Simulation.advance(Duration.ofSeconds(5));
    return phone.rings().stream().map(ring -> Long.toString(ring.id())).toList();
  }

  private String reply(String token, String post) throws Exception {
    return fields(json(token, STATUSES, "status", "Yes", "in_reply_to_id", post), "id");
  }

  private String message(String text) throws Exception {
    return fields(json(alice, STATUSES, "status", "@bob " + text, "visibility", "direct"), "id");
  }

  private void assertUnread(String... newestFirst) throws Exception {
    assertThat(ids(bob, NOTIFICATIONS)).containsExactly(newestFirst);
    assertThat(fields(json(bob, NOTIFICATIONS + "/unread_count"), "count"))
        .isEqualTo(Integer.toString(newestFirst.length));
  }

  @ParameterizedTest
  @CsvSource({
    "notifications, hide, 1, 1",
    "notifications, warn, 3, 1",
    "notifications, blur, 3, 3",
    "home, hide, 3, 3"
  })
  @Sampled
  void filtersForNotificationsKeepPhonesQuiet(String context, String action, int listed, int pushes)
      throws Exception {
    json(
        bob,
        "POST /api/v2/filters",
        "title",
        "Pets",
        "context[]",
        context,
        "filter_action",
        action,
        "keywords_attributes[0][keyword]",
        "cat");
    post(alice, "A cat, @bob");
    message("A secret cat");
    String dog = post(alice, "A dog, @bob");
    assertThat(pushed()).hasSize(pushes).contains(dog);
    assertThat(ids(bob, NOTIFICATIONS)).hasSize(listed).contains(dog);
  }

  @Test
  void aFilterHidesTheNotificationsOfAPostWhoseCardMatches() throws Exception {
    json(
        bob,
        "POST /api/v2/filters",
        "title",
        "Sport",
        "context[]",
        "notifications",
        "filter_action",
        "hide",
        "keywords_attributes[0][keyword]",
        "football");
    String tea = post(alice, "Tea, @bob?");
    String news = post(alice, "Read this, @bob");
    assertUnread(news, tea);
    assertThat(pushed()).as("a push does not wait for the card").containsExactly(tea, news);

    addCard(news, "Football results");
    Simulation.advance(Duration.ofSeconds(1));

    assertUnread(tea);
  }

  @Test
  void aMutedThreadIsQuietInAllBranchesEvenAcrossADeletedReply() throws Exception {
    String root = post(bob, "Tea?");
    String early = reply(alice, root);
    String gap = reply(bob, root);
    String deep = reply(bob, gap);
    assertThat(fields(json(bob, STATUSES + "/" + early + "/mute"), "muted")).isEqualTo("true");
    json(bob, "DELETE /api/v1/statuses/" + gap);
    String late = reply(alice, deep);
    json(alice, STATUSES + "/" + root + "/favourite");
    String other = post(alice, "Coffee, @bob?");

    assertUnread(other, early);
    assertThat(pushed()).containsExactly(early, other);
    assertThat(fieldsOfEach(json(bob, "GET /api/v1/timelines/public"), "muted"))
        .containsExactly("false", "true", "true", "true", "true");
    assertThat(fieldsOfEach(json(alice, "GET /api/v1/timelines/public"), "muted"))
        .containsOnly("false");

    assertThat(fields(json(bob, STATUSES + "/" + late + "/unmute"), "muted")).isEqualTo("false");
    String again = reply(alice, root);
    assertThat(pushed()).containsExactly(early, other, again);
  }

  @Test
  void aMutedConversationIsQuiet() throws Exception {
    String first = message("One");
    assertThat(pushed()).containsExactly(first);
    try (BufferedReader events = listen(bob, "user/notification")) {
      assertThat(fields(json(bob, STATUSES + "/" + first + "/mute"), "muted")).isEqualTo("true");
      message("Two");
      String mention = post(alice, "Hi @bob");
      assertThat(fields(JsonParser.parseString(next(events, "notification")), "id"))
          .isEqualTo(mention);
      assertThat(pushed()).containsExactly(first, mention);
      assertUnread(mention);
    }
  }

  @Test
  void eachNewPostOfAPersonIsListedStreamedAndPushedOnce() throws Exception {
    json(bob, FOLLOW);
    post(alice, "Before");
    try (BufferedReader events = listen(bob, "user/notification")) {
      assertThat(fields(json(bob, FOLLOW, "notify", "true"), "notifying")).isEqualTo("true");
      assertThat(fields(json(bob, FOLLOW), "notifying")).isEqualTo("true");
      assertThat(pushed()).isEmpty();
      String post = post(alice, "After");
      assertThat(fields(JsonParser.parseString(next(events, "notification")), "type", "status.id"))
          .isEqualTo("status " + post);
      assertThat(pushed()).containsExactly(post);
      assertThat(phone.rings().get(0).text("notification_type")).isEqualTo("status");

      reply(alice, post(newUser("carol"), "Hello"));
      String continued = reply(alice, post);
      String mention = post(alice, "Hi @bob");
      assertUnread(mention, continued, post);
      assertThat(fieldsOfEach(json(bob, NOTIFICATIONS), "type"))
          .containsExactly("mention", "status", "status");
      assertThat(pages(bob, NOTIFICATIONS + "?limit=1")).containsExactly(mention, continued, post);
      assertThat(ids(bob, NOTIFICATIONS + "?limit=1&min_id=1")).containsExactly(post);
      assertThat(pushed()).containsExactlyInAnyOrder(mention, continued, post);
    }
  }

  @Test
  void aPostAlertEndsWithItsFollowOrOnRequest() throws Exception {
    json(bob, FOLLOW, "notify", "true");
    json(alice, "POST /api/v1/accounts/2/remove_from_followers");
    assertThat(fields(json(bob, FOLLOW), "notifying")).isEqualTo("false");
    post(alice, "Unnoticed");
    assertUnread();
    json(bob, FOLLOW, "notify", "true");
    assertUnread(post(alice, "Noticed"));
    assertThat(fields(json(bob, FOLLOW, "notify", "false"), "following", "notifying"))
        .isEqualTo("true false");
    assertUnread();
  }

  @Test
  void onlyItsWriterReadsANote() throws Exception {
    String both = "GET /api/v1/accounts/relationships?id=1&id=2";
    assertThat(fields(json(bob, "POST /api/v1/accounts/1/note", "comment", "Likes tea"), "note"))
        .isEqualTo("Likes tea");
    assertThat(fieldsOfEach(json(bob, both), "note")).containsExactly("Likes tea", "");
    assertThat(fieldsOfEach(json(alice, both), "note")).containsExactly("", "");
    json(bob, "POST /api/v1/accounts/1/note");
    assertThat(fieldsOfEach(json(bob, both), "note")).containsExactly("", "");
  }

  @Test
  void defaultsApplyWhereAPostNamesNothing() throws Exception {
    post(bob, "Fills the cache");
    json(bob, CREDENTIALS, "source[privacy]", "unlisted");
    assertThat(
            fields(
                json(bob, CREDENTIALS, "source[language]", "de"),
                "source.privacy",
                "source.language"))
        .isEqualTo("unlisted de");
    assertThat(
            fields(
                json(bob, "GET /api/v1/preferences"),
                "posting:default:visibility",
                "posting:default:language"))
        .isEqualTo("unlisted de");
    assertThat(fields(json(bob, STATUSES, "status", "Hallo"), "visibility", "language"))
        .isEqualTo("unlisted de");
    assertThat(
            fields(
                json(bob, STATUSES, "status", "Salut", "visibility", "public", "language", "fr"),
                "visibility",
                "language"))
        .isEqualTo("public fr");
  }
}
