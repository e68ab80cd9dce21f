package parley.frontend.v1.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.advance;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.proto.v1.ParleyGrpc.getAddInvitationsMethod;
import static parley.proto.v1.ParleyGrpc.getDeleteGroupMethod;
import static parley.proto.v1.ParleyGrpc.getDeleteUserMethod;
import static parley.proto.v1.ParleyGrpc.getGetCommunityMethod;
import static parley.proto.v1.ParleyGrpc.getGetGroupMethod;
import static parley.proto.v1.ParleyGrpc.getGetUserMethod;
import static parley.proto.v1.ParleyGrpc.getListDeedsMethod;
import static parley.proto.v1.ParleyGrpc.getListGroupPostsMethod;
import static parley.proto.v1.ParleyGrpc.getListGroupsMethod;
import static parley.proto.v1.ParleyGrpc.getListPendingDeletionsMethod;
import static parley.proto.v1.ParleyGrpc.getListPostsMethod;
import static parley.proto.v1.ParleyGrpc.getListTalksMethod;
import static parley.proto.v1.ParleyGrpc.getListUsersMethod;
import static parley.proto.v1.ParleyGrpc.getResumeRetentionMethod;
import static parley.proto.v1.ParleyGrpc.getSetPasswordMethod;
import static parley.proto.v1.ParleyGrpc.getSetRetentionMethod;
import static parley.proto.v1.ParleyGrpc.getSetStandingMethod;
import static parley.proto.v1.ParleyGrpc.getSignInMethod;
import static parley.proto.v1.ParleyGrpc.getUndoDeletionMethod;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import io.grpc.Status.Code;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.RetentionCommands.SetDeletion.Step;
import parley.log.RetentionPolicy;
import parley.log.Standing;
import parley.proto.v1.ListPendingDeletionsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.PendingDeletion;
import parley.proto.v1.Retention.Suspension;
import parley.testing.Sampled;

/** Deletions wait seven days of ticks, and can be undone until then. */
@Tag("exhaustive")
class PendingDeletionTest {
  private static final int WEEK_TICKS = 7 * 24 * 6;

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private ParleyClient admin;
  private ParleyClient ann;
  private GroupRef group;

  @BeforeEach
  void signUp() {
    store.setTime(1_800_000_000_000L);
    List.of("admin", "ann", "bob").forEach(store::signUp);
    store.setStanding("admin", Standing.ADMINISTRATOR);
    group = store.createGroup("class5b", "ann", "bob");
    store.follow("ann", "bob");
    store.follow("bob", "ann");
    store.post("bob", "hello");
    postInGroup();
    connect();
  }

  private void postInGroup() {
    store.commitIn(group, Deed.NONE, new Command.Post("ann", "zoo", 0, 0, false));
  }

  private void connect() {
    admin = client("admin");
    ann = client("ann");
  }

  private ParleyClient client(String user) {
    return cluster.groupClient(1, "Bearer " + store.signIn(user));
  }

  private static void delete(ParleyClient by, String name, boolean waits) {
    if (name.equals("class5b")) {
      by.call(getDeleteGroupMethod(), "group: 'class5b' wait: " + waits);
    } else {
      by.call(getDeleteUserMethod(), "name: '%s' wait: %s".formatted(name, waits));
    }
  }

  private static boolean undo(ParleyClient by, String name) {
    return by.call(getUndoDeletionMethod(), "name: '%s'".formatted(name)).getChanged();
  }

  private static ListPendingDeletionsResponse list(ParleyClient by) {
    return by.call(getListPendingDeletionsMethod(), "");
  }

  private static List<String> pending(ParleyClient by) {
    return list(by).getDeletionsList().stream().map(PendingDeletion::getName).toList();
  }

  private List<String> deeds() {
    return Lists.reverse(admin.call(getListDeedsMethod(), "").getDeedsList()).stream()
        .skip(1)
        .map(deed -> deed.getBy() + " " + deed.getText())
        .toList();
  }

  private void skipInterval() {
    Simulation.platform().skip(RetentionPolicy.TICK);
    store.setTime(store.timeMs() + RetentionPolicy.TICK.toMillis());
  }

