package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.json.Json;

/** People sign in with codes from {@code oathtool}, and with Chromium's virtual authenticator. */
@Tag("system")
@SingleHost.Localhost
class SecondFactorSignInIT extends SingleHost {
  private static final String CODE = "[name=code]";
  private static final String CONTINUE = "dialog.second-step .primary";
  private static final String REDIRECT = "urn:ietf:wg:oauth:2.0:oob";

  /** The virtual authenticator accepts a suggestion at once, so only one address offers them. */
  private static final String SUGGESTIONS =
      "PublicKeyCredential.isConditionalMediationAvailable = async () => location.search ==="
          + " '?suggest'";

  @Test
  void codesFollowThePasswordOnThePageAfterALinkAndForADownload(@TempDir Path downloads)
      throws Exception {
    Phone ann = member("ann");
    String secret =
        (String) ann.call("POST", "/v1/users/ann/authenticator-secrets", "{}").get("secret");
    String setup = "{'secret': '%s', 'code': '%s'}".formatted(secret, Oathtool.code(secret, 0));
    List<?> recovery =
        (List<?>) ann.call("PUT", "/v1/users/ann/authenticator", setup).get("recoveryCodes");

    enterPassword(signOut(ann).load("/login"), PASSWORD).fill(CODE, "12345").tap(CONTINUE);
    ann.says("dialog .problem", "Wrong code. Check it, and try again.").tap("dialog summary");
    ann.checkBothWidths("second-step").fill(CODE, Oathtool.code(secret, 1)).tap(CONTINUE);
    ann.has("body.signed-in");

    String newPassword = "amber ladder 17 fjord";
    Map<String, List<?>> link =
        new Json().toType(operate("POST", "/v1/invitations", "{'forUser': 'ann'}"), Json.MAP_TYPE);
    signOut(ann)
        .load("/invite/" + link.get("codes").get(0))
        .fill("[name=newPassword]", newPassword)
        .submit();
    ann.says("dialog", "Your new password is set.").tap("dialog [type=button]");
    ann.says("h1", "Sign in").says("body", "Password changed. Sign in with your new password.");
    enterPassword(ann.lacks("body.signed-in"), newPassword);
    useRecoveryCode(ann, recovery.get(0)).has("body.signed-in");

    signOut(ann);
    operate("PUT", "/v1/users/ann/standing", "{'standing': 'SUSPENDED', 'membershipEnded': true}");
    ann.reader().saveDownloadsIn(downloads);
    enterPassword(ann.load("/login"), newPassword).says("h1", "Membership ended").submit();
    useRecoveryCode(ann, recovery.get(0))
        .says("dialog .notice", "Wrong code. Check it, and try again.");
    useRecoveryCode(ann, recovery.get(1));
    PATIENCE.await(
        "the archive is saved",
        () -> downloads.toFile().list((folder, name) -> name.endsWith(".zip")).length == 1);
  }

  @Test
  void passkeySignsInByItselfOnThePageAndForAnApp() throws Exception {
    Phone bob = withPasskey("bob", true);

    bob.load("/login").has("[data-action=passkey]").checkBothWidths("passkey-sign-in");
    bob.act("passkey").has("body.signed-in");
    signOut(bob).load("/login?suggest").has("body.signed-in");

    bob.load(authorization(bob)).has("[data-action=passkey]").checkBothWidths("passkey-for-app");
    bob.act("passkey").says("h1", "Almost done");
  }

  @Test
  @Tag("operations")
  void securityKeyWithoutAPinFollowsThePassword() throws Exception {
    Phone eve = withPasskey("eve", false);

    enterPassword(eve.load("/login"), PASSWORD).has(CONTINUE).checkDocument("security-key");
    eve.tap(CONTINUE).has("body.signed-in");

    eve.load(authorization(eve))
        .fill("[name=username]", "eve")
        .fill("[name=password]", PASSWORD)
        .submit();
    eve.has(CODE).has("[data-action=passkey]").checkBothWidths("second-step-for-app");
    eve.act("passkey").says("h1", "Almost done");
  }

