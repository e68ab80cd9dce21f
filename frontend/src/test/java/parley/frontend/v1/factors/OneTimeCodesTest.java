package parley.frontend.v1.factors;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.FakeStore.PASSWORD;
import static parley.proto.v1.ErrorReason.CODE_ALREADY_USED;
import static parley.proto.v1.ErrorReason.FRESH_SIGN_IN_REQUIRED;
import static parley.proto.v1.ErrorReason.SECOND_FACTOR_REQUIRED;
import static parley.proto.v1.ErrorReason.SIGN_IN_EXPIRED;
import static parley.proto.v1.ErrorReason.TOO_MANY_WRONG_CODES;
import static parley.proto.v1.ErrorReason.WRONG_CODE;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import com.google.rpc.ErrorInfo;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.fake.FakeAuthenticator;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.proto.v1.AuthenticatorSecret;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SecondFactors;
import parley.proto.v1.SignInResponse;
import parley.testing.Sampled;

/** One-time codes and recovery codes work once, and guessing them is limited. */
@Tag("exhaustive")
class OneTimeCodesTest extends FactorsFixture {
  private final String tokenFromBefore = store.signIn("ann");
  private final FakeAuthenticator app = FakeAuthenticator.setUp(store, ann, "ann");

  private ParleyClient withCode(ParleyClient at, String code) {
    return signIn(at, WITH_PASSWORD + "code: '%s'".formatted(code));
  }

  /** Lets both hosts judge all codes before any of their commands commits. */
  private List<String> race(List<String> codes) {
    store.holdCommits();
    List<ListenableFuture<SignInResponse>> calls =
        IntStream.range(0, codes.size())
            .mapToObj(i ->
                (i % 2 == 0 ? host1 : host2)
                    .begin(
                        ParleyGrpc.getSignInMethod(),
                        WITH_PASSWORD + "code: '%s'".formatted(codes.get(i))))
            .toList();
    Simulation.runUntil(() -> store.waiting() >= 2);
    store.release();
    return calls.stream().map(FactorsFixture::result).toList();
  }

  @ParameterizedTest
  @CsvSource({"59,287082", "1111111109,081804", "1234567890,005924", "20000000000,353130"})
  void codesAreThoseOfTheRfc(long seconds, String code) {
    assertThat(Totp.code(ByteString.copyFromUtf8("12345678901234567890"), seconds / 30))
        .isEqualTo(code);
  }

  @Test
  @Sampled
  void passwordAloneGivesOnlyATicketThatEndsWithTimeAndWithThePassword() {
    ErrorInfo required = assertFails(SECOND_FACTOR_REQUIRED, () -> signIn(host1, WITH_PASSWORD));
    assertThat(required.getMetadataMap()).containsEntry("methods", "authenticator recovery_code");
    String ticket = "ticket: '%s' ".formatted(required.getMetadataOrThrow("ticket"));
    String asAnn = "name: 'ann' " + ticket;
    store.signUp("bob");

    assertFails(SECOND_FACTOR_REQUIRED, () -> signIn(host2, asAnn));
    assertFails(SIGN_IN_EXPIRED, () -> signIn(host2, "name: 'bob' " + ticket));
    assertFails(SIGN_IN_EXPIRED, () -> signIn(host2, "name: 'ann' ticket: '…'"));
    signIn(host2, asAnn + "code: '%s'".formatted(app.code()));

    pass(Duration.ofMinutes(11));
    assertFails(SIGN_IN_EXPIRED, () -> signIn(host2, asAnn + "code: '%s'".formatted(app.code())));

    String second =
        assertFails(SECOND_FACTOR_REQUIRED, () -> signIn(host1, WITH_PASSWORD))
            .getMetadataOrThrow("ticket");
    store.commit(new Command.SetPassword("ann", "another hash"));
    assertFails(SIGN_IN_EXPIRED, () -> signIn(host2, "name: 'ann' ticket: '%s'".formatted(second)));
  }

  @Test
  void codeWithoutThePasswordIsNeitherAcceptedNorCounted() {
    long index = store.index();
    assertFails(
        ErrorReason.WRONG_NAME_OR_PASSWORD,
        () -> signIn(host1, "name: 'ann' password: 'not hers' code: '%s'".formatted(app.code())));
    assertThat(store.index()).isEqualTo(index);
  }

  @Test
  void codeWorksOnceAndOnlyOneStepOff() {
    assertFails(CODE_ALREADY_USED, () -> withCode(host2, app.code(-1)));
    assertFails(WRONG_CODE, () -> withCode(host2, app.code(2)));
    withCode(host2, app.code(1));
    assertFails(CODE_ALREADY_USED, () -> withCode(host1, app.code(1)));
    assertFails(CODE_ALREADY_USED, () -> withCode(host1, app.code()));

    pass(Duration.ofMinutes(5));
    assertFails(WRONG_CODE, () -> withCode(host2, app.code(-2)));
    withCode(host1, app.code(-1));
  }

