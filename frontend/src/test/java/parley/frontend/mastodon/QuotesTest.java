package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;
import static parley.frontend.fake.Simulation.advance;
import static parley.frontend.fake.Simulation.runUntil;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePushService;
import parley.frontend.fake.FakeStore;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.Standing;
import parley.proto.v1.ParleyGrpc;

/** Bob quotes a post of Alice's, and Carol reads along. */
class QuotesTest extends MastodonTest {
  private static final String CREATE = "POST /api/v1/statuses";
  private static final String STATUS = " /api/v1/statuses/";
  private static final String QUOTED = "quoted_status_id";

  @AutoClose private static final FakePushService SERVICE = FakePushService.inMemory();

  private final FakeStore store = cluster.store();
  private final String carol = newUser("carol");
  private String original;

  QuotesTest() {
    super(SERVICE.cluster());
  }

  @BeforeEach
  void postOriginal() throws Exception {
    original = post(alice, "Tea is best");
  }

  private String quote(String token, String text, String quoted) throws Exception {
    return fields(json(token, CREATE, "status", text, QUOTED, quoted), "id");
  }

  private String seenBy(String token, String id, String... paths) throws Exception {
    return fields(json(token, "GET" + STATUS + id), paths);
  }

  private List<String> notifications(String token, String query) throws Exception {
    return fieldsOfEach(json(token, "GET /api/v1/notifications" + query), "type", "status.id");
  }

  private String revoke(String id) {
    return "POST" + STATUS + original + "/quotes/" + id + "/revoke";
  }

  private void assertQuotes(String token, String... ids) throws Exception {
    assertThat(ids(token, "GET" + STATUS + original + "/quotes")).containsExactly(ids);
    assertThat(seenBy(token, original, "quotes_count")).isEqualTo("" + ids.length);
    assertThat(fieldsOfEach(json(token, "GET /api/v1/timelines/public"), "id", "quotes_count"))
        .contains(original + " " + ids.length);
  }

  @Test
  void aQuoteShowsThePostAsItIsNowAndGivesOlderAppsALink() throws Exception {
    JsonElement created = json(bob, CREATE, "status", "No", QUOTED, original);
    String id = fields(created, "id");
    assertThat(fields(created, "quote.state", "quote.quoted_status.text", "text"))
        .isEqualTo("accepted Tea is best No");
    assertThat(fields(created, "content"))
        .matches(
            "<p class=\"quote-inline\">RE: <a href=\"[^\"]*/@alice/" + original + "\".*<p>No</p>");

    json(alice, "PUT" + STATUS + original, "status", "Tea is good");
    json(bob, "PUT" + STATUS + id, "status", "Yes");
    store.commit(new Command.SetLocked("alice", true));
    store.setStanding("alice", Standing.SUSPENDED);
    JsonElement newest = json(carol, "GET /api/v1/timelines/public").getAsJsonArray().get(0);
    assertThat(
            fields(newest, "text", "quote.quoted_status.text", "quote.quoted_status.account.acct"))
        .isEqualTo("Yes Tea is good alice");
    assertQuotes(carol, id);
  }

  @Test
  void aHiddenPostLooksLikeADeletedOne() throws Exception {
    String id = quote(bob, "No", original);
    store.commit(new Command.Block("alice", "carol", false));
    JsonElement blocked = json(carol, "GET" + STATUS + id);
    assertThat(seenBy(bob, id, "quote.state")).isEqualTo("accepted");

    json(alice, "DELETE" + STATUS + original);

    assertThat(json(carol, "GET" + STATUS + id)).isEqualTo(blocked);
    assertThat(fields(blocked, "quote.state")).isEqualTo("deleted");
    assertThat(blocked.toString()).doesNotContain("alice", "Tea");
  }

  @Test
  void mutesAndFiltersMarkTheQuotedPost() throws Exception {
    String id = quote(bob, "No", original);
    store.commit(new Command.Mute("carol", "alice", false));
    json(carol, "POST /api/v1/filters", "phrase", "tea", "context[]", "home");

    assertThat(seenBy(carol, id, "quote.state", "filtered")).isEqualTo("muted_account []");
    assertThat(seenBy(carol, id, "quote.quoted_status.filtered")).contains("tea");
  }

