package parley.frontend.v1.community;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.proto.v1.ParleyGrpc.getAddReactionMethod;
import static parley.proto.v1.ParleyGrpc.getBatchGetUsersMethod;
import static parley.proto.v1.ParleyGrpc.getBlockUserMethod;
import static parley.proto.v1.ParleyGrpc.getCreatePostMethod;
import static parley.proto.v1.ParleyGrpc.getDeletePostMethod;
import static parley.proto.v1.ParleyGrpc.getFollowUserMethod;
import static parley.proto.v1.ParleyGrpc.getGetPostMethod;
import static parley.proto.v1.ParleyGrpc.getGetThreadMethod;
import static parley.proto.v1.ParleyGrpc.getGetUserMethod;
import static parley.proto.v1.ParleyGrpc.getListBlockedMethod;
import static parley.proto.v1.ParleyGrpc.getListFolloweesMethod;
import static parley.proto.v1.ParleyGrpc.getListFollowersMethod;
import static parley.proto.v1.ParleyGrpc.getListHomeTimelineMethod;
import static parley.proto.v1.ParleyGrpc.getListPostsMethod;
import static parley.proto.v1.ParleyGrpc.getListPublicTimelineMethod;
import static parley.proto.v1.ParleyGrpc.getListReactedPostsMethod;
import static parley.proto.v1.ParleyGrpc.getListReactorsMethod;
import static parley.proto.v1.ParleyGrpc.getListUsersMethod;
import static parley.proto.v1.ParleyGrpc.getMuteUserMethod;
import static parley.proto.v1.ParleyGrpc.getSearchPostsMethod;
import static parley.proto.v1.ParleyGrpc.getUnblockUserMethod;
import static parley.proto.v1.ParleyGrpc.getUnfollowUserMethod;
import static parley.proto.v1.ParleyGrpc.getUnmuteUserMethod;

import com.google.common.collect.Lists;
import io.grpc.MethodDescriptor;
import io.grpc.Status.Code;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.log.Command;
import parley.log.PostCommands.React.Kind;
import parley.proto.v1.GetThreadResponse;
import parley.proto.v1.ListBlockedResponse;
import parley.proto.v1.ListNotificationsResponse;
import parley.proto.v1.ListPublicTimelineResponse;
import parley.proto.v1.Post;
import parley.proto.v1.SearchPostsResponse;
import parley.proto.v1.User;

/** For Bob there is no Alice who blocks him. She still finds his name, to unblock him. */
class BlockMethodsTest {
  private static final String BLOCK = "user: 'alice' blocked: 'bob'";

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final Members members = new Members(cluster);

  private final ParleyClient alice = members.member("alice", 1);
  private final ParleyClient bob = members.member("bob", 2);
  private final ParleyClient cy = members.member("cy", 2);

  private static List<String> texts(List<Post> posts) {
    return posts.stream().map(Post::getText).toList();
  }

  private void block() {
    assertThat(alice.call(getBlockUserMethod(), BLOCK).getChanged()).isTrue();
  }

  /** Bob must get the same error as for a name that nobody has. */
  private void assertNoAlice(MethodDescriptor<?, ?> method, String request) {
    assertRefused(
        Code.NOT_FOUND, "there is no user named 'alice'", () -> bob.call(method, request));
  }

  private void assertNoPost(MethodDescriptor<?, ?> method, String request) {
    assertRefused(Code.NOT_FOUND, "there is no post at index", () -> bob.call(method, request));
  }

  @Test
  void aBlockEndsFollowsAndLastsUntilItIsTakenBack() {
    store.follow("alice", "bob");
    store.follow("bob", "alice");
    store.post("bob", "Mine");
    block();
    assertThat(alice.call(getBlockUserMethod(), BLOCK).getChanged()).isFalse();
    User blocked = alice.call(getGetUserMethod(), "name: 'bob' viewer: 'alice'");
    assertThat(blocked.getBlockedByViewer()).isTrue();
    assertThat(blocked.getFollowerCount() + blocked.getFolloweeCount()).isZero();
    assertThat(alice.call(getListBlockedMethod(), "user: 'alice'").getUsersList())
        .containsExactly(blocked);
    assertThat(alice.call(getListPostsMethod(), "author: 'bob'").getPostsList()).isEmpty();
    assertRefused(
        Code.FAILED_PRECONDITION, "unblock this user first", () -> alice.follow("alice", "bob"));

    assertThat(alice.call(getUnblockUserMethod(), BLOCK).getChanged()).isTrue();
    assertThat(alice.call(getUnblockUserMethod(), BLOCK).getChanged()).isFalse();
    assertThat(bob.follow("bob", "alice")).isTrue();
  }

