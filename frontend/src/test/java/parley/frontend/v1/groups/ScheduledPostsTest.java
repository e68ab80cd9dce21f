package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.advance;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.v1.groups.Person.assertRefused;
import static parley.proto.v1.ParleyGrpc.getCancelScheduledPostMethod;
import static parley.proto.v1.ParleyGrpc.getCreateFollowersPostMethod;
import static parley.proto.v1.ParleyGrpc.getDeletePictureMethod;
import static parley.proto.v1.ParleyGrpc.getEditScheduledPostMethod;
import static parley.proto.v1.ParleyGrpc.getListGroupPostsMethod;
import static parley.proto.v1.ParleyGrpc.getListNotificationsMethod;
import static parley.proto.v1.ParleyGrpc.getListScheduledPostsMethod;
import static parley.proto.v1.ParleyGrpc.getMoveScheduledPostMethod;
import static parley.proto.v1.ParleyGrpc.getSchedulePostMethod;
import static parley.proto.v1.ParleyGrpc.getUpdatePostMethod;
import static parley.proto.v1.ParleyGrpc.getVoteMethod;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.log.Command;
import parley.log.Standing;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Notification;
import parley.proto.v1.Notification.Kind;
import parley.proto.v1.Post;
import parley.proto.v1.ScheduledPost;
import parley.proto.v1.ScheduledPost.Failure;
import parley.testing.Sampled;

/**
 * A scheduled post appears once for its audience, or its author learns why not. Polls report their
 * ends.
 */
@Tag("exhaustive")
class ScheduledPostsTest {
  private static final long START_S = 1_800_000_000L;
  private static final String POLL = "poll { options: ['Mon', 'Tue'] duration_seconds: 3600 }";
  private static final String CLASS = "group: 'class5b'";

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private Person ann;
  private Person bob;

  @BeforeEach
  void signUp() {
    store.setTime(START_S * 1_000);
    ann = Person.signUp(cluster, "ann", 1);
    bob = Person.signUp(cluster, "bob", 2);
    store.createGroup("class5b", "bob", "ann");
  }

  private static String at(int hour) {
    return " publish_time { seconds: %d }".formatted(START_S + 3_600L * hour);
  }

  private void pass(int hour) {
    store.setTime((START_S + 3_600L * hour + 60) * 1_000);
    advance(Duration.ofSeconds(3));
  }

  private long schedule(String text, int hour) {
    return schedule(text, hour, "", "");
  }

  private long schedule(String text, int hour, String fields, String audience) {
    return ann.call(
            getSchedulePostMethod(),
            "post { author: ME text: '%s' request_id: '%1$s' %s } %s"
                    .formatted(text, fields, audience)
                + at(hour))
        .getId();
  }

  private void move(long id, int hour) {
    ann.call(getMoveScheduledPostMethod(), "user: ME id: " + id + at(hour));
  }

  private ScheduledPost edit(long id, int hour, String fields) {
    return ann.call(
        getEditScheduledPostMethod(), "user: ME id: %d %s".formatted(id, fields) + at(hour));
  }

  private void cancel(long id) {
    ann.call(getCancelScheduledPostMethod(), "user: ME id: " + id);
  }

  private static List<ScheduledPost> scheduled(Person user) {
    return user.call(getListScheduledPostsMethod(), "user: ME").getScheduledPostsList();
  }

  private static List<Notification> notices(Person user, Kind kind) {
    return user.call(
            getListNotificationsMethod(), "user: ME with_timed_events: true kinds: " + kind)
        .getNotificationsList();
  }

  private void assertFailed(Failure... failures) {
    assertThat(scheduled(ann)).extracting(ScheduledPost::getFailure).containsExactly(failures);
    assertThat(notices(ann, Kind.SCHEDULE_FAILED)).hasSameSizeAs(failures);
  }

  @Test
  @Sampled
  void postsAppearAtTheirTimesUnlessMovedOrCancelled() {
    long first = schedule("first", 1);
    assertThat(schedule("first", 1)).as("a retry").isEqualTo(first);
    long moved = schedule("moved", 1);
    move(moved, 2);
    cancel(schedule("cancelled", 1));
    pass(0);
    assertThat(store.posts("ann")).isEmpty();

    pass(1);
    assertThat(store.posts("ann")).containsExactly("first");
    assertThat(scheduled(ann)).extracting(ScheduledPost::getId).containsExactly(moved);
    assertRefused(ErrorReason.SCHEDULED_POST_NOT_FOUND, () -> cancel(first));

    pass(2);
    assertThat(store.posts("ann")).containsExactly("first", "moved");
  }

  @Test
  void twoPrimariesPublishOnce() {
    schedule("once", 1);
    store.holdCommits();
    pass(1);
    assertThat(store.waiting()).isPositive();
    store.changePrimary(2);
    pass(1);
    store.release();
    pass(1);

    assertThat(store.posts("ann")).containsExactly("once");
    assertThat(scheduled(ann)).isEmpty();
  }