  @Test
  void oneCodeAtTwoHostsAtOnceGivesOneToken() {
    assertThat(race(Collections.nCopies(2, app.code())))
        .containsExactlyInAnyOrder("ann", "CODE_ALREADY_USED");
    assertThat(race(Collections.nCopies(2, app.recoveryCodes().get(0))))
        .containsExactlyInAnyOrder("ann", "WRONG_CODE");
  }

  @Test
  void parallelGuessesAtTwoHostsShareOneLimit() {
    assertThat(race(Collections.nCopies(16, app.wrongCode())))
        .containsOnly("WRONG_CODE", "TOO_MANY_WRONG_CODES")
        .filteredOn("WRONG_CODE"::equals)
        .hasSize(5);
  }

  @Test
  void waitDoublesUpToADayAndARecoveryCodeEndsIt() {
    for (int i = 0; i < 4; i++) {
      assertFails(WRONG_CODE, () -> withCode(host1, app.wrongCode()));
    }
    for (int minutes : List.of(1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1_024, 1_440, 1_440)) {
      pass(Duration.ofDays(1).plusSeconds(5));
      assertFails(WRONG_CODE, () -> withCode(host1, app.wrongCode()));
      String seconds =
          assertFails(TOO_MANY_WRONG_CODES, () -> withCode(host2, app.code()))
              .getMetadataOrThrow("seconds");
      assertThat(Integer.parseInt(seconds)).isBetween(60 * minutes - 2, 60 * minutes);
    }
    withCode(host2, app.recoveryCodes().get(0));
    withCode(host1, app.code());
  }

  @Test
  void codesAreReadAsPeopleTypeThem() {
    String arabic =
        app.code()
            .chars()
            .collect(
                StringBuilder::new,
                (text, c) -> text.append((char) (c - '0' + '٠')),
                StringBuilder::append)
            .toString();
    withCode(host1, arabic);
    withCode(host1, " " + app.nextCode().replaceFirst("...", "$0 "));
    withCode(host1, app.recoveryCodes().get(0).toUpperCase(Locale.ROOT).replace("-", ""));
    assertFails(ErrorReason.TOO_MANY_CHARACTERS, () -> withCode(host1, "1".repeat(100_000)));
  }

  @Test
  void eachRecoveryCodeWorksOnceUntilAllAreRenewed() {
    assertThat(app.recoveryCodes()).hasSize(10).doesNotHaveDuplicates();
    withCode(host2, app.recoveryCodes().get(3));
    assertFails(WRONG_CODE, () -> withCode(host1, app.recoveryCodes().get(3)));
    assertThat(factors(ann).getRecoveryCodesLeft()).isEqualTo(9);
    assertThat(factors(ann).getRecoveryCodesList()).isEmpty();

    SecondFactors renewed = ann.call(ParleyGrpc.getRenewRecoveryCodesMethod(), ANN);
    assertFails(WRONG_CODE, () -> withCode(host1, app.recoveryCodes().get(4)));
    withCode(host2, renewed.getRecoveryCodes(9));
  }

  @Test
  void changesNeedARecentSignInWithTheFactor() {
    ParleyClient thief = withToken(tokenFromBefore);
    assertThat(factors(thief).getFreshSignIn()).isFalse();
    assertFails(
        FRESH_SIGN_IN_REQUIRED, () -> thief.call(ParleyGrpc.getDeleteAuthenticatorMethod(), ANN));
    assertFails(
        FRESH_SIGN_IN_REQUIRED, () -> thief.call(ParleyGrpc.getRenewRecoveryCodesMethod(), ANN));
    assertFails(
        ErrorReason.WRONG_USER,
        () -> cluster.operator(1).call(ParleyGrpc.getRenewRecoveryCodesMethod(), ANN));

    pass(Duration.ofMinutes(11));
    assertFails(
        FRESH_SIGN_IN_REQUIRED, () -> ann.call(ParleyGrpc.getDeleteAuthenticatorMethod(), ANN));

    ParleyClient again = withCode(host2, app.code());
    assertThat(again.call(ParleyGrpc.getDeleteAuthenticatorMethod(), ANN).getEnabled()).isFalse();
    assertFails(
        ErrorReason.NO_SECOND_FACTOR,
        () -> again.call(ParleyGrpc.getRenewRecoveryCodesMethod(), ANN));
    signIn(host2, WITH_PASSWORD);
  }