  @Test
  void blocksComeInPagesAndNobodyElseLearnsThem() {
    block();
    alice.call(getBlockUserMethod(), "user: 'alice' blocked: 'cy'");
    ListBlockedResponse first = alice.call(getListBlockedMethod(), "user: 'alice' page_size: 1");
    ListBlockedResponse rest =
        alice.call(
            getListBlockedMethod(),
            "user: 'alice' page_token: '%s'".formatted(first.getNextPageToken()));
    assertThat(Members.names(first.getUsersList())).containsExactly("bob");
    assertThat(Members.names(rest.getUsersList())).containsExactly("cy");

    ParleyClient dora = members.member("dora", 1);
    assertRefused(
        Code.PERMISSION_DENIED,
        "sign in as 'alice'",
        () -> dora.call(getListBlockedMethod(), "user: 'alice'"));
    assertThat(dora.call(getGetUserMethod(), "name: 'bob' viewer: 'alice'").getBlockedByViewer())
        .isFalse();
    assertThat(Members.names(dora.call(getListUsersMethod(), "viewer: 'bob'").getUsersList()))
        .contains("alice");
  }

  @Test
  void bobFindsNoSuchUser() {
    store.follow("alice", "cy");
    store.follow("cy", "alice");
    store.follow("cy", "bob");
    store.createUsers("anybodys");
    store.commit(new Command.Block("anybodys", "alice", false));
    long post = store.post("alice", "Tea?");
    block();

    assertNoAlice(getGetUserMethod(), "name: 'alice'");
    assertNoAlice(getGetUserMethod(), "name: 'alice' viewer: 'anybodys'");
    assertNoAlice(getListPostsMethod(), "author: 'alice'");
    assertNoAlice(getSearchPostsMethod(), "query: 'Tea' author: 'alice'");
    assertNoAlice(getListFollowersMethod(), "user: 'alice'");
    assertNoAlice(getListFolloweesMethod(), "user: 'alice'");
    assertNoAlice(getListReactedPostsMethod(), "user: 'alice' reaction: LIKE");
    assertNoAlice(getFollowUserMethod(), "follower: 'bob' followee: 'alice'");
    assertNoAlice(getUnfollowUserMethod(), "follower: 'bob' followee: 'alice'");
    assertNoAlice(getMuteUserMethod(), "user: 'bob' muted: 'alice'");
    assertNoAlice(getUnmuteUserMethod(), "user: 'bob' muted: 'alice'");
    assertNoAlice(getDeletePostMethod(), "author: 'alice' index: " + post);
    assertThat(Members.names(bob.call(getListUsersMethod(), "page_size: 2").getUsersList()))
        .containsExactly("bob", "cy");
    assertThat(bob.call(getBatchGetUsersMethod(), "names: 'alice' ids: 1").getUsersList())
        .isEmpty();
    assertThat(bob.call(getListFollowersMethod(), "user: 'cy'").getUsersList()).isEmpty();
    assertThat(
            Members.names(
                bob.call(getListFolloweesMethod(), "user: 'cy' page_size: 1").getUsersList()))
        .containsExactly("bob");
    assertThat(bob.call(getGetUserMethod(), "name: 'cy' viewer: 'alice'").getFollowedByViewer())
        .isFalse();
  }