  @Test
  void aQuotedQuoteIsShallowAndABoostStandsForItsPost() throws Exception {
    String boost = fields(json(carol, "POST" + STATUS + original + "/reblog"), "id");
    String outer = quote(carol, "", quote(bob, "No", boost));

    assertThat(seenBy(alice, outer, "quote.quoted_status.quote"))
        .isEqualTo("{\"state\":\"accepted\",\"quoted_status_id\":\"%s\"}".formatted(original));
  }

  @Test
  void onlyPostsThatAllMembersReadCanBeQuoted() throws Exception {
    store.createGroup("class5b", "alice", "bob");
    store.follow("bob", "alice");
    store.commit(new Command.SetLocked("alice", true));
    List<String> limited = new ArrayList<>(List.of(post(alice, "@class5b Psst")));
    for (String visibility : List.of("private", "direct")) {
      limited.add(
          fields(json(alice, CREATE, "status", "@bob Psst", "visibility", visibility), "id"));
    }
    for (String id : limited) {
      assertThat(seenBy(bob, id, "quote_approval.current_user")).isEqualTo("denied");
      for (String text : List.of("Look", "@class5b Look")) {
        assertThat(refusal(as(bob, CREATE, "status", text, QUOTED, id)))
            .startsWith("422 Post " + id + " can't be quoted");
      }
    }
    assertThat(seenBy(bob, original, "quote_approval.current_user")).isEqualTo("automatic");
    assertThat(
            refusal(
                as(bob, CREATE, "status", "@carol Hi", "visibility", "direct", QUOTED, original)))
        .startsWith("422 A direct message can't quote");
    store.commit(new Command.Block("alice", "bob", false));
    assertThat(as(bob, CREATE, "status", "Look", QUOTED, original).statusCode()).isEqualTo(422);
    assertThat(store.posts("bob")).isEmpty();
  }

  @Test
  void theAuthorIsNotifiedOnceAndCanRevoke() throws Exception {
    String id = quote(bob, "Not so", original);
    String own = quote(alice, "Indeed", original);
    json(bob, "PUT" + STATUS + id, "status", "No");
    assertThat(notifications(alice, "")).containsExactly("quote " + id);
    assertThat(notifications(alice, "?types[]=mention")).isEmpty();
    assertThat(as(carol, revoke(id)).statusCode()).isEqualTo(404);
    String editedAt = seenBy(carol, id, "edited_at");
    store.setStanding("bob", Standing.SUSPENDED);

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(fields(json(alice, revoke(id)), "quote.state", "content", "edited_at"))
          .isEqualTo("revoked <p>No</p> " + editedAt);
    }

