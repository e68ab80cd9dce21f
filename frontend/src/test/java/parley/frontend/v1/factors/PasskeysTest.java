package parley.frontend.v1.factors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static parley.proto.v1.ErrorReason.PASSKEY_NEEDS_PASSWORD;
import static parley.proto.v1.ErrorReason.PASSKEY_REFUSED;
import static parley.proto.v1.ErrorReason.SECOND_FACTOR_REQUIRED;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.error.ErrorTexts;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakePasskey;
import parley.frontend.fake.LogLines;
import parley.frontend.fake.ParleyClient;
import parley.frontend.i18n.Language;
import parley.log.Command;
import parley.log.Standing;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SecondFactors;
import parley.testing.Sampled;

/** A passkey signs in once for each challenge, only on the community's page, and at any host. */
@Tag("exhaustive")
class PasskeysTest extends FactorsFixture {
  private final FakePasskey phone = new FakePasskey();

  private ParleyClient alone(ParleyClient at, String response) {
    return signIn(at, "passkey: '%s'".formatted(response));
  }

  private String options() {
    return ann.call(ParleyGrpc.getCreatePasskeyOptionsMethod(), ANN).getJson();
  }

  private static SecondFactors add(ParleyClient as, String user, String response) {
    return as.call(
        ParleyGrpc.getAddPasskeyMethod(),
        "user: '%s' label: 'key' passkey: '%s'".formatted(user, response));
  }

  @Test
  @Sampled
  void bothCeremoniesOutlastTheHostAtWhichTheyBegin() {
    String token = "Bearer " + store.signIn("ann");
    String creation =
        cluster
            .parleyClient(3, token)
            .call(ParleyGrpc.getCreatePasskeyOptionsMethod(), ANN)
            .getJson();
    String request =
        cluster.parleyClient(3).call(ParleyGrpc.getCreatePasskeyChallengeMethod(), "").getJson();
    cluster.stop(3);

    assertThat(add(ann, "ann", phone.create(creation)).getRecoveryCodesList()).hasSize(10);
    SecondFactors.Passkey used = factors(alone(host2, phone.get(request))).getPasskeys(0);

    assertThat(used.hasLastUseTime()).isTrue();
    assertFails(SECOND_FACTOR_REQUIRED, () -> signIn(host2, WITH_PASSWORD));
  }

  @Test
  void responseWorksOnceAndForTenMinutes() {
    phone.addTo(ann, "ann");
    long index = store.index();
    String response = phone.get(host1);
    assertThat(store.index()).as("a challenge writes nothing").isEqualTo(index);
    alone(host1, response);
    assertFails(PASSKEY_REFUSED, () -> alone(host2, response));

    pass(Duration.ofMinutes(1));
    String late = phone.get(host1);
    pass(Duration.ofMinutes(11));
    assertFails(PASSKEY_REFUSED, () -> alone(host2, late));
    alone(host2, phone.get(host1));
  }

  @Test
  void clockThatWasAYearAheadBlocksNothing() {
    phone.addTo(ann, "ann");
    pass(Duration.ofDays(365));
    alone(host1, phone.get(host1));
    pass(Duration.ofDays(-365));
    alone(host1, phone.get(host1));
  }

  @Test
  void otherPagesChallengesAndKeysAreRefused() {
    phone.addTo(ann, "ann");
    for (String origin :
        List.of(
            "https://talk.example.com", "https://a.talk.example.org", "http://talk.example.org")) {
      assertFails(PASSKEY_REFUSED, () -> alone(host1, phone.at(origin).get(host1)));
      assertFails(PASSKEY_REFUSED, () -> new FakePasskey().at(origin).addTo(ann, "ann"));
    }
    phone.at(FakePasskey.ORIGIN);
    String invented = "{'rpId': 'talk.example.org', 'challenge': '%s'}".formatted("A".repeat(75));
    assertFails(PASSKEY_REFUSED, () -> alone(host1, phone.get(invented)));

    FakePasskey other = new FakePasskey();
    other.create(options());
    assertFails(PASSKEY_REFUSED, () -> alone(host1, other.get(host1)));
    assertFails(
        PASSKEY_REFUSED, () -> alone(host1, other.get(host1).replace(other.id(), phone.id())));

    ParleyClient bob = withToken(store.signUp("bob"));
    assertFails(PASSKEY_REFUSED, () -> add(bob, "bob", other.create(options())));
    other.addTo(bob, "bob");
    assertFails(
        PASSKEY_REFUSED,
        () -> signIn(host1, WITH_PASSWORD + "passkey: '%s'".formatted(other.get(host1))));
  }

  @Test
  void malformedResponsesAreRefused() {
    phone.addTo(ann, "ann");
    for (String json :
        List.of(
            "null",
            "{}",
            "{\"response\": {}}",
            "[".repeat(16_000),
            "x".repeat(100_000),
            new FakePasskey().get(host1))) {
      assertFails(PASSKEY_REFUSED, () -> alone(host1, json));
      assertFails(PASSKEY_REFUSED, () -> add(ann, "ann", json));
    }
  }

