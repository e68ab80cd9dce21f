package parley.timelineservice.state;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.log.GroupRole.MANAGER;
import static parley.log.GroupRole.MEMBER;
import static parley.log.GroupRole.NONE;
import static parley.log.GroupRole.REQUESTED;
import static parley.log.Outcome.ALREADY_FOLLOWING;
import static parley.log.Outcome.DONE;
import static parley.log.Outcome.INVALID_USER;
import static parley.log.Outcome.LAST_MANAGER;
import static parley.log.Outcome.NOT_INVITED;
import static parley.log.Outcome.NOT_IN_GROUP;
import static parley.log.Outcome.NOT_MANAGER;
import static parley.log.Outcome.NOT_PROVEN;
import static parley.log.Outcome.NO_SUCH_GROUP;
import static parley.log.Outcome.TOO_MANY;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.More;
import parley.log.Outcome;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.groups.Groups;
import parley.timelineservice.state.reads.Visibility;
import parley.timelineservice.state.values.Change;

/** Ann manages a closed group with the member bob. Cy is outside, and root is an administrator. */
class GroupsTest extends TimelineTest {
  private static final GroupRef CLASS = new GroupRef(5, "Class");
  private static final ByteString LINK = ByteString.copyFrom(new byte[32]);
  private final Community community = timeline.community();

  @BeforeEach
  void create() {
    registeredWithUsers("anybody");
    expect(DONE, user("ann"), user("bob"), user("cy"), user("root"));
    deed(Deed.host(1), new Command.SetStanding("root", Standing.ADMINISTRATOR));
    expectProven(DONE, group("ann", "Class", true));
    in(DONE, set("ann", "bob", MEMBER));
  }

  private static Command user(String name) {
    return new Command.CreateUser(name, Command.Profile.EMPTY, "hash", 1);
  }

  private static Command group(String creator, String name, boolean closed) {
    return new Command.CreateGroup(creator, name, "", "", closed, 1);
  }

  private static Command set(String sender, String member, GroupRole role) {
    return new Command.SetMembership(sender, member, role);
  }

  private static Command byLink(String user) {
    return new Command.SetMembership(user, user, MEMBER, true, LINK, List.of(), 1);
  }

  private Command settings(String sender, boolean closed, boolean managersOnly, boolean deleted) {
    return new Command.SetGroup(
        sender,
        "",
        "",
        closed,
        managersOnly,
        deleted,
        community.groups().find(CLASS.id()).orElseThrow().settingsIndex());
  }

  private long deed(String by, Command command) {
    return send(DONE, GroupRef.NONE, by, command);
  }

  private long invite(int people, String... groups) {
    return deed("root", new Command.AddLinks(List.of(LINK), "", people, 0, 7, List.of(groups)));
  }

  private long in(Outcome outcome, Command... commands) {
    return send(outcome, CLASS, "", commands);
  }

  private long send(Outcome outcome, GroupRef group, String by, Command... commands) {
    for (Command command : commands) {
      AppliedSlot slot =
          apply(
              List.of(
                  new Entry(F1, timeline.nextSequence(F1), true, new Deed(by, 0), group, command)));
      assertThat(((Result.Executed) slot.results().get(0)).outcome())
          .as("%s", command)
          .isEqualTo(outcome);
    }
    return timeline.appliedIndex();
  }

  private GroupRole role(String user) {
    return community.groups().of(community.users().idEver(user), CLASS.id()).role();
  }

  @Test
  void groupTakesANameButIsNoUser() {
    expectProven(
        Outcome.NAME_TOO_SIMILAR,
        user("Class"),
        user("class"),
        group("cy", "CLASS", false),
        group("cy", "Bob", false));
    expectProven(Outcome.USER_EXISTS, group("cy", "bob", false));
    expectProven(
        INVALID_USER,
        post("Class", "hi"),
        new Command.Follow("cy", "Class"),
        new Command.SetPassword("Class", "hash"),
        new Command.RemoveUser("Class"));
    assertThat(community.users().present()).isEqualTo(5);
    assertThat(Graphs.users(community)).hasSize(5);
  }

  @Test
  void staffInviteOnlyToGroupsThatTheyManage() {
    raiseFormat(EntryCodec.STAFF_FORMAT);
    expectProven(DONE, group("cy", "choir", false));
    send(NOT_PROVEN, GroupRef.NONE, "ann", links("", "Class"), new Command.SetStaff("ann", true));
    deed("root", new Command.SetStaff("ann", true));

    send(
        NOT_PROVEN,
        GroupRef.NONE,
        "ann",
        links(""),
        links("", "Class", "choir"),
        links("bob"),
        links("bob", "Class"),
        new Command.SetStaff("bob", true),
        new Command.RemoveUser("bob"),
        post("ann", "an announcement to everyone"));
    send(DONE, GroupRef.NONE, "ann", links("", "Class"));
  }

