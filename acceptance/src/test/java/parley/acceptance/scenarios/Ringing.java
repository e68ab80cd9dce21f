package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePushService;

/** A browser rings for its user, and for nobody else. */
interface Ringing extends Operated {
  /**
   * Replaces the two calls with which the browser would ask its maker's push service. Takes the
   * endpoint and the keys of a phone at the stand-in.
   */
  String SUBSCRIPTION =
      """
      const fields = { endpoint: '%s', keys: { p256dh: '%s', auth: '%s' } };
      const subscription = { ...fields, toJSON: () => fields, unsubscribe: async () => delete localStorage.subscribed };
      PushManager.prototype.getSubscription = async () => (localStorage.subscribed ? subscription : null);
      PushManager.prototype.subscribe = async ({ applicationServerKey }) => {
        localStorage.subscribed = applicationServerKey;
        return subscription;
      };
      """;

  String NOTIFICATIONS =
      """
      const shown = await (await navigator.serviceWorker.ready).getNotifications();
      return shown.map(({ title, body }) => `${title}: ${body}`);
      """;

  String HEAR_PUSH =
      """
      delete window.pushed;
      navigator.serviceWorker.addEventListener('message', ({ data }) => data.type === 'pushed' && (window.pushed = true));
      """;

  String SWITCH = "[name=push]";
  String ON = "On until you sign out here.";
  String CLOSED = "The school is closed today";

  FakePushService pushService();

  @Test
  default void aBrowserRingsForAnAnnouncementUntilItsUserSignsOut() throws Exception {
    FakePhone phone = pushService().phone();
    PATIENCE.await(
        "the cluster has made its key",
        () -> send(request(2, "/v1/community")).body().matches("(?s).*\"pushKey\": ?\"[^\"].*"));
    try (Reader head = Reader.open(hosts().web(1), PATIENCE);
        Reader pupil = Reader.open(Browser.FULL, hosts().web(2), PATIENCE)) {
      pupil.prepare(SUBSCRIPTION.formatted(phone.endpoint(), phone.p256dh(), phone.auth()));
      head.signUp("head", Communities.PASSWORD);
      operate("PUT", "/v1/users/head/standing", "{'standing': 'ADMINISTRATOR'}");
      try {
        pupil.signUp("pupil", Communities.PASSWORD);
        turnOn(pupil, phone);
        announce(head, pupil, phone);
        signOutAndIn(pupil);
      } finally {
        // Other scenarios expect no administrator and no announcement.
        operate("PUT", "/v1/users/head/standing", "{'standing': 'MEMBER'}");
        operate("DELETE", "/v1/users/head", "");
      }
    }
  }

  private static void turnOn(Reader pupil, FakePhone phone) {
    pupil.allowNotifications(false);
    pupil.goTo("/settings?show=notifications");
    pupil.awaitShown("Your browser blocks notifications from this page.");
    pupil.allowNotifications(true);
    pupil.fill(SWITCH, " ");
    pupil.awaitShown(ON);
    FakePhone.Ring first = ring(pupil, phone, "This device will ring from now on.");
    assertThat(pupil.run("return localStorage.subscribed")).isEqualTo(first.serverKey());
    String alerts =
        "return (await (await import('/transport/call.js')).call('GET',"
            + " '/v1/users/pupil/push')).alerts.join()";
    assertThat(pupil.runAsync(alerts).toString()).contains("favourite,reblog", "no_group_joined");
    pupil.fill("[name=push-reactions]", " ");
    PATIENCE.await("likes are off", () -> !pupil.runAsync(alerts).toString().contains("favourite"));
    assertThat(pupil.runAsync(alerts).toString()).contains("mention").doesNotContain("reblog");
  }

  /** The pupil does not follow the head, so no stream brings the post. */
  private static void announce(Reader head, Reader pupil, FakePhone phone) {
    pupil.click("#navigation a[href='/']");
    pupil.awaitShown("Nothing here yet.");
    head.goTo("/");
    head.await("body.administers");
    head.fill("[data-composer] textarea", CLOSED);
    head.fill("[name=announce]", " " + Keys.chord(Keys.CONTROL, Keys.ENTER));
    ring(pupil, phone, CLOSED);
    pupil.awaitShown(CLOSED);
    pupil.choose("[data-announcement] [data-action=mark-read]");
    pupil.await(".announcements[hidden]");
  }

  private static void signOutAndIn(Reader pupil) {
    pupil.click("#navigation a[href='/settings']");
    pupil.click("[data-action=sign-out]");
    PATIENCE.await(
        "the browser keeps nothing for the next user",
        () ->
            pupil.run("return localStorage.subscribed") == null
                && pupil.runAsync(NOTIFICATIONS).equals(List.of()));

    pupil.click("#navigation a[href='/login']");
    pupil.type("main [name=name]", "pupil" + Keys.TAB + Communities.PASSWORD + Keys.ENTER);
    pupil.awaitShown("Nothing here yet.");
    assertThat(pupil.run("return document.body.innerText").toString()).doesNotContain(CLOSED);
    pupil.click("#navigation a[href='/settings']");
    pupil.click("main [href$=notifications]");
    pupil.awaitShown(ON);
    String status =
        """
        const { call } = await import('/transport/call.js');
        return call('GET', '/v1/users/pupil/push').then(() => 'subscribed', error => error.code);
        """;
    assertThat(pupil.runAsync(status)).isEqualTo("subscribed");
    pupil.click(SWITCH);
    PATIENCE.await("the subscription ends", () -> pupil.runAsync(status).equals("NOT_FOUND"));
  }

  /** Waits for a message at the stand-in, hands it to the browser, and sees its notification. */
  private static FakePhone.Ring ring(Reader reader, FakePhone phone, String body) {
    PATIENCE.await("the stand-in gets '" + body + "'", () -> !rings(phone, body).isEmpty());
    FakePhone.Ring ring = rings(phone, body).get(0);
    reader.run(HEAR_PUSH);
    reader.deliverPush(ring.json().toString());
    // Chromium may forget a notification that is listed while it is being shown.
    PATIENCE.await("the worker has shown it", () -> reader.run("return window.pushed") != null);
    PATIENCE.await(
        "the browser shows '" + body + "'",
        () ->
            ((List<?>) reader.runAsync(NOTIFICATIONS)).contains(ring.text("title") + ": " + body));
    return ring;
  }

  private static List<FakePhone.Ring> rings(FakePhone phone, String body) {
    return phone.rings().stream().filter(ring -> ring.text("body").equals(body)).toList();
  }
}
