package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.v1.groups.Person.assertRefused;
import static parley.proto.v1.ParleyGrpc.getAddInvitationsMethod;
import static parley.proto.v1.ParleyGrpc.getBlockUserMethod;
import static parley.proto.v1.ParleyGrpc.getCreateGroupMethod;
import static parley.proto.v1.ParleyGrpc.getCreateUserMethod;
import static parley.proto.v1.ParleyGrpc.getDeleteGroupMethod;
import static parley.proto.v1.ParleyGrpc.getGetCommunityMethod;
import static parley.proto.v1.ParleyGrpc.getGetGroupMethod;
import static parley.proto.v1.ParleyGrpc.getGetUserMethod;
import static parley.proto.v1.ParleyGrpc.getJoinGroupMethod;
import static parley.proto.v1.ParleyGrpc.getListGroupMembersMethod;
import static parley.proto.v1.ParleyGrpc.getListGroupsMethod;
import static parley.proto.v1.ParleyGrpc.getListHomeTimelineMethod;
import static parley.proto.v1.ParleyGrpc.getListInvitationLinksMethod;
import static parley.proto.v1.ParleyGrpc.getListInvitationsMethod;
import static parley.proto.v1.ParleyGrpc.getRemoveInvitationMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateCommunityMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateGroupChoicesMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateGroupMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateUserMethod;
import static parley.proto.v1.ParleyGrpc.getWithdrawInvitationLinkMethod;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.v1.retention.Erasure;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.Standing;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Group;
import parley.proto.v1.GroupRole;

/**
 * Who may create, change and join groups. Tina manages class5b, Mia is a member, Otto is not, and
 * Ann is an administrator.
 */
class GroupMethodsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final Person tina = Person.signUp(cluster, "tina", 1);
  private final Person mia = Person.signUp(cluster, "mia", 2);
  private final Person otto = Person.signUp(cluster, "otto", 1);
  private final Person ann = Person.signUp(cluster, "ann", 1);
  private final GroupRef class5b = store.createGroup("class5b", "tina", "mia");

  @BeforeEach
  void appointAnn() {
    store.setStanding("ann", Standing.ADMINISTRATOR);
  }

  @Test
  void groupsAndUsersShareTheirNames() {
    Group choir =
        otto.call(getCreateGroupMethod(), "user: ME group: 'Choir' display_name: 'Sing along'");
    assertThat(choir.getRole()).isEqualTo(GroupRole.MANAGER);
    assertThat(otto.call(getGetGroupMethod(), "id: " + choir.getId())).isEqualTo(choir);
    assertThat(otto.call(getListGroupsMethod(), "query: 'sing'").getGroupsList())
        .containsExactly(choir);
    assertThat(otto.call(getListGroupsMethod(), "mine: true").getGroupsList())
        .containsExactly(choir);
    String next = otto.call(getListGroupsMethod(), "page_size: 1").getNextPageToken();
    assertThat(otto.call(getListGroupsMethod(), "page_token: '%s'".formatted(next)).getGroupsList())
        .containsExactly(choir);
    assertRefused(
        ErrorReason.NAME_TAKEN, () -> otto.call(getCreateGroupMethod(), "group: 'choir'"));
    assertRefused(ErrorReason.NAME_TAKEN, () -> otto.call(getCreateGroupMethod(), "group: 'mia'"));
    assertRefused(ErrorReason.NAME_TOO_SIMILAR, () -> otto.client().createUsers("Choir"));
    assertRefused(ErrorReason.USER_NOT_FOUND, () -> otto.call(getGetUserMethod(), "name: 'Choir'"));
    assertRefused(
        ErrorReason.GROUP_NOT_FOUND, () -> otto.call(getGetGroupMethod(), "group: 'mia'"));
    assertRefused(
        ErrorReason.WRONG_USER,
        () -> otto.call(getCreateGroupMethod(), "user: 'mia' group: 'band'"));
  }

  @Test
  void onlyMembersLearnTheManagersAndABlockHidesThem() {
    assertThat(mia.call(getListGroupsMethod(), "mine: true").getGroups(0).getManagersList())
        .containsExactly("tina");
    assertThat(otto.call(getGetGroupMethod(), "group: 'class5b'").getManagersList()).isEmpty();
    otto.call(getJoinGroupMethod(), "group: 'class5b'");
    assertThat(otto.call(getListGroupsMethod(), "mine: true").getGroups(0).getManagersList())
        .isEmpty();
    tina.call(getBlockUserMethod(), "user: ME blocked: 'mia'");
    assertThat(mia.call(getGetGroupMethod(), "group: 'class5b'").getManagersList()).isEmpty();
  }

  @Test
  void anOpenGroupAdmitsAtOnceAndAClosedOneNeverOpens() {
    tina.call(getCreateGroupMethod(), "group: 'choir' about: 'Tuesdays'");
    assertThat(otto.call(getJoinGroupMethod(), "group: 'choir'").getRole())
        .isEqualTo(GroupRole.GROUP_MEMBER);
    assertRefused(
        ErrorReason.NOT_GROUP_MANAGER,
        () -> otto.call(getUpdateGroupMethod(), "group: 'choir' closed: true"));
    assertThat(tina.call(getUpdateGroupMethod(), "group: 'choir' closed: true").getAbout())
        .isEqualTo("Tuesdays");
    assertThat(mia.call(getJoinGroupMethod(), "group: 'choir'").getRole())
        .isEqualTo(GroupRole.REQUESTED);
    assertRefused(
        ErrorReason.GROUP_STAYS_CLOSED,
        () -> ann.call(getUpdateGroupMethod(), "group: 'choir' closed: false"));
  }

  @Test
  void aRequesterReadsTheHistoryOnlyAfterApproval() {
    tina.post("trip");
    otto.inClass(getJoinGroupMethod(), "");
    assertThat(lastTold()).containsExactly("tina");
    assertRefused(ErrorReason.NOT_GROUP_MEMBER, () -> otto.texts(""));
    assertRefused(
        ErrorReason.NOT_GROUP_MEMBER, () -> otto.inClass(getListGroupMembersMethod(), ""));
    assertRefused(ErrorReason.NOT_GROUP_MANAGER, () -> otto.add("otto", ""));
    assertRefused(ErrorReason.NOT_GROUP_MANAGER, () -> mia.add("otto", ""));
    assertRefused(
        ErrorReason.NOT_GROUP_MANAGER,
        () -> mia.inClass(getListGroupMembersMethod(), "requests: true"));
    assertThat(mia.group().getRequestCount()).isZero();
    assertThat(members(tina, "requests: true")).containsExactly("otto REQUESTED");
    assertThat(tina.add("OTTO", "")).isTrue();
    assertThat(tina.add("otto", "")).isFalse();
    assertThat(otto.texts("")).containsExactly("trip");
    String next = mia.inClass(getListGroupMembersMethod(), "page_size: 2").getNextPageToken();
    assertThat(members(mia, "page_token: '%s'".formatted(next)))
        .containsExactly("otto GROUP_MEMBER");
  }

  @Test
  void theLastManagerStaysUntilThereIsAnother() {
    assertThat(tina.add("tina", "")).isFalse();
    assertRefused(ErrorReason.LAST_GROUP_MANAGER, () -> tina.remove("tina"));
    assertRefused(ErrorReason.LAST_GROUP_MANAGER, () -> tina.add("tina", "role: GROUP_MEMBER"));
    assertRefused(ErrorReason.NOT_GROUP_MANAGER, () -> mia.remove("tina"));
    tina.add("mia", "role: MANAGER");
    assertThat(tina.remove("tina")).isTrue();
    assertThat(tina.remove("tina")).isFalse();
    assertThat(members(mia, "")).containsExactly("mia MANAGER");
  }

  @Test
  void aNewMemberNeedsAPasswordAndNoBlock() {
    store.createUsers("dora");
    store.commit(new Command.Block("otto", "tina", false));
    store.commit(new Command.Block("tina", "ann", false));
    assertRefused(ErrorReason.USER_HAS_NO_PASSWORD, () -> tina.add("dora", ""));
    assertRefused(ErrorReason.USER_NOT_FOUND, () -> tina.add("otto", ""));
    assertRefused(ErrorReason.USER_NOT_FOUND, () -> tina.remove("otto"));
    assertRefused(ErrorReason.USER_BLOCKED, () -> tina.add("ann", ""));
  }

  @Test
  void aMemberCannotHideFromAManagerByBlocking() {
    long post = mia.post("rude");
    store.commit(new Command.Block("mia", "tina", false));
    assertThat(tina.texts("")).containsExactly("rude");
    tina.client().deletePost("mia", post);
    assertThat(tina.remove("mia")).isTrue();
  }

  @Test
  void administratorsManageInTheAuditLogAndReadOnlyAsMembers() {
    tina.post("trip");
    assertRefused(ErrorReason.NOT_GROUP_MEMBER, () -> ann.texts(""));
    assertRefused(ErrorReason.NOT_GROUP_MEMBER, () -> ann.post("hello", "announce: true"));
    ann.inClass(getUpdateGroupMethod(), "about: 'Room 12'");
    new Person("", cluster.operator(1)).remove("mia");
    ann.add("ann", "");
    assertThat(lastTold()).containsExactly("tina");
    assertThat(ann.texts("")).containsExactly("trip");
    assertThat(ann.deeds())
        .startsWith(
            "ann made ann a member (group class5b)",
            "(host 1) removed mia (group class5b)",
            "ann changed the settings (group class5b)");
  }

  @Test
  void oneLinkAdmitsToTheCommunityAndTheGroup() {
    store.setCommunity(true, CommunitySettings.Joiners.INVITED);
    assertRefused(
        ErrorReason.GROUP_NOT_FOUND, () -> ann.call(getAddInvitationsMethod(), "groups: 'none'"));
    assertRefused(
        ErrorReason.ADMINISTRATORS_ONLY,
        () -> tina.call(getAddInvitationsMethod(), "groups: 'class5b'"));
    String link =
        "invitation: '%s'"
            .formatted(
                ann.call(getAddInvitationsMethod(), "people: 2 groups: 'CLASS5B'").getCodes(0));
    ParleyClient stranger = cluster.parleyClient(1);
    assertThat(stranger.call(getGetCommunityMethod(), link).getInvitation().getGroupsList())
        .containsExactly("class5b");
    stranger.call(getCreateUserMethod(), "name: 'paul' password: '12345678' " + link);
    assertThat(lastTold()).containsExactly("tina");
    mia.inClass(getJoinGroupMethod(), link);
    otto.inClass(getJoinGroupMethod(), link);
    assertThat(lastTold()).containsExactly("tina");
    assertThat(members(tina, "")).contains("paul GROUP_MEMBER", "otto GROUP_MEMBER");
    assertRefused(ErrorReason.INVITATION_ENDED, () -> ann.inClass(getJoinGroupMethod(), link));
  }

  @Test
  void onlyAWorkingLinkShowsDisplayNamesToAStranger() {
    store.createGroup("band", "tina");
    tina.inClass(getUpdateGroupMethod(), "display_name: 'Year Five'");
    ann.call(getUpdateUserMethod(), "name: 'ann' display_name: 'Ann Weber'");
    ann.call(getUpdateCommunityMethod(), "readers: MEMBERS joiners: INVITED");
    var made = ann.call(getAddInvitationsMethod(), "groups: 'class5b' groups: 'band'");
    String link = "invitation: '%s'".formatted(made.getCodes(0));
    ParleyClient stranger = cluster.parleyClient(1);

    var shown = stranger.call(getGetCommunityMethod(), link).getInvitation();
    assertThat(shown.getByDisplayName()).isEqualTo("Ann Weber");
    assertThat(shown.getGroupsList()).containsExactly("class5b", "band");
    assertThat(shown.getGroupDisplayNamesList()).containsExactly("Year Five", "");

    ann.call(getRemoveInvitationMethod(), "index: " + made.getInvitation().getIndex());
    for (String request : List.of(link, "invitation: 'mistyped'", "")) {
      assertThat(stranger.call(getGetCommunityMethod(), request).toString())
          .doesNotContain("Ann Weber", "Year Five");
    }
  }

  @Test
  void managersSeeAndWithdrawOnlyTheInvitationsOfTheirGroup() {
    var own = ann.call(getAddInvitationsMethod(), "groups: 'class5b'").getInvitation();
    var other = ann.call(getAddInvitationsMethod(), "");
    assertThat(tina.inClass(getListInvitationsMethod(), "").getInvitationsList())
        .containsExactly(own);
    assertRefused(ErrorReason.NOT_GROUP_MANAGER, () -> mia.inClass(getListInvitationsMethod(), ""));
    assertRefused(ErrorReason.ADMINISTRATORS_ONLY, () -> tina.call(getListInvitationsMethod(), ""));
    assertRefused(
        ErrorReason.ADMINISTRATORS_ONLY,
        () -> mia.call(getRemoveInvitationMethod(), "index: " + own.getIndex()));
    assertRefused(
        ErrorReason.ADMINISTRATORS_ONLY,
        () -> tina.call(getRemoveInvitationMethod(), "index: " + other.getInvitation().getIndex()));
    assertRefused(
        ErrorReason.INVITATION_ENDED,
        () -> otto.inClass(getJoinGroupMethod(), "invitation: '%s'".formatted(other.getCodes(0))));
    tina.call(getRemoveInvitationMethod(), "index: " + own.getIndex());
    assertThat(ann.inClass(getListInvitationsMethod(), "").getInvitationsList()).isEmpty();
  }

  @Test
  void managersSeeAndWithdrawOnlyTheSingleLinksOfTheirGroup() {
    String own =
        "index: "
            + ann.call(getAddInvitationsMethod(), "groups: 'class5b' labels: 'Adler'")
                .getInvitation()
                .getIndex();
    String other = "index: " + ann.call(getAddInvitationsMethod(), "").getInvitation().getIndex();
    Map.of(mia, own, tina, other)
        .forEach((caller, index) -> {
          assertRefused(
              ErrorReason.ADMINISTRATORS_ONLY,
              () -> caller.call(getListInvitationLinksMethod(), index));
          assertRefused(
              ErrorReason.ADMINISTRATORS_ONLY,
              () -> caller.call(getWithdrawInvitationLinkMethod(), index + " number: 1"));
        });

    tina.call(getWithdrawInvitationLinkMethod(), own + " number: 1");
    assertThat(tina.call(getListInvitationLinksMethod(), own).getLinksList())
        .extracting(link -> link.getLabel() + " " + link.getState())
        .containsExactly("Adler WITHDRAWN");
    tina.call(getRemoveInvitationMethod(), own + " even_if_finished: true");
    assertThat(tina.inClass(getListInvitationsMethod(), "with_finished: true").getInvitationsList())
        .isEmpty();
  }

  @Test
  void theReadMarkOnlyGrowsAndNeverCoversLaterPosts() {
    long first = tina.post("one");
    tina.post("two");
    mia.inClass(getUpdateGroupChoicesMethod(), "read_index: " + first);
    assertThat(mia.inClass(getUpdateGroupChoicesMethod(), "read_index: 1").getReadIndex())
        .isEqualTo(first);
    assertThat(unread()).isOne();
    mia.inClass(getUpdateGroupChoicesMethod(), "read_index: 99999");
    assertThat(unread()).isZero();
    tina.post("three");
    assertThat(unread()).isOne();
  }

  @Test
  void choicesAreIndependentAndAnAlertEndsWithTheMembership() {
    tina.post("one");
    mia.inClass(getUpdateGroupChoicesMethod(), "notify: true hide_from_home: true");
    assertThat(mia.call(getListHomeTimelineMethod(), "user: ME").getPostsList()).isEmpty();
    assertThat(mia.inClass(getUpdateGroupChoicesMethod(), "hide_from_home: false").getNotify())
        .isTrue();
    assertThat(mia.call(getListHomeTimelineMethod(), "user: ME").getPostsList()).hasSize(1);
    mia.remove("mia");
    assertRefused(
        ErrorReason.NOT_GROUP_MEMBER,
        () -> mia.inClass(getUpdateGroupChoicesMethod(), "notify: true"));
    tina.add("mia", "");
    assertThat(mia.group().getNotify()).isFalse();
    assertThat(mia.inClass(getUpdateGroupChoicesMethod(), "notify: true").getNotify()).isTrue();
  }

  @Test
  void deletingAGroupDeletesEachPostInSteps() {
    int posts = Erasure.POSTS_PER_STEP + 1;
    for (int i = 0; i < posts; i++) {
      store.commitIn(class5b, Deed.NONE, new Command.Post("mia", "x", 0, 0, false));
    }
    store.commit(new Command.Block("tina", "mia", false));
    assertRefused(ErrorReason.NOT_GROUP_MANAGER, () -> mia.inClass(getDeleteGroupMethod(), ""));
    assertThat(tina.inClass(getDeleteGroupMethod(), "").getDone()).isFalse();
    assertRefused(ErrorReason.NOT_GROUP_MANAGER, () -> mia.post("late"));
    store.lookAtMost(100);
    assertThat(tina.inClass(getDeleteGroupMethod(), "").getDone()).isTrue();
    assertThat(LongStream.rangeClosed(1, store.index()).mapToObj(store::command))
        .filteredOn(Command.RemovePost.class::isInstance)
        .hasSize(posts);
    assertRefused(ErrorReason.GROUP_NOT_FOUND, () -> mia.texts(""));
    assertRefused(ErrorReason.NAME_TAKEN, () -> otto.inClass(getCreateGroupMethod(), ""));
  }

  private int unread() {
    return mia.call(getListGroupsMethod(), "mine: true").getGroups(0).getUnreadCount();
  }

  private List<String> lastTold() {
    return ((Command.Joining) store.command(store.index())).told();
  }

  private static List<String> members(Person asker, String rest) {
    return asker.inClass(getListGroupMembersMethod(), rest).getMembersList().stream()
        .map(it -> it.getUser().getName() + " " + it.getRole())
        .toList();
  }
}
