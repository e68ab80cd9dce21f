package parley.client.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static parley.client.cli.CommandRun.soon;

import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.client.TestCluster;
import parley.client.v1.ParleyClient;
import parley.frontend.fake.FakeAuthenticator;
import parley.proto.v1.ParleyGrpc;

/** Alice has turned on an authenticator app at her laptop, and is signed in there. */
class SecondFactorCommandTest extends ClusterCommandTest {
  private static final String PASSWORD = "correct horse\n";
  private static final String NEW_PASSWORD = "another horse\n";

  private FakeAuthenticator app;

  /** The code depends on the secret that the command prints, so the input comes later. */
  @BeforeEach
  void turnOnAuthenticator() throws IOException {
    pipe(PASSWORD, "account alice");
    InputStream before = System.in;
    try (PipedOutputStream input = new PipedOutputStream()) {
      System.setIn(new PipedInputStream(input));
      CommandRun run = start("account alice --authenticator=on");
      soon().until(() -> run.out().contains("URI: otpauth://totp/"));
      String secret = run.lines().get(1).replace("secret: ", "");
      input.write(
          (new FakeAuthenticator(store, secret, List.of()).code(-1) + "\n").getBytes(UTF_8));
      assertThat(run.exitCode()).as(run.err()).isZero();
      app = new FakeAuthenticator(store, secret, recoveryCodes(run));
    } finally {
      System.setIn(before);
    }
  }

  private static List<String> recoveryCodes(CommandRun run) {
    List<String> codes = run.lines().stream().filter(line -> line.startsWith("  ")).toList();
    assertThat(codes).as(run.err()).hasSize(10);
    return codes;
  }

  private String recoveryCode(int number) {
    return app.recoveryCodes().get(number) + "\n";
  }

  @Test
  void signInNeedsACodeAndEachWorksOnce() {
    sitAt("desk");
    pipe(PASSWORD, "account alice").assertSays(1, "One-time code or recovery code of alice");
    pipe(PASSWORD + "\n", "account alice").assertSays(1, "no code was entered");
    pipe(PASSWORD + app.wrongCode(), "account alice").assertSays(1, "wrong code");
    pipe("wrong horse\n" + app.code(), "account alice").assertSays(1, "wrong password for alice");
    assertThat(pipe(PASSWORD + app.code(), "account alice").out())
        .isEqualTo("signed in as alice\n");
    lines("post alice mine");

    sitAt("attic");
    pipe(PASSWORD + app.code(), "account alice").assertSays(1, "already used");
    assertThat(pipe(PASSWORD + recoveryCode(0), "account alice").exitCode()).isZero();
    assertThat(lines("account alice --second-factors"))
        .containsExactly("authenticator app: on", "recovery codes left: 9");
  }

  @Test
  void aCodeIsSentOnceEvenIfItsAnswerIsLost() throws Exception {
    frontend.loseAnswers(ParleyGrpc.getSignInMethod(), 1);
    try (ParleyClient client = ParleyClient.connect(frontend.address().toString())) {
      assertThat(client.accounts().signIn("alice", PASSWORD.strip(), "desk", app.code()))
          .failsWithin(Duration.ofMinutes(1))
          .withThrowableThat()
          .withMessageContaining("may have had an effect");
    }
  }

  @Test
  void tooManyWrongCodesFailAtOnceAndRecoveryCodesStillWork() {
    sitAt("desk");
    for (int i = 0; i < 5; i++) {
      pipe(PASSWORD + app.wrongCode(), "account alice").assertSays(1, "wrong code");
    }
    pipe(PASSWORD + app.code(), "account alice").assertSays(1, "too many wrong codes");
    assertThat(pipe(PASSWORD + recoveryCode(0), "account alice").exitCode()).isZero();
  }

  @Test
  void aNewPasswordNeedsOneCodeWithATokenAndTwoWithout() {
    String command = "account alice --new-password";
    String done = "alice has a new password, and is signed in here\n";
    assertThat(pipe(PASSWORD + NEW_PASSWORD + app.code(), command).out()).isEqualTo(done);

    sitAt("desk");
    pipe(NEW_PASSWORD + PASSWORD, command).assertSays(1, "code of alice");
    assertThat(pipe(NEW_PASSWORD + PASSWORD + recoveryCode(0) + app.code(1), command).out())
        .isEqualTo(done);
  }

  @Test
  void neitherAnOperatorNorALinkBypassesTheCode() throws IOException {
    String data = " --data " + operate();
    String halfDone = "alice has a new password, but is not signed in here";
    sitAt("host");
    CommandRun reset = pipe(NEW_PASSWORD, "account alice --new-password" + data);
    assertThat(reset.exitCode()).isZero();
    assertThat(reset.out()).contains("also needs the second factor");

    String link = lines("invite --for alice" + data).get(0);
    String command = "account alice --invitation " + link;
    pipe(PASSWORD + app.wrongCode(), command).assertSays(1, halfDone, "wrong code");
    run("post alice forged").assertSays(1, "sign in");
    assertThat(pipe(PASSWORD + app.code(), "account alice").exitCode()).isZero();
  }

  @Test
  void aChangeAfterTenMinutesSignsInAgainAndEndsTheOldToken() {
    store.setTime(TestCluster.NOW_MS + Duration.ofMinutes(11).toMillis());
    soon().until(() -> run("account alice --authenticator=on").err().contains("Password of alice"));

    String renewed =
        recoveryCodes(pipe(PASSWORD + recoveryCode(0), "account alice --renew-recovery-codes"))
            .get(0);
    assertThat(lines("account alice --list-tokens")).hasSize(1);

    sitAt("desk");
    String off = "account alice --authenticator=off";
    pipe(PASSWORD + recoveryCode(1), off).assertSays(1, "wrong code");
    assertThat(pipe(PASSWORD + renewed, off).out()).isEqualTo("alice has no second factor\n");
    assertThat(lines("account alice --second-factors --json"))
        .containsExactly(
            "{\"name\":\"alice\",\"enabled\":false,\"authenticator\":\"OFF\",\"passkeys\":[],"
                + "\"recoveryCodesLeft\":0}");
  }
}
