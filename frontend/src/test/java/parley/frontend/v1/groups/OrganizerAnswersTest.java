package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.v1.groups.Person.assertRefused;

import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.Standing;
import parley.proto.v1.AnswerName;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListSheetAnswersResponse.Answer;
import parley.proto.v1.Notification;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Poll;
import parley.proto.v1.Sheet;

/** Bob asks who takes the only place, in a group that Ann manages. Cy phones. */
@Tag("exhaustive")
class OrganizerAnswersTest {
  private static final long START_S = 1_800_000_000L;
  private static final long HOUR_S = 3_600;

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private Person ann;
  private Person bob;
  private Person cy;
  private Person dee;
  private long post;

  /** Answers end after 2 hours, and the event starts after 4. */
  private void ask(String names) {
    store.setTime(START_S * 1_000);
    ann = Person.signUp(cluster, "ann", 1);
    bob = Person.signUp(cluster, "bob", 2);
    cy = Person.signUp(cluster, "cy", 3);
    dee = Person.signUp(cluster, "dee", 3);
    store.createGroup("class5b", "ann", "bob", "cy", "dee");
    String poll =
        """
        poll { options: ['Yes', 'No'] duration_seconds: 7200 sheet { names: %s places: [1, 0]
        several_people: true event { start_time { seconds: %d } } } }
        """;
    post = bob.post("Match", poll.formatted(names, START_S + 4 * HOUR_S)).getIndex();
    reach(0);
  }

  private void reach(int hour) {
    store.setTime((START_S + hour * HOUR_S + 120) * 1_000);
    Simulation.advance(Duration.ofSeconds(3));
  }

  private <R> R call(Person user, MethodDescriptor<?, R> method, String rest) {
    return user.call(method, "user: ME index: %d %s".formatted(post, rest));
  }

  private Sheet sheetOf(Person user) {
    return user.call(ParleyGrpc.getGetPollMethod(), "viewer: ME index: " + post).getSheet();
  }

  private Poll send(Person user, String fields) {
    return call(user, ParleyGrpc.getAnswerSheetMethod(), fields);
  }

  private Poll answer(Person user, String fields) {
    return send(user, fields + " replaces: " + sheetOf(user).getOwnAnswer());
  }

  private Poll answerForCy(Person organizer, String fields) {
    return send(organizer, fields + " member: 'cy' replaces: " + sheetOf(cy).getOwnAnswer());
  }

  private List<Notification> notices(Person user, Notification.Kind kind) {
    Simulation.advance(Duration.ofSeconds(2));
    return user.call(
            ParleyGrpc.getListNotificationsMethod(),
            "user: ME known_kinds: '%s' kinds: %s".formatted(kind, kind))
        .getNotificationsList();
  }

  @Test
  void theMemberIsToldOnceAndCanMakeTheAnswerHerOwn() {
    ask("ORGANIZERS");
    assertThat(answerForCy(ann, "choices: 0").getOwnChoicesList()).as("Ann's own").isEmpty();
    send(ann, "member: 'cy' choices: 0");

    assertThat(sheetOf(cy).getOwnAnswerBy()).isEqualTo("ann");
    assertThat(call(bob, ParleyGrpc.getListSheetAnswersMethod(), "").getAnswersList())
        .singleElement()
        .returns("cy", Answer::getUser)
        .returns("ann", Answer::getBy);
    assertThat(notices(cy, Notification.Kind.SHEET_ANSWER_GIVEN))
        .singleElement()
        .returns("ann", Notification::getAbout)
        .returns(post, it -> it.getPost().getIndex());

    assertThat(answer(cy, "choices: 0").getSheet().getOwnAnswerBy()).isEmpty();
    assertRefused(ErrorReason.ANSWER_CONFLICT, () -> send(ann, "member: 'cy' choices: 1"));
  }

  @Test
  void placesAndTheWaitingListApply() {
    ask("ORGANIZERS");
    answer(dee, "choices: 0");
    assertRefused(ErrorReason.OPTION_FULL, () -> answerForCy(bob, "choices: 0"));
    assertRefused(ErrorReason.INVALID_CHOICE, () -> answerForCy(bob, "choices: 2"));
    assertThat(notices(cy, Notification.Kind.SHEET_ANSWER_GIVEN)).isEmpty();

    answerForCy(bob, "people { name: 'Mia' choices: 0 may_wait: true } people { choices: 1 }");
    answer(dee, "");

    assertThat(notices(cy, Notification.Kind.SHEET_PLACE_GIVEN).get(0).getPlacedPeopleList())
        .map(it -> it.getName() + it.getChoicesList())
        .containsExactly("Mia[0]");
  }

