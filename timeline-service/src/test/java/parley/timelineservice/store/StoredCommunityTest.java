package parley.timelineservice.store;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.timelineservice.state.ClosedCommunity.ANN;
import static parley.timelineservice.state.ClosedCommunity.REPORT;
import static parley.timelineservice.state.ClosedCommunity.signUp;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.PostingKind;
import parley.log.RetentionCommands.SetDeletion;
import parley.log.RetentionCommands.SetDeletion.Step;
import parley.log.Standing;
import parley.testing.Sampled;
import parley.timelineservice.state.ClosedCommunity;
import parley.timelineservice.state.Graphs;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.reads.TimelineReads.Lists;
import parley.timelineservice.state.reads.Visibility;
import parley.timelineservice.state.settings.LastRestore;
import parley.timelineservice.store.postings.PostingIndexTest;
import parley.timelineservice.store.tables.DatabaseFile;

/** A start finds the community as it was. */
@Tag("exhaustive")
class StoredCommunityTest {

  @TempDir Path folder;

  private TestReplica open() {
    return new TestReplica(folder, 2);
  }

  /** Returns the state, the deeds, and the notifications of ann. */
  private static List<Object> contents(TestReplica replica) {
    long[] keys = {
      PostingKind.DEEDS.key(PostingKind.EVERYBODY),
      PostingKind.NOTICES.key(0),
      PostingKind.OTHER_NOTICES.key(0)
    };
    Lists lists = new Lists(keys, 0, replica.reads.appliedIndex(), 100, true);
    return List.of(
        replica.timeline.stateHash(),
        Graphs.bytesInOneForm(replica.reads.community()),
        Graphs.community(replica.reads.community()),
        PostingIndexTest.whenComplete(() -> replica.reads.lists(lists)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"crash", "stop", "lost posting index"})
  @Sampled
  void closedCommunityIsTheSameAfter(String event) throws IOException {
    List<Object> before;
    try (TestReplica replica = open()) {
      ClosedCommunity.batches().forEach(replica::commit);
      // The sign-ups of dan and wes stay in force without their texts.
      replica.commitProven(new Command.RemoveUser("dan"), new Command.SetPassword("wes", "other"));
      before = contents(replica);
      if (!event.equals("crash")) {
        replica.store();
      }
    }
    if (event.equals("lost posting index")) {
      TestReplica.deletePostingIndex(folder);
    }
    try (TestReplica replica = open()) {
      assertThat(replica.reads.community().settings().isClosed()).isTrue();
      assertThat(contents(replica)).isEqualTo(before);
      replica.commit(signUp("eve", 1), signUp("fay", 2), signUp("gus", 2));
      assertThat(replica.reads.community().standings().users(Standing.WAITING))
          .containsExactly("eve", "gus", "wes");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void staffAndTheUsersOfLinksSurviveARestart(boolean isOrderly) {
    List<Object> before;
    try (TestReplica replica = open()) {
      ClosedCommunity.batches().forEach(replica::commit);
      replica.raiseFormat();
      replica.commit(ANN, new Command.SetStaff("bob", true));
      replica.commit(ANN, new Command.SetStaff("cy", true));
      replica.commit(ANN, new Command.SetStaff("cy", false));
      before = contents(replica);
      if (isOrderly) {
        replica.store();
      }
    }
    try (TestReplica replica = open()) {
      var community = replica.reads.community();
      assertThat(contents(replica)).isEqualTo(before);
      assertThat(List.of("ann", "bob", "cy"))
          .filteredOn(community.standings()::isStaff)
          .containsExactly("bob");
      assertThat(community.invitations().linksOf(ClosedCommunity.INVITATION).get(0).usedBy())
          .containsExactly("dan");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void locksRequestsAndApprovalsSurviveARestart(boolean isOrderly) {
    List<Object> before;
    try (TestReplica replica = open()) {
      ClosedCommunity.batches().forEach(replica::commit);
      replica.raiseFormat();
      replica.commitProven(new Command.SetLocked("ann", true));
      for (String name : List.of("yan", "zoe")) {
        replica.commitProven(
            new Command.CreateUser(name, Command.Profile.EMPTY, "hash", 1),
            new Command.RequestFollow(name, "ann", 1));
      }
      replica.commitProven(new Command.AnswerFollow("ann", "yan", true));
      before = contents(replica);
      if (isOrderly) {
        replica.store();
      }
    }
    try (TestReplica replica = open()) {
      var locks = replica.reads.community().locks();
      assertThat(contents(replica)).isEqualTo(before);
      assertThat(locks.isLocked("ann")).isTrue();
      assertThat(locks.isApproved("yan", "ann")).isTrue();
      assertThat(locks.requestedAt("zoe", "ann")).isPositive();
    }
  }

  @Test
  void folderWithoutTheTableOpensAndCanBeClosed() throws SQLException {
    open().close();
    try (Connection connection = new DatabaseFile(folder).open()) {
      connection.createStatement().execute("DROP TABLE community");
      DatabaseFile.shutDown(connection);
    }
    try (TestReplica replica = open()) {
      assertThat(replica.reads.community().settings().isClosed()).isFalse();
      ClosedCommunity.batches().forEach(replica::commit);
      replica.store();
    }
    try (TestReplica replica = open()) {
      assertThat(replica.reads.community().reports().openFor("ann", 9)).containsExactly(REPORT);
    }
  }

  @Test
  void deedOutlastsItsTextAndDoesNotShowIt() {
    try (TestReplica replica = open()) {
      ClosedCommunity.batches().forEach(replica::commit);
      long deed =
          replica
              .commit(ANN, new Command.SetProfile("bob", new Command.Profile("", "text")))
              .lastIndex();
      replica.commitProven(new Command.RemoveUser("bob"));
      assertThat(replica.reads.commands(new TreeSet<>(Set.of(deed))))
          .extracting(found -> found.entry().command())
          .containsExactly(new Command.SetProfile("bob", new Command.Profile("", "\0\0\0\0")));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"crash", "stop", "lost posting index"})
  void newUserOfADeclinedNameInheritsNothingAfter(String event) throws IOException {
    long mention;
    long removal;
    int declined;
    try (TestReplica replica = open()) {
      ClosedCommunity.batches().forEach(replica::commit);
      replica.raiseFormat();
      declined = replica.reads.community().users().id("wes");
      mention =
          replica
              .commitProven(
                  ClosedCommunity.post("ann", "@wes").with(More.NONE.withMentions(List.of("wes"))))
              .lastIndex();
      removal = replica.commit(ANN, new Command.RemoveUser("wes")).lastIndex();
      replica.commit(signUp("wes", 2));
      if (!event.equals("crash")) {
        replica.store();
      }
    }
    if (event.equals("lost posting index")) {
      TestReplica.deletePostingIndex(folder);
    }
    try (TestReplica replica = open()) {
      int successor = replica.reads.community().users().id("wes");
      assertThat(successor).isGreaterThan(declined);
      long[] keys = {PostingKind.NOTICES.key(successor)};
      Lists notices = new Lists(keys, 0, replica.reads.appliedIndex(), 100, true);
      assertThat(PostingIndexTest.whenComplete(() -> replica.reads.lists(notices)).get(0))
          .doesNotContain(mention);
      assertThat(replica.reads.run(removal, 1_000).users())
          .as("for frontends that lag")
          .startsWith(declined);

      replica.commitProven(new Command.RemoveUser("wes"));
      assertThat(replica.commit(signUp("wes", 0)).count()).as("a former member's name").isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"approved", "declined", "suspended", "link"})
  void reasonToJoinOutlastsARestartAndIsErasedOnceTheUserIs(String decision) {
    try (TestReplica replica = open()) {
      ClosedCommunity.batches().forEach(replica::commit);
      replica.raiseFormat();
      replica.commitProven(new Command.SetJoinReason("wes", "phone 555 0100"));
      replica.store();
    }
    try (TestReplica replica = open()) {
      Community community = replica.reads.community();
      assertThat(List.of("ann", "bob", ""))
          .map(caller ->
              Visibility.of(community, caller, "", 0).joinReason(community.users().id("wes")))
          .containsExactly("phone 555 0100", "", "");
      switch (decision) {
        case "approved" -> replica.commit(ANN, new Command.SetStanding("wes", Standing.MEMBER));
        case "suspended" -> replica.commit(ANN, new Command.SetStanding("wes", Standing.SUSPENDED));
        case "declined" -> replica.commit(ANN, new Command.RemoveUser("wes"));
        default -> replica.commitProven(new Command.UseLink("wes", ClosedCommunity.link(2), 5));
      }
      replica.awaitNoFileHas("555 0100");
      assertThat(community.accounts().of(community.users().id("wes")).isProtected())
          .isEqualTo(!decision.equals("declined"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void pendingDeletionsAndWhatTheyCoverSurviveARestart(boolean isOrderly) {
    List<String> users = List.of("ann", "bob", "sue");
    List<Object> before;
    GroupRef club;
    try (TestReplica replica = open()) {
      ClosedCommunity.batches().forEach(replica::commit);
      replica.raiseFormat();
      replica.commitProven(new Command.CreateGroup("cy", "club", "", "", true, 1));
      club = replica.reads.community().groups().findEver("club").orElseThrow();
      replica.commit(ANN, club, new SetDeletion("", Step.WAIT, 0, true));
      users.forEach(
          name -> replica.commit(ClosedCommunity.HOST, new SetDeletion(name, Step.WAIT, 0, true)));
      replica.commit(ClosedCommunity.HOST, new SetDeletion("bob", Step.ERASE));
      before = contents(replica);
      if (isOrderly) {
        replica.store();
      }
    }
    try (TestReplica replica = open()) {
      var community = replica.reads.community();
      assertThat(contents(replica)).isEqualTo(before);
      assertThat(community.standings().users(Standing.SUSPENDED)).isEqualTo(users);
      assertThat(community.groups().of(community.users().id("cy"))).isEmpty();

      users.forEach(name -> replica.commit(ClosedCommunity.HOST, new SetDeletion(name, Step.UNDO)));
      replica.commit(ANN, club, new SetDeletion("", Step.UNDO));

      assertThat(users).filteredOn(community.standings()::isDeletionPending).containsExactly("bob");
      assertThat(community.standings().users(Standing.ADMINISTRATOR)).containsExactly("ann");
      assertThat(community.standings().status("sue").rule()).isEqualTo(ANN.rule());
      assertThat(community.groups().of(community.users().id("cy"))).hasSize(1);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRestoreAndItsSignOutTakeEffectOnceAcrossARestart(boolean isOrderly) {
    Command note = new Command.NoteRestore(7, 100);
    LastRestore before;
    try (TestReplica replica = open()) {
      ClosedCommunity.batches().forEach(replica::commit);
      replica.raiseFormat();
      var community = replica.reads.community();
      replica.commit(ClosedCommunity.HOST, note);
      long restore = community.settings().lastRestore().index();
      replica.commitProven(new Command.SignOutEverybody(restore, 0, false));
      assertThat(community.settings().lastRestore().signOutIndex())
          .as("without an administrator")
          .isZero();
      replica.commit(ANN, new Command.SignOutEverybody(restore, 0, false));
      replica.commitProven(new Command.SignOutEverybody(restore + 1, 2, false));
      before = community.settings().lastRestore();
      assertThat(before.signOut().nextUser()).isEqualTo(2);
      if (isOrderly) {
        replica.store();
      }
    }
    try (TestReplica replica = open()) {
      replica.commit(ClosedCommunity.HOST, note);
      replica.commit(ANN, new Command.NoteRestore(8, 200));
      replica.commit(ANN, new Command.SignOutEverybody(before.index(), 0, false));
      replica.commitProven(before.signOut());

      assertThat(replica.reads.community().settings().lastRestore()).isEqualTo(before);
    }
  }
}
