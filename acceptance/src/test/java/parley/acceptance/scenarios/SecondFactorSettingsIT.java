package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.json.Json;
import org.openqa.selenium.virtualauthenticator.VirtualAuthenticator;

/**
 * Members manage second factors and tokens in Settings, and staff add the factor that they need.
 */
@Tag("operations")
@SingleHost.Localhost
class SecondFactorSettingsIT extends SingleHost {
  private static final String SECURITY = "/settings?show=security";
  private static final String NEW_PASSWORD = "amber lantern 47 river";
  private static final String SECRET = "JBSWY3DPEHPK3PXPKRUGS4ZANFZSAYJA";

  @TempDir private Path folder;

  @Test
  void memberAddsAndRemovesFactors() throws Exception {
    Phone ann = member("ann");
    signIn("ann", "'password': '%s'".formatted(PASSWORD));
    ann.open(SECURITY).has("[data-token]", 2).checkBothWidths("factors-off");

    ann.act("set-up-authenticator").has("dialog .qr-code").checkBothWidths("factors-app");
    String secret = secretOf(ann);
    ann.has("dialog a[href^='otpauth://totp/'][href*='secret=%s']".formatted(secret))
        .fill("dialog [name=code]", "12345")
        .act("confirm")
        .shows("dialog .problem", "That code is wrong.")
        .fill("dialog [name=code]", Oathtool.code(secret, 0))
        .act("confirm");
    List<String> codes = codesOf(ann);
    ann.checkBothWidths("factors-codes");
    ann.reader().press(Keys.ESCAPE.toString());
    ann.reader().press(Keys.ESCAPE.toString());
    assertThat(codesOf(ann)).isEqualTo(codes);
    Path file =
        Files.writeString(
            folder.resolve("recovery-codes.txt"),
            "Recovery codes: @ann, Parley (localhost:%d)\n\n%s\n"
                .formatted(hosts().web(1).port(), String.join("\n", codes)));
    ann.reader().assertDownloads(file, () -> ann.act("download-codes"));
    ann.reader().click("dialog [data-action=copy]");
    ann.shows("dialog", "Copied.")
        .act("codes-saved")
        .has("[data-factor=recovery-codes]")
        .has("[data-token]", 1);

    VirtualAuthenticator device = ann.reader().addAuthenticator(true);
    ann.act("add-passkey").has("dialog").lacks("[name=endOtherSessions]").confirm();
    ann.shows("[data-passkey]", "Chrome on Linux")
        .lacks("[data-passkey] small + small")
        .act("add-passkey")
        .act("confirm")
        .shows("dialog .problem", "already has a passkey")
        .checkDocument("factors-passkey")
        .tap("dialog button")
        .until("!document.querySelector('dialog')");
    ann.reader().removeAuthenticator(device);
    VirtualAuthenticator withPin = ann.reader().addAuthenticator(true, false);
    ann.act("add-passkey").fill("dialog [name=label]", "Key with a PIN").confirm();
    ann.has("[data-passkey]", 2)
        .shows("[data-passkey]:last-child", "Works only together with your password.");
    ann.reader().removeAuthenticator(withPin);
    ann.reader().addAuthenticator(false);
    ann.act("add-passkey").fill("dialog [name=label]", "Yellow key").confirm();
    ann.has("[data-passkey]", 3)
        .shows("[data-passkey]:last-child", "Works only together with your password.")
        .act("rename-passkey")
        .fill("dialog [name=label]", "My phone")
        .confirm()
        .shows("[data-passkey]", "My phone")
        .checkBothWidths("factors-on");

    ann.fill("[name=oldPassword]", PASSWORD).fill("[name=newPassword]", NEW_PASSWORD).submit();
    useRecoveryCode(ann, codes.get(0));
    ann.shows("[data-factor=recovery-codes]", "9 codes left").act("renew-codes").act("confirm");
    assertThat(codesOf(ann)).doesNotContainAnyElementsOf(codes);
    ann.act("codes-saved").shows("[data-factor=recovery-codes]", "10 codes left");

    ann.act("remove-passkey").confirm().has("[data-passkey]", 2);
    ann.act("remove-passkey").confirm().has("[data-passkey]", 1);
    ann.act("remove-passkey").confirm().lacks("[data-passkey]");
    ann.act("turn-off-authenticator")
        .shows("dialog", "This turns off two-factor authentication.")
        .confirm()
        .lacks("[data-factor=recovery-codes]");
    signIn("ann", "'password': '%s'".formatted(NEW_PASSWORD));
  }

