package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;

/** A member chooses the language of the page and of her notifications. */
interface ChoosingLanguage extends Operated {
  String CATALOGUES =
      """
      return performance.getEntriesByType('resource').filter(one => one.initiatorType === 'script')
          .flatMap(({ name }) => name.match(/i18n.(..)[.]js/)?.[1] ?? []).join();
      """;

  String STORED_LOCALE =
      """
      const headers = { Authorization: `Bearer ${JSON.parse(localStorage['parley.session']).token}` };
      return (await (await fetch('/v1/users/polyglot/preferences', { headers })).json()).locale ?? '';
      """;

  @Test
  default void aChosenLanguageLoadsAloneAndReachesTheAccount() {
    try (Reader member = Reader.open(hosts().web(1), PATIENCE)) {
      try {
        member.signUp("polyglot", Communities.PASSWORD);
        member.goTo("/settings?show=appearance");
        chooseLanguage(member, "ar", "[lang=ar][dir=rtl]");
        chooseLanguage(member, "", "[lang=en][dir=ltr]");
      } finally {
        // Other scenarios reuse this browser.
        member.run("document.cookie = 'parley-language=; Path=/; Max-Age=0'");
      }
    }
  }

  private static void chooseLanguage(Reader member, String tag, String attributes) {
    member
        .await("[data-action=language]")
        .findElement(By.cssSelector("[value='" + tag + "']"))
        .click();
    member.await("html" + attributes + " [data-action=language]");
    assertThat(member.run(CATALOGUES)).isEqualTo(tag);
    PATIENCE.await(
        "the account has the language", () -> tag.equals(member.runAsync(STORED_LOCALE)));
  }
}
