package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Readers choose on the page what they see, and what notifies them. */
interface Filtering extends Operated {
  @Test
  default void filtersAlertsNotesMutesAndDefaultsAreSetOnThePage() throws Exception {
    for (String name : List.of("picky", "chatty")) {
      operate("POST", "/v1/users", "{'name': '" + name + "'}");
    }
    try (Reader picky = Reader.open(hosts().web(1), PATIENCE)) {
      picky.signIn("picky");
      picky.goTo("/@chatty");
      picky.click("[data-action=note]");
      picky.type("dialog [name=note]", "Met at the book club");
      picky.click("dialog [data-action=confirm]");
      picky.awaitShown("Met at the book club");
      picky.click("[data-follow]");
      picky.click("[data-action=notify]");
      picky.awaitShown("You’ll be notified when chatty posts.");
      picky.reload();
      picky.awaitShown("Met at the book club");
      picky.await("[data-action=notify][aria-pressed=true]");
      picky.goTo("/settings?show=privacy");
      picky.type("[data-posting] select", "German");
      picky.click("[name=unlisted]");
      PATIENCE.await(
          "the defaults are saved",
          () ->
              operate("GET", "/v1/users/picky/preferences", "")
                  .matches("(?s).*unlisted\": ?true.*"));
      picky.goTo("/settings?show=filters");
      picky.click("[data-action=add-filter]");
      picky.type("dialog [name=title]", "Spoilers");
      picky.type("dialog [name=keywords]", "butler\nfinale");
      picky.click("dialog [data-action=confirm]");
      picky.awaitShown("butler, finale");

      picky.goTo("/");
      picky.await("#connection[data-state=live]");
      operate("POST", "/v1/users/chatty/posts", "{'text': 'The Butler did it', 'requestId': '1'}");
      picky.awaitRead(List.of("The Butler did it"));
      picky.awaitShown("This post matches your filter “Spoilers”.");
      assertThat(picky.await("main .text").isDisplayed()).isFalse();
      picky.await("[data-unread='1']");
      picky.goTo("/notifications");
      picky.awaitShown("chatty wrote a new post.");
      picky.click("[data-action=unfold]");
      picky.awaitShown("The Butler did it");
      picky.click("main .when");
      picky.click("[data-action=mute-thread]");
      picky.awaitShown("You won’t get notifications from this thread.");
      picky.reload();
      picky.click(".large .action-menu > button");
      picky.awaitShown("Unmute thread");

      picky.goTo("/settings?show=filters");
      picky.click("[data-action=edit-filter]");
      picky.click("dialog [value=HIDE]");
      picky.click("dialog [data-action=confirm]");
      picky.awaitShown("Your filters were saved.");
      picky.goTo("/");
      picky.await("#connection[data-state=live]");
      picky.write("Ein Finale");
      picky.await("main [data-post] .text[lang=de]");
      picky.awaitShown("unlisted");
      picky.awaitRead(List.of("Ein Finale"));
    }
  }
}
