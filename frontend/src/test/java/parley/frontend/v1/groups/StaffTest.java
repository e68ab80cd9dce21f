package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.v1.groups.Person.assertRefused;
import static parley.proto.v1.ParleyGrpc.getAddInvitationsMethod;
import static parley.proto.v1.ParleyGrpc.getCreateGroupMethod;
import static parley.proto.v1.ParleyGrpc.getCreatePostMethod;
import static parley.proto.v1.ParleyGrpc.getCreateUserMethod;
import static parley.proto.v1.ParleyGrpc.getDeleteUserMethod;
import static parley.proto.v1.ParleyGrpc.getEncodeQrCodesMethod;
import static parley.proto.v1.ParleyGrpc.getGetCommunityMethod;
import static parley.proto.v1.ParleyGrpc.getGetReadReceiptsMethod;
import static parley.proto.v1.ParleyGrpc.getListAnnouncementsMethod;
import static parley.proto.v1.ParleyGrpc.getListDeedsMethod;
import static parley.proto.v1.ParleyGrpc.getListGroupPostsMethod;
import static parley.proto.v1.ParleyGrpc.getListInvitationLinksMethod;
import static parley.proto.v1.ParleyGrpc.getListPostsMethod;
import static parley.proto.v1.ParleyGrpc.getListPublicTimelineMethod;
import static parley.proto.v1.ParleyGrpc.getListUsersMethod;
import static parley.proto.v1.ParleyGrpc.getSearchPostsMethod;
import static parley.proto.v1.ParleyGrpc.getSetStaffMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateCommunityMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateUserMethod;
import static parley.proto.v1.ParleyGrpc.getWithdrawInvitationLinkMethod;

import com.google.gson.JsonParser;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.frontend.fake.TestWebSocket;
import parley.log.Command;
import parley.log.Standing;
import parley.proto.v1.Deed;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.InvitationLink;
import parley.proto.v1.Post;
import parley.proto.v1.User;
import parley.testing.Sampled;