  @ParameterizedTest
  @CsvSource({
    "staff, false",
    "manager, true",
    "group, true",
    "suspension, false",
    "password, false",
    "account, false"
  })
  void linksOfStaffEndWithEitherRole(String end, boolean staysStaff) {
    raiseFormat(EntryCodec.STAFF_FORMAT);
    in(DONE, set("ann", "bob", MANAGER));
    deed("root", new Command.SetStaff("ann", true));
    deed("ann", links("", "Class"));

    switch (end) {
      case "staff" -> deed("root", new Command.SetStaff("ann", false));
      case "manager" -> in(DONE, set("bob", "ann", MEMBER));
      case "group" -> in(DONE, settings("bob", true, false, true));
      case "suspension" -> deed("root", new Command.SetStanding("ann", Standing.SUSPENDED));
      case "password" -> expectProven(DONE, new Command.SetPassword("ann", ""));
      default -> deed("root", new Command.RemoveUser("ann"));
    }

    assertThat(community.invitations().all()).isEmpty();
    assertThat(community.standings().isStaff("ann")).isEqualTo(staysStaff);
  }

  @Test
  void linksStayWhileAnyRoleAllowsThem() {
    raiseFormat(EntryCodec.STAFF_FORMAT);
    Command promotion = new Command.SetStanding("ann", Standing.ADMINISTRATOR);
    send(DONE, GroupRef.NONE, "root", new Command.SetStaff("ann", true), promotion);
    deed("ann", links("", "Class"));

    send(
        DONE,
        GroupRef.NONE,
        "root",
        new Command.SetStanding("ann", Standing.MEMBER),
        promotion,
        new Command.SetStaff("ann", false));
    in(DONE, set("ann", "bob", MANAGER), set("ann", "ann", NONE));

    assertThat(community.invitations().all()).hasSize(1);
  }

  @Test
  void reservedPostHasTheSameOutcomeWithoutItsText() {
    raiseFormat(EntryCodec.STAFF_FORMAT);
    long question = send(DONE, GroupRef.NONE, "", post("ann", "who comes?"));
    deed(
        "root",
        new Command.SetCommunity(
            new CommunitySettings(
                false,
                CommunitySettings.Joiners.ANYBODY,
                "",
                "",
                List.of(),
                "",
                false,
                true,
                false,
                CommunitySettings.Messages.ALLOWED,
                false),
            0));

    expectProven(
        Outcome.NOT_STAFF, post("bob", "hi"), new Command.RemovedPost("bob", Command.PostKey.NONE));
    expectProven(
        DONE,
        new Command.RemovedPost("bob", Command.PostKey.NONE, question),
        group("bob", "choir", false));
  }

  private static Command links(String forUser, String... groups) {
    return new Command.AddLinks(List.of(LINK), forUser, 1, 0, 7, List.of(groups));
  }

  @Test
  void groupsNeedAPasswordAndItsProof() {
    expect(NOT_PROVEN, group("cy", "choir", false));
    expectProven(NOT_PROVEN, group("anybody", "choir", false));
    in(INVALID_USER, set("ann", "anybody", MEMBER), set("ann", "nobody", MEMBER));
    expectProven(DONE, new Command.SetPassword("bob", ""));
    assertThat(role("bob")).isEqualTo(NONE);
  }

  @Test
  void anybodyJoinsAnOpenGroupButOnlyAsksToJoinAClosedOne() {
    expectProven(DONE, group("ann", "choir", false));
    send(DONE, new GroupRef(6, "choir"), "", set("cy", "cy", MEMBER));
    in(DONE, set("cy", "cy", REQUESTED));
    in(NOT_INVITED, set("cy", "cy", MEMBER), byLink("cy"));
    in(NOT_IN_GROUP, post("cy", "hi"), set("cy", "cy", MANAGER), set("cy", "bob", MEMBER));
    in(NOT_MANAGER, set("bob", "cy", MEMBER), set("bob", "bob", MANAGER), set("bob", "ann", NONE));
    in(DONE, set("ann", "cy", MEMBER), post("cy", "hi"));
    in(ALREADY_FOLLOWING, set("cy", "cy", REQUESTED), set("ann", "cy", MEMBER), byLink("ann"));
  }