  @Test
  void aMoveStopsAPostThatIsInFlight() {
    long id = schedule("moved", 1);
    store.holdCommits();
    var move = ann.client().begin(getMoveScheduledPostMethod(), "user: 'ann' id: " + id + at(2));
    runUntil(() -> store.waiting() == 1);
    pass(1);
    assertThat(store.waiting()).isEqualTo(2);
    store.release();
    runUntil(move::isDone);
    pass(1);
    assertThat(store.posts("ann")).isEmpty();

    pass(2);
    assertThat(store.posts("ann")).containsExactly("moved");
  }

  @Test
  void anEditReplacesTextAndWarningAndKeepsTheRest() {
    String picture = " pictures { id: %d }".formatted(store.addPicture("ann", "a bus"));
    long id = schedule("typo", 1, "warning: 'spoiler' " + POLL + picture, CLASS);
    assertThat(edit(id, 1, "warning: 'trip'").getPost().getWarning()).isEqualTo("trip");
    assertThat(edit(id, 2, "text: '@bob when?'").getId()).isEqualTo(id);
    pass(1);
    assertThat(bob.texts("")).isEmpty();

    pass(2);
    assertThat(bob.texts("")).containsExactly("@bob when?");
    Post post = notices(bob, Kind.MENTION).get(0).getPost();
    assertThat(post.getWarning()).isEmpty();
    assertThat(post.getGroup()).isEqualTo("class5b");
    assertThat(post.getPictures(0).getDescription()).isEqualTo("a bus");
    assertThat(post.getPoll().getOptionsCount()).isEqualTo(2);
    assertRefused(ErrorReason.SCHEDULED_POST_NOT_FOUND, () -> edit(id, 3, "text: 'late'"));
  }

  /** {@code RecordsTest} shows that a replaced value is erased. */
  @Test
  void anEditIsOneEntryThatReplacesTheOldText() {
    long id = schedule("secret", 1);
    edit(id, 1, "text: 'harmless'");

    assertThat(store.index()).isEqualTo(id + 1);
    assertThat(store.command(id + 1))
        .isInstanceOfSatisfying(Command.Put.class, put -> assertThat(put.replaces()).isEqualTo(id));
  }

  @Test
  void aRefusedEditLosesNothing() {
    long id = schedule("kept", 1);
    assertRefused(ErrorReason.FIELD_EMPTY, () -> edit(id, 1, "text: ' '"));
    String tooLong = "text: '%s'".formatted("x".repeat(100_000));
    assertRefused(ErrorReason.TOO_MANY_BYTES, () -> edit(id, 1, tooLong));
    assertRefused(
        ErrorReason.SCHEDULED_POST_NOT_FOUND,
        () -> bob.call(getEditScheduledPostMethod(), "user: ME text: 'mine' id: " + id + at(1)));
    pass(1);

    assertThat(store.posts("ann")).containsExactly("kept");
  }

  @Test
  void anEditThatOvertakesThePostIsPublishedInstead() {
    long id = schedule("old", 1);
    store.holdCommits();
    var edit =
        ann.client()
            .begin(getEditScheduledPostMethod(), "user: 'ann' text: 'new' id: " + id + at(1));
    runUntil(() -> store.waiting() == 1);
    pass(1);
    assertThat(store.waiting()).isEqualTo(2);
    store.release();
    runUntil(edit::isDone);
    pass(1);

    assertThat(store.posts("ann")).containsExactly("new");
    assertThat(scheduled(ann)).isEmpty();
  }

  @Test
  void aGroupPostKeepsItsFilesAndStartsItsPollLater() {
    String files =
        " pictures { id: %d } documents { id: %d name: 'a.pdf' }"
            .formatted(store.addPicture("ann", "a bus"), store.addDocument("ann", "PDF").upload());
    schedule("@bob when?", 100, POLL + files, CLASS);
    pass(100);

    Post post = notices(bob, Kind.MENTION).get(0).getPost();
    assertThat(post.getGroup()).isEqualTo("class5b");
    assertThat(post.getPictures(0).getDescription()).isEqualTo("a bus");
    assertThat(post.getDocuments(0).getName()).isEqualTo("a.pdf");
    assertThat(post.getPoll().getEndTime().getSeconds() - post.getCreateTime().getSeconds())
        .isBetween(3_600L, 3_603L);
  }

  private long scheduleSheet(int hour, int hours, String more) {
    String poll = "poll { options: 'Yes' duration_seconds: %d sheet { names: AUTHOR %s } }";
    return schedule("@bob match", hour, poll.formatted(3_600 * hours, more), CLASS);
  }

