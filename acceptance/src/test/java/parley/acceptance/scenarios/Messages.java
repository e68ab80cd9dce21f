package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Three people write messages to each other on the page, by keyboard alone. */
interface Messages extends Scenario {
  String SEND = Keys.chord(Keys.CONTROL, Keys.ENTER);
  String QUESTION = "Are you coming?";
  String UNREAD = "#navigation [data-unread-talks='1']";
  String ALL_READ = "#navigation [data-unread-talks='0']";

  /** Signs a user in, or up, without loading the page again. */
  String ENTER =
      """
      const [name, isNew] = arguments, password = 'a good password';
      const { call } = await import('/transport/call.js');
      const { signIn } = await import('/features/entrance/credentials.js');
      if (isNew) await call('POST', '/v1/users', { body: { name, password } }).catch(error => {
        if (!error.unsure) throw error; // an attempt whose answer came too late has taken the name
      });
      await signIn(name, password);
      return name;
      """;

  /** Max has two windows. The first one is Noa's at the beginning and at the end. */
  @Test
  default void twoWindowsShareTheUnreadMessagesWhileAFrontendIsKilled() throws Exception {
    try (Reader lea = Reader.open(hosts().web(1), PATIENCE);
        Reader desk = Reader.open(hosts().web(2), PATIENCE);
        Reader phone = Reader.open(hosts().web(3), PATIENCE)) {
      enter(lea, "lea", true);
      enter(desk, "noa", true);
      enter(desk, "max", true);
      enter(phone, "max", false);

      lea.press("m");
      lea.awaitShown("No messages yet.");
      lea.press("m");
      lea.awaitFocus("[name=to]");
      lea.press("max, noa, " + Keys.ENTER + QUESTION + SEND);
      lea.awaitFocus(".talk textarea");
      lea.awaitMessages(QUESTION);
      assertThat(lea.await("[data-readers]").isDisplayed()).isFalse();
      awaitInMenu(lea, "Only max and noa can read this.");
      lea.press("r");
      desk.await(UNREAD);
      phone.await(UNREAD);

      desk.awaitModules();
      hosts().killFrontend(2);
      openFirst(phone);
      phone.awaitMessages(QUESTION);
      desk.await(ALL_READ);
      phone.await(ALL_READ);
      phone.press("r");
      phone.press("Yes" + SEND);
      phone.awaitMessages(QUESTION, "Yes");
      phone.press(Keys.ESCAPE.toString());
      phone.press("m");
      phone.await(".talk-row");

      lea.awaitMessages(QUESTION, "Yes");
      lea.press("At six" + SEND);
      desk.await(UNREAD);
      phone.await(".talk-row.unread");
      openFirst(desk);
      desk.awaitMessages(QUESTION, "Yes", "At six");
      phone.await(ALL_READ);
      phone.await(".talk-row:not(.unread)");

      lea.awaitMessages(QUESTION, "Yes", "At six");
      lea.press(Keys.ESCAPE.toString());
      lea.choose(".message:last-child [data-action=remove]");
      lea.choose("dialog [data-action=confirm]");
      desk.awaitMessages(QUESTION, "Yes");

      signOutWithUnsentMessages(desk);
      enter(desk, "noa", false);
      desk.awaitMessages(QUESTION, "Yes");
      desk.run("addEventListener('copy', event => window.copied = event.target.value)");
      desk.choose("[data-action=copy-text]");
      assertThat(desk.run("return window.copied")).isEqualTo(QUESTION);
      desk.choose("[data-action=leave]");
      desk.choose("dialog [data-action=confirm]");
      desk.awaitShown("No messages yet.");
      lea.awaitShown("noa left the conversation");
      awaitInMenu(lea, "Only max can read this.");
      lea.awaitMessages(QUESTION, "Yes");

      phone.runAsync("await (await import('/transport/call.js')).call('DELETE', '/v1/users/max');");
      lea.awaitMessages(QUESTION);
      lea.awaitShown("Nobody else is here any more.");
    }
  }

  private static void awaitInMenu(Reader reader, String text) {
    reader.choose(".talk > header [data-menu]");
    reader.awaitShown(text);
    reader.press(Keys.ESCAPE.toString());
  }

  private static void signOutWithUnsentMessages(Reader reader) {
    String stored = "return JSON.stringify([localStorage, sessionStorage])";
    reader.setOffline(true);
    reader.press("r");
    reader.press("an unsent secret" + SEND);
    reader.press("a drafted secret");
    reader.awaitMessages(QUESTION, "Yes", "sending");
    assertThat(reader.run(stored).toString()).contains("an unsent secret", "a drafted secret");
    reader.runAsync("(await import('/transport/session.js')).setSession();");
    assertThat(reader.run(stored).toString()).doesNotContain("secret", "private", QUESTION);
    reader.setOffline(false);
  }

  private static void enter(Reader reader, String name, boolean isNew) {
    assertThat(reader.runAsync(ENTER, name, isNew)).isEqualTo(name);
    reader.awaitFocus("main:has(.composer) h1");
  }

  private static void openFirst(Reader reader) {
    reader.press("m");
    reader.await(".talk-row.unread");
    reader.press("j");
    reader.press("\n");
  }
}