  @Test
  void removedMemberWritesNothingButLearnsThatARetryWasPosted() {
    Command keyed = new Command.Post("bob", "hi", 0, 0, false, new Command.PostKey(1, 1));
    long post = in(DONE, keyed);
    in(DONE, set("ann", "bob", NONE));
    in(Outcome.ALREADY_POSTED, keyed);
    in(
        NOT_IN_GROUP,
        post("bob", "again"),
        new Command.EditPost("bob", post, "new", More.NONE),
        new Command.RemovePost("bob", post),
        new Command.React("bob", "bob", post, Command.React.Kind.LIKE, 0, 1, 1));
  }

  @Test
  void groupPostsAreNeitherCountedNorBoosted() {
    expectProven(DONE, post("bob", "public"));
    long post = in(DONE, post("bob", "one"), post("bob", "two"));
    in(
        NOT_PROVEN,
        new Command.React("ann", "bob", post, Command.React.Kind.BOOST, 0, 1, 1),
        new Command.Follow("ann", "bob"));
    in(DONE, new Command.RemovePost("bob", post));
    assertThat(List.of(timeline.posts(), community.posts().count())).containsOnly(1L);
  }

  @Test
  void managersModerateAndAnnounceOnlyInTheirGroup() {
    Command remove = new Command.RemovePost("bob", in(DONE, post("bob", "rude")));
    send(NOT_MANAGER, CLASS, "bob", post("bob", "news"), remove);
    send(NOT_IN_GROUP, CLASS, "root", post("root", "news"));
    send(NOT_PROVEN, GroupRef.NONE, "ann", post("ann", "news"), remove);
    send(NOT_PROVEN, CLASS, "ann", new Command.RemoveUser("bob"), post("bob", "forged"));
    send(DONE, CLASS, "ann", post("ann", "news"), remove);
    deed("root", new Command.SetStanding("ann", Standing.SUSPENDED));
    send(NOT_PROVEN, CLASS, "ann", post("ann", "news"));
  }

  @Test
  void administratorsManageOnlyInTheAuditLog() {
    in(NOT_IN_GROUP, set("root", "cy", MEMBER), settings("root", true, true, false));
    send(DONE, CLASS, "root", set("cy", "cy", MANAGER), settings("", true, true, false));
    assertThat(role("cy")).isEqualTo(MANAGER);
  }

  @Test
  void settingsNeitherOpenAGroupNorOverwriteNewerOnes() {
    long post = in(DONE, post("bob", "hi"));
    Command stale = settings("ann", true, false, false);
    in(NOT_PROVEN, settings("ann", false, false, false));
    in(DONE, settings("ann", true, true, false), post("ann", "hi"));
    in(Outcome.OUT_OF_SEQUENCE, stale);
    in(
        NOT_MANAGER,
        settings("bob", true, false, false),
        post("bob", "hi"),
        new Command.EditPost("bob", post, "new", More.NONE));
  }

  @Test
  void lastManagerStaysUnlessAloneOrDeleted() {
    in(LAST_MANAGER, set("ann", "ann", NONE), set("ann", "ann", MEMBER));
    expectProven(DONE, new Command.RemoveUser("ann"));
    assertThat(List.of(role("ann"), role("bob"))).containsExactly(NONE, MEMBER);
    send(DONE, CLASS, "root", set("bob", "bob", MANAGER));
    in(DONE, set("bob", "bob", NONE));
  }

  @Test
  void blockKeepsAManagerFromAdding() {
    expectProven(
        DONE, new Command.Block("cy", "ann", false), new Command.Block("bob", "ann", false));
    in(INVALID_USER, set("ann", "cy", MEMBER));
    in(DONE, set("ann", "bob", NONE));
  }

  @Test
  void linkAdmitsNewWaitingAndExistingUsersUntilItIsUsedUp() {
    deed(
        "root",
        new Command.SetCommunity(
            new CommunitySettings(false, CommunitySettings.Joiners.APPROVED, "", "", List.of(), ""),
            0));
    invite(3, "Class");
    expect(
        DONE,
        new Command.CreateUser("dee", Command.Profile.EMPTY, "hash", LINK, List.of(), 1),
        user("wes"));
    in(INVALID_USER, set("ann", "wes", MEMBER));
    expectProven(DONE, new Command.UseLink("wes", LINK, 1));
    in(DONE, byLink("cy"));
    in(NOT_INVITED, byLink("root"));
    assertThat(List.of("dee", "wes", "cy")).map(this::role).containsOnly(MEMBER);
  }