  @Test
  void newSecretNeedsItsCodeAndCanEndOtherSessions() {
    AuthenticatorSecret offer = ann.call(ParleyGrpc.getCreateAuthenticatorSecretMethod(), ANN);
    assertThat(offer.getUri())
        .isEqualTo("otpauth://totp/Parley:ann?secret=%s&issuer=Parley", offer.getSecret());
    FakeAuthenticator other = new FakeAuthenticator(store, offer.getSecret(), List.of());
    String request = ANN + "end_other_sessions: true secret: '%s' code: '%s'";
    assertFails(
        WRONG_CODE,
        () ->
            ann.call(
                ParleyGrpc.getSetAuthenticatorMethod(),
                request.formatted(other.secret(), other.wrongCode())));
    assertFails(
        ErrorReason.INVALID_FIELD,
        () ->
            ann.call(
                ParleyGrpc.getSetAuthenticatorMethod(),
                request.formatted("A".repeat(32), "123456")));

    SecondFactors replaced =
        ann.call(
            ParleyGrpc.getSetAuthenticatorMethod(),
            request.formatted(other.secret(), other.code()));

    assertThat(replaced.getRecoveryCodesList()).isEmpty();
    assertThat(factors(ann).getRecoveryCodesLeft()).isEqualTo(10);
    assertFails(ErrorReason.SESSION_ENDED, () -> factors(withToken(tokenFromBefore)));
    assertFails(WRONG_CODE, () -> withCode(host2, app.code(1)));
    withCode(host2, other.code(1));
  }

  @Test
  void zerosFromABackupAreNoSecret() {
    Command.SetSecondFactors set = (Command.SetSecondFactors) store.command(store.index());
    store.commit(
        new Command.SetSecondFactors(
            "ann",
            set.factors(),
            ByteString.copyFrom(new byte[20]),
            false,
            store.index(),
            set.usage()));
    store.commit(new Command.SetChallengeKey(ByteString.copyFrom(new byte[32]), 0));
    FakeAuthenticator zeros = new FakeAuthenticator(store, "A".repeat(32), List.of());
    String forged =
        new Challenges(ByteString.copyFrom(new byte[32]), store.timeMs())
            .issue("password of ann", PASSWORD);

    assertFails(SIGN_IN_EXPIRED, () -> signIn(host2, "name: 'ann' ticket: '%s'".formatted(forged)));
    assertFails(ErrorReason.AUTHENTICATOR_LOST_IN_RESTORE, () -> withCode(host2, zeros.code()));
    assertThat(factors(withCode(host2, app.recoveryCodes().get(0))).getAuthenticator())
        .isEqualTo(SecondFactors.Authenticator.LOST_IN_RESTORE);
  }

  @Test
  void keyFromAStolenDiskForgesNoTicketWithoutThePassword() {
    ByteString key = Secrets.random(32);
    store.commit(new Command.SetChallengeKey(key, 0));
    String request = "name: 'ann' code: '%s' ticket: '%s'";
    Challenges stolen = new Challenges(key, store.timeMs());
    assertFails(
        SIGN_IN_EXPIRED,
        () ->
            signIn(
                host2, request.formatted(app.code(), stolen.issue("password of ann", "a guess"))));
    signIn(host2, request.formatted(app.code(), stolen.issue("password of ann", PASSWORD)));
  }

  @Test
  void ticketHoldsTheLongestSpellingOfAPassword() {
    cluster
        .operator(1)
        .call(
            ParleyGrpc.getSetPasswordMethod(),
            "name: 'ann' new_password: '%s'".formatted("a".repeat(72)));
    String bold = "name: 'ann' password: '%s'".formatted("𝐚".repeat(72));
    String ticket =
        assertFails(SECOND_FACTOR_REQUIRED, () -> signIn(host1, bold)).getMetadataOrThrow("ticket");
    signIn(host2, "name: 'ann' ticket: '%s' code: '%s'".formatted(ticket, app.code()));
  }

  @Test
  void oldPasswordChangesThePasswordOnlyWithATokenOrACode() {
    String change = "name: 'ann' old_password: '%s' new_password: '%1$s' ".formatted(PASSWORD);
    assertFails(
        SECOND_FACTOR_REQUIRED, () -> host2.call(ParleyGrpc.getSetPasswordMethod(), change));
    ann.call(ParleyGrpc.getSetPasswordMethod(), change);
    host2.call(ParleyGrpc.getSetPasswordMethod(), change + "code: '%s'".formatted(app.code()));
    assertFails(SECOND_FACTOR_REQUIRED, () -> signIn(host2, WITH_PASSWORD));
  }
}