  private void passTicks(int ticks) {
    for (int tick = 0; tick < ticks; tick++) {
      skipInterval();
      advance(Duration.ofSeconds(1));
    }
    advance(Duration.ofSeconds(3));
  }

  /** Writes the last tick before the deadline, and waits until the worker has seen it. */
  private void skipWeek() {
    long last =
        LongStream.rangeClosed(1, store.index())
            .filter(index -> store.command(index) instanceof Command.SetRetentionClock)
            .max()
            .orElseThrow();
    store.commit(
        new Command.SetRetentionClock(
            WEEK_TICKS, store.identity(), false, false, last, store.timeMs()));
    passTicks(1);
  }

  /** Returns the user of each command that has erased an account or a post. */
  private List<String> erased() {
    return LongStream.rangeClosed(1, store.index())
        .mapToObj(store::command)
        .filter(it -> it instanceof Command.RemoveUser || it instanceof Command.RemovePost)
        .map(Command::user)
        .toList();
  }

  @Test
  void erasesAfterSevenDaysAndAuditsEachStep() {
    delete(admin, "bob", true);
    delete(ann, "class5b", true);
    passTicks(1);
    passTicks(WEEK_TICKS);
    delete(admin, "bob", true);
    assertThat(list(admin).getDeletionsList())
        .as("a retry starts no new wait")
        .map(PendingDeletion::getPendingMinutes)
        .containsExactly(10, 10);
    assertThat(erased()).isEmpty();

    passTicks(1);

    assertThat(pending(admin)).isEmpty();
    assertThat(deeds())
        .containsExactly(
            "admin scheduled the deletion of the account of bob",
            "ann scheduled the deletion of the group (group class5b)",
            "(host, pending deletion) deleted the account of bob",
            "(host, pending deletion) deleted a post by ann (group class5b)",
            "(host, pending deletion) deleted the group (group class5b)");
    long index = store.index();
    passTicks(3);
    assertThat(store.index()).as("the clock has ended").isEqualTo(index);
  }

  @Test
  @Sampled
  void anAccountLosesAccessAtOnceAndItsPostsStay() {
    ParleyClient bob = client("bob");
    ParleyClient.WatchStream stream = bob.watch("user: 'bob'");
    runUntil(() -> !stream.received().isEmpty());
    String signIn = "name: 'bob' password: '%s'".formatted(FakeStore.PASSWORD);

    delete(admin, "bob", true);

    assertThat(stream.end().getCode()).isEqualTo(Code.UNAUTHENTICATED);
    assertRefused(Code.PERMISSION_DENIED, "suspended", () -> ann.call(getSignInMethod(), signIn));
    assertThat(ann.call(getListPostsMethod(), "author: 'bob'").getPostsCount()).isOne();
    assertThat(pending(ann)).isEmpty();
    assertRefused(Code.PERMISSION_DENIED, "administrators", () -> undo(ann, "bob"));

    assertThat(List.of(undo(admin, "bob"), undo(admin, "bob"))).containsExactly(true, false);
    assertRefused(Code.UNAUTHENTICATED, "", () -> bob.call(getListTalksMethod(), "user: 'bob'"));
    assertThat(ann.call(getSignInMethod(), signIn).getToken()).isNotEmpty();
    assertThat(deeds()).endsWith("admin undid the deletion of the account of bob");
  }

  @Test
  void aReportedPostStaysDeletedWhenItsGroupReturns() {
    String post = reportAndHide();

    admin.call(ParleyGrpc.getDeletePostMethod(), post);
    undo(ann, "class5b");

    assertRefused(
        Code.NOT_FOUND, "no post", () -> ann.call(ParleyGrpc.getDeletePostMethod(), post));
    assertThat(deeds()).contains("admin deleted a post by ann (group class5b)");
  }

  private String reportAndHide() {
    long post = store.commitIn(group, Deed.NONE, new Command.Post("ann", "rude", 0, 0, false));
    store.commit(
        new Command.Report("bob", "ann", List.of(post), "", ByteString.EMPTY, List.of(), 0));
    delete(ann, "class5b", true);
    return "author: 'ann' index: " + post;
  }

