package parley.frontend.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakeProvider;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.frontend.fake.StreamedBody;
import parley.frontend.fake.TestWebSocket;
import parley.log.Command;
import parley.log.Identity;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.records.StoredRefreshToken;
import parley.proto.v1.Invitation;
import parley.proto.v1.ParleyGrpc;
import parley.testing.Sampled;

@Tag("exhaustive")
class LeaverChecksTest extends SignOnFixture {
  @ParameterizedTest
  @CsvSource({"disabled, 1", "disabled, 2", "regrouped, 1", "regrouped, 2"})
  @Sampled
  void leaverLosesApiStreamsAndPushWithinTheInterval(String how, int primary) throws Exception {
    start("oidc.members=groups=staff");
    String page = join("ann", "staff");
    String app = store.signIn("ann");
    String bob = join("bob", "staff");
    long post = client(page).post("ann", "stays", "first").getIndex();
    FakePhone phone = subscribe("ann", app);
    FakePhone bobsPhone = subscribe("bob", bob);
    var watch = client(page).watch("ann", "");
    InputStream pageEvents = events("/v1/users/ann/home/events", page);
    InputStream appEvents = events("/api/v1/streaming/user", app);
    var socket = new TestWebSocket(cluster.browser(2), "/api/v1/streaming?stream=public", app);
    store.createUsers("cy");
    cluster.operator(2).post("cy", "@ann @bob before", "first");
    phone.runUntilRung(1);
    Simulation.advance(Duration.ofSeconds(3));
    if (primary != 1) {
      cluster.stop(1);
      store.changePrimary(primary);
    }
    pass(HOUR);
    assertThat(List.of(watch.hasEnded(), socket.isInputClosed())).containsOnly(false);

    if (how.equals("disabled")) {
      provider.disable("ann");
    } else {
      setGroups("ann", "alumni");
    }
    pass(HOUR);

    assertThat(List.of(works(page), works(app), works(bob))).containsExactly(false, false, true);
    assertThat(List.of(watch.hasEnded(), socket.isInputClosed())).containsOnly(true);
    cluster.operator(2).post("cy", "@ann @bob a secret", "second");
    bobsPhone.runUntilRung(2);
    assertThat(phone.attempts()).hasSize(1);
    assertThat(pageEvents.readAllBytes()).asString().doesNotContain("a secret");
    assertThat(appEvents.readAllBytes()).asString().contains("before").doesNotContain("a secret");
    assertThat(cluster.browser(2).get("/api/v1/statuses/" + post).body()).contains("stays");
    assertThat(problem(primary)).isEmpty();
    setGroups("ann", "staff");
    assertThat(List.of(works(signIn("ann")), works(app))).containsExactly(true, false);
  }

  @Test
  void eachAccountIsCheckedOnceAnHourAtItsOwnMinuteWhoeverIsPrimary() throws Exception {
    start();
    for (String user : List.of("ann", "bob", "cy")) {
      join(user);
    }
    List<List<String>> byMinute = new ArrayList<>();
    for (int minute = 0; minute < 120; minute++) {
      if (minute % 25 == 24) {
        store.changePrimary(2 - minute % 2);
      }
      int before = provider.refreshed().size();
      pass(MINUTE);
      byMinute.add(provider.refreshed().stream().skip(before).toList());
    }
    assertThat(byMinute.subList(0, 60))
        .isEqualTo(byMinute.subList(60, 120))
        .filteredOn(users -> !users.isEmpty())
        .containsExactlyInAnyOrder(List.of("ann"), List.of("bob"), List.of("cy"));
  }

  @Test
  void accountsAreListedOnceAnIntervalAndLaterSignInsAreAdded() throws Exception {
    start();
    pass(MINUTE);
    join("ann");
    int before = store.calls("Users");

    for (int minute = 1; minute < 60; minute++) {
      pass(MINUTE);
    }

    assertThat(provider.refreshed()).containsExactly("ann");
    assertThat(store.calls("Users") - before).as("only for the staff").isEqualTo(59);
  }

  @Test
  void tooManyAccountsTakeTurnsAndTheStatusSaysSo() {
    start();
    long nextPhase = store.timeMs() / MINUTE.toMillis() + 1;
    int inPhase = 0;
    for (int i = 0; i <= 25_000; i++) {
      String user = "user" + i;
      store.commit(
          Command.CreateUser.linked(
              user, Command.Profile.EMPTY, Identity.of(FakeProvider.ISSUER, user)));
      store.signIn(user);
      inPhase += CheckPlan.offset(user, nextPhase, 60) == 0 ? 1 : 0;
    }

    pass(MINUTE);

    assertThat(store.calls("Account")).as("about half").isBetween(inPhase * 2 / 5, inPhase * 3 / 5);
    assertThat(problem(1)).contains("only every 120 minutes", "more than 25000 accounts");
  }

  @Test
  void checksThatWereDueWithoutAPrimaryAreMadeUp() throws Exception {
    start();
    String token = join("ann");
    provider.disable("ann");
    store.dethrone();
    pass(HOUR);
    store.changePrimary(2);
    Simulation.runUntil(() -> !works(token));
  }