  private static long endHour(Post post) {
    return (post.getPoll().getEndTime().getSeconds() - START_S) / 3_600;
  }

  @Test
  void aSheetKeepsItsEndWhenItsPostMovesOrIsLate() {
    long id = scheduleSheet(240, 48, "");

    move(id, 2);
    assertThat(endHour(scheduled(ann).get(0).getPost())).isEqualTo(288);
    assertThat(endHour(edit(id, 100, "keep_text: true").getPost())).isEqualTo(288);
    assertRefused(ErrorReason.INVALID_PUBLISH_TIME, () -> move(id, 288));
    pass(110);

    assertThat(endHour(notices(bob, Kind.MENTION).get(0).getPost())).isEqualTo(288);
  }

  @Test
  void aScheduledSheetEndsAtTheTimeThatItsAuthorNames() {
    String end = "end_time { seconds: %d }";
    assertRefused(
        ErrorReason.INVALID_PUBLISH_TIME,
        () -> scheduleSheet(10, 48, end.formatted(START_S + 9 * 3_600)));
    long id = scheduleSheet(10, 48, end.formatted(START_S + 20 * 3_600));
    assertThat(endHour(scheduled(ann).get(0).getPost())).isEqualTo(20);

    String later = "keep_text: true sheet_" + end.formatted(START_S + 40 * 3_600);
    assertThat(endHour(edit(id, 30, later).getPost())).isEqualTo(40);
  }

  @Test
  void anEarlierPostMustNotMakeItsSheetOutlastRetention() {
    store.commitDeed(new Command.SetRetention(40, 0, 0, 0), 0);
    long id = scheduleSheet(50 * 24, 48, "");

    assertRefused(ErrorReason.SHEET_TOO_LONG, () -> move(id, 1));
  }

  @Test
  void aPollAndTheSheetOfADraftKeepTheirDuration() {
    move(schedule("when?", 100, POLL, CLASS), 1);
    move(scheduleSheet(4_000 * 365 * 24, 48, ""), 2);

    assertThat(scheduled(ann)).map(it -> endHour(it.getPost())).containsExactly(2L, 50L);
  }

  @Test
  void deletingAPictureDeletesItsScheduledPosts() {
    schedule("look", 1, "pictures { id: %d }".formatted(store.addPicture("ann", "")), "");
    String name = scheduled(ann).get(0).getPost().getPictures(0).getName();

    cluster.operator(1).call(getDeletePictureMethod(), "name: '%s'".formatted(name));

    assertThat(scheduled(ann)).isEmpty();
  }

  @Test
  void aRefusedPostWaitsForItsAuthor() {
    long parent = store.post("bob", "question");
    long inGroup = schedule("trip", 1, "", CLASS);
    schedule("answer", 1, "reply_to: " + parent, "");
    bob.remove("ann");
    store.commit(new Command.RemovePost("bob", parent));
    pass(1);
    bob.add("ann", "");
    pass(2);
    assertFailed(Failure.NOT_ALLOWED, Failure.PARENT_GONE);
    assertThat(ann.call(getListNotificationsMethod(), "user: ME").getNotificationsList())
        .noneMatch(one -> one.getKind() == Kind.SCHEDULE_FAILED);

    move(inGroup, 3);
    pass(3);
    assertThat(bob.texts("")).containsExactly("trip");
    assertFailed(Failure.PARENT_GONE);
  }

  @Test
  void aSuspensionFailsThePost() {
    schedule("hello", 1);
    store.setStanding("ann", Standing.SUSPENDED);
    pass(1);
    store.setStanding("ann", Standing.MEMBER);
    ann = new Person("ann", cluster.groupClient(1, "Bearer " + store.signIn("ann")));

    assertFailed(Failure.NOT_ALLOWED);
  }

  @Test
  void aPostForFollowersNeverBecomesPublic() {
    Person cy = Person.signUp(cluster, "cy", 1);
    store.follow("bob", "ann");
    store.commit(new Command.SetLocked("ann", true));
    schedule("@bob @cy when?", 1, POLL, "followers_only: true");
    schedule("too late", 2, "", "followers_only: true");
    pass(1);
    Post post = notices(bob, Kind.MENTION).get(0).getPost();
    assertThat(post.getFollowersOf()).isEqualTo("ann");
    assertThat(notices(cy, Kind.MENTION)).isEmpty();

    bob.call(getVoteMethod(), "user: ME choices: 0 index: " + post.getIndex());
    store.commit(new Command.SetLocked("ann", false));
    pass(3);
    assertFailed(Failure.NOT_ALLOWED);
    assertThat(notices(bob, Kind.POLL_CLOSED)).hasSize(1);
  }