  @Test
  void appsGetTheChosenRightsUntilAnAdministratorSignsTheMemberOut() throws Exception {
    Phone lea = withPasskey("lea", true).load("/login").act("passkey").has("body.signed-in");
    String asking = authorization(lea) + "&scope=read+write+follow+push";
    lea.load(asking).has("[value=asked]:checked").checkBothWidths("consent");
    lea.act("passkey").says("h1", "Almost done");
    lea.load(asking).tap("[value=account]").act("passkey").says("h1", "Almost done");
    lea.load(asking).tap("[value=account]").fill("[name=username]", "lea");
    lea.fill("[name=password]", PASSWORD).submit().has(CODE).has("[value=account]:checked");
    lea.tap("[type=radio][value=asked]").act("passkey").says("h1", "Almost done");

    lea.load("/settings?show=security").has("[data-rights]", 4).has("[data-rights] bdi", 2);
    lea.shows("[data-rights] bdi", "read write follow push").checkDocument("rights-of-devices");

    Phone office = member("office");
    operate("PUT", "/v1/users/office/standing", "{'standing': 'ADMINISTRATOR'}");
    office.load("/community?show=members").tap("[data-manage=lea]").act("sign-out-member");
    office.confirm().says("#said", "Signed out on all devices");
    office.open("/community?show=log").has("[data-deed=SIGN_OUT]");
    lea.lacks("body.signed-in");
  }

  @Test
  @Tag("operations")
  void confirmingReplacesTheTokenAndKeepsTheViewAndItsStream() throws Exception {
    Phone kim = withPasskey("kim", true).load("/login").act("passkey").has("body.signed-in");
    kim.says("h1", "Home");
    Object before = tokenIds(kim);
    Object failure =
        kim.reader()
            .runAsync(
                """
                window.view = document.querySelector('main > *');
                (await import('/features/entrance/confirm-identity.js')).confirmIdentity().then(yes => window.confirmed = yes);
                """);
    assertThat(failure).isNull();

    kim.has("dialog").checkBothWidths("confirm-identity").act("passkey").until("window.confirmed");

    assertThat(tokenIds(kim)).hasSize(1).isNotEqualTo(before);
    kim.call("POST", "/v1/users/kim/posts", "{'requestId': 'live', 'text': 'still live'}");
    kim.reader().awaitRead(List.of("still live"));
    kim.until("window.view.isConnected");
  }

  /** Creates a user with a passkey, who is signed out. */
  private Phone withPasskey(String name, boolean verifiesUser) throws Exception {
    Phone phone = member(name);
    phone.reader().prepare(SUGGESTIONS);
    phone.reader().addAuthenticator(verifiesUser);
    Object options = phone.call("POST", "/v1/users/" + name + "/passkey-options", "{}").get("json");
    Object isEnabled =
        phone
            .reader()
            .runAsync(
                """
                const passkey = await (await import('/features/entrance/webauthn.js')).createPasskey(arguments[1]);
                const body = { passkey, label: 'key' };
                return (await (await import('/transport/call.js')).call('POST', arguments[0], { body })).enabled;
                """,
                "/v1/users/" + name + "/passkeys",
                options);
    assertThat(isEnabled).isEqualTo(true);
    return signOut(phone);
  }

  private static Phone signOut(Phone phone) {
    assertThat(
            phone
                .reader()
                .runAsync("await (await import('/features/entrance/sign-out.js')).signOut()"))
        .isNull();
    return phone;
  }

  private static Phone enterPassword(Phone phone, String password) {
    return phone.fill("[name=name]", phone.username()).fill("[name=password]", password).submit();
  }

  private static Phone useRecoveryCode(Phone phone, Object code) {
    return phone.tap("[data-method=recovery_code]").fill(CODE, (String) code).tap(CONTINUE);
  }

  private static List<String> tokenIds(Phone phone) {
    Object ids =
        phone
            .reader()
            .runAsync(
                "return (await (await import('/transport/call.js')).call('GET',"
                    + " arguments[0])).tokens.map(token => token.id)",
                "/v1/users/" + phone.username() + "/tokens");
    return ((List<?>) ids).stream().map(String::valueOf).toList();
  }

  /** Registers an app, and returns the path at which it asks for access. */
  private static String authorization(Phone phone) {
    String app = "{'client_name': 'Tusky', 'redirect_uris': '%s'}".formatted(REDIRECT);
    return "/oauth/authorize?response_type=code&client_id=%s&redirect_uri=%s"
        .formatted(phone.call("POST", "/api/v1/apps", app).get("client_id"), REDIRECT);
  }
}