  @Test
  void deposedPrimaryUsesNoRefreshToken() throws Exception {
    start();
    join("ann");
    // Host 3 has no frontend, so any refresh would be that of host 1.
    store.beforeNext("Users", store::hold);
    pass(HOUR);
    assertThat(store.waiting()).isPositive();
    store.changePrimary(3);
    store.release();
    Simulation.advance(Duration.ofSeconds(2));
    assertThat(provider.refreshed()).isEmpty();
  }

  @Test
  void checksContinueAfterTheClockIsSetBack() throws Exception {
    start();
    String token = join("ann");
    pass(Duration.ofDays(-1));
    provider.disable("ann");
    pass(HOUR);
    assertThat(works(token)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "down, Connection refused",
    "secret, oidc.client.secret",
    "429, status 429",
    "503, status 503",
    "200, malformed"
  })
  void outageSignsNobodyOutAndIsRetriedAfterAMinute(String fault, String cause) throws Exception {
    start();
    String ann = join("ann");
    String bob = join("bob");
    switch (fault) {
      case "down" -> provider.setDown(true);
      case "secret" -> provider.setSecret("another");
      default ->
          provider.override(
              "token",
              request ->
                  FakeProvider.json(Integer.parseInt(fault), Map.of("error", "invalid_grant")));
    }
    long index = store.index();
    pass(HOUR);
    pass(Duration.ofDays(3));

    assertThat(store.index()).isEqualTo(index);
    assertThat(List.of(works(ann), works(bob))).containsOnly(true);
    assertThat(problem(1))
        .contains("leavers have not been checked at oidc.issuer since 2017-07-14T03:40:00Z")
        .containsOnlyOnce(cause)
        .doesNotContain("bob", FakeProvider.SECRET, "\n");
    assertThat(cluster.browser(1).get("/readyz").statusCode()).isEqualTo(200);

    provider.disable("ann");
    provider.setDown(false);
    provider.setSecret(FakeProvider.SECRET);
    provider.override("token", null);
    pass(MINUTE.plusSeconds(1));
    assertThat(List.of(works(ann), works(bob))).containsExactly(false, true);
    assertThat(problem(1)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "too long", "restored", "other issuer"})
  void withoutAUsableRefreshTokenEachTokenEndsAfter24Hours(String why) throws Exception {
    start();
    provider.setIssuesRefreshTokens(!why.equals("none"));
    if (why.equals("too long")) {
      provider.override(
          "token",
          request -> {
            var response = provider.answer(request);
            response.setBody(response.getBody().replace("refresh-", "x".repeat(20_000)));
            return response;
          });
    }
    String first = join("ann");
    switch (why) {
      case "restored" -> putRecord(ByteString.copyFrom(new byte[50]));
      case "other issuer" ->
          putRecord(
              StoredRefreshToken.newBuilder()
                  .setIssuer("https://old.example")
                  .setToken(provider.newRefreshToken("ann"))
                  .build()
                  .toByteString());
      default -> assertThat(problem(2)).contains("refresh token", "24 hours");
    }
    pass(MINUTE);
    String second = store.signIn("ann");

    pass(Duration.ofHours(24).minusSeconds(61));
    assertThat(works(first)).isTrue();
    pass(Duration.ofSeconds(1));
    assertThat(List.of(works(first), works(second))).containsExactly(false, true);
    pass(MINUTE);
    assertThat(works(second)).isFalse();
    assertThat(provider.refreshed()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"yes, 15", "no, 2"})
  void reusableRefreshTokenIsStoredOnlyOnceAWeek(String rotates, int writes) throws Exception {
    provider.setRotates(rotates.equals("yes"));
    start("oidc.refresh.rotates=" + rotates);
    String token = join("ann");
    long index = store.index();
    for (int day = 0; day < 15; day++) {
      pass(Duration.ofHours(25));
    }
    assertThat(provider.refreshed()).hasSize(15);
    assertThat(store.index() - index).isEqualTo(writes);
    assertThat(works(token)).isTrue();
  }

  @Test
  void rotatedTokenIsKeptIfTheClaimsCannotBeRead() throws Exception {
    start("oidc.members=groups=staff");
    String token = join("ann", "staff");
    provider.setIdTokens(claims -> null);
    provider.override("userinfo", request -> FakeProvider.json(500, Map.of()));
    pass(HOUR);
    assertThat(problem(1)).contains("UserInfo");
    provider.override("userinfo", null);
    pass(MINUTE.plusSeconds(1));
    assertThat(provider.refreshed()).hasSize(2);
    assertThat(works(token)).isTrue();
  }

