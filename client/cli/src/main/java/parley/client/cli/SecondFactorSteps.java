package parley.client.cli;

import static parley.client.v1.ParleyClient.await;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.Style;
import parley.client.cli.shared.UserError;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.SecondFactors;
import parley.client.v1.SecondFactors.Authenticator;
import parley.client.v1.SecondFactors.Secret;
import parley.client.v1.SecondFactors.Status;
import parley.common.terminal.Printable;

/** Shows and changes a user's second factors. Before a change, it signs in again if necessary. */
record SecondFactorSteps(
    Callers callers,
    String name,
    SignInSteps signIn,
    CodeInput codes,
    PrintWriter out,
    boolean json) {

  private record SecretFields(String name, String secret, String uri) {}

  private record StatusFields(
      String name,
      boolean enabled,
      Authenticator authenticator,
      List<String> passkeys,
      int recoveryCodesLeft,
      List<String> recoveryCodes) {}

  void show() throws IOException, InterruptedException, ParleyException {
    try (ParleyClient client = callers.userOrOperator(name)) {
      print(await(factors(client).status()));
    }
  }

  void turnOnAuthenticator() throws IOException, InterruptedException, ParleyException, UserError {
    try (ParleyClient client = connectFreshly()) {
      SecondFactors factors = factors(client);
      Secret secret = await(factors.createSecret());
      boolean endOthers = wantsToEndOtherSessions();
      printSecret(secret);
      print(
          codes.send(
              "Code that the app shows",
              code -> factors.setAuthenticator(secret.secret(), code, endOthers)));
    }
  }

  void turnOffAuthenticator() throws IOException, InterruptedException, ParleyException, UserError {
    try (ParleyClient client = connectFreshly()) {
      print(await(factors(client).deleteAuthenticator()));
    }
  }

  void renewRecoveryCodes() throws IOException, InterruptedException, ParleyException, UserError {
    try (ParleyClient client = connectFreshly()) {
      print(await(factors(client).renewRecoveryCodes()));
    }
  }

  private SecondFactors factors(ParleyClient client) {
    return client.accounts().secondFactors(name);
  }

  private ParleyClient connectFreshly()
      throws IOException, InterruptedException, ParleyException, UserError {
    try (ParleyClient client = callers.cluster().connectAs(name)) {
      if (Callers.overview(client).standing().isEmpty()) {
        signIn.withPassword(client);
      } else if (!await(factors(client).status()).freshSignIn()) {
        signIn.withPassword(client);
        // This machine no longer has the old token, which would stay valid for months.
        await(client.accounts().signOut(name, ""));
      }
    }
    return callers.cluster().connectAs(name);
  }

  private boolean wantsToEndOtherSessions() throws IOException, InterruptedException, UserError {
    return codes.input().isTyped()
        && codes
            .input()
            .askVisibly("Also sign out on all other devices? [y/N]")
            .toLowerCase(Locale.ROOT)
            .startsWith("y");
  }

  private void printSecret(Secret secret) {
    if (json) {
      out.println(Json.of(new SecretFields(name, secret.secret(), secret.uri())));
      return;
    }
    out.println("Add this account to your authenticator app.");
    out.println("secret: " + Printable.of(secret.secret()));
    out.println("URI: " + Printable.of(secret.uri()));
    // Without colors, a dark terminal would invert the code.
    if (Style.ofOut() == Style.COLOURED) {
      TerminalQrCode.lines(secret.qrCode())
          .forEach(line -> out.println(Style.COLOURED.blackOnWhite(line)));
    }
  }

  private void print(Status status) {
    if (json) {
      out.println(
          Json.of(
              new StatusFields(
                  name,
                  status.enabled(),
                  status.authenticator(),
                  status.passkeys(),
                  status.recoveryCodesLeft(),
                  status.recoveryCodes().isEmpty() ? null : status.recoveryCodes())));
    } else if (!status.enabled()) {
      out.println(name + " has no second factor");
    } else {
      out.println("authenticator app: " + words(status.authenticator()));
      status.passkeys().forEach(label -> out.println("passkey: " + Printable.of(label)));
      out.println(
          status.recoveryCodes().isEmpty()
              ? "recovery codes left: " + status.recoveryCodesLeft()
              : "Keep these recovery codes in a safe place. Each works once, and they are not shown"
                  + " again:");
      status.recoveryCodes().forEach(code -> out.println("  " + Printable.of(code)));
    }
  }

  private static String words(Authenticator authenticator) {
    return switch (authenticator) {
      case ON -> "on";
      case OFF -> "off";
      case LOST_IN_RESTORE -> "lost in a restore; set it up again with --authenticator=on";
    };
  }
}
