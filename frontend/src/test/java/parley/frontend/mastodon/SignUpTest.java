package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;
import static parley.frontend.fake.FakeStore.PASSWORD;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.oauth.App;
import parley.log.CommunitySettings.Joiners;
import parley.log.Standing;
import parley.proto.v1.ParleyGrpc;

/** People sign up in apps: at once, by a link, or after an administrator has approved them. */
class SignUpTest extends MastodonTest {
  private static final String SELF = "GET /api/v1/accounts/verify_credentials";

  /** The app's own token. */
  private String app;

  @BeforeEach
  void registerApp() throws Exception {
    JsonElement client =
        json("", "POST /api/v1/apps", "client_name", "An app", "redirect_uris", App.BY_HAND);
    String secret =
        form(
            "client_id",
            fields(client, "client_id"),
            "client_secret",
            fields(client, "client_secret"));
    app =
        fields(
            json("", "POST /oauth/token?" + secret, "grant_type", "client_credentials"),
            "access_token");
  }

  /**
   * Sends Dora's form. The given fields replace hers, because the first value of a field counts.
   */
  private HttpResponse<String> signUp(String token, String... fields) throws Exception {
    return as(
        token,
        "POST /api/v1/accounts?" + form(fields),
        "username",
        "dora",
        "password",
        PASSWORD,
        "email",
        "dora@example.org",
        "agreement",
        "true",
        "locale",
        "en");
  }

  private static String token(HttpResponse<String> answer) {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return fields(answer, "access_token");
  }

  private String link(String request) {
    return cluster.operator(1).call(ParleyGrpc.getAddInvitationsMethod(), request).getCodes(0);
  }

  private HttpResponse<String> check(String code) throws Exception {
    return http.get("/invite/" + code, "accept", "application/json");
  }

  @Test
  void anybodyJoinsAnOpenCommunity() throws Exception {
    HttpResponse<String> answer = signUp(app, "reason", "I like tea");
    String dora = token(answer);
    assertThat(fields(answer, "scope").split(" ")).containsOnly("read", "write", "follow", "push");
    assertThat(fields(json(dora, SELF), "acct", "source.note")).isEqualTo("dora ");
    assertThat(fields(json(dora, "GET /api/v1/apps/verify_credentials"), "name"))
        .isEqualTo("An app");
    post(dora, "Hello");
  }

  @Test
  void onlyAnAppsOwnTokenSignsPeopleUp() throws Exception {
    for (String other : List.of("", "x", alice)) {
      assertThat(refusal(signUp(other))).startsWith("401 ").contains("client_credentials");
    }
    assertThat(as("", "GET /api/v1/accounts/lookup?acct=dora").statusCode()).isEqualTo(404);
  }

  @Test
  void eachErrorStandsAtItsField() throws Exception {
    assertDetail("username", "Alice", "ERR_TAKEN", "is already taken");
    assertDetail("username", "Dora K", "ERR_INVALID", "can't contain spaces");
    assertDetail("username", "", "ERR_BLANK", "is empty");
    assertDetail("password", "", "ERR_BLANK", "Choose a password");
    assertDetail("password", "short", "ERR_TOO_SHORT", "at least 8 characters");
    assertDetail("reason", "x".repeat(1_001), "ERR_TOO_LONG", "the limit is 1000");
    assertDetail("agreement", "false", "ERR_ACCEPTED", "Agree to the rules");
    assertThat(as("", "GET /api/v1/accounts/lookup?acct=dora").statusCode()).isEqualTo(404);
  }