  @Test
  void onlyTheRightPasswordRevealsTheDateOfErasure() {
    delete(admin, "bob", true);
    ParleyClient anybody = cluster.parleyClient(1);
    String signIn = "name: 'bob' password: '%s'".formatted(FakeStore.PASSWORD);
    String change =
        "name: 'bob' old_password: '%s' new_password: 'brand new'".formatted(FakeStore.PASSWORD);

    assertThatThrownBy(() -> anybody.call(getSignInMethod(), signIn))
        .hasMessageContainingAll("erased around 2027-01-22", "ask an administrator");
    assertRefused(
        Code.PERMISSION_DENIED,
        "erased around",
        () -> anybody.call(getSetPasswordMethod(), change));
    assertThatThrownBy(() -> anybody.call(getSignInMethod(), "name: 'bob' password: 'a guess'"))
        .hasMessageNotContainingAny("erased", "suspended");
  }

  @Test
  void onlyItsMembersLearnThatAGroupWasDeleted() {
    store.signUp("otto");
    delete(ann, "class5b", true);

    assertRefused(
        Code.NOT_FOUND,
        "was deleted",
        () -> client("bob").call(getGetGroupMethod(), "group: 'Class5b'"));
    for (ParleyClient outsider : List.of(client("otto"), admin, cluster.operator(1))) {
      assertRefused(
          Code.NOT_FOUND,
          "there is no group named",
          () -> outsider.call(getGetGroupMethod(), "group: 'class5b'"));
    }
  }

  static Stream<List<Command>> standings() {
    Command promoted = new Command.SetStanding("bob", Standing.ADMINISTRATOR);
    return Stream.of(
        List.of(new Command.SetStaff("bob", true)),
        List.of(promoted),
        List.of(promoted, new Command.SetStanding("bob", Standing.SUSPENDED)),
        List.of(new Command.SetStanding("bob", Standing.SUSPENDED, true)));
  }

  @ParameterizedTest
  @MethodSource("standings")
  void anUndoBringsBackTheStandingFollowsAndMemberships(List<Command> deeds) {
    deeds.forEach(deed -> store.commitDeed(deed, 0));
    var before = admin.call(getListUsersMethod(), "with_groups: true");
    delete(admin, "bob", true);
    assertThat(admin.call(getGetUserMethod(), "name: 'bob'").getDeletionPending()).isTrue();
    assertRefused(
        Code.PERMISSION_DENIED,
        "undo it first",
        () -> admin.call(getSetStandingMethod(), "name: 'bob' standing: MEMBER"));

    undo(admin, "bob");
    assertThat(admin.call(getListUsersMethod(), "with_groups: true")).isEqualTo(before);

    delete(admin, "bob", true);
    delete(admin, "bob", false);
    assertThat(pending(admin)).isEmpty();
    assertThat(admin.call(getGetCommunityMethod(), "").getAdministratorsList())
        .containsExactly("admin");
  }

  @Test
  void aPendingDeletionLetsNobodyTakeOverAnAdministrator() {
    store.setStanding("bob", Standing.ADMINISTRATOR);
    delete(admin, "bob", true);

    assertRefused(
        Code.PERMISSION_DENIED, "", () -> admin.call(getAddInvitationsMethod(), "for_user: 'bob'"));
    assertThatThrownBy(() -> store.commit(new Command.SetPassword("bob", "")))
        .hasMessageContaining("NOT_PROVEN");
  }

