package parley.frontend.v1.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.runUntilAsserted;

import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.Status.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.call.FrontendServices;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.TestClient;
import parley.proto.v1.FollowUserResponse;
import parley.proto.v1.ListFolloweesResponse;
import parley.proto.v1.ListFollowersResponse;
import parley.proto.v1.ListMutedResponse;
import parley.proto.v1.ListUsersResponse;
import parley.proto.v1.MuteUserResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.UnfollowUserResponse;
import parley.proto.v1.User;

/** Users, follows and mutes are as the interface describes them. */
class UserMethodsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final ParleyClient client = cluster.parleyClient(1);

  private User create(String name) {
    return client.call(ParleyGrpc.getCreateUserMethod(), "name: '%s'".formatted(name));
  }

  private User get(String name) {
    return client.call(ParleyGrpc.getGetUserMethod(), "name: '%s'".formatted(name));
  }

  private static String page(int size, String token) {
    return "page_size: %d page_token: '%s'".formatted(size, token);
  }

  private ListUsersResponse list(int size, String token) {
    return client.call(ParleyGrpc.getListUsersMethod(), page(size, token));
  }

  private ListFolloweesResponse followees(String user, int size, String token) {
    return client.call(
        ParleyGrpc.getListFolloweesMethod(), "user: '%s' ".formatted(user) + page(size, token));
  }

  private ListFollowersResponse followers(String user, int size, String token) {
    return client.call(
        ParleyGrpc.getListFollowersMethod(), "user: '%s' ".formatted(user) + page(size, token));
  }

  private static List<String> names(List<User> users) {
    return users.stream().map(User::getName).toList();
  }

  private static String[] numbered(int count) {
    return IntStream.range(0, count).mapToObj(i -> "u" + i).toArray(String[]::new);
  }

  @Test
  void aNewUserHasANumberAndNoPosts() {
    assertThat(create("ann"))
        .isEqualTo(User.newBuilder().setName("ann").setId(1).setPostCount(0).build());
  }

  @Test
  void aUserWhomAnotherFrontendMakesKnownFirstExists() {
    store.hold();
    ListenableFuture<User> creation = client.begin(ParleyGrpc.getCreateUserMethod(), "name: 'ann'");
    runUntil(() -> store.waiting() > 0);
    store.createUsers("ann");
    store.release();
    assertThatThrownBy(finished(creation)::get)
        .hasMessageContaining("the name 'ann' is already taken");
  }

  @Test
  void postsOfEachUserAreCountedWithoutDeletedOnes() {
    store.createUsers("ann", "bob");
    for (int i = 0; i < 150; i++) {
      store.post("ann", "post " + i);
    }
    client.deletePost("ann", store.index());
    assertThat(get("ann").getPostCount()).isEqualTo(149);
    assertThat(list(0, "").getUsersList()).extracting(User::getPostCount).containsExactly(149, 0);
  }

  @Test
  void usersAreThoseOfTheMessenger() {
    cluster.client(1).login("hw2");
    assertThat(names(list(0, "").getUsersList())).containsExactly("hw2");
    create("v1");
    assertThat(cluster.client(1).login("v1")).isEqualTo("Welcome Back v1");
  }

  @Test
  void usersAreListedInOrderOfCreationPageByPage() {
    store.createUsers(numbered(5));
    ListUsersResponse first = list(2, "");
    assertThat(names(first.getUsersList())).containsExactly("u0", "u1");
    store.createUsers("later");
    get("later");
    ListUsersResponse second = list(2, first.getNextPageToken());
    assertThat(names(second.getUsersList())).containsExactly("u2", "u3");
    ListUsersResponse third = list(2, second.getNextPageToken());
    assertThat(names(third.getUsersList())).containsExactly("u4", "later");
    assertThat(third.getNextPageToken()).isEmpty();
  }

  @Test
  void aPageHasFiftyUnlessAskedOtherwiseAndAtMostAThousand() {
    store.createUsers(numbered(1_001));
    assertThat(list(0, "").getUsersList()).hasSize(50);
    ListUsersResponse most = list(1_000, "");
    assertThat(most.getUsersList()).hasSize(1_000);
    assertThat(list(1_000, most.getNextPageToken()).getUsersList()).hasSize(1);
    assertThat(list(1, "u1.0.zzz.1").getUsersList()).as("beyond the end").isEmpty();
    assertThat(followers("u0", 1, "r1.0.zzz.1").getUsersList()).as("beyond the end").isEmpty();
  }

  @Test
  void aPageTokenIsGoodAtAFrontendThatIsBehind() {
    store.createUsers("u0");
    ParleyClient behind = cluster.parleyClient(2);
    behind.call(ParleyGrpc.getGetUserMethod(), "name: 'u0'");
    for (int i = 1; i <= 30; i++) {
      store.createUsers("u" + i);
      String second = page(1, list(i, "").getNextPageToken());
      assertThat(names(behind.call(ParleyGrpc.getListUsersMethod(), second).getUsersList()))
          .containsExactly("u" + i);
    }
  }

  @Test
  void followeesAreListedInOrderOfFollowingPageByPage() {
    store.createUsers("ann", "b", "c", "d", "e");
    for (String followee : List.of("d", "b", "e", "c")) {
      assertThat(client.follow("ann", followee)).isTrue();
      assertThat(client.follow("ann", followee)).isFalse();
    }
    ListFolloweesResponse first = followees("ann", 2, "");
    assertThat(names(first.getUsersList())).containsExactly("d", "b");
    assertThat(client.unfollow("ann", "d")).isTrue();
    assertThat(client.unfollow("ann", "d")).isFalse();
    ListFolloweesResponse second = followees("ann", 2, first.getNextPageToken());
    assertThat(names(second.getUsersList())).as("none is skipped").containsExactly("e", "c");
    assertThat(second.getNextPageToken()).isEmpty();
  }

  @Test
  void followersAreListedInOrderOfCreationPageByPage() {
    store.createUsers("ann", "b", "c", "d", "e");
    for (String follower : List.of("e", "c", "b")) {
      client.follow(follower, "ann");
    }
    ListFollowersResponse first = followers("ann", 2, "");
    assertThat(names(first.getUsersList())).containsExactly("b", "c");
    ListFollowersResponse second = followers("ann", 2, first.getNextPageToken());
    assertThat(names(second.getUsersList())).containsExactly("e");
    assertThat(second.getNextPageToken()).isEmpty();
  }

  @Test
  void aUserMutesOthersAndSeesWhom() {
    store.createUsers("ann", "bob", "carol", "dora");
    for (String muted : List.of("dora", "carol")) {
      String request = "user: 'bob' muted: '%s'".formatted(muted);
      assertThat(client.call(ParleyGrpc.getMuteUserMethod(), request).getChanged()).isTrue();
      assertThat(client.call(ParleyGrpc.getMuteUserMethod(), request).getChanged()).isFalse();
    }
    List<String> muted = new ArrayList<>();
    String token = "";
    do {
      ListMutedResponse page =
          client.call(ParleyGrpc.getListMutedMethod(), "user: 'bob' " + page(1, token));
      muted.addAll(names(page.getUsersList()));
      token = page.getNextPageToken();
    } while (!token.isEmpty());
    assertThat(muted).containsExactly("carol", "dora");
    String end = "user: 'bob' muted: 'carol'";
    assertThat(client.call(ParleyGrpc.getUnmuteUserMethod(), end).getChanged()).isTrue();
    assertThat(client.call(ParleyGrpc.getUnmuteUserMethod(), end).getChanged()).isFalse();
    assertThat(names(client.call(ParleyGrpc.getListMutedMethod(), "user: 'bob'").getUsersList()))
        .containsExactly("dora");
  }

  @Test
  void firstPagesShowWhatAnotherFrontendHasJustDone() {
    create("ann");
    for (int i = 0; i < 20; i++) {
      String name = "u" + i;
      store.createUsers(name);
      store.follow("ann", name);
      assertThat(names(list(1_000, "").getUsersList())).contains(name);
      assertThat(names(followees("ann", 1_000, "").getUsersList())).contains(name);
      assertThat(names(followers(name, 0, "").getUsersList())).containsExactly("ann");
    }
  }

  @Test
  void changesWaitForAPrimary() throws Exception {
    store.createUsers("ann", "bob");
    assertThat(names(list(0, "").getUsersList())).hasSize(2);
    store.dethrone();
    ListenableFuture<User> creation = client.begin(ParleyGrpc.getCreateUserMethod(), "name: 'new'");
    ListenableFuture<FollowUserResponse> follow =
        client.begin(ParleyGrpc.getFollowUserMethod(), "follower: 'ann' followee: 'bob'");
    ListenableFuture<UnfollowUserResponse> unfollow =
        client.begin(ParleyGrpc.getUnfollowUserMethod(), "follower: 'bob' followee: 'ann'");
    ListenableFuture<MuteUserResponse> mute =
        client.begin(ParleyGrpc.getMuteUserMethod(), "user: 'ann' muted: 'bob'");
    client.awaitTaken();
    assertThat(List.of(creation, follow, unfollow, mute)).noneMatch(ListenableFuture::isDone);
    store.changePrimary(3);
    assertThat(finished(creation).get().getName()).isEqualTo("new");
    assertThat(finished(follow).get().getChanged()).isTrue();
    assertThat(finished(unfollow).get().getChanged()).isFalse();
    assertThat(finished(mute).get().getChanged()).isTrue();
  }

  @Test
  void onlyACommitTellsAMonitorThatNobodyHasThisName() {
    create("ann");
    for (String change : List.of("", "display_name: 'Nobody'", "picture: 0")) {
      int before = store.calls("Submit");
      assertRefused(
          Code.NOT_FOUND,
          "(check)",
          () -> client.call(ParleyGrpc.getUpdateUserMethod(), "name: '(check)' " + change));
      assertThat(store.calls("Submit")).as(change).isEqualTo(before + 1);
    }
  }

  @Test
  void whenTheHostsMemoryIsFullNobodyComesInAndPostsGoOn() {
    store.createUsers("ann", "bob");
    store.fill();
    String noRoom = FrontendServices.NO_ROOM.getDescription();
    runUntilAsserted(
        () -> assertRefused(Code.FAILED_PRECONDITION, noRoom, () -> create("new" + store.index())));
    assertRefused(Code.ALREADY_EXISTS, "ann", () -> create("ann"));
    assertRefused(Code.FAILED_PRECONDITION, noRoom, () -> client.follow("bob", "ann"));
    TestClient old = cluster.client(1);
    assertThat(old.login("ann")).isEqualTo("Welcome Back ann");
    assertRefused(Code.FAILED_PRECONDITION, noRoom, () -> old.login("new"));
    runUntil(() -> !store.isHeld("new"));
    assertRefused(Code.FAILED_PRECONDITION, noRoom, () -> old.join("bob", "ann"));
    assertThat(client.post("ann", "on", "1").getIndex()).isPositive();
  }
}