  @Test
  void keyWithoutUserVerificationNeedsThePasswordEvenIfItsFinderSetsAPin() {
    phone.verifyingUser(false).addTo(ann, "ann");
    assertFails(PASSKEY_NEEDS_PASSWORD, () -> alone(host1, phone.get(host1)));
    assertFails(PASSKEY_NEEDS_PASSWORD, () -> alone(host1, phone.verifyingUser(true).get(host1)));

    String ticket =
        "name: 'ann' ticket: '%s' "
            .formatted(
                assertFails(SECOND_FACTOR_REQUIRED, () -> signIn(host1, WITH_PASSWORD))
                    .getMetadataOrThrow("ticket"));
    String options = host2.call(ParleyGrpc.getCreatePasskeyChallengeMethod(), ticket).getJson();
    assertThat(options).contains(phone.id());
    signIn(host1, ticket + "passkey: '%s'".formatted(phone.verifyingUser(false).get(options)));
  }

  @Test
  void passkeyThatSkipsItsUserVerificationNeedsThePassword() {
    phone.addTo(ann, "ann");
    assertFails(PASSKEY_NEEDS_PASSWORD, () -> alone(host1, phone.verifyingUser(false).get(host1)));
  }

  @Test
  void keyThatDoesNotStoreItsUserSignsInWithTheName() {
    phone.addTo(ann, "ann");
    String response = phone.get(host1).replaceFirst("\"userHandle\":\"[^\"]*", "\"userHandle\":\"");
    assertFails(PASSKEY_REFUSED, () -> alone(host1, response));
    signIn(host1, "name: 'Ann' passkey: '%s'".formatted(response));
  }

  @Test
  void retryAfterAFailoverAddsNothingButEndsOtherSessions() {
    String other = store.signIn("ann");
    String request = ANN + "label: 'key' passkey: '%s' ".formatted(phone.create(options()));
    ann.call(ParleyGrpc.getAddPasskeyMethod(), request);
    assertThat(
            ann.call(ParleyGrpc.getAddPasskeyMethod(), request + "end_other_sessions: true")
                .getPasskeysCount())
        .isEqualTo(1);
    assertFails(ErrorReason.SESSION_ENDED, () -> factors(withToken(other)));
  }

  /** Signs in with a later challenge than the previous call's. */
  private ParleyClient signInAgain(FakePasskey passkey) {
    pass(Duration.ofMinutes(1));
    return alone(host2, passkey.get(host1));
  }

