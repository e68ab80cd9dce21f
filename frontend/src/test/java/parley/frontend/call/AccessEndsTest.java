package parley.frontend.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import parley.frontend.fake.Browser;
import parley.frontend.fake.ClientStream;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.PostingStream;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.fake.StreamedBody;
import parley.frontend.fake.TestClient;
import parley.frontend.fake.TestClient.ChatStream;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Standing;
import parley.proto.v1.ListUsersResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.StreamPostsRequest;
import parley.proto.v1.StreamPostsResponse;
import parley.testing.Sampled;

/** Nothing behind the index at which a caller's access ends reaches that caller. */
@Tag("exhaustive")
class AccessEndsTest {
  private static final String MEMBERS_ONLY = "only members can read here: sign in";

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private String carolsToken;
  private String bobsToken;

  /** The ways in which Carol loses her access. */
  private enum Way {
    SUSPENDED,
    DELETED
  }

  @BeforeEach
  void carolAndBobFollowAnn() {
    store.signUp("ann");
    carolsToken = "Bearer " + store.signUp("carol");
    bobsToken = "Bearer " + store.signUp("bob");
    store.follow("carol", "ann");
    store.follow("bob", "ann");
  }

  private long close() {
    return store.setCommunity(true, Joiners.APPROVED);
  }

  private long shutOutCarol(Way way) {
    return way == Way.SUSPENDED
        ? store.setStanding("carol", Standing.SUSPENDED)
        : store.commit(new Command.RemoveUser("carol"));
  }

  private static WatchStream open(ParleyClient client, String user) {
    WatchStream watch = client.watch(user, "");
    runUntil(() -> !watch.cursor().isEmpty());
    return watch;
  }

  /** Returns the index of the last post. */
  private long flood(int posts) {
    for (int i = 0; i < posts; i++) {
      store.post("ann", "flood");
    }
    return store.index();
  }

  private static void awaitPost(WatchStream watch, long index) {
    runUntil(() -> watch.posts().stream().anyMatch(post -> post.getIndex() == index));
  }

  private static void assertEndsBefore(long index, WatchStream watch) {
    assertThat(watch.end().getCode()).isIn(Code.UNAUTHENTICATED, Code.NOT_FOUND);
    assertThat(watch.posts()).map(Post::getIndex).allMatch(received -> received < index);
  }

  private static Status failure(ListenableFuture<?> call) {
    runUntil(call::isDone);
    return Status.fromThrowable(catchThrowable(() -> Futures.getDone(call)));
  }

