package parley.frontend.v1.posts;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.finished;

import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.replicas.PostPlace;
import parley.log.GroupRef;
import parley.log.PostCommands.React;
import parley.proto.v1.AddReactionResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Reaction;

/** AddReaction and RemoveReaction: each user reacts once, however often it is asked for. */
class ReactionMethodsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final Map<Integer, ParleyClient> clients = new HashMap<>();
  private long post;

  @BeforeEach
  void post() {
    store.createUsers("ann", "bob");
    post = store.post("ann", "hello");
  }

  private static String request(String user, Reaction reaction, long index) {
    return "user: '%s' reaction: %s index: %d".formatted(user, reaction, index);
  }

  private boolean add(int host, String user, Reaction reaction, long index) {
    return clients
        .computeIfAbsent(host, cluster::parleyClient)
        .call(ParleyGrpc.getAddReactionMethod(), request(user, reaction, index))
        .getChanged();
  }

  private boolean remove(int host, String user, Reaction reaction, long index) {
    return clients
        .computeIfAbsent(host, cluster::parleyClient)
        .call(ParleyGrpc.getRemoveReactionMethod(), request(user, reaction, index))
        .getChanged();
  }

  @ParameterizedTest
  @EnumSource(
      value = Reaction.class,
      names = {"LIKE", "BOOST", "BOOKMARK"})
  void aUserReactsOnceUntilTheReactionIsTakenBackThroughWhicheverFrontend(Reaction reaction) {
    for (int round = 0; round < 3; round++) {
      assertThat(add(1, "bob", reaction, post)).isTrue();
      assertThat(add(2, "bob", reaction, post)).isFalse();
      assertThat(add(2, "ann", reaction, post)).as("another user").isTrue();
      assertThat(remove(3, "bob", reaction, post)).isTrue();
      assertThat(remove(1, "bob", reaction, post)).isFalse();
      assertThat(remove(1, "ann", reaction, post)).isTrue();
    }
  }

  @Test
  void twoDevicesThatLikeAtTheSameMomentLikeOnce() throws Exception {
    ParleyClient phone = cluster.parleyClient(1);
    ParleyClient desk = cluster.parleyClient(2);
    assertThat(add(1, "ann", Reaction.LIKE, post)).isTrue();
    assertThat(add(2, "ann", Reaction.BOOST, post)).isTrue();
    String like = request("bob", Reaction.LIKE, post);
    for (int round = 0; round < 20; round++) {
      ListenableFuture<AddReactionResponse> one =
          phone.begin(ParleyGrpc.getAddReactionMethod(), like);
      ListenableFuture<AddReactionResponse> other =
          desk.begin(ParleyGrpc.getAddReactionMethod(), like);
      assertThat(List.of(finished(one).get().getChanged(), finished(other).get().getChanged()))
          .containsExactlyInAnyOrder(true, false);
      assertThat(remove(1, "bob", Reaction.LIKE, post)).isTrue();
      assertThat(remove(2, "bob", Reaction.LIKE, post)).isFalse();
    }
  }

  @Test
  void eachLikeCountsOnceWhilePrimariesComeAndGo() throws Exception {
    ParleyClient client = cluster.parleyClient(1);
    List<ListenableFuture<AddReactionResponse>> likes = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      store.createUsers("fan" + i);
      likes.add(
          client.begin(ParleyGrpc.getAddReactionMethod(), request("fan" + i, Reaction.LIKE, post)));
      if (i % 10 == 0) {
        store.fail(i / 10);
      }
    }
    for (ListenableFuture<AddReactionResponse> like : likes) {
      assertThat(finished(like).get().getChanged()).isTrue();
    }
    long last = store.index();
    for (int i = 0; i < 200; i += 20) {
      assertThat(add(2, "fan" + i, Reaction.LIKE, post)).isFalse();
    }
    assertThat(store.index()).isEqualTo(last);
  }

  @Test
  void whoLikesOrUnlikesABoostMeansTheBoostedPost() {
    assertThat(add(1, "bob", Reaction.BOOST, post)).isTrue();
    long boost = store.index();
    assertThat(add(1, "ann", Reaction.LIKE, boost)).isTrue();
    assertThat(add(1, "ann", Reaction.LIKE, post)).isFalse();
    assertThat(remove(1, "ann", Reaction.LIKE, boost)).isTrue();
    assertThat(remove(1, "bob", Reaction.BOOST, boost)).isTrue();
    assertGone(boost);
  }

  @Test
  void aLikeThatCountsTwiceEndsAsOne() {
    store.commit(new React("bob", "ann", post, React.Kind.LIKE, 0, 1, 0));
    store.commit(new React("bob", "ann", post, React.Kind.LIKE, 0, 2, 0));
    assertThat(remove(1, "bob", Reaction.LIKE, post)).isTrue();
    assertThat(remove(2, "bob", Reaction.LIKE, post)).isFalse();
  }

  @Test
  void thereIsNothingToLikeWhereNoPostStands() {
    assertGone(1);
    assertGone(99);
    assertThat(remove(1, "bob", Reaction.LIKE, 99)).isFalse();
    assertThat(add(1, "bob", Reaction.LIKE, post)).isTrue();
    cluster.parleyClient(1).deletePost("ann", post);
    assertGone(post);
  }

  private void assertGone(long index) {
    assertRefused(
        Status.Code.NOT_FOUND,
        "there is no post at index " + index,
        () -> add(1, "bob", Reaction.LIKE, index));
  }

  @Test
  void theKeyOfALikeIsFixed() {
    // Two frontends, also of different releases, must find the same.
    PastReactions none =
        new PastReactions(
            "bob", 8, React.Kind.LIKE, new PostPlace(4_711, "ann", GroupRef.NONE), List.of(), 0);
    assertThat(none.next())
        .isEqualTo(new React("bob", "ann", 4_711, React.Kind.LIKE, 0, -530404542360610735L, 0));
  }
}
