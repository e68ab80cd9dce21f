package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;
import static parley.frontend.fake.FakeStore.PASSWORD;
import static parley.frontend.fake.Simulation.runUntil;

import com.google.gson.JsonElement;
import java.io.BufferedReader;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.TestWebSocket;
import parley.frontend.oauth.App;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Standing;

/**
 * Apps describe a community to anybody, and show its users and posts only to those who may read.
 */
class ClosedCommunityTest extends MastodonTest {
  private static final String WAITING =
      "403 An administrator will look at your request. You can read and post after that.";

  @Test
  void aCommunityWithoutSettingsTakesEverybody() throws Exception {
    assertThat(
            fields(
                json("", "GET /api/v1/instance"),
                "title",
                "registrations",
                "approval_required",
                "rules"))
        .isEqualTo("Parley true false []");
    assertThat(
            fields(
                json("", "GET /api/v2/instance"),
                "registrations.enabled",
                "configuration.limited_federation",
                "contact.account"))
        .isEqualTo("true false null");
  }

  @ParameterizedTest
  @CsvSource({"ANYBODY, true, false", "APPROVED, true, true", "INVITED, false, false"})
  void appsLearnWhoJoins(Joiners joiners, boolean takes, boolean approves) throws Exception {
    setCommunity(false, joiners);
    assertThat(fields(json("", "GET /api/v1/instance"), "registrations", "approval_required"))
        .isEqualTo(takes + " " + approves);
    assertThat(
            fields(
                json("", "GET /api/v2/instance"),
                "registrations.enabled",
                "registrations.approval_required"))
        .isEqualTo(takes + " " + approves);
    assertThat(fields(json("", "GET /nodeinfo/2.0"), "openRegistrations")).isEqualTo("" + takes);
  }

  @Test
  void strangersLearnTheRulesButNoNumbersAndNoNames() throws Exception {
    post(bob, "one");
    cluster.store().setStanding("bob", Standing.ADMINISTRATOR);
    setCommunity(true, Joiners.INVITED);
    String[] counted = {"stats.user_count", "stats.status_count", "contact_account.acct"};
    runUntil(
        () -> fields(json(alice, "GET /api/v1/instance"), counted),
        all -> all.matches("2 [1-9]\\d* bob"));
    assertThat(fields(json(alice, "GET /api/v2/instance"), "contact.account.acct"))
        .isEqualTo("bob");

    JsonElement first = json("", "GET /api/v1/instance");
    assertThat(fields(first, counted)).isEqualTo("0 0 null");
    assertThat(fields(first, "title", "description", "email"))
        .isEqualTo("Class <3b> For us &amp; our parents alice@example.org");
    JsonElement second = json("", "GET /api/v2/instance");
    assertThat(fields(second, "title", "description", "contact.email", "contact.account"))
        .isEqualTo("Class <3b> For us & our parents alice@example.org null");
    assertThat(fields(second, "configuration.limited_federation")).isEqualTo("true");
    assertThat(fields(json("", "GET /nodeinfo/2.0"), "usage.users.total", "usage.localPosts"))
        .isEqualTo("0 0");
    assertThat(fields(json("", "GET /api/v1/instance/extended_description"), "content"))
        .isEqualTo("<p>For us &amp; our parents<br /><br />Contact: Alice, alice@example.org</p>");
    JsonElement rules = json("", "GET /api/v1/instance/rules");
    assertThat(fieldsOfEach(rules, "id", "text")).containsExactly("1 Be kind", "3 No insults");
    assertThat(List.of(first, second))
        .allSatisfy(
            instance -> assertThat(instance.getAsJsonObject().get("rules")).isEqualTo(rules));
  }

  @Test
  void aNewCommunityHasNoDescriptionAndNoRequestsToMerge() throws Exception {
    try (FakeCluster fresh = new FakeCluster()) {
      Browser app = fresh.browser(1);
      assertThat(fields(app.get("/api/v1/instance/extended_description"), "content")).isEmpty();
      assertThat(fields(app.get("/api/v1/notifications/requests/merged"), "merged"))
          .isEqualTo("true");
    }
  }

