package parley.frontend.v1.community;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.proto.v1.ParleyGrpc.getApproveFollowRequestMethod;
import static parley.proto.v1.ParleyGrpc.getFollowUserMethod;
import static parley.proto.v1.ParleyGrpc.getGetUserMethod;
import static parley.proto.v1.ParleyGrpc.getListFollowRequestsMethod;
import static parley.proto.v1.ParleyGrpc.getRejectFollowRequestMethod;
import static parley.proto.v1.ParleyGrpc.getSetLockedMethod;
import static parley.proto.v1.ParleyGrpc.getSetPushMethod;

import io.grpc.Status.Code;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePushService;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.fake.Simulation;
import parley.proto.v1.FollowUserResponse;
import parley.proto.v1.Post;
import parley.proto.v1.User;

/** Ann is locked, and Bob asks to follow her through another host. */
class LockMethodsTest {
  private static final String ANSWER = "user: 'ann' follower: 'bob'";

  @AutoClose private final FakePushService service = FakePushService.inMemory();
  @AutoClose private final FakeCluster cluster = service.cluster();
  private final Members members = new Members(cluster);
  private final ParleyClient ann = members.member("ann", 1);
  private final ParleyClient bob = members.member("bob", 2);

  @BeforeEach
  void lock() {
    ann.call(getSetLockedMethod(), "user: 'ann' locked: true");
  }

  private FollowUserResponse ask() {
    return bob.call(getFollowUserMethod(), "follower: 'bob' followee: 'ann' allow_request: true");
  }

  @Test
  void everyCallCanBeRepeated() {
    assertThat(ann.call(getSetLockedMethod(), "user: 'ann' locked: true").getChanged()).isFalse();
    assertThat(ask()).matches(first -> first.getChanged() && first.getRequested());
    assertThat(ask()).matches(again -> !again.getChanged() && again.getRequested());
    assertThat(ann.call(getApproveFollowRequestMethod(), ANSWER).getChanged()).isTrue();
    assertThat(ann.call(getApproveFollowRequestMethod(), ANSWER).getChanged()).isFalse();
    assertThat(ann.call(getRejectFollowRequestMethod(), ANSWER).getChanged()).isFalse();
    assertThat(ask()).isEqualTo(FollowUserResponse.getDefaultInstance());
  }

  @Test
  void olderClientsAndUsersWithoutAPasswordAreRefused() {
    cluster.store().createUsers("guest");
    ParleyClient guest = cluster.parleyClient(1);
    long before = cluster.store().index();
    assertRefused(Code.FAILED_PRECONDITION, "approves followers", () -> bob.follow("bob", "ann"));
    assertThat(cluster.client(1).join("guest", "ann")).isEqualTo("Join Failed -- Invalid Username");
    assertRefused(
        Code.PERMISSION_DENIED,
        "needs a password to follow",
        () ->
            guest.call(
                getFollowUserMethod(), "follower: 'guest' followee: 'ann' allow_request: true"));
    assertRefused(
        Code.PERMISSION_DENIED,
        "needs a password to approve",
        () -> guest.call(getSetLockedMethod(), "user: 'guest' locked: true"));
    assertThat(cluster.store().index()).isEqualTo(before);
  }

  @Test
  void notEvenAnAdministratorSeesOrAnswersARequest() {
    ParleyClient root = members.administrator("root", 1);
    User annBefore = root.call(getGetUserMethod(), "name: 'ann' viewer: 'bob'");
    User bobBefore = root.call(getGetUserMethod(), "name: 'bob' viewer: 'ann'");
    ask();
    assertThat(root.call(getGetUserMethod(), "name: 'ann' viewer: 'bob'")).isEqualTo(annBefore);
    assertThat(root.call(getGetUserMethod(), "name: 'bob' viewer: 'ann'")).isEqualTo(bobBefore);
    assertRefused(
        Code.PERMISSION_DENIED,
        "ann",
        () -> root.call(getListFollowRequestsMethod(), "user: 'ann'"));
    assertRefused(
        Code.PERMISSION_DENIED, "ann", () -> root.call(getApproveFollowRequestMethod(), ANSWER));
    assertRefused(
        Code.PERMISSION_DENIED, "ann", () -> root.call(getSetLockedMethod(), "user: 'ann'"));
  }

  @Test
  void anOpenStreamGetsPostsFromTheApprovalOn() {
    WatchStream home = bob.watch("user: 'bob' with_inbox: true");
    Members.awaitUnread(home, 0);
    ask();
    ann.post("ann", "before", "1");
    ann.call(getApproveFollowRequestMethod(), ANSWER);
    ann.post("ann", "after", "2");
    Simulation.advance(Duration.ofSeconds(3));
    assertThat(home.posts()).extracting(Post::getText).containsExactly("after");
  }

  @Test
  void theUnreadCountIncludesOnlyPendingRequests() {
    WatchStream inbox = ann.watch("user: 'ann' with_inbox: true");
    ask();
    Members.awaitUnread(inbox, 1);
    assertThat(bob.unfollow("bob", "ann")).isTrue();
    Members.awaitUnread(inbox, 0);
    ask();
    Members.awaitUnread(inbox, 1);
    ann.call(getRejectFollowRequestMethod(), ANSWER);
    Members.awaitUnread(inbox, 0);
  }

  @Test
  void aRequestSendsAPushNotification() {
    FakePhone phone = service.phone();
    ann.call(
        getSetPushMethod(),
        phone.request("ann") + " origin: 'https://talk.example.org' alerts: 'follow_request'");
    Simulation.advance(Duration.ofSeconds(3));
    ask();
    Simulation.advance(Duration.ofSeconds(3));
    assertThat(phone.rings())
        .map(ring -> ring.text("notification_type") + ": " + ring.text("title"))
        .containsExactly("follow_request: bob asked to follow you");
  }
}