  @Test
  void cloneWithAnOldCounterIsRefusedUntilItIsAddedAgain() {
    phone.countingFrom(10).addTo(ann, "ann");
    String response = phone.get(host1);
    ParleyClient signedIn = alone(host1, response);
    assertThat(assertFails(PASSKEY_REFUSED, () -> alone(host1, response)).getMetadataMap())
        .as("a replay needs no new passkey")
        .doesNotContainKey("cause");

    assertThat(
            assertFails(PASSKEY_REFUSED, () -> signInAgain(phone.countingFrom(11)))
                .getMetadataMap())
        .containsEntry("cause", "counter");
    Throwable refusal = catchThrowable(() -> signInAgain(phone.withoutCounter()));
    assertThat(refusal).hasMessageContaining("remove the passkey, and add it again");
    assertThat(ErrorTexts.explain(refusal, Language.ENGLISH)).contains("add it again");

    signedIn.call(ParleyGrpc.getDeletePasskeyMethod(), ANN + "id: '%s'".formatted(phone.id()));
    phone.addTo(signedIn, "ann");
    assertThat(factors(signInAgain(phone)).getPasskeys(0).hasLastUseTime()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void passkeySignsInAfterItsBackupFlagHasChanged(boolean wasEligible) {
    phone.backupEligible(wasEligible).addTo(ann, "ann");
    for (boolean isEligible : List.of(!wasEligible, wasEligible)) {
      assertThat(factors(signInAgain(phone.backupEligible(isEligible))).getFreshSignIn()).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({"true, true", "false, true", "true, false"})
  void managersOfASyncedPasskeyMayCountDifferently(boolean wasEligible, boolean isEligible) {
    phone.backupEligible(wasEligible).countingFrom(10).addTo(ann, "ann");
    signInAgain(phone.backupEligible(isEligible));
    signInAgain(phone.withoutCounter());
    signInAgain(phone.countingFrom(3));
    pass(Duration.ofMinutes(1));
    String response = phone.countingFrom(1).get(host1);

    assertThat(factors(alone(host1, response)).getFreshSignIn()).isTrue();
    assertFails(PASSKEY_REFUSED, () -> alone(host2, response));
  }

  @Test
  void eachRefusalIsLoggedWithItsCauseAndNoMessageNamesAClass() {
    phone.countingFrom(10).addTo(ann, "ann");
    FakePasskey other = new FakePasskey();
    other.create(options());
    String used = phone.get(host1);
    alone(host1, used);
    pass(Duration.ofMinutes(1));
    String invented = "{'rpId': 'talk.example.org', 'challenge': '%s'}".formatted("A".repeat(75));
    BiConsumer<String, String> isRefused =
        (response, cause) -> {
          try (LogLines log = new LogLines(Passkeys.class)) {
            assertThatThrownBy(() -> alone(host1, response))
                .hasMessageContaining(cause)
                .hasMessageNotContaining("Exception");
            assertThat(log.get())
                .singleElement()
                .asString()
                .contains("was refused", cause)
                .hasLineCount(1);
          }
        };

    isRefused.accept("{", "invalid");
    isRefused.accept("x".repeat(20_000), "the limit is");
    isRefused.accept(used, "already used");
    isRefused.accept(phone.get(invented), "challenge");
    isRefused.accept(other.get(host1), "no account has it");
    isRefused.accept(other.get(host1).replace(other.id(), phone.id()), "signature is wrong");
    isRefused.accept(phone.verifyingUser(false).get(host1), "has not verified");
    isRefused.accept(phone.withoutCounter().get(host1), "counter");
    isRefused.accept(phone.at("https://talk.example.com").get(host1), "another page");
  }

  @Test
  void passkeyIsListedAsDiscoverableOnlyAsItsBrowserReports() {
    new FakePasskey()
        .withProperties(Map.of("rk", true, "authenticatorDisplayName", "Vault"))
        .addTo(ann, "ann");
    phone.withProperties(Map.of("rk", false)).addTo(ann, "ann");
    new FakePasskey().withProperties(Map.of()).addTo(ann, "ann");
    new FakePasskey().addTo(ann, "ann");

    // The report is not signed, and may be wrong. So it refuses no sign-in.
    assertThat(factors(signInAgain(phone)).getPasskeysList())
        .map(key -> key.hasDiscoverable() ? Boolean.toString(key.getDiscoverable()) : "unknown")
        .containsExactly("true", "false", "unknown", "unknown");
  }

  @Test
  void tenPasskeysCanBeNamedAndRemovedAndTheLastOneEndsTheRecoveryCodes() {
    phone.addTo(ann, "ann");
    assertThat(options()).contains(phone.id());
    for (int i = 1; i < 10; i++) {
      assertThat(new FakePasskey().addTo(ann, "ann").getRecoveryCodesList()).isEmpty();
    }
    assertFails(ErrorReason.LIMIT_REACHED, this::options);

    String first = ANN + "id: '%s' ".formatted(phone.id());
    assertThat(
            ann.call(ParleyGrpc.getUpdatePasskeyMethod(), first + "label: 'Old phone'")
                .getPasskeys(0)
                .getLabel())
        .isEqualTo("Old phone");
    assertFails(
        ErrorReason.FIELD_EMPTY,
        () -> ann.call(ParleyGrpc.getUpdatePasskeyMethod(), first + "label: ' \u200b'"));
    List<SecondFactors.Passkey> left =
        ann.call(ParleyGrpc.getDeletePasskeyMethod(), first).getPasskeysList();
    assertFails(PASSKEY_REFUSED, () -> alone(host2, phone.get(host2)));
    assertFails(
        ErrorReason.PASSKEY_NOT_FOUND, () -> ann.call(ParleyGrpc.getDeletePasskeyMethod(), first));

    left.forEach(key ->
        ann.call(ParleyGrpc.getDeletePasskeyMethod(), ANN + "id: '%s'".formatted(key.getId())));
    assertThat(factors(signIn(host2, WITH_PASSWORD)).getRecoveryCodesLeft()).isZero();
  }

  @Test
  void passkeySignsNoSuspendedOrDeletedUserIn() {
    phone.addTo(ann, "ann");
    store.setStanding("ann", Standing.SUSPENDED);
    assertFails(ErrorReason.ACCOUNT_SUSPENDED, () -> alone(host1, phone.get(host1)));
    store.commitDeed(new Command.RemoveUser("ann"), 0);
    assertFails(PASSKEY_REFUSED, () -> alone(host1, phone.get(host1)));
  }

  @ParameterizedTest
  @CsvSource({
    "https://talk.example.org:8443,talk.example.org",
    "http://localhost:8055,localhost",
    "http://talk.example.org,''",
    "https://192.0.2.1,''",
    "https://[2001:db8::1]:8443,''",
    "'',''"
  })
  void passkeysNeedAnHttpsName(String webAddress, String domain) {
    assertThat(FakeCluster.settings("webAddress", webAddress).passkeyDomain()).isEqualTo(domain);
  }
}
