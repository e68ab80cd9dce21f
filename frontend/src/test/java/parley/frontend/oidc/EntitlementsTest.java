package parley.frontend.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.Identity;
import parley.log.Standing;
import parley.proto.v1.ParleyGrpc;
import parley.testing.Sampled;

@Tag("exhaustive")
class EntitlementsTest extends SignOnFixture {
  private static final String ADMINISTRATORS = "oidc.administrators=groups=admins";
  private static final String STAFF = "oidc.staff=groups=teachers";
  private static final String GROUPS = "oidc.groups=groups=altos:choir,tenors:choir";

  @Test
  @Sampled
  void claimPromotesAndDemotesOnlyLinkedAccounts() throws Exception {
    startWithHead(ADMINISTRATORS);
    String ann = join("ann", "admins");
    join("bob");
    assertThat(administrators()).containsExactly("head", "ann");
    setGroups("ann");
    setGroups("bob", "admins");
    pass(HOUR);
    assertThat(administrators()).containsExactly("head", "bob");
    assertThat(works(ann)).isTrue();
    assertThat(cluster.operator(2).call(ParleyGrpc.getListDeedsMethod(), "").getDeeds(0).getBy())
        .isEqualTo(Deed.SIGN_ON);
  }

  @Test
  void claimDecidesWhichLinkedAccountsAreStaff() throws Exception {
    startWithHead(STAFF);
    store.commitDeed(new Command.SetStaff("head", true), 0);
    join("ann", "teachers");
    join("bob");
    assertThat(staff()).containsExactly("head", "ann");

    store.commit(new Command.RemoveToken("ann", ByteString.EMPTY));
    setGroups("ann");
    setGroups("bob", "teachers");
    pass(HOUR);

    assertThat(staff()).containsExactly("head", "bob");
    assertThat(administrators()).containsExactly("head");
  }

  @ParameterizedTest
  @CsvSource({"teachers, true", "parents, false"})
  void missingClaimPausesTheLinksOfStaffUntilItDecides(String later, boolean returns)
      throws Exception {
    start(STAFF, "oidc.administrators=roles=admins", "oidc.groups=groups=teachers:teachers");
    openSchool();
    String ann = join("ann", "teachers");
    appointManager("ann");
    String link = inviteTeacher(ann);

    provider.put("ann", Map.of());
    pass(HOUR);
    assertThat(staff()).isEmpty();
    assertThat(admits(link)).isFalse();

    setGroups("ann", later);
    pass(HOUR);
    assertThat(admits(link)).isEqualTo(returns);
  }

  private List<String> staff() {
    return cluster
        .operator(2)
        .call(ParleyGrpc.getListUsersMethod(), "staff: true")
        .getUsersList()
        .stream()
        .map(user -> user.getName())
        .toList();
  }

  @Test
  void withoutTheSettingAdministratorsStay() throws Exception {
    start(GROUPS);
    join("ann");
    store.setStanding("ann", Standing.ADMINISTRATOR);
    pass(HOUR);
    assertThat(administrators()).containsExactly("ann");
  }

  @Test
  void claimDoesNotLiftAConcurrentSuspension() throws Exception {
    start(ADMINISTRATORS);
    join("ann");
    setGroups("ann", "admins");
    provider.setIssuesRefreshTokens(false);
    store.holdCommits();
    pass(HOUR);
    assertThat(store.waiting()).isOne();
    long suspension = store.setStanding("ann", Standing.SUSPENDED);
    store.release();
    pass(HOUR);
    assertThat(store.index()).isEqualTo(suspension);
  }

  @Test
  void claimRemovesOnlyTheMembersThatItAdded() throws Exception {
    startWithHead(GROUPS);
    GroupRef choir = store.createGroup("Choir", "head");
    String ann = join("ann", "altos");
    join("bob");
    join("cy");
    cluster.operator(2).call(ParleyGrpc.getSetGroupMemberMethod(), "group: 'choir' member: 'bob'");
    assertThat(members()).containsExactly("head", "ann", "bob");
    var watch = client(ann).watch("ann", "");
    Simulation.settle();
    store.commitIn(choir, Deed.NONE, new Command.Post("head", "before", 0, 0, false));

    setGroups("ann");
    setGroups("cy", "tenors");
    pass(HOUR);

    assertThat(members()).containsExactly("head", "bob", "cy");
    store.commitIn(choir, Deed.NONE, new Command.Post("head", "after", 0, 0, false));
    Simulation.settle();
    assertThat(watch.texts()).containsExactly("before");
    assertThat(works(ann)).isTrue();
  }