  @Test
  void tokensForScriptsAreShownOnceWithCurlLinesThatWork() throws Exception {
    Phone sam = member("sam");
    sam.call("POST", "/v1/groups", "{'user': 'sam', 'group': 'builds', 'closed': true}");
    // This ends the freshness of the page's sign-in, as ten minutes would.
    List<?> codes = (List<?>) addAuthenticator("sam").get("recoveryCodes");

    sam.load(SECURITY)
        .act("create-token")
        .act("confirm")
        .says("dialog .problem", "Give the token a name.")
        .fill("dialog [name=label]", "Jenkins")
        .tap("dialog [value=POST_TO_GROUP]")
        .checkBothWidths("token-form")
        .act("confirm")
        .fill(".confirm-identity [name=password]", PASSWORD)
        .tap(".confirm-identity form .primary");
    useRecoveryCode(sam, (String) codes.get(0));
    sam.has("[data-secret=webhook]").checkBothWidths("token-secret");
    String webhook = takeCurlLine(sam, 1);
    String markup = "<img src=x> @sam";
    assertThat(Apps.run(webhook.replace("Hello", markup), folder)).isEqualTo("ok");
    assertThat(Apps.run(createToken(sam, "POST", 2), folder)).contains("Hello");
    assertThat(Apps.run(createToken(sam, "READ", 3), folder)).contains("Hello", "img src=x");

    sam.has("[data-token]", 2)
        .shows("[data-script-token]:last-child", "builds")
        .checkBothWidths("token-list")
        .tap("[data-script-token]:last-child [data-action=delete-token]")
        .confirm()
        .has("[data-script-token]", 2);
    assertThat(Apps.run(webhook, folder)).contains("UNAUTHENTICATED");
    sam.open("/groups/builds").shows("main .text", markup).lacks("main .text :is(a, img)");
  }

  private String createToken(Phone phone, String access, int number) {
    phone
        .act("create-token")
        .fill("dialog [name=label]", "Script " + number)
        .tap("dialog [value=%s]".formatted(access))
        .act("confirm");
    return takeCurlLine(phone, number);
  }

  /** Closes the dialog of the member's new token, after which the page no longer has the token. */
  private String takeCurlLine(Phone phone, int number) {
    List<String> shown =
        phone
            .has("[data-secret]")
            .strings("[...document.querySelectorAll('[data-secret]')].map(it => it.textContent)");
    phone
        .act("token-saved")
        .has("[data-script-token]", number)
        .until("!document.body.innerHTML.includes(arguments[0])", shown.get(0));
    // Only the browser knows at which loopback address this host's "localhost" is.
    return shown.get(shown.size() - 1) + " --noproxy '*' --connect-to ::" + hosts().web(1);
  }

  @Test
  void setupSurvivesSigningInAgain() throws Exception {
    Phone ben = member("ben").open(SECURITY).act("set-up-authenticator");
    String secret = secretOf(ben);
    // The page's token has not used the factor that another device adds now.
    List<?> codes = (List<?>) addAuthenticator("ben").get("recoveryCodes");

    ben.fill("dialog [name=code]", Oathtool.code(secret, 0))
        .act("confirm")
        .fill(".confirm-identity [name=password]", PASSWORD)
        .checkBothWidths("factors-confirm")
        .tap(".confirm-identity form .primary");
    useRecoveryCode(ben, (String) codes.get(0));
    ben.shows("dialog", "Your account already has recovery codes.")
        .tap("dialog button")
        .has("[data-factor=authenticator][data-state=ON]");
    signIn("ben", "'password': '%s', 'code': '%s'".formatted(PASSWORD, Oathtool.code(secret, 1)));
  }