  @Test
  void onlyAnAdministratorsDeletionOfAnotherMemberWaits() {
    store.createUsers("dora");
    store.setCommunity(false, Joiners.APPROVED);
    store.signUpWaiting("wes");
    assertRefused(Code.INVALID_ARGUMENT, "your own", () -> delete(admin, "admin", true));
    assertRefused(Code.PERMISSION_DENIED, "administrators", () -> delete(ann, "dora", true));
    assertRefused(Code.PERMISSION_DENIED, "approval", () -> delete(admin, "wes", true));
    assertRefused(Code.NOT_FOUND, "nobody", () -> delete(admin, "nobody", true));

    delete(admin, "dora", true);
    delete(admin, "bob", true);

    assertThatThrownBy(() -> store.post("dora", "no password")).hasMessageContaining("NOT_PROVEN");
    String token = admin.call(getListPendingDeletionsMethod(), "page_size: 1").getNextPageToken();
    assertThat(
            admin
                .call(getListPendingDeletionsMethod(), "page_token: '%s'".formatted(token))
                .getDeletionsList())
        .map(PendingDeletion::getName)
        .containsExactly("bob");
  }

  @Test
  void aGroupIsUnreadableAndOnlyAdministratorsUndoAnAdministratorsDeletion() {
    ParleyClient bob = client("bob");
    var before = bob.call(getListGroupPostsMethod(), "group: 'class5b'");
    assertRefused(Code.PERMISSION_DENIED, "managers", () -> delete(bob, "class5b", true));
    delete(ann, "class5b", true);

    assertRefused(
        Code.NOT_FOUND, "class5b", () -> ann.call(getListGroupPostsMethod(), "group: 'class5b'"));
    assertThatThrownBy(this::postInGroup).hasMessageContaining("NO_SUCH_GROUP");
    assertThat(pending(bob)).isEmpty();
    assertRefused(Code.NOT_FOUND, "class5b", () -> undo(bob, "class5b"));
    assertRefused(Code.NOT_FOUND, "class5b", () -> delete(bob, "class5b", false));
    assertThat(undo(ann, "class5b")).isTrue();

    delete(ann, "class5b", true);
    delete(admin, "class5b", true);
    assertThat(list(ann).getDeletionsList()).map(PendingDeletion::getBy).containsExactly("");
    assertThat(ann.call(getListGroupsMethod(), "").getGroupsList()).isEmpty();
    assertRefused(Code.PERMISSION_DENIED, "administrators", () -> undo(ann, "class5b"));
    assertRefused(Code.PERMISSION_DENIED, "administrators", () -> delete(ann, "class5b", false));
    undo(admin, "class5b");
    assertThat(bob.call(getListGroupPostsMethod(), "group: 'class5b'")).isEqualTo(before);
  }

  @Test
  void anAccountThatIsErasedMeanwhileLeavesAHiddenGroup() {
    delete(ann, "class5b", true);
    delete(admin, "bob", false);
    undo(ann, "class5b");

    assertThat(ann.call(getGetGroupMethod(), "group: 'class5b'").getMemberCount()).isOne();
  }

  @Test
  void aManagersDeletionWithoutWaitingIsAudited() {
    delete(ann, "class5b", false);

    assertThat(deeds()).endsWith("ann deleted the group (group class5b)");
  }

  @Test
  void anotherPrimaryCompletesAnInterruptedErasure() {
    IntStream.range(0, 2 * Erasure.POSTS_PER_STEP).forEach(i -> postInGroup());
    delete(ann, "class5b", true);
    delete(ann, "class5b", false);
    assertThat(list(ann).getDeletions(0).getErasing()).isTrue();
    assertRefused(Code.NOT_FOUND, "class5b", () -> undo(admin, "class5b"));

    cluster.frontend(2);
    store.changePrimary(2);

    runUntil(() -> pending(admin).isEmpty());
    assertThat(erased()).hasSize(2 * Erasure.POSTS_PER_STEP + 1);
  }

  /** Stops the worker's first command after the deadline on its way to the log. */
  private void holdErasure(String name) {
    delete(admin, name, true);
    skipWeek();
    long index = store.index();
    skipInterval();
    runUntil(() -> store.index() > index);
    store.holdCommits();
    runUntil(() -> store.waiting() > 0);
  }

  private void commit(String name, Step step) {
    boolean isGroup = name.equals(group.name());
    store.commitIn(
        isGroup ? group : GroupRef.NONE,
        new Deed("admin", 0),
        new Command.SetDeletion(isGroup ? "" : name, step, WEEK_TICKS + 1, true));
  }