  @Test
  void rotatedTokenOutlastsALongWaitForItsCommit() throws Exception {
    start();
    String token = join("ann");
    store.holdCommits();
    pass(HOUR);
    Simulation.advance(Duration.ofSeconds(25));
    pass(HOUR);
    store.release();
    pass(Duration.ZERO);
    assertThat(provider.refreshed()).hasSize(2);
    assertThat(works(token)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void lateRefusalDoesNotEndANewerSignIn(boolean isUnlinked) throws Exception {
    start();
    join("ann");
    provider.disable("ann");
    var response = delayNextResponse();
    pass(HOUR);
    setGroups("ann");
    if (isUnlinked) {
      store.commit(
          new Command.SetPassword("ann", "hash", ByteString.EMPTY, Identity.NONE, true, 0));
    }
    String token = isUnlinked ? store.signIn("ann") : signIn("ann");
    response.complete(null);
    pass(Duration.ofDays(2));
    assertThat(works(token)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void passwordLinksEndAndInvitationsStay(boolean hasSignedOut) throws Exception {
    start();
    ParleyClient ann = client(join("ann"));
    ParleyClient operator = cluster.operator(2);
    store.setStanding("ann", Standing.ADMINISTRATOR);
    store.createUsers("bob", "cy");
    ann.call(ParleyGrpc.getAddInvitationsMethod(), "");
    ann.call(ParleyGrpc.getAddInvitationsMethod(), "for_user: 'bob'");
    operator.call(ParleyGrpc.getAddInvitationsMethod(), "for_user: 'ann'");
    operator.call(ParleyGrpc.getAddInvitationsMethod(), "for_user: 'cy'");
    if (hasSignedOut) {
      ann.call(ParleyGrpc.getSignOutMethod(), "name: 'ann'");
    }
    provider.disable("ann");
    pass(HOUR);
    assertThat(linkUsers()).containsExactly("cy", "");

    // A later link is somebody's decision to let her back in.
    operator.call(ParleyGrpc.getAddInvitationsMethod(), "for_user: 'ann'");
    pass(HOUR);
    assertThat(linkUsers()).containsExactly("ann", "cy", "");
  }

  @ParameterizedTest
  @CsvSource({"false, 14", "true, 24"})
  void withoutARefreshTokenPasswordLinksEndWithTheLastSignInOrAfter24Hours(
      boolean hasSignedOut, int hours) throws Exception {
    start();
    provider.setIssuesRefreshTokens(false);
    join("ann");
    pass(HOUR);
    ParleyClient ann = client(signIn("ann"));
    ParleyClient operator = cluster.operator(2);
    store.setStanding("ann", Standing.ADMINISTRATOR);
    store.createUsers("bob", "cy");
    pass(Duration.ofHours(10));
    ann.call(ParleyGrpc.getAddInvitationsMethod(), "");
    ann.call(ParleyGrpc.getAddInvitationsMethod(), "for_user: 'bob' days: 0");
    operator.call(ParleyGrpc.getAddInvitationsMethod(), "for_user: 'ann' days: 0");
    operator.call(ParleyGrpc.getAddInvitationsMethod(), "for_user: 'cy' days: 0");
    if (hasSignedOut) {
      ann.call(ParleyGrpc.getSignOutMethod(), "name: 'ann' everywhere: true");
    }

    pass(Duration.ofHours(hours).minus(MINUTE));
    assertThat(linkUsers()).containsExactly("cy", "ann", "bob", "");
    pass(MINUTE);
    assertThat(linkUsers()).containsExactly("cy", "");
  }

  private Stream<String> linkUsers() {
    return cluster
        .operator(2)
        .call(ParleyGrpc.getListInvitationsMethod(), "")
        .getInvitationsList()
        .stream()
        .map(Invitation::getForUser);
  }

  private void putRecord(ByteString value) {
    store.commit(RecordKind.REFRESH_TOKEN.put("ann", 0, value, Command.RecordWrite.ANY));
  }

  private FakePhone subscribe(String user, String token) {
    FakePhone phone = push.phone();
    client(token).call(ParleyGrpc.getSetPushMethod(), phone.request(user) + " alerts: 'mention'");
    return phone;
  }

  private InputStream events(String path, String token) throws Exception {
    Browser browser = cluster.browser(2);
    var response =
        browser
            .client()
            .send(
                browser.request(path).header("authorization", "Bearer " + token).build(),
                StreamedBody.HANDLER);
    assertThat(response.statusCode()).isEqualTo(200);
    return response.body();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void afterARestoreAnOldScriptTokenWaits24HoursForItsOwner(boolean signsIn) throws Exception {
    start();
    String page = join("ann");
    String script =
        client(page)
            .call(ParleyGrpc.getCreateScriptTokenMethod(), "user: 'ann' label: 'x' access: POST")
            .getToken();
    pass(Duration.ofDays(2));
    ByteString erased = ByteString.copyFrom(new byte[64]);
    store.commit(RecordKind.REFRESH_TOKEN.put("ann", 0, erased, Command.RecordWrite.ANY));
    pass(HOUR);
    assertThat(works(page)).isFalse();
    pass(Duration.ofHours(23));
    assertThat(verifyCredentials(script)).isEqualTo(200);
    if (signsIn) {
      signIn("ann");
    }
    pass(Duration.ofHours(2));
    assertThat(verifyCredentials(script)).isEqualTo(signsIn ? 200 : 401);
  }

  private int verifyCredentials(String token) throws Exception {
    return cluster
        .browser(1)
        .get("/api/v1/accounts/verify_credentials", "authorization", "Bearer " + token)
        .statusCode();
  }
}
