package parley.frontend.v1.community;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.proto.v1.ParleyGrpc.getCreateGroupMethod;
import static parley.proto.v1.ParleyGrpc.getDeleteGroupMethod;
import static parley.proto.v1.ParleyGrpc.getGetUserMethod;
import static parley.proto.v1.ParleyGrpc.getJoinGroupMethod;
import static parley.proto.v1.ParleyGrpc.getListDeedsMethod;
import static parley.proto.v1.ParleyGrpc.getListUsersMethod;
import static parley.proto.v1.ParleyGrpc.getSetStandingMethod;
import static parley.proto.v1.ParleyGrpc.getSignInMethod;

import io.grpc.Status.Code;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.log.CommunitySettings.Joiners;

/** Administrators find the people who leave, and end their membership. */
class LeavingTest {
  private static final String END = "name: 'bea' standing: SUSPENDED membership_ended: true";

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final Members members = new Members(cluster);
  private final ParleyClient office = members.administrator("office", 1);
  private final ParleyClient ann = members.member("ann", 1);
  private final ParleyClient bea = members.member("bea", 1);

  private List<String> list(String request) {
    return office.call(getListUsersMethod(), request).getUsersList().stream()
        .map(user -> user.getName() + user.getGroupsList())
        .toList();
  }

  private String signIn() {
    return cluster
        .parleyClient(1)
        .call(getSignInMethod(), "name: 'bea' password: '%s'".formatted(FakeStore.PASSWORD))
        .getToken();
  }

  @Test
  void onlyAdministratorsListUsersByTheirGroups() {
    store.createGroup("class4a", "ann", "bea");
    store.createGroup("choir", "ann");
    bea.call(getJoinGroupMethod(), "group: 'choir'");

    assertThat(list("")).containsExactly("office[]", "ann[]", "bea[]");
    assertThat(list("with_groups: true"))
        .containsExactly("office[]", "ann[class4a, choir]", "bea[class4a]");
    assertThat(list("group: 'CHOIR'")).containsExactly("ann[class4a, choir]");
    assertThat(list("group: 'class4a' no_other_group: true")).containsExactly("bea[class4a]");
    assertThat(list("group: 'class4a' query: 'be'")).containsExactly("bea[class4a]");
    assertThat(list("no_other_group: true")).containsExactly("office[]");
    assertRefused(Code.NOT_FOUND, "no group named 'x'", () -> list("group: 'x'"));
    for (String request : List.of("with_groups: true", "group: 'choir'", "no_other_group: true")) {
      assertRefused(
          Code.PERMISSION_DENIED,
          "only administrators",
          () -> ann.call(getListUsersMethod(), request));
    }
  }

  @Test
  void aDeletedGroupLeavesItsMembersInNoGroupAndKeepsItsName() {
    store.createGroup("class4a", "ann", "bea");
    assertRefused(
        Code.ALREADY_EXISTS,
        "a user or a group",
        () -> ann.call(getCreateGroupMethod(), "group: 'class4a'"));
    ann.call(getDeleteGroupMethod(), "group: 'class4a'");

    assertThat(list("no_other_group: true standing: MEMBER")).containsExactly("ann[]", "bea[]");
    assertRefused(
        Code.ALREADY_EXISTS,
        "a deleted group",
        () -> ann.call(getCreateGroupMethod(), "group: 'Class4a'"));
  }

  @Test
  void anEndedMembershipLocksOutUntilItIsRestored() {
    members.close(Joiners.INVITED);
    office.call(getSetStandingMethod(), "name: 'bea' standing: SUSPENDED");
    assertRefused(Code.PERMISSION_DENIED, "Your account is suspended.", this::signIn);

    assertThat(office.call(getSetStandingMethod(), END).getMembershipEnded()).isTrue();

    assertRefused(
        Code.PERMISSION_DENIED,
        "Your membership has ended. If you have questions: Ann",
        this::signIn);
    assertThat(ann.call(getGetUserMethod(), "name: 'bea'").getMembershipEnded()).isFalse();
    assertThat(office.call(getListDeedsMethod(), "").getDeeds(0).getText())
        .isEqualTo("ended the membership of bea");
    office.call(getSetStandingMethod(), "name: 'bea' standing: MEMBER");
    assertThat(signIn()).isNotEmpty();
  }

  @Test
  void anEndedMembershipHasNoRuleAndNoOtherStanding() {
    for (String request : List.of(END + " rule: 1", END.replace("SUSPENDED", "MEMBER"))) {
      assertRefused(
          Code.INVALID_ARGUMENT,
          "membership_ended needs",
          () -> office.call(getSetStandingMethod(), request));
    }
  }
}