  @Test
  void onlyLinksThatNameTheGroupAdmitToItAndAreWithdrawnByItsManager() {
    Command general = new Command.RemoveLinks(invite(0));
    in(NOT_INVITED, byLink("cy"));
    send(Outcome.NO_SUCH_POST, CLASS, "ann", general);
    deed("root", general);
    Command named = new Command.RemoveLinks(invite(0, "Class"));
    send(NOT_MANAGER, CLASS, "bob", named);
    send(DONE, CLASS, "ann", named);
    in(NOT_INVITED, byLink("cy"));
  }

  @Test
  void deletedGroupLosesItsMembersAndKeepsItsName() {
    send(NO_SUCH_GROUP, new GroupRef(CLASS.id(), "other"), "", post("ann", "hi"));
    in(DONE, set("cy", "cy", REQUESTED), settings("ann", true, true, true));
    assertThat(List.of("ann", "bob", "cy")).map(this::role).containsOnly(NONE);
    in(NO_SUCH_GROUP, post("ann", "hi"), set("cy", "cy", REQUESTED));
    send(
        NO_SUCH_GROUP,
        GroupRef.NONE,
        "root",
        new Command.AddLinks(List.of(LINK), "", 0, 0, 7, List.of("Class")));
    expectProven(Outcome.NAME_TOO_SIMILAR, group("ann", "Class", true));
  }

  @Test
  void groupsMembersAndRequestsAreBounded() {
    IntStream.range(0, Groups.GROUPS_EACH_MAX)
        .forEach(i -> expectProven(DONE, group("cy", "g" + i, false)));
    expectProven(TOO_MANY, group("cy", "more", false));
    in(TOO_MANY, set("ann", "cy", MEMBER));
    for (int i = 2; i < Groups.MEMBERS_MAX + Groups.REQUESTS_MAX; i++) {
      timeline
          .restorer()
          .restore(
              new Change.MembershipSet(
                  10_000 + i, CLASS.id(), i < Groups.MEMBERS_MAX ? MEMBER : REQUESTED, 1));
    }
    in(TOO_MANY, set("ann", "root", MEMBER), set("root", "root", REQUESTED));
    in(DONE, set("ann", "bob", NONE), set("ann", "root", MEMBER));
  }

  private static Command pin(String user, long post) {
    return RecordKind.PIN.put(user, post, ByteString.EMPTY, Command.RecordWrite.NEW);
  }

  private static Command unpin(String user, long post) {
    return RecordKind.PIN.drop(user, post, Command.RecordWrite.ANY);
  }

  private List<Long> pins(String owner) {
    return community.records().allOf(owner).stream().map(it -> it.put().key()).toList();
  }

  private void raiseFormat(int format) {
    apply(List.of(new Entry(0, 0, new Command.RaiseFormat(format))));
  }

  @Test
  void managersShareTheRecordsOfAGroupWhichEndOnlyWithIt() {
    raiseFormat(EntryCodec.POLL_FORMAT);
    in(DONE, pin("ann", 1), pin("ann", 2), pin("ann", 3), pin("ann", 4));
    in(NOT_MANAGER, pin("bob", 5), unpin("bob", 1));
    in(NOT_IN_GROUP, pin("cy", 5), pin("root", 5));
    send(NOT_PROVEN, CLASS, "root", pin("ann", 5));
    expectProven(INVALID_USER, pin("Class", 5), unpin("Class", 1));
    in(DONE, set("ann", "bob", MANAGER), pin("bob", 5));
    in(Outcome.TOO_MANY, pin("bob", 6));
    expectProven(DONE, pin("bob", 6), new Command.RemoveUser("ann"));
    in(DONE, unpin("bob", 1));
    assertThat(pins("Class")).containsExactly(2L, 3L, 4L, 5L);
    assertThat(List.of("", "bob", "root", Deed.host(1)))
        .filteredOn(caller -> Visibility.of(community, caller, "Class", 0).mayRead(RecordKind.PIN))
        .containsExactly(Deed.host(1));

    in(DONE, settings("bob", true, true, true));
    assertThat(pins("Class")).isEmpty();
    assertThat(pins("bob")).containsExactly(6L);
  }

