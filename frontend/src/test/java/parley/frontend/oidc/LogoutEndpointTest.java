package parley.frontend.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.Browser;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.RecordKind;
import parley.testing.Sampled;

@Tag("exhaustive")
class LogoutEndpointTest extends SignOnFixture {
  private String page;
  private String session;
  private String otherPage;
  private String app;
  private String bob;

  @BeforeEach
  void signInEverywhere() throws Exception {
    start();
    page = join("ann");
    session = provider.lastSession();
    otherPage = signIn("ann");
    app = store.signIn("ann");
    bob = join("bob");
    store.setCommunity(true, CommunitySettings.Joiners.INVITED);
    assertWorking(page, otherPage, app, bob);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Sampled
  void sessionLogoutEndsOnlyThatPageAndChecksTheAccount(boolean hasSubject) throws Exception {
    var watch = client(page).watch("ann", "");
    logOut(2, hasSubject ? Map.of("sid", session, "sub", "ann") : Map.of("sid", session));
    assertThat(works(page)).isFalse();
    Simulation.settle();
    assertThat(watch.hasEnded()).isTrue();
    // The second sign-in has caused the first check.
    assertThat(provider.refreshed()).containsExactly("ann", "ann");
    assertWorking(otherPage, app, bob);
  }

  @Test
  void sessionLogoutOfADisabledPersonEndsTheAppsToo() throws Exception {
    provider.disable("ann");
    logOut(2, Map.of("sid", session));
    Simulation.settle();
    assertWorking(bob);
  }

  @Test
  void logoutWithoutASessionEndsAllTokens() throws Exception {
    logOut(2, Map.of("sub", "ann"));
    assertWorking(bob);
  }

  @Test
  void logoutsDuringACheckDoNotReuseItsRefreshToken() throws Exception {
    var response = delayNextResponse();
    for (int host = 1; host <= 3; host++) {
      logOut(host, Map.of("sid", session, "sub", "ann"));
      Simulation.settle();
    }
    response.complete(null);
    Simulation.settle();
    // The second sign-in has caused the first check.
    assertThat(provider.refreshed()).containsExactly("ann", "ann", "ann");
    assertWorking(otherPage, app, bob);
  }

  @Test
  void replayAtAnyHostEndsNoLaterSignIn() throws Exception {
    String first = provider.logoutToken(Map.of("sub", "ann"));
    String second = provider.logoutToken(Map.of("sub", "ann"));
    // Both wait for their commits, so each has read the record before the other writes it.
    store.holdCommits();
    var responses = List.of(begin(1, first), begin(2, second));
    Simulation.settle();
    store.release();
    assertThat(responses).allMatch(each -> Simulation.finished(each).join().statusCode() == 200);
    Simulation.settle();
    page = signIn("ann");

    long index = store.index();
    for (String replay : List.of(first, second)) {
      assertThat(send(3, replay).statusCode()).isEqualTo(200);
    }
    assertWorking(page, bob);
    assertThat(store.index()).isEqualTo(index);
  }

  @Test
  void everyNewLogoutCountsEvenIfTheProvidersClockRunsBackwards() throws Exception {
    for (int behindS = 1; behindS <= 64; behindS++) {
      app = store.signIn("ann");
      logOut(2, Map.of("sub", "ann", "jti", "same", "iat", store.timeMs() / 1_000 - behindS));
      assertThat(works(app)).isFalse();
    }
  }

  @Test
  void logoutsCountAfterARestoreHasZeroedTheirIds() throws Exception {
    RecordKind kind = RecordKind.SIGN_ON_CHECK;
    ByteString zeros = ByteString.copyFrom(new byte[kind.valueBytesMax()]);
    store.commit(kind.put("ann", 0, zeros, Command.RecordWrite.ANY));
    String token = provider.logoutToken(Map.of("sub", "ann"));

    assertThat(send(2, token).statusCode()).isEqualTo(200);
    Simulation.settle();
    assertWorking(bob);

    page = signIn("ann");
    assertThat(send(3, token).statusCode()).isEqualTo(200);
    assertWorking(page, bob);
  }

  @Test
  void unknownPersonOrSessionChangesNothing() throws Exception {
    long index = store.index();
    logOut(2, Map.of("sub", "nobody"));
    logOut(2, Map.of("sid", "unknown"));
    assertThat(store.index()).isEqualTo(index);
  }

  @Test
  void invalidTokensAreRefused() throws Exception {
    String valid = provider.logoutToken(Map.of("sub", "ann"));
    String nameless = provider.logoutToken(Map.of());
    List<String> tokens =
        Lists.newArrayList(
            "",
            "nonsense",
            nameless,
            valid.substring(0, valid.lastIndexOf('.'))
                + nameless.substring(nameless.lastIndexOf('.')));
    Map.of(
            "iss",
            "https://other.example",
            "aud",
            "other",
            "nonce",
            "n",
            "events",
            Map.of(),
            "exp",
            1_400_000_000)
        .forEach(
            (claim, value) -> tokens.add(provider.logoutToken(Map.of("sub", "ann", claim, value))));
    for (String token : tokens) {
      HttpResponse<String> response = send(2, token);
      assertThat(response.statusCode()).as(token).isEqualTo(400);
      assertThat(Browser.fields(response, "error")).isEqualTo("invalid_request");
    }
    assertWorking(page, otherPage, app, bob);
  }

  @Test
  void logoutIsNotConfirmedWithoutKeysOrACommit() throws Exception {
    String token = provider.logoutToken(Map.of("sub", "ann"));
    provider.setDown(true);
    assertThat(send(3, token).statusCode()).isEqualTo(503);
    store.holdCommits();
    assertThat(send(2, token).statusCode()).isEqualTo(503);
  }

  private void assertWorking(String... tokens) throws Exception {
    for (String token : List.of(page, otherPage, app, bob)) {
      assertThat(works(token)).isEqualTo(List.of(tokens).contains(token));
    }
  }

  private void logOut(int host, Map<String, Object> claims) throws Exception {
    HttpResponse<String> response = send(host, provider.logoutToken(claims));
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    assertThat(response.headers().firstValue("cache-control")).contains("no-store");
  }

  private HttpResponse<String> send(int host, String token) {
    return Simulation.finished(begin(host, token)).join();
  }

  private CompletableFuture<HttpResponse<String>> begin(int host, String token) {
    Browser browser = cluster.browser(host);
    return browser
        .client()
        .sendAsync(
            browser
                .request("/oidc/logout")
                .header("content-type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("logout_token=" + token))
                .build(),
            BodyHandlers.ofString());
  }
}
