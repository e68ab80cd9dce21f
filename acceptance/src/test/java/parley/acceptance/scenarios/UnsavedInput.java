package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** What a member has typed is not lost without a question, and Back keeps her position. */
interface UnsavedInput extends Operated {
  String DISCARD_QUESTION = "dialog[aria-label='Discard your changes?'] ";
  String EDITED_TEXT = "dialog [name=text]";
  String GROUP_DRAFT = "main [data-composer] [name=text]";

  @Test
  default void typedTextSurvivesSlipsAndASecondTab() throws Exception {
    try (Phone umpire = new Phone(hosts().web(1), "umpire", "en", new SoftAssertions())) {
      Reader reader = umpire.reader();
      reader.signUp("umpire", Communities.PASSWORD);
      postMatches(umpire);
      umpire.open("/upcoming").has("[data-upcoming]", 10).tap("[data-upcoming]:last-child a");
      slipWhileEditing(umpire);
      reader.back();
      umpire.has("[data-upcoming]", 10).until("scrollY > innerHeight / 2");

      umpire.open("/tags").has("[name=tag]");
      reader.type("[name=tag]", "rowing");
      reader.run("history.back()");
      umpire.tap(DISCARD_QUESTION + "[data-action=confirm]").has("[data-upcoming]", 10);
      writeInTwoTabs(umpire);
    }
  }

  private static void postMatches(Phone umpire) {
    umpire.call("POST", "/v1/groups", "{'user': 'umpire', 'group': 'umpires'}");
    for (int day = 2; day < 12; day++) {
      umpire.call(
          "POST",
          "/v1/groups/umpires/posts",
          """
          {'post': {'author': 'umpire', 'requestId': '%d', 'text': 'Match', 'poll': {'options': ['Yes'],
          'durationSeconds': 3600, 'sheet': {'names': 'AUTHOR', 'event': {'startTime': '%sT10:00:00Z'}}}}}
          """
              .formatted(day, LocalDate.now(ZoneOffset.UTC).plusDays(day)));
    }
  }

  private static void slipWhileEditing(Phone umpire) {
    Reader reader = umpire.reader();
    umpire.act("correct-sheet").has(EDITED_TEXT);
    reader.type(EDITED_TEXT, Keys.END + " in the park");
    reader.useDesktop();
    reader.drag(EDITED_TEXT, -350, 0);
    umpire.has("dialog", 1);
    reader.usePhone();

    Runnable escape = () -> reader.press(Keys.ESCAPE.toString());
    Runnable back = () -> reader.run("history.back()");
    for (Runnable slip : List.of(() -> reader.clickAt(3, 3), escape, escape, back, back)) {
      slip.run();
      umpire.has(DISCARD_QUESTION);
      escape.run();
      // A closed question ignores the next slip until it has left the page.
      umpire.until("!document.querySelector(arguments[0])", DISCARD_QUESTION).has(EDITED_TEXT);
    }
    reader.run("document.querySelector('dialog').requestClose()");
    umpire.tap(DISCARD_QUESTION + "button").lacks(DISCARD_QUESTION);
    assertThat(reader.await(EDITED_TEXT).getDomProperty("value")).isEqualTo("Match in the park");
    umpire.confirm().shows("main .text", "Match in the park");
  }

  private static void writeInTwoTabs(Phone umpire) {
    Reader reader = umpire.reader();
    String holds = "document.querySelector(arguments[0])?.value === arguments[1]";
    reader.useDesktop();
    umpire.open("/groups/umpires").fill(GROUP_DRAFT, "A long letter");
    reader.inSecondTab(
        "/groups/umpires",
        () -> {
          reader.type(GROUP_DRAFT, Keys.chord(Keys.CONTROL, "a") + "No match today");
          reader.click("main [data-action=post]");
          reader.awaitShown("No match today");
        });
    reader.reload();
    umpire.until(holds, GROUP_DRAFT, "A long letter");
    reader.inSecondTab(
        "/groups/umpires",
        () -> {
          reader.click("main [data-action=post]");
          reader.awaitShown("A long letter");
        });
    umpire.until(holds, GROUP_DRAFT, "");
  }
}