  @ParameterizedTest
  @ValueSource(ints = {EntryCodec.RECORD_FORMAT, EntryCodec.GROUP_FORMAT})
  void olderFormatsJudgeTheUsersOwnRecordAndThenRefuseTheGroup(int format) {
    raiseFormat(format);
    expectProven(DONE, pin("ann", 1));
    in(Outcome.OUT_OF_SEQUENCE, pin("ann", 1));
    in(Outcome.NOT_FOLLOWING, unpin("ann", 2));
    in(NOT_PROVEN, pin("ann", 2), unpin("ann", 1), pin("bob", 2));
    assertThat(pins("ann")).containsExactly(1L);
    assertThat(pins("Class")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {EntryCodec.MODERATION_FORMAT, EntryCodec.STRICT_FORMAT})
  void onlyManagerStaysForARequest(int format) {
    raiseFormat(format);
    in(DONE, set("ann", "bob", NONE), set("cy", "cy", REQUESTED));
    in(format < EntryCodec.STRICT_FORMAT ? DONE : Outcome.LAST_MANAGER, set("ann", "ann", NONE));
  }

  @Test
  void onlyManagerStaysUntilTheLastLinkExpires() {
    raiseFormat(EntryCodec.STRICT_FORMAT);
    in(DONE, set("ann", "bob", NONE));
    deed("root", new Command.AddLinks(List.of(LINK), "", 1, 500, 7, List.of("Class")));
    in(Outcome.LAST_MANAGER, set("ann", "ann", NONE).at(499));
    in(DONE, set("ann", "ann", NONE).at(500));
  }

  @ParameterizedTest
  @ValueSource(ints = {EntryCodec.MODERATION_FORMAT, EntryCodec.STRICT_FORMAT})
  void suspendedManagerDoesNotCount(int format) {
    raiseFormat(format);
    in(DONE, set("ann", "cy", MANAGER));
    deed("root", new Command.SetStanding("cy", Standing.SUSPENDED));
    in(format < EntryCodec.STRICT_FORMAT ? DONE : Outcome.LAST_MANAGER, set("ann", "ann", NONE));
  }

  @ParameterizedTest
  @ValueSource(ints = {EntryCodec.MODERATION_FORMAT, EntryCodec.STRICT_FORMAT})
  void formerMemberDeletesAnOwnPost(int format) {
    raiseFormat(format);
    long post = in(DONE, post("bob", "hi"));
    in(DONE, set("ann", "bob", NONE));
    in(
        format < EntryCodec.STRICT_FORMAT ? NOT_IN_GROUP : DONE,
        new Command.RemovePost("bob", post));
  }

  @Test
  void notEvenAManagerPostsWhileTheGroupIsBeingDeleted() {
    raiseFormat(EntryCodec.STRICT_FORMAT);
    long replaces = community.groups().find(CLASS.id()).orElseThrow().settingsIndex();
    in(DONE, new Command.SetGroup("ann", "", "", true, true, false, replaces, true));
    in(Outcome.NO_SUCH_GROUP, post("ann", "late"));
    in(DONE, settings("ann", true, true, false), post("ann", "we stay"));
  }

  @Test
  void logChecksEachCommandInAFollowersOnlyThread() {
    GroupRef followers = GroupRef.followers(community.users().id("ann"), "ann");
    Command byAnn = new Command.Post("ann", "x", 0, 0, false);
    Command byBob = new Command.Post("bob", "x", 0, 0, false);
    send(Outcome.NO_SUCH_GROUP, followers, "", byAnn);
    apply(List.of(new Entry(0, 0, new Command.RaiseFormat(EntryCodec.PROTECTED_FORMAT))));
    send(Outcome.NOT_IN_GROUP, followers, "", byAnn);
    expectProven(DONE, new Command.Follow("bob", "ann"), new Command.SetLocked("ann", true));
    long first = send(DONE, followers, "", byAnn);
    GroupRef thread = followers.at(first);

    send(Outcome.NOT_IN_GROUP, followers, "", byBob);
    send(Outcome.NO_SUCH_GROUP, GroupRef.followers(CLASS.id(), "ann"), "", byAnn);
    send(Outcome.NOT_PROVEN, followers, "ann", byAnn);
    send(Outcome.NOT_PROVEN, thread, "bob", new Command.RemovePost("ann", first));
    send(
        Outcome.NOT_PROVEN,
        thread,
        "",
        set("ann", "cy", MEMBER),
        new Command.React("bob", "ann", first, Command.React.Kind.BOOST, 0, 1, 0));
    send(DONE, thread, "", byBob);
    expectProven(DONE, new Command.Unfollow("bob", "ann"));
    send(Outcome.NOT_IN_GROUP, thread, "", byBob);
    assertThat(community.posts().countOf(community.users().id("ann"))).isZero();
  }
}