  @ParameterizedTest
  @CsvSource({"bob, false", "bob, true", "class5b, false", "class5b, true"})
  void anUndoThatOvertakesTheDeadlineLosesNothing(String name, boolean isDeletedAgain) {
    admin.call(getSetRetentionMethod(), "days: 30");
    holdErasure(name);

    commit(name, Step.UNDO);
    if (isDeletedAgain) {
      commit(name, Step.WAIT);
    }
    store.release();
    passTicks(2);

    assertThat(erased()).isEmpty();
    assertThat(undo(admin, name)).isEqualTo(isDeletedAgain);
  }

  @ParameterizedTest
  @CsvSource({"bob, bob, INVALID_USER", "class5b, ann, NO_SUCH_GROUP"})
  void anUndoAfterTheDeadlinesFirstCommandFails(String name, String author, String outcome) {
    holdErasure(name);
    store.release();
    assertThat(erased()).isEmpty();

    assertThatThrownBy(() -> commit(name, Step.UNDO)).hasMessageContaining(outcome);

    runUntil(() -> pending(admin).isEmpty());
    assertThat(erased()).containsExactly(author);
    assertRefused(Code.NOT_FOUND, name, () -> undo(admin, name));
  }

  @ParameterizedTest
  @CsvSource({"30, false", "30, true", "-30, true"})
  void aWrongClockShortensNoWait(int days, boolean restarts) {
    delete(admin, "bob", true);
    passTicks(2);
    if (restarts) {
      cluster.stop(1);
    }
    store.setTime(store.timeMs() + Duration.ofDays(days).toMillis());
    connect();
    passTicks(2);
    assertThat(list(admin).getSuspension()).isEqualTo(Suspension.CLOCK_JUMP);

    admin.call(getResumeRetentionMethod(), "");
    passTicks(2);

    assertThat(list(admin).getDeletions(0).getPendingMinutes()).isGreaterThan((7 * 24 - 1) * 60);
  }

  @Test
  void aRestorePausesPendingDeletionsVisibly() {
    delete(admin, "bob", true);
    delete(admin, "class5b", true);
    skipWeek();
    cluster.stop(1);
    store.restore();
    connect();
    passTicks(4);
    assertThat(list(ann).getSuspension()).isEqualTo(Suspension.RESTORE);
    assertThat(list(ann).getDeletions(0).getPendingMinutes()).isZero();
    assertThat(erased()).isEmpty();

    undo(admin, "class5b");
    admin.call(getResumeRetentionMethod(), "");

    runUntil(() -> pending(admin).isEmpty());
    assertThat(erased()).containsExactly("bob");
  }

  @Test
  void theWaitOutlastsTheLastRuleAndARestart() {
    admin.call(getSetRetentionMethod(), "days: 30");
    delete(admin, "bob", true);
    skipWeek();
    admin.call(getSetRetentionMethod(), "days: 0");
    cluster.stop(1);
    connect();
    assertThat(list(admin).getDeletions(0).getPendingMinutes()).isEqualTo(10);

    passTicks(2);

    assertThat(erased()).containsExactly("bob");
  }

  @Test
  void anErasureThatReliesOnAPendingDeletionLosesToAnUndo() {
    Map<String, Runnable> erasures =
        Map.of(
            "bob", () -> admin.call(getDeleteUserMethod(), "name: 'bob' if_pending: true"),
            "class5b",
                () -> admin.call(getDeleteGroupMethod(), "group: 'class5b' if_pending: true"));
    for (String name : List.of("bob", "class5b")) {
      delete(admin, name, true);
      undo(admin, name);
      long index = store.index();
      assertRefused(Code.FAILED_PRECONDITION, "nothing was erased", erasures.get(name));
      assertThat(store.index()).isEqualTo(index);

      delete(admin, name, true);
      erasures.get(name).run();
      assertThat(pending(admin)).isEmpty();
      assertRefused(Code.NOT_FOUND, name, erasures.get(name));
    }
  }
}