    store.setStanding("bob", Standing.MEMBER);
    json(store.signIn("bob"), "PUT" + STATUS + id, "status", "Again", QUOTED, original);
    assertThat(seenBy(carol, id, "text", "quote.state")).isEqualTo("Again revoked");
    assertThat(notifications(alice, "")).isEmpty();
    assertQuotes(carol, own);
  }

  @Test
  void aQuoteWithAMentionReachesOlderApps() throws Exception {
    String id = quote(bob, "No, @alice", original);

    assertThat(notifications(alice, "")).containsExactly("mention " + id);
    assertThat(notifications(alice, "?types[]=mention")).containsExactly("mention " + id);
  }

  @Test
  void aQuoteCountsOnlyIfTheAuthorMayReadIt() throws Exception {
    store.createGroup("choir", "bob", "carol");
    GroupRef class5b = store.createGroup("class5b", "bob", "alice");
    String withoutHer = quote(bob, "@choir Look", original);
    String withHer = quote(bob, "@" + class5b.name() + " Look", original);
    String open = quote(carol, "Look", original);
    json(carol, "DELETE" + STATUS + quote(carol, "Oops", original));

    assertThat(notifications(alice, "")).containsExactly("quote " + open, "quote " + withHer);
    assertQuotes(alice, open, withHer);
    assertQuotes(bob, open, withHer);
    assertQuotes(carol, open);
    assertThat(as(alice, revoke(withoutHer)).statusCode()).isEqualTo(404);

    json(alice, revoke(withHer));
    store.commit(new Command.Block("alice", "carol", false));
    assertThat(notifications(alice, "")).isEmpty();
    assertQuotes(bob);
  }

  @Test
  void manyQuotesAreCountedAndPaged() throws Exception {
    List<String> newestFirst = new ArrayList<>();
    for (int i = 0; i < 45; i++) {
      newestFirst.add(0, quote(bob, "No", original));
    }
    json(bob, "DELETE" + STATUS + newestFirst.remove(44));
    json(alice, revoke(newestFirst.remove(3)));

    assertThat(pages(carol, "GET" + STATUS + original + "/quotes?limit=7")).isEqualTo(newestFirst);
    assertThat(seenBy(carol, original, "quotes_count")).isEqualTo("43");
  }

  @Test
  void eachStreamGetsItsOwnViewAndTheRevocation() throws Exception {
    store.follow("carol", "bob");
    String dora = newUser("dora");
    store.follow("dora", "bob");
    store.commit(new Command.Block("alice", "dora", false));
    try (BufferedReader carols = listen(carol, "user");
        BufferedReader doras = listen(dora, "user")) {
      String id = quote(bob, "", original);
      assertThat(fields(JsonParser.parseString(next(carols, "update")), "quote.quoted_status.text"))
          .isEqualTo("Tea is best");
      assertThat(next(doras, "update")).contains("\"deleted\"").doesNotContain("alice", "Tea");

      json(alice, revoke(id));
      assertThat(fields(JsonParser.parseString(next(carols, "status.update")), "quote.state"))
          .isEqualTo("revoked");
    }
  }

  @Test
  void aPhoneRingsForAQuote() throws Exception {
    FakePhone phone = SERVICE.phone();
    json(
        alice,
        "POST /api/v1/push/subscription",
        "subscription[endpoint]",
        phone.endpoint(),
        "subscription[keys][p256dh]",
        phone.p256dh(),
        "subscription[keys][auth]",
        phone.auth(),
        "data[alerts][quote]",
        "1");
    quote(bob, "No", original);

    runUntil(() -> !phone.rings().isEmpty());
    assertThat(phone.rings().get(0).text("notification_type")).isEqualTo("quote");
    assertThat(phone.rings().get(0).text("title")).isEqualTo("bob quoted your post");
  }

  @Test
  void aScheduledQuoteIsPublishedOnlyIfItsPostRemains() throws Exception {
    Instant noon = Instant.parse("2027-01-16T12:00:00Z");
    String doomed = post(alice, "Coffee");
    for (String id : List.of(original, doomed)) {
      JsonElement scheduled =
          json(bob, CREATE, "status", "No", QUOTED, id, "scheduled_at", "" + noon);
      assertThat(fields(scheduled, "params." + QUOTED)).isEqualTo(id);
    }
    json(alice, "DELETE" + STATUS + doomed);
    store.setTime(noon.toEpochMilli());
    advance(Duration.ofSeconds(5));

    assertThat(store.posts("bob")).hasSize(1);
    assertThat(fieldsOfEach(json(alice, "GET /api/v1/notifications"), "type"))
        .containsExactly("quote");
  }

  @Test
  void aScheduledQuoteNeedsNoText() throws Exception {
    String noon = "2027-01-16T12:00:00Z";
    String id =
        fields(json(bob, CREATE, "status", "No", QUOTED, original, "scheduled_at", noon), "id");
    String edit =
        "user: 'bob' id: %s publish_time { seconds: %d }"
            .formatted(id, Instant.parse(noon).getEpochSecond());

    cluster.parleyClient(1, "Bearer " + bob).call(ParleyGrpc.getEditScheduledPostMethod(), edit);

    assertThat(fieldsOfEach(json(bob, "GET /api/v1/scheduled_statuses"), "params.text"))
        .containsExactly("");
  }

  @Test
  void theLinkWithoutAnAuthorResolves() throws Exception {
    String address = seenBy(bob, original, "url").replace("/@alice/", "/posts/");
    JsonElement found = json(bob, "GET /api/v2/search?resolve=true&" + form("q", address));

    assertThat(fieldsOfEach(found.getAsJsonObject().get("statuses"), "id"))
        .containsExactly(original);
  }
}