  @Test
  void onlyMembersRead() throws Exception {
    String post = post(bob, "#tea");
    setCommunity(true, Joiners.APPROVED);
    String dora = cluster.store().signUpWaiting("dora");
    String host = "127.0.0.1:" + http.port();
    for (String path :
        List.of(
            "/api/v1/timelines/public",
            "/api/v1/timelines/tag/tea",
            "/api/v1/statuses?id=" + post,
            "/api/v1/statuses/" + post,
            "/api/v1/statuses/%s/context".formatted(post),
            "/api/v1/statuses/%s/source".formatted(post),
            "/api/v1/statuses/%s/favourited_by".formatted(post),
            "/api/v1/accounts/2",
            "/api/v1/accounts/2/statuses",
            "/api/v1/accounts/2/followers",
            "/api/v1/accounts/lookup?acct=bob",
            "/api/v1/accounts/search?q=b",
            "/api/v2/search?q=tea&type=statuses",
            "/api/v2/search?q=tea&type=hashtags",
            "/api/v2/search?resolve=true&q=http://%s/@bob/%s".formatted(host, post),
            "/.well-known/webfinger?resource=acct:bob@" + host)) {
      json(alice, "GET " + path);
      assertThat(refusal(http.get(path)))
          .as(path)
          .isEqualTo("401 Only members can read here: sign in.");
      assertThat(as("bob.x", "GET " + path).statusCode()).as(path).isEqualTo(401);
      assertThat(refusal(as(dora, "GET " + path))).as(path).isEqualTo(WAITING);
    }
    assertThat(refusal(as(dora, "POST /api/v1/statuses", "status", "x"))).isEqualTo(WAITING);
    assertThat(refusal(as(dora, "GET /api/v1/streaming/public"))).isEqualTo(WAITING);
    assertThat(http.get("/api/v1/accounts/2").headers().firstValue("www-authenticate"))
        .contains("Bearer");
  }

  /** Sends the form of the page where users sign in. */
  private HttpResponse<String> signIn(String name, String password) throws Exception {
    String app = App.register("An app", List.of(App.BY_HAND)).app().id();
    String asked = form("client_id", app, "redirect_uri", App.BY_HAND, "response_type", "code");
    return as("", "POST /oauth/authorize?" + asked, "username", name, "password", password);
  }

  @Test
  void theFormNamesTheCommunityAndAnswersTheSameForAllNames() throws Exception {
    cluster.store().createUsers("carol");
    setCommunity(true, Joiners.INVITED);
    cluster.store().setStanding("bob", Standing.SUSPENDED);
    for (String name : List.of("alice", "bob", "carol", "nobody")) {
      HttpResponse<String> page = signIn(name, "a wrong password");
      assertThat(page.statusCode()).isEqualTo(403);
      assertThat(page.body())
          .contains("<title>Sign in to Class &lt;3b&gt;<", ">Wrong name or password.<")
          .doesNotContain("<3b>");
      HttpResponse<String> token =
          as("", "POST /oauth/token", "grant_type", "password", "username", name, "password", "x");
      assertThat(fields(token, "error", "error_description"))
          .isEqualTo("invalid_grant Wrong name or password.");
    }
    assertThat(signIn("alice", PASSWORD).body()).contains("Copy this code");
  }

  @Test
  void aSuspendedUserLearnsWhyAfterTheRightPassword() throws Exception {
    setCommunity(true, Joiners.INVITED);
    cluster.store().commitDeed(new Command.SetStanding("bob", Standing.SUSPENDED), 3);
    assertThat(signIn("bob", PASSWORD).body())
        .contains(
            ">Your account is suspended because of rule 3: “No insults”."
                + " If you have questions: Alice, alice@example.org.<");
    assertThat(as(bob, "GET /api/v1/accounts/verify_credentials").statusCode()).isEqualTo(401);
  }

  @ParameterizedTest
  @ValueSource(strings = {"user", "public", "hashtag?tag=tea"})
  void aStreamEndsWhenItsUserIsSuspended(String stream) throws Exception {
    setCommunity(true, Joiners.INVITED);
    cluster.store().follow("bob", "alice");
    try (BufferedReader events = listen(bob, stream)) {
      cluster.store().setStanding("bob", Standing.SUSPENDED);
      post(alice, "#tea for members");
      assertThat(events.lines()).noneMatch(line -> line.contains("for members"));
    }
  }

  /** Anybody can listen in a name without a password, until the community is closed. */
  @Test
  void aWebSocketOfAStrangerEndsWhenTheCommunityIsClosed() throws Exception {
    cluster.store().createUsers("carol");
    cluster.store().follow("carol", "alice");
    TestWebSocket socket =
        new TestWebSocket(http, "/api/v1/streaming?stream=user&access_token=carol.x");
    socket.send("{\"type\":\"subscribe\",\"stream\":\"public\"}");
    post(alice, "for everybody");
    assertThat(socket.next()).contains("for everybody");
    setCommunity(true, Joiners.INVITED);
    post(alice, "for members");
    runUntil(socket::isInputClosed);
    assertThat(socket.unread()).noneMatch(message -> message.contains("for members"));
  }
}