  private void assertDetail(String field, String value, String kind, String words)
      throws Exception {
    HttpResponse<String> answer = signUp(app, field, value);
    assertThat(refusal(answer)).startsWith("422 ").contains(words);
    JsonObject details =
        JsonParser.parseString(answer.body()).getAsJsonObject().getAsJsonObject("details");
    assertThat(details.keySet()).containsExactly(field);
    assertThat(fieldsOfEach(details.get(field), "error", "description"))
        .containsExactly(kind + " " + fields(answer, "error"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theSameTokenWorksAfterTheApproval(boolean isClosed) throws Exception {
    cluster.store().setTime(1_000);
    cluster.store().setStanding("alice", Standing.ADMINISTRATOR);
    setCommunity(isClosed, Joiners.APPROVED);
    String dora = token(signUp(app, "reason", "I am new in 3b"));
    for (String what : List.of(SELF, "POST /api/v1/statuses?status=x")) {
      assertThat(refusal(as(dora, what)))
          .isEqualTo(
              "403 An administrator will look at your request. You can read and post after that.");
    }
    assertThat(
            fieldsOfEach(
                json(alice, "GET /api/v1/notifications"), "type", "account.acct", "account.note"))
        .containsExactly("admin.sign_up dora <p>I am new in 3b</p>");
    assertThat(ids(bob, "GET /api/v1/notifications")).isEmpty();
    assertThat(as(bob, "GET /api/v1/accounts/lookup?acct=dora").statusCode()).isEqualTo(404);

    cluster.store().setStanding("dora", Standing.MEMBER);
    assertThat(fields(json(dora, SELF), "acct")).isEqualTo("dora");
    for (String reader : List.of(alice, bob, dora)) {
      assertThat(as(reader, "GET /api/v1/accounts/lookup?acct=dora").body())
          .contains("dora")
          .doesNotContain("3b");
    }
    post(dora, "Hello");
  }

  @Test
  void aLinkLetsOnePersonIn() throws Exception {
    setCommunity(true, Joiners.INVITED);
    String post = post(bob, "for members");
    String code = link("");
    assertThat(fields(check(code), "invite_code")).isEqualTo(code);
    String dora = token(signUp(app, "invite_code", code));
    assertThat(ids(dora, "GET /api/v1/timelines/public")).containsExactly(post);

    for (String ended : List.of(code, "0".repeat(32))) {
      assertThat(refusal(check(ended)))
          .isEqualTo("401 This link no longer works. Ask the person who sent it for a new one.");
    }
    assertThat(refusal(signUp(app, "username", "emil", "invite_code", code)))
        .startsWith("403 This link no longer works.");
  }

  @Test
  void aLinkWorksAsMailProgramsAndQrCodesPassItOn() throws Exception {
    setCommunity(true, Joiners.INVITED);
    String code = link("");
    String path = "/invite/" + code;
    for (String altered :
        List.of(
            path + ".",
            path + ")",
            path + "/",
            path + "/).",
            path + "%20",
            path + "%E3%80%82",
            path + "&utm_source=" + "x".repeat(300),
            path.toUpperCase(Locale.ROOT))) {
      assertThat(fields(http.get(altered, "accept", "application/json"), "invite_code"))
          .as(altered)
          .isEqualTo(code);
      assertThat(http.get(altered).statusCode()).as(altered).isEqualTo(200);
    }
    assertThat(refusal(check(code.substring(1)))).startsWith("401 This link isn't valid.");
    token(signUp(app, "invite_code", code.toUpperCase(Locale.ROOT) + "."));
  }

  @Test
  void nobodyWithoutALinkLearnsWhichNamesAreTaken() throws Exception {
    setCommunity(true, Joiners.INVITED);
    HttpResponse<String> free = signUp(app);
    assertThat(refusal(free)).startsWith("403 ");
    assertThat(signUp(app, "username", "alice").body()).isEqualTo(free.body());
  }

  @Test
  void browsersGetThePageOfALink() throws Exception {
    String code = link("for_user: 'bob'");
    assertThat(refusal(check(code)))
        .isEqualTo("404 This link sets a new password. Open it in a browser.");
    for (String accepted : List.of("text/html,application/json;q=0.9", "*/*")) {
      assertThat(http.get("/invite/" + code, "accept", accepted).body()).contains("<html");
    }
  }
}