  @Test
  void herPeopleKeepTheirIdsAndHerOtherNamesStayHidden() {
    ask("ORGANIZERS");
    Sheet own =
        answer(cy, "people { name: 'Mia' choices: 0 } people { name: 'Leo' choices: 1 }")
            .getSheet();
    answer(cy, "");

    Poll seen =
        answerForCy(
            ann,
            "people { id: %d choices: 0 } people { name: 'Kim' choices: 1 }"
                .formatted(own.getOwnPeople(0).getId()));

    assertThat(seen.toString()).doesNotContain("Leo");
    assertThat(sheetOf(cy).getOwnPeopleList())
        .map(Sheet.Person::getName)
        .containsExactly("Mia", "Kim");
    assertThat(cy.call(ParleyGrpc.getListAnswerNamesMethod(), "user: ME").getNamesList())
        .map(AnswerName::getName)
        .containsExactly("Kim", "Leo", "Mia");
    assertThat(ann.call(ParleyGrpc.getListAnswerNamesMethod(), "user: ME").getNamesList())
        .isEmpty();
  }

  @Test
  void itWorksAfterTheDeadlineUntilTheSheetIsFinal() {
    ask("ORGANIZERS");
    reach(3);
    answerForCy(bob, "choices: 0");
    answerForCy(bob, "choices: 1");
    assertThat(notices(bob, Notification.Kind.SHEET_PLACE_FREED)).as("his own action").isEmpty();
    answerForCy(bob, "choices: 0");
    assertThat(answer(cy, "choices: 1").getOwnChoicesList()).containsExactly(1);

    reach(5);
    answerForCy(bob, "");
    assertThat(notices(cy, Notification.Kind.SHEET_ANSWER_REMOVED)).hasSize(1);
    answerForCy(bob, "choices: 0");
    reach(29);
    assertRefused(ErrorReason.POLL_ENDED, () -> answerForCy(bob, "choices: 1"));
  }

  @Test
  void itNeedsAnOrganizerWhoSeesTheNamesAndAnEventThatIsOn() {
    ask("AUTHOR");
    assertRefused(ErrorReason.SHEET_AUTHOR_ONLY, () -> answerForCy(ann, "choices: 0"));
    assertRefused(ErrorReason.SHEET_AUTHOR_ONLY, () -> answerForCy(dee, "choices: 0"));

    call(bob, ParleyGrpc.getUpdateSheetMethod(), "cancel: true");
    assertRefused(ErrorReason.POLL_ENDED, () -> answerForCy(bob, "choices: 0"));
  }

  @Test
  void aReaderWhoSeesTheNamesIsNoOrganizer() {
    ask("READERS");
    assertRefused(ErrorReason.SHEET_AUTHOR_ONLY, () -> answerForCy(dee, "choices: 0"));
  }

  @Test
  void itNeedsTheLogFormat() {
    store.setFormat(36);
    ask("ORGANIZERS");
    assertRefused(ErrorReason.UPGRADE_PENDING, () -> answerForCy(bob, "choices: 0"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"left", "suspended", "no password", "blocks bob", "blocks ann", "no group"})
  void aMemberWhoCouldNotAnswerGetsNoAnswer(String why) {
    ask("ORGANIZERS");
    switch (why) {
      case "left" -> cy.remove("cy");
      case "suspended" -> store.setStanding("cy", Standing.SUSPENDED);
      case "no password" -> store.commit(new Command.SetPassword("cy", ""));
      case "no group" ->
          post =
              ann.call(
                      ParleyGrpc.getCreatePostMethod(),
                      "author: ME text: 'Match' request_id: 'a' poll { options: 'Yes'"
                          + " duration_seconds: 7200 sheet { names: AUTHOR } }")
                  .getIndex();
      default -> store.commit(new Command.Block("cy", why.substring("blocks ".length()), false));
    }

    assertThatThrownBy(() -> send(ann, "member: 'cy' people { name: 'Mia' choices: 0 }"))
        .hasMessageContaining("you can't answer for 'cy'");
  }
}