  @ParameterizedTest
  @EnumSource
  @Sampled
  void streamsEndInTheMiddleOfAFlood(Way way) {
    close();
    ParleyClient carol = cluster.parleyClient(1, carolsToken);
    WatchStream carols = open(carol, "carol");
    WatchStream bobs = open(cluster.parleyClient(1, bobsToken), "bob");
    PostingStream posting = carol.posting("carol", 7);
    posting.post(1);
    runUntil(() -> posting.acknowledged().size() == 1);
    awaitPost(carols, flood(1));

    flood(1_000);
    long out = shutOutCarol(way);
    awaitPost(bobs, flood(1_000));

    assertEndsBefore(out, carols);
    assertRefused(Code.UNAUTHENTICATED, MEMBERS_ONLY, posting.end());
    assertRefused(Code.UNAUTHENTICATED, MEMBERS_ONLY, () -> listUsers(carol, ""));
    assertThat(bobs.hasEnded()).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void frontendThatLagsShowsNothingNewer(Way way) {
    close();
    ParleyClient carol = cluster.parleyClient(1, carolsToken);
    WatchStream carols = open(carol, "carol");
    WatchStream bobs = open(cluster.parleyClient(1, bobsToken), "bob");
    String nextPage = listUsers(carol, "").getNextPageToken();

    store.stopTails(1, 2, 3);
    flood(10_000);
    long out = shutOutCarol(way);
    store.signUp("newcomer");
    long last = flood(100);

    // A further page needs no primary, and the replica is ahead of the frontend.
    assertRefused(Code.UNAUTHENTICATED, MEMBERS_ONLY, () -> listUsers(carol, nextPage));
    ListenableFuture<?> firstPage = carol.begin(ParleyGrpc.getListPublicTimelineMethod(), "");
    assertThat(ParleyClient.failure(() -> carol.post("carol", "Still here", "1")).getCode())
        .isIn(Code.UNAUTHENTICATED, Code.NOT_FOUND);
    assertThat(store.posts("carol")).isEmpty();
    assertThat(carols.hasEnded()).as("the frontend does not know yet").isFalse();

    store.resumeTails();
    assertRefused(Code.UNAUTHENTICATED, MEMBERS_ONLY, failure(firstPage));
    assertEndsBefore(out, carols);
    awaitPost(bobs, last);
  }

  @Test
  void frontendThatIsCutOffServesOlderPostsAndThenEndsTheStream() {
    close();
    store.post("ann", "oldest");
    store.post("ann", "older");
    ParleyClient carol = cluster.parleyClient(1, carolsToken);
    ParleyClient bob = cluster.parleyClient(1, bobsToken);
    WatchStream carols = open(carol, "carol");
    WatchStream bobs = open(bob, "bob");
    String page =
        bob.call(ParleyGrpc.getListPublicTimelineMethod(), "page_size: 1").getNextPageToken();

    store.dethrone();
    store.stopTails(1, 2, 3);
    long out = shutOutCarol(Way.SUSPENDED);
    long last = flood(100);
    String older = "page_token: '%s'".formatted(page);
    assertThat(bob.call(ParleyGrpc.getListPublicTimelineMethod(), older).getPostsList())
        .map(Post::getText)
        .containsExactly("oldest");
    assertThat(List.of(carols, bobs)).noneMatch(WatchStream::hasEnded);

    store.changePrimary(2);
    store.resumeTails();
    awaitPost(bobs, last);
    assertEndsBefore(out, carols);
    assertThat(carols.posts()).isEmpty();
  }

  @Test
  void closingEndsEverythingOfStrangers() {
    store.createUsers("nopassword");
    store.follow("nopassword", "ann");
    ParleyClient stranger = cluster.parleyClient(1);
    WatchStream strangers = open(stranger, "nopassword");
    WatchStream inAnothersName = open(cluster.parleyClient(1, carolsToken), "nopassword");
    WatchStream bobs = open(cluster.parleyClient(1, bobsToken), "bob");
    ChatStream chat = cluster.client(1).chat("nopassword");
    ChatStream silent = cluster.client(1).openChat();
    store.post("ann", "for everybody");
    runUntil(() -> chat.texts().size() == 1);
    String nextPage = listUsers(stranger, "").getNextPageToken();

    store.stopTails(1, 2, 3);
    long closed = close();
    long last = flood(100);
    assertRefused(Code.UNAUTHENTICATED, MEMBERS_ONLY, () -> listUsers(stranger, nextPage));
    ListenableFuture<?> waiting = stranger.begin(ParleyGrpc.getGetUserMethod(), "name: 'ann'");
    store.resumeTails();

    awaitPost(bobs, last);
    assertEndsBefore(closed, strangers);
    assertRefused(Code.PERMISSION_DENIED, "signed in as 'carol'", inAnothersName.end());
    assertThat(inAnothersName.texts()).doesNotContain("flood");
    assertRefused(Code.PERMISSION_DENIED, MEMBERS_ONLY, chat.end());
    assertThat(chat.texts()).singleElement().asString().endsWith("for everybody");
    assertRefused(Code.PERMISSION_DENIED, MEMBERS_ONLY, silent.end());
    assertRefused(Code.UNAUTHENTICATED, MEMBERS_ONLY, failure(waiting));
  }

  @Test
  void liveAnswersOfThePageAndOfAppsEnd() throws Exception {
    close();
    Browser browser = cluster.browser(1);
    List<InputStream> bodies = new ArrayList<>();
    for (String path :
        List.of(
            "/v1/users/carol/home/events", "/api/v1/streaming/user", "/api/v1/streaming/public")) {
      HttpResponse<InputStream> answer =
          browser
              .client()
              .send(
                  browser.request(path).header("authorization", carolsToken).build(),
                  StreamedBody.HANDLER);
      assertThat(answer.statusCode()).as(path).isEqualTo(200);
      bodies.add(answer.body());
    }
    shutOutCarol(Way.SUSPENDED);
    flood(10);
    for (InputStream body : bodies) {
      try (body) {
        assertThat(new String(body.readAllBytes(), StandardCharsets.UTF_8)).doesNotContain("flood");
      }
    }
  }

  @Test
  void suspendedUserReadsOnInAnOpenCommunityAsEverybodyDoes() {
    ParleyClient carol = cluster.parleyClient(1, carolsToken);
    WatchStream carols = open(carol, "carol");
    WatchStream operators = open(cluster.operator(1), "carol");
    long out = shutOutCarol(Way.SUSPENDED);
    flood(1);

    assertEndsBefore(out, carols);
    assertRefused(Code.PERMISSION_DENIED, "suspended", operators.end());
    assertThat(listUsers(carol, "").getUsersCount()).isOne();
    assertRefused(Code.UNAUTHENTICATED, "no longer valid", () -> carol.post("carol", "Hi", "1"));
  }

  @Test
  void deletedUsersTokenEndsAtAFrontendThatRemembersIt() {
    close();
    ParleyClient elsewhere = cluster.parleyClient(2, carolsToken);
    listUsers(elsewhere, "");
    cluster.parleyClient(1, carolsToken).call(ParleyGrpc.getDeleteUserMethod(), "name: 'carol'");
    assertRefused(Code.UNAUTHENTICATED, "no longer valid", () -> listUsers(elsewhere, ""));
  }

  @Test
  void streamCannotNameItsUserAfterItsTokenHasEnded() {
    close();
    ParleyClient carol = cluster.parleyClient(1, carolsToken);
    listUsers(carol, "");
    ClientStream<StreamPostsRequest, StreamPostsResponse> early = new ClientStream<>(1);
    ParleyGrpc.newStub(carol.channel()).streamPosts(early);
    carol.call(ParleyGrpc.getSignOutMethod(), "name: 'carol'");
    early.send(
        ParleyClient.request(
            ParleyGrpc.getStreamPostsMethod(), "opening { author: 'carol' writer: 7 }"));
    assertRefused(Code.UNAUTHENTICATED, "no longer valid", early.end());
  }

  @Test
  void approvedUserGetsInWithTheSameTokenEvenAtAFrontendThatLags() throws Exception {
    close();
    ParleyClient dora = cluster.parleyClient(1, "Bearer " + store.signUpWaiting("dora"));
    assertRefused(Code.PERMISSION_DENIED, "An administrator will look", () -> listUsers(dora, ""));
    TestClient bob = cluster.client(1, bobsToken);
    store.signUp("emil");
    assertThat(bob.list("bob").getAllRoomsList()).containsExactly("ann", "carol", "bob", "emil");

    store.stopTails(1, 2, 3);
    store.setStanding("dora", Standing.MEMBER);
    ListenableFuture<Post> post = dora.beginPost("dora", "Hello", "1");
    dora.awaitTaken();
    store.resumeTails();
    assertThat(finished(post).get().getText()).isEqualTo("Hello");
    assertThat(bob.list("bob").getAllRoomsList()).contains("dora");
  }

  @Test
  void administratorGainsAndLosesThatRightWithTheSameToken() {
    ParleyClient bob = cluster.parleyClient(1, bobsToken);
    Runnable listLinks = () -> bob.call(ParleyGrpc.getListInvitationsMethod(), "");
    assertRefused(Code.PERMISSION_DENIED, "only administrators", listLinks);
    store.setStanding("bob", Standing.ADMINISTRATOR);
    listLinks.run();

    store.stopTails(1, 2, 3);
    store.setStanding("bob", Standing.MEMBER);
    ListenableFuture<?> waiting = bob.begin(ParleyGrpc.getListInvitationsMethod(), "");
    bob.awaitTaken();
    store.resumeTails();
    assertRefused(Code.PERMISSION_DENIED, "only administrators", failure(waiting));
  }

  @Test
  void blockEndsLivePostsAndBoostsOfBothUsersWhateverTheyMute() {
    store.follow("ann", "carol");
    store.follow("carol", "bob");
    long annsOlder = store.post("ann", "boosted while blocked");
    long annsNewer = store.post("ann", "boosted afterwards");
    String withBoosts = "user: 'carol' with_boosts: true";
    ParleyClient carol = cluster.parleyClient(1, carolsToken);
    WatchStream before = carol.watch(withBoosts);
    runUntil(() -> !before.cursor().isEmpty());
    WatchStream anns = open(cluster.operator(1), "ann");

    store.commit(new Command.Block("ann", "carol", false));
    WatchStream after = carol.watch(withBoosts);
    runUntil(() -> !after.cursor().isEmpty());
    store.commit(new Command.Mute("carol", "ann", false));
    store.commit(new Command.Mute("carol", "ann", true));
    store.post("ann", "hidden");
    store.post("carol", "hidden");
    store.react("bob", Command.React.Kind.BOOST, annsOlder);
    store.commit(new Command.Block("ann", "carol", true));
    store.post("ann", "no longer followed");
    store.react("bob", Command.React.Kind.BOOST, annsNewer);
    store.follow("ann", "bob");
    long last = store.post("bob", "last");

    for (WatchStream carols : List.of(before, after)) {
      awaitPost(carols, last);
      assertThat(carols.texts()).containsExactly("boosted afterwards", "last");
    }
    awaitPost(anns, last);
    assertThat(anns.texts()).containsExactly("last");
  }

  @Test
  void frontendThatStartsLetsNobodyInBeforeItKnowsTheSettings() {
    close();
    store.withholdSettings(true);
    ParleyClient stranger = cluster.parleyClient(1);
    ListenableFuture<?> page = stranger.begin(ParleyGrpc.getListUsersMethod(), "");
    ChatStream chat = cluster.client(1).chat("ann");
    runUntil(() -> store.calls("Community") >= 3);
    assertThat(stranger.call(ParleyGrpc.getGetClusterMethod(), "").getUsers()).isZero();
    assertThat(page.isDone() || chat.hasEnded()).isFalse();
    assertThat(store.calls("Follow") + store.calls("Users") + store.calls("Account")).isZero();

    store.withholdSettings(false);
    assertRefused(Code.UNAUTHENTICATED, MEMBERS_ONLY, failure(page));
    assertRefused(Code.PERMISSION_DENIED, MEMBERS_ONLY, chat.end());
  }

  private static ListUsersResponse listUsers(ParleyClient client, String pageToken) {
    return client.call(
        ParleyGrpc.getListUsersMethod(), "page_size: 1 page_token: '%s'".formatted(pageToken));
  }
}
