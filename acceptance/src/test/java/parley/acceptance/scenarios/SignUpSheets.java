package parley.acceptance.scenarios;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A team uses a sign-up sheet on its phones, in three languages. */
interface SignUpSheets extends Operated {
  String CONFIRM_ON_TOP = "dialog + dialog [data-action=confirm]";

  String MATCH = "Away match on Saturday. Who is coming?";
  String MOVED = "Home match on Saturday. Who is coming?";
  String COMES = ".poll-option:nth-of-type(1) ";
  String SALAD = ".poll-option:nth-of-type(2) ";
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

  /** Records the counts of each poll that the stream brings. */
  String COUNT_WATCHED =
      """
      window.watched = [];
      const parse = JSON.parse;
      JSON.parse = (...text) => {
        const value = parse(...text);
        const options = value?.watchedPoll?.poll?.options;
        options && watched.push(options.map(option => option.voteCount ?? 0).join());
        return value;
      };
      """;

  String PASTE_SHIFTS =
      """
      const event = new Event('paste', { bubbles: true, cancelable: true });
      event.clipboardData = { files: [], getData: () => '10:00\\r\\n\\r\\n11:00\\r\\n' };
      document.querySelector('dialog [name=option]').dispatchEvent(event);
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
        parent.load(match).says("legend", "Signed-in readers see your name.");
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

      // Samir takes the last place. Jana waits, and gets that of Tom.
      answerWith(samir, DRIVES);
      jana.says(DRIVES, "Join the waiting list")
          .tap(DRIVES + "input")
          .says(DRIVES, "Waiting list: no. {position}", Map.of("position", 1))
          .checkDocument("sheet-full");
      tom.shows(DRIVES, "1 waiting").act("withdraw-answer").confirm();
      jana.has(DRIVES + "[role=img]");
      samir
          .checkDocument("sheet")
          .act("names")
          .has("dialog [data-user]", 3)
          .has("dialog [data-user=jana]")
          .checkDialog("sheet-names");

      moveMatch(coach, samir, match);
      coach.reader().saveDownloadsIn(downloads);
      coach.act("calendar").act("names").act("save-csv");
      assertThat(downloaded(downloads.resolve("event.ics"), UTF_8))
          .contains(MOVED, "LOCATION:Town hall", "SEQUENCE:2000");
      assertThat(downloaded(downloads.resolve("answers.csv"), UTF_16))
          .contains(
              "\"Jana Koch\"\t\"jana\"\t\"Yes, and I can drive\"", "Answered before a change");
      coach.has("dialog [data-user=jana] .outdated").checkDocument("sheet-outdated-names");
      coach
          .tap("[data-user=jana] [data-action=remove-answer]")
          .act("confirm")
          .has("dialog [data-user]", 2);
      coach.tap("dialog [data-action=close]").act("end-sheet").confirm();
      tom.says(".poll-summary", "Answers are closed.").lacks(".poll input");
      coach.act("withdraw-answer").confirm().shows(DRIVES, "1 of 3");
      cancelMatch(coach, samir);

      coach
          .act("edit")
          .until("document.querySelector('[data-edit] textarea').value === arguments[0]", MOVED);
      readNotifications(samir);
      coach.call("DELETE", match.replace("/@marta", "/v1/users/marta/posts"), "null");
      samir
          .tap("main [data-new-posts]")
          .has("[data-kind=SHEET_DELETED]")
          .checkDocument("sheet-deleted");
      scheduleSheet(samir);
      planSeason(tom, jana);
    }
    findings.assertAll();
  }

  @Test
  default void theStreamBringsAnswersAlsoAfterItsFrontendWasKilled() throws Exception {
    SoftAssertions findings = new SoftAssertions();
    try (Phone host = new Phone(hosts().web(2), "hilda", "en", findings);
        Phone guest = new Phone(hosts().web(1), "gustav", "en", findings)) {
      enrol(host, "Hilda Lund");
      enrol(guest, "Gustav Holm");
      host.call("POST", "/v1/groups", "{'user': 'hilda', 'group': 'party'}");
      operate("PUT", "/v1/groups/party/members/gustav", "{}");
      host.call(
          "POST",
          "/v1/groups/party/posts",
          "{'post': {'author': 'hilda', 'text': 'Party', 'requestId': '1', 'poll': {'options':"
              + " ['Cake', 'Salad'], 'durationSeconds': 3600, 'sheet': {'names': 'READERS',"
              + " 'places': [5, 5]}}}}");
      host.load("/groups/party").shows(COMES, "0 of 5");
      guest.load("/groups/party").shows(COMES, "0 of 5").reader().run(COUNT_WATCHED);

      answerWith(host, COMES);
      guest.shows(COMES, "1 of 5").until("watched.includes('1,0')");

      hosts().killFrontend(1);
      answerWith(host, SALAD);
      guest.shows(SALAD, "1 of 5").until("watched.includes('0,1')");
      host.act("withdraw-answer");
      guest.shows(SALAD, "0 of 5").until("watched.at(-1) === '0,0'");
      host.act("end-sheet").confirm();
      guest.says(".poll-summary", "Answers are closed.");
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
    coach.tap("dialog [data-action=sheet]").has("dialog [name=places]", 3);
    coach.act("add-option").act("add-option");
    coach
        .fill("dialog li:last-child [name=option]", "Yes, and I can drive")
        .fill("dialog li:last-child [name=places]", "3");
    coach.fill("dialog [name=location]", "Riverside Park, pitch 2");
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
    member.tap(option + "input").has(option + "[role=img]");
  }

  private static void moveMatch(Phone coach, Phone driver, String match) throws IOException {
    readNotifications(driver);
    coach
        .checkBothWidths("sheet-author")
        .act("correct-sheet")
        .fill("dialog [name=text]", MOVED)
        .fill("dialog [name=location]", "Town hall");
    coach.reader().run(SET_MATCH_TIME, "startTime", "11:00");
    coach.until(
        "document.querySelector('dialog [name=endTime]').value.endsWith(arguments[0])", "13:00");
    coach.until("document.querySelector('dialog [name=openUntil]').value.endsWith('T11:00')");
    String seats = "dialog li:nth-child(4) [name=places]";
    coach
        .fill(seats, "2")
        .act("confirm")
        .shows("dialog .problem", "Places already taken")
        .fill(seats, "3");
    coach
        .tap("dialog [data-action=add-option]")
        .fill("dialog li:last-child [name=option]", "I bring a cake");
    coach.checkDocument("sheet-correction").confirm().shows(".sheet-event", "Town hall");
    coach.shows("main .text", MOVED).has(".poll-option", 5).checkDocument("sheet-moved");
    driver.tap("main [data-new-posts]").shows(".post:has(.why)", "Town hall");
    driver
        .open(match)
        .has("main .large")
        .shows(".sheet-news", "Riverside Park")
        .checkDocument("sheet-moved");
    driver.act("confirm-answer").lacks(".sheet-news, .sheet-outdated");
  }

  private static void cancelMatch(Phone coach, Phone driver) throws IOException {
    coach.act("cancel-sheet").checkDocument("sheet-cancel").confirm();
    driver
        .has(".sheet-cancelled")
        .lacks("[data-action=withdraw-answer]")
        .checkDocument("sheet-cancelled");
    coach.act("use-again").has("dialog [name=places]", 5).checkDocument("sheet-again");
    coach.until("!/poll|vote/i.test(document.querySelector('dialog').innerText)");
    coach.tap("dialog [data-action=close]").lacks("dialog");
  }

  private static void scheduleSheet(Phone author) throws IOException {
    author.write(MATCH).postTo("under12").tap("dialog [data-action=sheet]");
    author
        .fill("dialog [name=places]", "4")
        .tap("dialog [value=AUTHOR]")
        .checkDocument("sheet-editor");
    author.reader().run(PASTE_SHIFTS);
    assertThat(
            author.strings(
                "[...document.querySelectorAll('dialog .poll-editor li input')].map(it =>"
                    + " it.value)"))
        .containsExactly("10:00", "4", "11:00", "4");
    author.act("remove-option").has("dialog [name=option]", 1);
    author.tap("dialog [data-action=schedule]").confirm().open("/scheduled");
    author.says(".scheduled .poll", "The author sees your name.");
    assertThat(author.reader().await(".scheduled .text").getText()).isEqualTo(MATCH);
    author.checkDocument("sheet-scheduled").act("cancel-scheduled").confirm();
  }

  /** Sets up twenty weeks, answers for two children, moves all dates, and reads the table. */
  private static void planSeason(Phone coach, Phone parent) throws IOException {
    String select = "phone.select(...arguments)";
    LocalDate first = LocalDate.now(ZoneId.systemDefault()).plusDays(3);
    coach.open("/groups/under12?show=events").has("main [data-writes-to]").write("Training");
    coach.tap("dialog [data-action=sheet]").fill("dialog [name=location]", "Riverside Park");
    coach
        .until(select, "dialog [name=startTime]", first + "T17:00")
        .until(select, "dialog [name=everyWeeks]", "1")
        .until(select, "dialog [name=lastDay]", first.plusWeeks(19).toString())
        .checkDocument("series-editor")
        .tap("dialog [name=severalPeople]")
        .tap("dialog [data-action=post]")
        .confirm()
        .has(".upcoming.later", 19);

    parent.open("/upcoming");
    for (String child : List.of("Mia", "Leo")) {
      parent.act("add-person").fill("dialog [name=person]", child).confirm();
      parent.tap("[aria-label=%s] button".formatted(child));
      parent.has("[aria-label=%s] [aria-pressed=true]".formatted(child));
    }
    parent.tap(".later:last-child [data-action=toggle-away]").tap("dialog [type=checkbox]");
    parent.confirm().shows(".later [aria-pressed=true]", "Leo").checkDocument("series-upcoming");
    parent.act("absences").shows(".absences", "Leo").checkDocument("series-away");
    parent.until(select, "dialog [name=firstDay]", first.plusWeeks(2).toString()).confirm();
    parent.has(".later [aria-pressed=true]", 2);

    coach.act("change-following").fill("dialog [name=location]", "Gym");
    coach.until(select, "dialog [name=startTime]", first + "T18:00");
    coach.checkDocument("series-change").act("confirm").has(".series-effects li", 20);
    coach.checkDocument("series-effects").tap(CONFIRM_ON_TOP).shows(".later:last-child", "Gym");
    coach.tap(".later [data-action=skip-date]").has(".later s", 1);
    coach.tap("[aria-label=Me] button").shows(".counts", "Yes 3").has("[aria-label=Me]", 1);
    coach.checkDocument("series-events").act("restore-date").lacks(".later s");
    coach.tap(".later [data-action=end-series]").confirm().lacks(".later");
    coach.act("last-day").until(select, "dialog [name=lastDay]", first.plusWeeks(2).toString());
    coach
        .act("confirm")
        .has(".series-effects")
        .tap(CONFIRM_ON_TOP)
        .has(".later", 2)
        .tap(".upcoming h2 a");
    coach.has("main .large").checkDocument("series-date").act("names");
    coach.has("dialog [data-user=jana]", 2).shows("dialog", "Mia").checkDocument("series-names");
    coach.tap("[data-user=jana] [data-action=answer-for]").tap("[name=choice0][value='1']");
    coach.checkDocument("series-answer-for").tap(CONFIRM_ON_TOP).has("dialog [data-user=jana]", 3);
    parent.open("/groups/under12?show=events").shows(".sheet-status p", "@");
    parent.tap("[data-series] a").has("tbody tr", 4).has("td.absent", 1);
    parent.checkDocument("series-table").open("/upcoming");
    parent.act("add-person").act("remove-name").tap(CONFIRM_ON_TOP);
    parent.lacks("[aria-label=Leo]").says("main", "Name removed");
  }

  private static String downloaded(Path file, Charset charset) throws IOException {
    PATIENCE.await(file + " is saved", () -> file.toFile().length() > 0);
    return Files.readString(file, charset);
  }
}
