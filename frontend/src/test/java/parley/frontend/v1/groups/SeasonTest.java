package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.v1.groups.Person.assertRefused;

import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.RecordKind;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListSeriesAnswersResponse;
import parley.proto.v1.ListSheetAnswersResponse.Answer;
import parley.proto.v1.Notification;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Series;
import parley.proto.v1.Sheet;

/** Bob trains on four Tuesdays from March 16, just after midnight in Berlin. Ann manages. */
@Tag("exhaustive")
class SeasonTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private Person ann;
  private Person bob;
  private Person cy;
  private Person dee;
  private GroupRef group;
  private long id;

  @BeforeEach
  void createGroup() {
    store.setTime(seconds("03-12T09:00") * 1_000);
    ann = Person.signUp(cluster, "ann", 1);
    bob = Person.signUp(cluster, "bob", 2);
    cy = Person.signUp(cluster, "cy", 3);
    dee = Person.signUp(cluster, "dee", 1);
    group = store.createGroup("class5b", "ann", "bob", "cy", "dee");
  }

  private static long seconds(String local) {
    return LocalDateTime.parse("2027-" + local).atZone(ZoneId.of("Europe/Berlin")).toEpochSecond();
  }

  private void create(String names) {
    String request =
        """
        post { author: ME text: 'Training' request_id: 'a' poll { options: ['Yes', 'No'] sheet { names: %s
        several_people: true event { start_time { seconds: %d } time_zone: 'Europe/Berlin' } } } }
        every_weeks: 1 last_day: '2027-04-06'
        """
            .formatted(names, seconds("03-16T00:30"));
    id = bob.inClass(ParleyGrpc.getCreateSeriesMethod(), request).getId();
    reach("03-12T09:01");
  }

  private void reach(String local) {
    store.setTime(seconds(local) * 1_000);
    Simulation.advance(Duration.ofSeconds(3));
  }

  private List<String> set(Person user, String first, String last, String rest) {
    String request = "user: ME id: %d first_day: '2027-%s' last_day: '2027-%s' %s";
    return user
        .call(ParleyGrpc.getSetAbsenceMethod(), request.formatted(id, first, last, rest))
        .getAbsencesList()
        .stream()
        .map(it ->
            (it.getPerson().getName() + it.getFirstDay() + it.getLastDay())
                .replace("2027-", " ")
                .strip())
        .toList();
  }

  private long nextPost() {
    Series series = bob.call(ParleyGrpc.getGetSeriesMethod(), "user: ME id: " + id);
    return series.getDates(0).getIndex();
  }

  private Sheet sheet(Person user, long post) {
    return user.call(ParleyGrpc.getGetPollMethod(), "viewer: ME index: " + post).getSheet();
  }

  private List<ListSeriesAnswersResponse> pages(Person user) {
    List<ListSeriesAnswersResponse> pages = new ArrayList<>();
    String token = "";
    do {
      String request = "user: ME id: %d page_token: '%s'".formatted(id, token);
      pages.add(user.call(ParleyGrpc.getListSeriesAnswersMethod(), request));
      token = pages.get(pages.size() - 1).getNextPageToken();
    } while (!token.isEmpty());
    return pages;
  }

  /** Each date has its total of "Yes", its answers, and after a slash who is away. */
  private List<String> table(Person user) {
    return pages(user).stream()
        .flatMap(page -> page.getColumnsList().stream())
        .map(it ->
            it.getDate().getOptions(0).getVoteCount()
                + names(it.getAnswersList())
                + " /"
                + names(it.getAwayList()))
        .toList();
  }

  private static String names(List<Answer> answers) {
    return answers.stream()
        .flatMap(it -> it.getPeopleList().stream().map(one -> " " + it.getUser() + one.getName()))
        .collect(Collectors.joining());
  }

  @Test
  void absencesJoinAndSplitAndThePastStays() {
    create("READERS");
    set(cy, "03-20", "03-25", "away: true");
    set(cy, "03-26", "04-10", "away: true");
    assertThat(set(cy, "03-23", "03-23", "away: true person { name: 'Mia' }"))
        .containsExactly("03-20 04-10", "Mia 03-23 03-23");
    assertThat(set(cy, "03-30", "03-30", ""))
        .containsExactly("03-20 03-29", "Mia 03-23 03-23", "03-31 04-10");

    reach("03-24T00:10");
    assertThat(set(cy, "03-01", "05-01", "")).containsExactly("03-20 03-23", "Mia 03-23 03-23");
    assertThat(set(dee, "03-01", "03-24", "away: true")).containsExactly("03-24 03-24");
    assertRefused(ErrorReason.INVALID_FIELD, () -> set(dee, "03-01", "03-23", "away: true"));
  }

  @Test
  void aMemberWhoIsAwayGetsNoReminderUntilSheTakesItBack() {
    create("ORGANIZERS");
    set(cy, "03-16", "03-23", "away: true person { name: 'Mia' }");
    set(dee, "03-15", "03-15", "away: true");
    long post = nextPost();
    assertThat(sheet(cy, post).getOwnAwayList()).map(Sheet.Person::getName).containsExactly("Mia");
    assertThat(
            bob.call(
                    ParleyGrpc.getListSheetAnswersMethod(),
                    "user: ME unanswered: true index: " + post)
                .getAnswersList())
        .flatMap(Answer::getAwayList)
        .map(Sheet.Person::getName)
        .containsExactly("Mia");

    reach("03-15T01:00");
    assertThat(reminders(cy)).isZero();
    assertThat(reminders(dee)).isOne();

    set(cy, "03-23", "03-23", "person { name: 'Mia' }");
    reach("03-17T01:00");
    reach("03-22T01:00");
    assertThat(reminders(cy)).isOne();
  }

  @Test
  void aParentIsStillRemindedForAChildWhoIsNotAway() {
    create("READERS");
    set(cy, "03-16", "03-16", "away: true person { name: 'Mia' }");
    assertThat(set(cy, "03-23", "03-23", "away: true person { name: 'Leo' }")).hasSize(2);
    assertThat(set(cy, "03-23", "03-23", "away: true person { name: 'mia' }"))
        .as("the same child")
        .contains("Mia 03-16 03-16", "Mia 03-23 03-23");

    reach("03-15T01:00");
    assertThat(reminders(cy)).isOne();
    reach("03-17T01:00");
    reach("03-22T01:00");
    assertThat(reminders(cy)).isOne();
  }

  private static long reminders(Person user) {
    return user
        .call(ParleyGrpc.getListNotificationsMethod(), "user: ME with_sheets: true")
        .getNotificationsList()
        .stream()
        .filter(it -> it.getKind() == Notification.Kind.SHEET_REMINDER)
        .count();
  }

  @Test
  void anAnswerOrAnotherDayEndsAnAbsenceOnADate() {
    create("READERS");
    long post = nextPost();
    set(cy, "03-16", "03-16", "away: true");
    set(dee, "03-16", "03-16", "away: true");
    cy.call(ParleyGrpc.getAnswerSheetMethod(), "user: ME choices: 0 index: " + post);
    assertThat(sheet(cy, post).getOwnAwayList()).isEmpty();
    assertThat(sheet(dee, post).getOwnAwayList()).hasSize(1);

    bob.call(
        ParleyGrpc.getUpdateSheetMethod(),
        "user: ME index: %d event { start_time { seconds: %d } }"
            .formatted(post, seconds("03-17T00:30")));
    assertThat(sheet(dee, post).getOwnAwayList()).isEmpty();
  }

  @Test
  void theTableHasOnlyTheNamesThatItsReaderMaySee() {
    create("AUTHOR");
    long post = nextPost();
    cy.call(
        ParleyGrpc.getAnswerSheetMethod(),
        "user: ME people { name: 'Mia' choices: 0 } index: " + post);
    dee.call(ParleyGrpc.getAnswerSheetMethod(), "user: ME choices: 0 index: " + post);
    set(cy, "03-23", "03-30", "away: true person { name: 'Mia' }");
    set(dee, "03-30", "03-30", "away: true");

    assertThat(table(bob)).containsExactly("2 cyMia dee /", "0 / cyMia", "0 / cyMia dee", "0 /");
    assertThat(table(dee)).containsExactly("2 dee /", "0 /", "0 / dee", "0 /");
    assertThat(table(ann)).as("a manager").containsExactly("2 /", "0 /", "0 /", "0 /");
    assertThat(pages(bob).get(0).getSeesNames()).isTrue();
    assertThat(pages(ann).get(0).getSeesNames()).isFalse();
    Person stranger = Person.signUp(cluster, "eve", 1);
    assertRefused(ErrorReason.SERIES_NOT_FOUND, () -> table(stranger));
    assertRefused(
        ErrorReason.SERIES_NOT_FOUND, () -> set(stranger, "03-30", "03-30", "away: true"));
  }

  @Test
  void aBlockAndLeavingTheGroupHideAnAbsence() {
    create("READERS");
    set(cy, "03-23", "03-23", "away: true");
    store.commit(new Command.Block("cy", "dee", false));
    assertThat(table(dee).get(1)).isEqualTo("0 /");
    assertThat(table(ann).get(1)).isEqualTo("0 / cy");

    ann.remove("cy");
    assertThat(table(ann).get(1)).isEqualTo("0 /");
  }

  @Test
  void theTableOutlastsTheSeasonAndAbsencesGoWithTheirSeries() {
    create("READERS");
    set(cy, "03-16", "03-16", "away: true");
    reach("05-01T09:00");
    assertThat(table(bob)).as("the others were never posted").containsExactly("0 / cy");

    bob.call(ParleyGrpc.getEndSeriesMethod(), "user: ME id: " + id);
    reach("05-01T09:01");
    assertThat(store.records("cy", RecordKind.ABSENCES)).isEmpty();
    assertThat(store.records("bob", RecordKind.SERIES)).isEmpty();
  }

  @Test
  void aDateWithManyAnswersContinuesOnTheNextPage() {
    create("READERS");
    long post = nextPost();
    set(cy, "03-16", "03-23", "away: true");
    for (int i = 0; i < 1_001; i++) {
      String name = "fan" + i;
      store.commit(new Command.CreateUser(name, Command.Profile.EMPTY, "hash", 1));
      store.commitIn(group, Deed.NONE, new Command.SetMembership("ann", name, GroupRole.MEMBER));
      store.commitIn(
          group,
          Deed.NONE,
          new Command.Answer(
              name, "bob", post, List.of(0), List.of(0), Long.MAX_VALUE, 0, 0, store.index(), 1));
    }

    assertThat(pages(bob))
        .flatMap(ListSeriesAnswersResponse::getColumnsList)
        .map(it -> it.getDate().getNumber() + ": " + it.getAnswersCount() + " " + it.getAwayCount())
        .containsExactly("0: 1000 1", "0: 1 0", "1: 0 1", "2: 0 0", "3: 0 0");
  }
}
