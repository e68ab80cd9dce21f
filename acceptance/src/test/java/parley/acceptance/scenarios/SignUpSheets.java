package parley.acceptance.scenarios;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A team uses a sign-up sheet on its phones, in three languages. */
interface SignUpSheets extends Operated {
  String MATCH = "Away match on Saturday. Who is coming?";
  String COMES = ".poll-option:nth-of-type(1) ";
  String DRIVES = ".poll-option:nth-of-type(4) ";

  /** Sets a field to an hour of the Saturday of next week. */
  String SET_MATCH_TIME =
      """
      const input = document.querySelector(`dialog [name=${arguments[0]}]`);
      const day = new Date();
      day.setUTCDate(day.getUTCDate() + 13 - day.getUTCDay());
      input.value = day.toISOString().slice(0, 11) + arguments[1];
      input.dispatchEvent(new Event('input', { bubbles: true }));
      """;

  @Test
  default void aMatchGetsThreeDrivers(@TempDir Path downloads) throws Exception {
    SoftAssertions findings = new SoftAssertions();
    try (Phone coach = new Phone(hosts().web(1), "marta", "en", findings);
        Phone tom = new Phone(hosts().web(2), "tomas", "en", findings);
        Phone samir = new Phone(hosts().web(3), "samir", "ar", findings);
        Phone jana = new Phone(hosts().web(1), "jana", "de", findings)) {
      enrol(coach, "Marta Silva");
      enrol(tom, "Tomas Berg");
      enrol(samir, "Samir Haddad");
      enrol(jana, "Jana Koch");
      coach.call(
          "POST",
          "/v1/groups",
          "{'user': 'marta', 'group': 'under12', 'displayName': 'Under 12s'}");
      String match = postMatch(coach);
      for (Phone parent : List.of(tom, samir, jana)) {
        operate("PUT", "/v1/groups/under12/members/" + parent.username(), "{}");
        parent
            .load(match)
            .says(
                "legend",
                "Not anonymous: signed-in readers of this post see your name and your answer.");
        assertThat(parent.reader().shown()).containsExactly(MATCH);
      }

      answerWith(coach.open(match).has("main .large"), DRIVES);
      answerWith(tom, DRIVES);
      readNotifications(jana);
      coach.act("unanswered").has("dialog [data-user]", 2).checkDocument("sheet-unanswered");
      coach.act("remind").lacks("dialog");
      jana.tap("main [data-new-posts]").has(".why:has([href='#icon-bell'])");
      answerWith(jana, COMES);
      tom.shows(".poll-summary", "3 answers").checkDocument("sheet");

      // Samir takes the last place while Jana has it selected.
      jana.tap(DRIVES + "input")
          .says(DRIVES + "+ .sheet-save", "Not saved yet")
          .checkDocument("sheet-unsaved");
      answerWith(samir, DRIVES);
      jana.act("answer-sheet")
          .says("#said", "No place is free there any more. Choose another option.");
      jana.has(".sheet-save .problem")
          .has(COMES + ":checked")
          .has(DRIVES + ":disabled")
          .checkDocument("sheet-full");
      tom.act("withdraw-answer");
      answerWith(jana, DRIVES);
      samir
          .checkDocument("sheet")
          .act("names")
          .has("dialog [data-user]", 3)
          .has("dialog [data-user=jana]")
          .checkDialog("sheet-names");

      moveMatch(coach, samir);
      coach.reader().saveDownloadsIn(downloads);
      coach.act("calendar").act("names").act("save-csv");
      assertThat(downloaded(downloads.resolve("event.ics"), UTF_8))
          .contains("SUMMARY:" + MATCH, "LOCATION:Town hall", "SEQUENCE:1");
      assertThat(downloaded(downloads.resolve("answers.csv"), UTF_16))
          .contains("\"Jana Koch\"\t\"jana\"\t\"Yes, and I can drive\"");
      coach.tap("dialog [data-action=close]").act("end-sheet").confirm();
      tom.says(".poll-summary", "The sign-up has ended.").lacks(".poll input");

      coach
          .act("edit")
          .until("document.querySelector('[data-edit] textarea').value === arguments[0]", MATCH);
      readNotifications(samir);
      coach.call("DELETE", match.replace("/@marta", "/v1/users/marta/posts"), "null");
      samir
          .tap("main [data-new-posts]")
          .has("[data-kind=SHEET_DELETED]")
          .checkDocument("sheet-deleted");
      scheduleSheet(samir);
    }
    findings.assertAll();
  }

  private static void enrol(Phone member, String name) {
    member.reader().signUp(member.username(), Communities.PASSWORD);
    member.call("PATCH", "/v1/users/" + member.username(), "{'displayName': '" + name + "'}");
  }

  /** Returns the address of the post. Its draft has a blank option, and survives a reload. */
  private static String postMatch(Phone coach) throws IOException {
    coach.load("/groups/under12").has("main [data-writes-to]").write(MATCH);
    coach
        .tap("dialog [data-action=poll]")
        .tap("dialog [name=sheet]")
        .has("dialog [name=places]", 3);
    coach.act("add-option").act("add-option");
    coach
        .fill("dialog li:last-child [name=option]", "Yes, and I can drive")
        .fill("dialog li:last-child [name=places]", "3");
    coach.tap("dialog summary").fill("dialog [name=location]", "Riverside Park, pitch 2");
    coach.reader().run(SET_MATCH_TIME, "endTime", "12:00");
    coach.says("dialog", "Enter a start that is before the end.");
    coach.reader().run(SET_MATCH_TIME, "startTime", "10:00");
    coach
        .load("/groups/under12")
        .has("main [data-writes-to]")
        .act("write")
        .has("dialog [name=location]")
        .checkDocument("sheet-editor");
    coach.tap("dialog [data-action=post]").shows("form.poll " + DRIVES, "0 of 3");
    return coach.reader().await("main [data-post]").getDomAttribute("data-opens");
  }

  private static void readNotifications(Phone member) {
    member.open("/notifications").has("main .notice-row").has("#navigation:has([data-unread='0'])");
  }

  private static void answerWith(Phone member, String option) {
    member.tap(option + "input").act("answer-sheet").has(option + "[role=img]");
  }

  private static void moveMatch(Phone coach, Phone driver) throws IOException {
    readNotifications(driver);
    coach
        .checkBothWidths("sheet-author")
        .act("change-event")
        .fill("dialog [name=location]", "Town hall");
    coach.checkDocument("sheet-event").confirm().shows(".sheet-event", "Town hall");
    driver.tap("main [data-new-posts]").shows(".post:has(.why [href='#icon-poll'])", "Town hall");
  }

  private static void scheduleSheet(Phone author) throws IOException {
    author
        .write(MATCH)
        .postTo("under12")
        .tap("dialog [data-action=poll]")
        .tap("dialog [name=sheet]");
    author
        .fill("dialog [name=places]", "4")
        .tap("dialog [value=AUTHOR]")
        .checkDocument("sheet-editor");
    author.tap("dialog [data-action=schedule]").confirm().open("/scheduled");
    author.says(
        ".scheduled .poll",
        "Not anonymous: the author of this post sees your name and your answer.");
    assertThat(author.reader().await(".scheduled .text").getText()).isEqualTo(MATCH);
    author.checkDocument("sheet-scheduled").act("cancel-scheduled").confirm();
  }

  private static String downloaded(Path file, Charset charset) throws IOException {
    PATIENCE.await(file + " is saved", () -> file.toFile().length() > 0);
    return Files.readString(file, charset);
  }
}