  @Test
  void aRestoreHoldsBackOnlyOverduePosts() {
    schedule("overdue", 1);
    schedule("future", 3);
    cluster.stop(1);
    cluster.stop(2);
    store.restore();
    pass(2);
    ann = new Person("ann", cluster.groupClient(1, "Bearer " + store.signIn("ann")));
    pass(2);
    pass(3);

    assertThat(store.posts("ann")).containsExactly("future");
    assertFailed(Failure.RESTORED);
  }

  @Test
  void onlyTheAuthorsTokenReadsThemAndTheyEndWithThePassword() {
    schedule("secret", 1);
    assertRefused(ErrorReason.WRONG_USER, () -> scheduled(new Person("ann", bob.client())));
    assertRefused(ErrorReason.WRONG_USER, () -> scheduled(new Person("ann", cluster.operator(1))));

    store.commit(new Command.SetPassword("ann", ""));
    pass(1);
    assertThat(store.posts("ann")).isEmpty();
  }

  @Test
  void mistakesAreRefusedAtOnce() {
    assertRefused(ErrorReason.INVALID_PUBLISH_TIME, () -> schedule("past", -1));
    assertRefused(ErrorReason.INVALID_PUBLISH_TIME, () -> schedule("far", 8_000 * 366 * 24));
    assertRefused(ErrorReason.GROUP_NAMED_IN_TEXT, () -> schedule("for @class5b", 1));
    assertRefused(ErrorReason.POST_NOT_FOUND, () -> schedule("reply", 1, "reply_to: 1", ""));
    assertRefused(
        ErrorReason.NOT_GROUP_MANAGER, () -> schedule("hear", 1, "announce: true", CLASS));
    assertRefused(
        ErrorReason.ACCOUNT_NOT_LOCKED, () -> schedule("hi", 1, "", "followers_only: true"));
    IntStream.range(0, 50).forEach(i -> schedule("post " + i, 1));
    assertRefused(ErrorReason.LIMIT_REACHED, () -> schedule("more", 1));
  }

  @Test
  void theEndOfAPollNotifiesItsAuthorAndVotersOnceAcrossFailovers() {
    long poll = ann.post("when?", POLL).getIndex();
    List<Person> voters = new ArrayList<>(List.of(ann));
    IntStream.range(0, 25).forEach(i -> voters.add(Person.signUp(cluster, "voter" + i, 1)));
    for (Person voter : voters) {
      bob.add(voter.name(), "");
      voter.call(getVoteMethod(), "user: ME choices: 0 index: " + poll);
    }
    Person former = voters.remove(1);
    bob.remove(former.name());
    pass(0);
    assertThat(notices(ann, Kind.POLL_CLOSED)).isEmpty();

    store.holdCommits();
    pass(1);
    store.changePrimary(2);
    pass(1);
    store.release();
    pass(1);
    store.changePrimary(1);
    pass(1);

    assertThat(voters)
        .allSatisfy(voter ->
            assertThat(notices(voter, Kind.POLL_CLOSED))
                .extracting(one -> one.getPost().getIndex())
                .containsExactly(poll));
    assertThat(notices(bob, Kind.POLL_CLOSED)).isEmpty();
    assertThat(notices(former, Kind.POLL_CLOSED)).isEmpty();
  }

  @Test
  void repliesToADeletedOwnersThreadFailWithoutBlockingLaterPosts() {
    store.follow("ann", "bob");
    store.commit(new Command.SetLocked("bob", true));
    long thread =
        bob.call(getCreateFollowersPostMethod(), "author: ME text: 'hi' request_id: 'hi'")
            .getIndex();
    schedule("in time", 1, POLL + " reply_to: " + thread, "followers_only: true");
    schedule("too late", 2, "reply_to: " + thread, "followers_only: true");
    schedule("public", 3);
    pass(1);
    assertThat(notices(bob, Kind.REPLY))
        .extracting(one -> one.getPost().getFollowersOf())
        .containsExactly("bob");

    store.commit(new Command.RemoveUser("bob"));
    pass(3);
    assertFailed(Failure.NOT_ALLOWED);
    assertThat(store.posts("ann")).contains("public").doesNotContain("too late");
    assertThat(notices(ann, Kind.POLL_CLOSED)).isEmpty();
    store.holdCommits();
    pass(4);
    assertThat(store.waiting()).as("commands that the timer repeats").isZero();
  }

  @Test
  void aScheduledAnnouncementCanBeCorrected() {
    bob.call(
        getSchedulePostMethod(),
        "post { author: ME text: 'Monday' request_id: 'a' announce: true } " + CLASS + at(1));
    pass(1);
    Post post = ann.inClass(getListGroupPostsMethod(), "").getPosts(0);
    bob.call(getUpdatePostMethod(), "author: ME text: 'Tuesday' index: " + post.getIndex());

    assertThat(post.getAnnouncement()).isTrue();
    assertThat(ann.texts("")).containsExactly("Tuesday");
  }
}