  @Test
  void bobFindsNoneOfHerPostsAndReactions() {
    store.follow("bob", "cy");
    long hers = store.reply("alice", "Green #tea", 0);
    long cys = store.reply("cy", "Black #tea", hers);
    store.reply("alice", "No", cys);
    store.react("alice", Kind.LIKE, cys);
    long herBoost = store.react("alice", Kind.BOOST, cys);
    long boostOfHers = store.react("cy", Kind.BOOST, hers);
    store.react("cy", Kind.LIKE, hers);
    store.react("bob", Kind.BOOKMARK, hers);
    block();

    for (long index : List.of(hers, herBoost, boostOfHers)) {
      assertNoPost(getGetPostMethod(), "index: " + index);
      assertNoPost(getGetThreadMethod(), "index: " + index);
      assertNoPost(getAddReactionMethod(), "user: 'bob' reaction: LIKE index: " + index);
      assertNoPost(getCreatePostMethod(), "author: 'bob' request_id: '1' reply_to: " + index);
    }
    assertThat(
            List.of(
                bob.call(getListPublicTimelineMethod(), "").getPostsList(),
                bob.call(getListHomeTimelineMethod(), "user: 'bob' with_boosts: true")
                    .getPostsList(),
                bob.call(getListPostsMethod(), "author: 'cy' with_boosts: true").getPostsList(),
                bob.call(getSearchPostsMethod(), "query: 'tea'").getPostsList(),
                bob.call(getSearchPostsMethod(), "tag: 'tea'").getPostsList()))
        .allSatisfy(posts -> assertThat(texts(posts)).containsExactly("Black #tea"));
    GetThreadResponse thread = bob.call(getGetThreadMethod(), "index: " + cys);
    assertThat(thread.getAncestorsCount() + thread.getRepliesCount()).isZero();
    assertThat(bob.call(getListReactorsMethod(), "reaction: LIKE index: " + cys).getUsersList())
        .isEmpty();
    assertThat(bob.call(getListReactorsMethod(), "reaction: LIKE index: " + hers).getUsersList())
        .isEmpty();
    assertThat(bob.call(getListReactedPostsMethod(), "user: 'cy' reaction: LIKE").getPostsList())
        .isEmpty();
    assertThat(
            bob.call(getListReactedPostsMethod(), "user: 'bob' reaction: BOOKMARK").getPostsList())
        .isEmpty();
    assertThat(cy.call(getListPublicTimelineMethod(), "").getPostsList()).hasSize(3);
  }

  @Test
  void neitherIsNotifiedOfTheOther() {
    long his = store.reply("bob", "Hi @alice", 0, "alice");
    store.reply("alice", "Go away", his);
    store.react("alice", Kind.LIKE, his);
    WatchStream watch = bob.watch("user: 'bob' with_inbox: true");
    Members.awaitUnread(watch, 2);
    block();

    Members.awaitUnread(watch, 0);
    assertThat(bob.post("bob", "Hi @alice and @cy", "1").getMentionsList()).containsExactly("cy");
    assertThat(Members.notifications(bob, "bob"))
        .isEqualTo(ListNotificationsResponse.getDefaultInstance());
    assertThat(Members.notifications(alice, "alice"))
        .isEqualTo(ListNotificationsResponse.getDefaultInstance());
  }

  @Test
  void pagesGoOnBehindManyHiddenPosts() {
    long root = store.reply("cy", "Who comes? #tea", 0);
    List<String> shown = new ArrayList<>();
    for (int round = 0; round < 2; round++) {
      long hers = store.reply("alice", "I #tea", root);
      store.reply("cy", "Good %d #tea".formatted(round), hers);
      IntStream.range(0, 1_100).forEach(i -> store.reply("alice", "I again #tea", root));
      store.reply("cy", "Enough %d #tea".formatted(round), root);
      shown.addAll(List.of("Good %d #tea".formatted(round), "Enough %d #tea".formatted(round)));
    }
    store.lookAtMost(50);
    block();

    assertThat(
            all(
                getGetThreadMethod(),
                "index: " + root,
                GetThreadResponse::getRepliesList,
                GetThreadResponse::getNextPageToken))
        .isEqualTo(shown);
    shown.add(0, "Who comes? #tea");
    assertThat(
            all(
                getSearchPostsMethod(),
                "tag: 'tea' page_size: 2",
                SearchPostsResponse::getPostsList,
                SearchPostsResponse::getNextPageToken))
        .isEqualTo(Lists.reverse(shown));
    assertThat(
            all(
                getListPublicTimelineMethod(),
                "page_size: 2",
                ListPublicTimelineResponse::getPostsList,
                ListPublicTimelineResponse::getNextPageToken))
        .isEqualTo(Lists.reverse(shown));
  }

  /** Returns the texts on all pages that Bob gets. */
  private <R> List<String> all(
      MethodDescriptor<?, R> method,
      String request,
      Function<R, List<Post>> posts,
      Function<R, String> next) {
    List<String> texts = new ArrayList<>();
    Set<String> tokens = new HashSet<>();
    String token = "";
    do {
      assertThat(tokens.add(token)).as("the page %s is new", token).isTrue();
      R page = bob.call(method, "%s page_token: '%s'".formatted(request, token));
      texts.addAll(texts(posts.apply(page)));
      token = next.apply(page);
    } while (!token.isEmpty());
    return texts;
  }
}