  @Test
  void unchangedClaimsSendNoCommand() throws Exception {
    provider.setRotates(false);
    startWithHead(GROUPS, ADMINISTRATORS, "oidc.refresh.rotates=no");
    GroupRef choir = store.createGroup("choir", "head");
    join("ann", "altos", "admins");
    join("bob");
    store.commitIn(choir, Deed.NONE, new Command.SetMembership("head", "ann", GroupRole.MANAGER));
    int submits = store.calls("Submit");
    pass(HOUR);
    assertThat(provider.refreshed()).hasSize(2);
    assertThat(store.calls("Submit")).isEqualTo(submits);
  }

  @Test
  void lastManagerStaysUntilThereIsAnother() throws Exception {
    startWithHead(GROUPS);
    GroupRef choir = store.createGroup("choir", "head");
    join("ann", "altos");
    store.commitIn(choir, Deed.NONE, new Command.SetMembership("head", "ann", GroupRole.MANAGER));
    store.commitIn(choir, Deed.NONE, new Command.SetMembership("ann", "head", GroupRole.MEMBER));
    setGroups("ann");
    pass(HOUR);
    assertThat(members()).contains("ann");
    store.commitIn(choir, Deed.NONE, new Command.SetMembership("ann", "head", GroupRole.MANAGER));
    pass(HOUR);
    assertThat(members()).containsExactly("head");
  }

  @Test
  void personWhoIsNoLongerAMemberLosesAllEntitlements() throws Exception {
    startWithHead(GROUPS, ADMINISTRATORS, "oidc.members=groups=staff");
    store.createGroup("choir", "head");
    join("ann", "staff", "altos", "admins");
    setGroups("ann", "altos", "admins");
    pass(HOUR);
    assertThat(administrators()).containsExactly("head");
    assertThat(members()).containsExactly("head");
  }

  @Test
  void groupThatAMemberCreatedDoesNotCount() throws Exception {
    start(GROUPS);
    store.signUp("early");
    store.createGroup("choir", "early");
    join("ann", "altos");
    assertThat(members()).containsExactly("early");
    assertThat(problem(2)).contains("oidc.groups", "no administrator").doesNotContain("choir");
  }

  @Test
  void statusReportsAMissingGroupUntilItExists() {
    startWithHead(GROUPS);
    assertThat(problem(2)).contains("oidc.groups");
    store.createGroup("choir", "head");
    Simulation.advance(MINUTE);
    assertThat(problem(2)).isEmpty();
  }

  private void startWithHead(String... settings) {
    start(settings);
    store.signUp("head");
    store.setStanding("head", Standing.ADMINISTRATOR);
  }

  private Stream<String> members() {
    return cluster
        .operator(2)
        .call(ParleyGrpc.getListGroupMembersMethod(), "group: 'choir'")
        .getMembersList()
        .stream()
        .map(member -> member.getUser().getName());
  }

  @ParameterizedTest
  @CsvSource({"altos, 1", "parents, 0", "unlinked, 0"})
  void missingClaimKeepsAPlaceUntilItDecides(String later, int answers) throws Exception {
    startWithHead(GROUPS);
    GroupRef choir = store.createGroup("choir", "head");
    var ann = client(join("ann", "altos"));
    var head = client(store.signIn("head"));
    String sheet =
        "index: "
            + head.call(
                    ParleyGrpc.getCreateGroupPostMethod(),
                    "group: 'choir' post { author: 'head' request_id: '1' text: 'Solo?' poll {"
                        + " options: ['Yes', 'No'] duration_seconds: 86400 sheet { names: AUTHOR }"
                        + " } }")
                .getIndex();
    ann.call(ParleyGrpc.getVoteMethod(), "user: 'ann' choices: 0 " + sheet);

    provider.put("ann", Map.of());
    pass(HOUR);
    assertThat(members()).containsExactly("head");
    store.commitIn(choir, Deed.NONE, new Command.SetMembership("ann", "ann", GroupRole.REQUESTED));
    assertThat(head.call(ParleyGrpc.getGetPollMethod(), sheet).getVoterCount()).isOne();

    if (later.equals("unlinked")) {
      store.commit(
          new Command.SetPassword("ann", "hash", ByteString.EMPTY, Identity.NONE, true, 0));
    } else {
      setGroups("ann", later);
      pass(HOUR);
    }
    assertThat(head.call(ParleyGrpc.getGetPollMethod(), sheet).getVoterCount()).isEqualTo(answers);
  }

  @Test
  void claimRemovesAMemberFromAGroupThatAwaitsDeletion() throws Exception {
    startWithHead(GROUPS);
    store.createGroup("choir", "head");
    join("ann", "altos");
    join("bob", "tenors");
    cluster.operator(2).call(ParleyGrpc.getDeleteGroupMethod(), "group: 'choir' wait: true");

    setGroups("ann", "parents");
    pass(HOUR);
    cluster.operator(2).call(ParleyGrpc.getUndoDeletionMethod(), "name: 'choir'");

    assertThat(members()).containsExactly("head", "bob");
  }
}
