package parley.frontend.call;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;

import io.grpc.Status.Code;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.log.CommunitySettings.Joiners;
import parley.log.Deed;
import parley.log.Standing;
import parley.proto.v1.ParleyGrpc;

/**
 * The log learns who has sent a command for somebody else, and of nothing else that it is a deed.
 */
class CommandSenderTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();

  private String lastSender() {
    return store.deed(store.index()).by();
  }

  @Test
  void administratorMakesDeedsOnlyOfOtherUsersThings() {
    ParleyClient ann = cluster.parleyClient(1, "Bearer " + store.signUp("ann"));
    store.signUp("carol");
    store.createUsers("nopassword");
    long carols = store.post("carol", "rude");
    assertRefused(Code.PERMISSION_DENIED, "", () -> ann.deletePost("carol", carols));

    store.setStanding("ann", Standing.ADMINISTRATOR);
    ann.deletePost("carol", carols);
    assertThat(lastSender()).isEqualTo("ann");
    ann.call(ParleyGrpc.getUpdateUserMethod(), "name: 'carol'");
    assertThat(lastSender()).isEqualTo("ann");

    ann.deletePost("ann", ann.post("ann", "mine", "1").getIndex());
    assertThat(lastSender()).isEmpty();
    ann.call(ParleyGrpc.getUpdateUserMethod(), "name: 'ann' about: 'Me'");
    assertThat(lastSender()).isEmpty();
    ann.post("nopassword", "anybody may", "2");
    assertThat(lastSender()).isEmpty();
    assertRefused(Code.PERMISSION_DENIED, "sign in as 'carol'", () -> ann.post("carol", "x", "3"));

    store.setStanding("ann", Standing.MEMBER);
    assertRefused(
        Code.PERMISSION_DENIED,
        "",
        () -> ann.call(ParleyGrpc.getDeleteUserMethod(), "name: 'carol'"));
  }

  @Test
  void operatorMakesDeedsButPostsInAUsersName() {
    store.signUp("carol");
    ParleyClient operator = cluster.operator(3);
    operator.deletePost("carol", store.post("carol", "rude"));
    assertThat(lastSender()).isEqualTo(Deed.host(3));
    operator.post("carol", "in her name", "1");
    assertThat(lastSender()).isEmpty();
  }

  @Test
  void operatorWhoActsForASuspendedUserLearnsWhyNot() {
    store.signUp("carol");
    store.signUp("bob");
    long post = store.post("bob", "Hi");
    store.setStanding("carol", Standing.SUSPENDED);
    store.setCommunity(true, Joiners.INVITED);
    ParleyClient operator = cluster.operator(1);
    String like = "user: 'carol' reaction: LIKE index: " + post;
    List<Runnable> calls =
        List.of(
            () -> operator.post("carol", "plain", "1"),
            () -> operator.post("carol", "for @bob", "2"),
            () -> operator.follow("carol", "bob"),
            () -> operator.call(ParleyGrpc.getAddReactionMethod(), like),
            () -> operator.call(ParleyGrpc.getListNotificationsMethod(), "user: 'carol'"));
    for (Runnable call : calls) {
      assertRefused(Code.PERMISSION_DENIED, "'carol', who is suspended", call);
    }
    assertRefused(Code.PERMISSION_DENIED, "suspended", operator.watch("carol", "").end());
  }

  @Test
  void commandThatFitsIntoNoSubmissionIsRefusedWithTheReason() {
    try (FakeCluster small = FakeCluster.with("batchBytesMax", 8_192)) {
      ParleyClient operator = small.operator(1);
      assertRefused(
          Code.INVALID_ARGUMENT,
          "raise batch.bytes.max",
          () -> operator.call(ParleyGrpc.getAddInvitationsMethod(), "links: 1000"));
      assertThat(operator.call(ParleyGrpc.getAddInvitationsMethod(), "links: 200").getCodesList())
          .hasSize(200);
    }
  }

  @Test
  void monitorCommitsInAClosedCommunityWithoutAnyIdentity() {
    store.setCommunity(true, Joiners.INVITED);
    assertRefused(
        Code.NOT_FOUND,
        "(check)",
        () ->
            cluster
                .parleyClient(1)
                .call(ParleyGrpc.getUpdateUserMethod(), "name: '(check)' picture: 0"));
    assertThat(store.calls("Submit")).isOne();
  }
}