  @Test
  void staffMemberAddsRequiredFactorAndContinues() throws Exception {
    Phone cora = member("cora");
    operate("PUT", "/v1/users/cora/staff", "{'staff': true}");
    cora.open("/settings?show=filters").has("[data-action=add-filter]");
    operate("PATCH", "/v1/community", "{'staffNeedSecondFactor': true}");

    cora.says("h1", "Add a second factor to continue")
        .load("/settings?show=filters")
        .has("[data-action=sign-out]")
        .lacks("#navigation")
        .checkBothWidths("factors-required");
    cora.reader().addAuthenticator(true);
    cora.act("add-passkey").act("confirm");
    List<String> codes = codesOf(cora);
    // The page learns that the requirement is met, as when its reader returns from another app.
    cora.reader().run("document.dispatchEvent(new Event('visibilitychange'))");
    cora.says("h1", "Filters");
    assertThat(codesOf(cora)).isEqualTo(codes);
    cora.act("codes-saved")
        .open(SECURITY)
        .act("remove-passkey")
        .act("confirm")
        .shows("dialog .problem", "Add another one first.")
        .has("[data-passkey]", 1);
  }

  @Test
  void pageExplainsRestore() throws Exception {
    Phone dan = member("dan");
    openWithResponse(dan, "{'enabled': true, 'authenticator': 'LOST_IN_RESTORE'}")
        .shows("[data-factor=authenticator]", "restored from a backup")
        .has("[data-action=set-up-authenticator]")
        .shows("[data-factor=recovery-codes]", "0 codes left")
        .checkDocument("factors-restored");
  }

  /** Opens the page, and answers its GetSecondFactors in place of the host. */
  private static Phone openWithResponse(Phone phone, String json) {
    phone
        .reader()
        .run(
            """
            const [json] = arguments;
            const send = fetch;
            window.fetch = async (url, options) =>
              String(url).endsWith('/second-factors') ? new Response(json) : send(url, options);
            """,
            json.replace('\'', '"'));
    return phone.open("/settings").has(".settings-index").open(SECURITY);
  }

  private static String secretOf(Phone phone) {
    return phone.has(".setup-key").reader().await(".setup-key code").getDomProperty("textContent");
  }

  private static List<String> codesOf(Phone phone) {
    List<String> codes =
        phone
            .has("dialog[open] .recovery-codes")
            .strings("document.querySelector('.recovery-codes').textContent.split('\\n')");
    assertThat(codes).hasSize(10);
    return codes;
  }

  private static void useRecoveryCode(Phone phone, String code) {
    phone
        .tap("[data-method=recovery_code]")
        .fill(".second-step [name=code]", code)
        .tap(".second-step form .primary");
  }

  /** Signs in as another device, and returns its token. */
  private String signIn(String name, String fields) throws Exception {
    String path = "/v1/users/%s/tokens".formatted(name);
    return (String) call(request(1, path), "POST", fields).get("token");
  }

  private Map<String, Object> addAuthenticator(String name) throws Exception {
    String token = signIn(name, "'password': '%s'".formatted(PASSWORD));
    return call(
        request(1, "/v1/users/%s/authenticator".formatted(name))
            .header("authorization", "Bearer " + token),
        "PUT",
        "'secret': '%s', 'code': '%s'".formatted(SECRET, Oathtool.code(SECRET, 0)));
  }

  private Map<String, Object> call(HttpRequest.Builder request, String method, String fields)
      throws Exception {
    String json = "{%s}".formatted(fields.replace('\'', '"'));
    HttpResponse<String> answer =
        send(request.method(method, HttpRequest.BodyPublishers.ofString(json)));
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return new Json().toType(answer.body(), Json.MAP_TYPE);
  }
}