/** The office administers, weber is staff and manages class5b, and ben is a parent in it. */
@Tag("exhaustive")
class StaffTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private Person office;
  private Person weber;
  private Person ben;

  private void openSchool() {
    office = Person.signUp(cluster, "office", 1);
    ben = Person.signUp(cluster, "ben", 2);
    weber = Person.signUp(cluster, "weber", 2);
    store.setStanding("office", Standing.ADMINISTRATOR);
    weber.inClass(getCreateGroupMethod(), "closed: true");
    weber.add("ben", "");
  }

  private void openSchoolWithStaff() {
    openSchool();
    assertThat(office.call(getSetStaffMethod(), "name: 'Weber' staff: true").getStaff()).isTrue();
  }

  private static long postToEveryone(Person author, String text, String rest) {
    return author
        .call(
            getCreatePostMethod(),
            "author: ME text: '%s' request_id: '%1$s' %s".formatted(text, rest))
        .getIndex();
  }

  @Test
  @Sampled
  void staffShowsInProfilesAndPagesUntilItIsRevoked() {
    openSchoolWithStaff();
    weber.post("hello");
    assertThat(ben.call(getListUsersMethod(), "staff: true").getUsersList())
        .extracting(User::getName)
        .containsExactly("weber");
    assertRefused(
        ErrorReason.INVALID_FIELD,
        () -> ben.call(getListUsersMethod(), "staff: true standing: MEMBER"));
    assertThat(weber.call(getGetCommunityMethod(), "").getStaff()).isTrue();
    assertThat(ben.inClass(getListGroupPostsMethod(), "with_users: true").getUsers(0).getStaff())
        .isTrue();

    office.call(getSetStaffMethod(), "name: 'weber'");

    assertThat(ben.inClass(getListGroupPostsMethod(), "with_users: true").getUsers(0).getStaff())
        .isFalse();
    assertThat(office.deeds())
        .startsWith("office removed weber from the staff", "office added weber to the staff");
  }

  @Test
  void onlyAdministratorsGrantItAndOnlyToMembersWithAPassword() {
    openSchoolWithStaff();
    store.commit(new Command.CreateUser("anybody"));
    store.setStanding("ben", Standing.SUSPENDED);

    assertRefused(
        ErrorReason.ADMINISTRATORS_ONLY,
        () -> weber.call(getSetStaffMethod(), "name: 'office' staff: true"));
    assertRefused(
        ErrorReason.USER_HAS_NO_PASSWORD,
        () -> office.call(getSetStaffMethod(), "name: 'anybody' staff: true"));
    assertRefused(
        ErrorReason.USER_INACTIVE,
        () -> office.call(getSetStaffMethod(), "name: 'ben' staff: true"));
    assertThat(office.call(getSetStaffMethod(), "name: ME staff: true").getStaff()).isTrue();
  }

  @Test
  void reservedGroupsNeedStaffOrAnAdministrator() {
    openSchoolWithStaff();
    office.call(getUpdateCommunityMethod(), "only_staff_create_groups: true");
    office.call(getUpdateCommunityMethod(), "name: 'Oak School'");

    assertRefused(
        ErrorReason.GROUPS_RESERVED_FOR_STAFF,
        () -> ben.call(getCreateGroupMethod(), "group: 'fake'"));
    assertThat(weber.call(getCreateGroupMethod(), "group: 'choir'").getMemberCount()).isOne();
    assertThat(office.call(getCreateGroupMethod(), "group: 'board'").getMemberCount()).isOne();
    assertThat(postToEveryone(ben, "still allowed", "")).isPositive();
  }

  @Test
  void reservedPostsLeaveRepliesGroupsAndRetriesAlone() {
    openSchoolWithStaff();
    long earlier = postToEveryone(ben, "earlier", "");
    office.call(getUpdateCommunityMethod(), "only_staff_start_posts: true");

    assertRefused(ErrorReason.POSTS_RESERVED_FOR_STAFF, () -> postToEveryone(ben, "sale", ""));
    assertRefused(
        ErrorReason.POSTS_RESERVED_FOR_STAFF, () -> postToEveryone(ben, "quiet", "unlisted: true"));
    assertThat(postToEveryone(ben, "earlier", "")).isEqualTo(earlier);
    assertThat(postToEveryone(ben, "thanks", "reply_to: " + postToEveryone(weber, "trip", "")))
        .isPositive();
    assertThat(ben.post("in the class")).isPositive();
    assertThat(postToEveryone(office, "holidays", "")).isPositive();
  }

  @Test
  void reservedPostsKeepRepliesOfMembersOutOfThePublicTimeline() {
    openSchoolWithStaff();
    String reply = "reply_to: " + postToEveryone(ben, "earlier", "");
    office.call(getUpdateCommunityMethod(), "only_staff_start_posts: true");
    postToEveryone(weber, "yes", reply);
    postToEveryone(office, "no", reply);
    postToEveryone(ben, "sale", reply);

    assertThat(publicTexts()).containsExactly("no", "yes", "earlier");
    assertThat(weber.call(getListPostsMethod(), "author: 'ben'").getPostsList()).hasSize(2);
    assertThat(weber.call(getSearchPostsMethod(), "query: 'sale'").getPostsList()).hasSize(1);

    office.call(getUpdateCommunityMethod(), "only_staff_start_posts: false");
    assertThat(publicTexts()).containsExactly("sale", "no", "yes");
  }

  private List<String> publicTexts() {
    return ben.call(getListPublicTimelineMethod(), "page_size: 3").getPostsList().stream()
        .map(Post::getText)
        .toList();
  }

  @Test
  void reservedPostsKeepRepliesOfMembersOutOfThePublicStream() throws Exception {
    openSchoolWithStaff();
    String reply = "reply_to: " + postToEveryone(weber, "trip", "");
    office.call(getUpdateCommunityMethod(), "only_staff_start_posts: true");
    var socket =
        new TestWebSocket(
            cluster.browser(1), "/api/v1/streaming?stream=public", store.signUp("anna"));
    Simulation.advance(Duration.ofSeconds(5));
    postToEveryone(ben, "sale", reply);
    postToEveryone(weber, "bring boots", reply);

    assertThat(socket.next()).contains("bring boots");
  }

  @Test
  void staffLeaveAReserveOfLinksEvenWithConcurrentCalls() throws Exception {
    openSchoolWithStaff();
    String thousand = "groups: 'class5b' links: 1000";
    for (int i = 0; i < 8; i++) {
      weber.call(getAddInvitationsMethod(), thousand);
    }
    store.holdCommits();
    var first = weber.client().begin(getAddInvitationsMethod(), thousand);
    Simulation.settle();
    var second = weber.client().begin(getAddInvitationsMethod(), thousand);
    Simulation.settle();
    store.release();
    Simulation.runUntil(() -> first.isDone() && second.isDone());

    assertThat(first.get().getCodesList()).hasSize(1000);
    assertThatThrownBy(second::get).hasMessageContaining("more than 9000 links");
    assertRefused(
        ErrorReason.TOO_MANY_INVITATIONS,
        () -> weber.call(getAddInvitationsMethod(), "groups: 'class5b'"));
    assertThat(office.call(getAddInvitationsMethod(), "links: 999").getCodesList()).hasSize(999);
    assertThat(office.call(getAddInvitationsMethod(), "for_user: 'ben'").getCodesList()).hasSize(1);
  }

  @Test
  void reservedPostEndsAChatOfHw2() {
    store.createUsers("ann");
    cluster.operator(1).call(getUpdateCommunityMethod(), "only_staff_start_posts: true");
    var chat = cluster.client(1).chat("ann");
    chat.post("ann", "sale");

    assertThat(chat.end().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
    assertThat(chat.end().getDescription()).startsWith("only staff");
    assertThat(store.posts("ann")).isEmpty();
  }

  @Test
  void appsShowTheRoleFindStaffFirstAndExplainAReservedPost() throws Exception {
    openSchoolWithStaff();
    ben.call(getUpdateUserMethod(), "name: ME display_name: 'Frau Weber'");
    office.call(getUpdateCommunityMethod(), "only_staff_start_posts: true");
    String[] asAnna = {"authorization", "Bearer " + store.signUp("anna")};
    Browser app = cluster.browser(1);

    assertThat(
            JsonParser.parseString(app.get("/api/v1/accounts/search?q=web", asAnna).body())
                .getAsJsonArray())
        .map(account -> account.getAsJsonObject().get("roles").toString())
        .satisfiesExactly(
            roles -> assertThat(roles).contains("\"name\":\"Staff\""),
            roles -> assertThat(roles).isEqualTo("[]"));
    var refused = app.send("POST /api/v1/statuses?status=sale", "", asAnna);
    assertThat(refused.statusCode()).isEqualTo(403);
    assertThat(refused.body()).contains("Only staff can start a post");
  }

  @Test
  void staffInviteToTheirGroupsAndSeeWhoHasJoined() {
    openSchoolWithStaff();
    var made = weber.call(getAddInvitationsMethod(), "groups: 'Class5B' links: 5");
    String invitation = "index: " + made.getInvitation().getIndex();
    office.call(getAddInvitationsMethod(), "links: 7");
    for (int i = 0; i < 2; i++) {
      cluster
          .parleyClient(1)
          .call(
              getCreateUserMethod(),
              "name: 'parent%d' password: 'a good password' invitation: '%s'"
                  .formatted(i, made.getCodes(i)));
    }
    office.call(getDeleteUserMethod(), "name: 'parent1'");
    weber.call(getWithdrawInvitationLinkMethod(), invitation + " number: 5");

    assertThat(weber.call(getEncodeQrCodesMethod(), "texts: 'a'").getCodesList()).hasSize(1);
    assertThat(weber.call(getListInvitationLinksMethod(), invitation).getLinksList())
        .flatMap(InvitationLink::getUsedByList)
        .containsExactly("parent0");
    assertThat(unused(weber, weber.post("trip", "announce: true").getIndex())).isEqualTo(2);
    assertThat(unused(office, postToEveryone(office, "holidays", "announce: true"))).isEqualTo(9);
  }

  private static int unused(Person author, long announcement) {
    return author
        .call(getGetReadReceiptsMethod(), "author: ME index: " + announcement)
        .getUnusedInvitationCount();
  }

  @Test
  void otherLinksNeedAnAdministrator() {
    openSchoolWithStaff();
    ben.call(getCreateGroupMethod(), "group: 'fake'");

    assertRefused(
        ErrorReason.ADMINISTRATORS_ONLY,
        () -> ben.call(getAddInvitationsMethod(), "groups: 'fake'"));
    assertRefused(
        ErrorReason.NOT_GROUP_MANAGER,
        () -> weber.call(getAddInvitationsMethod(), "groups: ['class5b', 'fake']"));
    for (String request : List.of("", "for_user: 'ben'", "for_user: 'ben' groups: 'class5b'")) {
      assertRefused(
          ErrorReason.ADMINISTRATORS_ONLY, () -> weber.call(getAddInvitationsMethod(), request));
    }
  }

  @Test
  void announcementOfAMereManagerIsNotOfficial() {
    openSchoolWithStaff();
    weber.add("ben", "role: MANAGER");
    long trip = weber.post("trip", "announce: true").getIndex();
    long holidays = postToEveryone(office, "holidays", "announce: true");
    ben.post("bring money", "announce: true");

    var listed = ben.call(getListAnnouncementsMethod(), "viewer: ME");
    assertThat(listed.getPostsList()).hasSize(3);
    assertThat(listed.getOfficialList()).containsExactly(holidays, trip);
  }

  @Test
  void auditLogNamesOnlyTheSettingsThatChanged() {
    openSchool();
    office.call(getUpdateCommunityMethod(), "rules { texts: ['a', 'b', 'c'] }");
    office.call(getUpdateCommunityMethod(), "only_staff_start_posts: true");
    office.call(getUpdateCommunityMethod(), "rules { texts: ['a', '', 'C', 'd'] }");

    assertThat(office.deeds())
        .startsWith(
            "office changed the settings: gave up rule 2, reworded rule 3, and added rule 4",
            "office changed the settings: only staff start posts to everyone");
    Deed newest = office.call(getListDeedsMethod(), "page_size: 1").getDeeds(0);
    assertThat(newest.getChangedRulesList()).containsExactly(2, 3, 4);
    assertThat(newest.getChanges().getAllFields()).hasSize(1);
    assertThat(newest.getChanges().getRules().getTextsList()).containsExactly("", "C", "d");
  }
}
