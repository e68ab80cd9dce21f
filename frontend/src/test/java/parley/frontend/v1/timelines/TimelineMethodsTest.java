package parley.frontend.v1.timelines;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.runUntil;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.v1.pages.ResumeToken;
import parley.log.Command;
import parley.log.PostCommands.React.Kind;
import parley.proto.v1.Boost;
import parley.proto.v1.ListHomeTimelineResponse;
import parley.proto.v1.ListPostsResponse;
import parley.proto.v1.ListPublicTimelineResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.SearchPostsResponse;
import parley.proto.v1.User;

/** Timelines of one user, of followed users and of everybody come page by page. */
class TimelineMethodsTest {
  private static final long NOW_MS = 1_800_000_000_000L;

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final ParleyClient client = cluster.parleyClient(1);

  @BeforeEach
  void createUsers() {
    store.createUsers("reader", "ann", "bob", "stranger");
  }

  private static String page(String request, String token) {
    return "%s page_token: '%s'".formatted(request, token);
  }

  /** Ann's posts. */
  private ListPostsResponse posts(String wish, String token) {
    return client.call(ParleyGrpc.getListPostsMethod(), page("author: 'ann' " + wish, token));
  }

  /** The reader's home timeline. */
  private ListHomeTimelineResponse home(String wish, String token) {
    return client.call(
        ParleyGrpc.getListHomeTimelineMethod(), page("user: 'reader' " + wish, token));
  }

  private SearchPostsResponse search(String request, String token) {
    return client.call(ParleyGrpc.getSearchPostsMethod(), page(request, token));
  }

  private ListPublicTimelineResponse everybody(String request, String token) {
    return client.call(ParleyGrpc.getListPublicTimelineMethod(), page(request, token));
  }

  private static List<String> texts(List<Post> posts) {
    return posts.stream().map(Post::getText).toList();
  }

  private void post(String author, int from, int to) {
    IntStream.range(from, to).forEach(i -> store.post(author, Integer.toString(i)));
  }

  @Test
  void postsOfOneUserAreListedNewestFirstPageByPage() {
    for (int i = 0; i < 5; i++) {
      store.post("ann", Integer.toString(i));
      store.post("bob", "another's");
    }
    ListPostsResponse first = posts("page_size: 2", "");
    assertThat(texts(first.getPostsList())).containsExactly("4", "3");
    assertThat(first.getPosts(0))
        .isEqualTo(Post.newBuilder().setAuthor("ann").setText("4").setIndex(13).build());
    store.post("ann", "newer");
    ListPostsResponse second = posts("page_size: 2", first.getNextPageToken());
    assertThat(texts(second.getPostsList())).containsExactly("2", "1");
    ListPostsResponse third =
        cluster
            .parleyClient(2)
            .call(
                ParleyGrpc.getListPostsMethod(), page("author: 'ann'", second.getNextPageToken()));
    assertThat(texts(third.getPostsList())).containsExactly("0");
    assertThat(third.getNextPageToken()).isEmpty();
  }

  @Test
  void pagesMayHoldAThousandAndWhoHasPostedNoMoreHasOnePage() {
    assertThat(posts("", "")).isEqualTo(ListPostsResponse.getDefaultInstance());
    post("ann", 0, 1_000);
    assertThat(posts("page_size: 1000", "").getNextPageToken()).isEmpty();
    store.post("ann", "1000");
    ListPostsResponse page = posts("page_size: 1000", "");
    assertThat(page.getPostsList()).hasSize(1_000);
    assertThat(texts(posts("", page.getNextPageToken()).getPostsList())).containsExactly("0");
  }

  @Test
  void longPostsMakePagesShorterAndNoneIsLeftOut() {
    String padding = "x".repeat(4_000);
    IntStream.range(0, 200).forEach(i -> store.post("ann", i + padding));
    List<String> all = new ArrayList<>();
    String token = "";
    int pages = 0;
    do {
      ListPostsResponse page = posts("page_size: 1000", token);
      assertThat(page.getSerializedSize()).isLessThan(300_000);
      all.addAll(texts(page.getPostsList()));
      token = page.getNextPageToken();
      pages++;
    } while (!token.isEmpty());
    assertThat(pages).isEqualTo(4);
    assertThat(all.stream().map(text -> text.replace("x", "")))
        .isEqualTo(IntStream.range(0, 200).mapToObj(i -> Integer.toString(199 - i)).toList());
  }

  @Test
  void whatAReplicaCannotSendAtOnceComesWithTheNextPage() {
    post("ann", 0, 10);
    store.cutHistory(4);
    ListPostsResponse first = posts("page_size: 8", "");
    assertThat(texts(first.getPostsList())).containsExactly("9", "8", "7", "6");
    ListPostsResponse second = posts("page_size: 8", first.getNextPageToken());
    assertThat(texts(second.getPostsList())).containsExactly("5", "4", "3", "2");
  }

  @Test
  void theHomeTimelineShowsAllPostsOfThoseWhoAreFollowedNow() {
    store.post("ann", "before");
    client.follow("reader", "ann");
    store.post("ann", "a1");
    client.follow("reader", "bob");
    store.post("bob", "b1");
    store.post("stranger", "not followed");
    store.post("ann", "a2");
    assertThat(texts(home("", "").getPostsList())).containsExactly("a2", "b1", "a1", "before");
    client.unfollow("reader", "ann");
    assertThat(texts(home("", "").getPostsList())).containsExactly("b1");
    client.follow("reader", "ann");
    assertThat(texts(home("", "").getPostsList())).containsExactly("a2", "b1", "a1", "before");
  }

  /** Otherwise the second page would have older posts of a user who is not on the first one. */
  @Test
  void whoIsFollowedBetweenPagesComesInWithTheNextFirstPage() {
    client.follow("reader", "ann");
    for (int i = 0; i < 4; i++) {
      store.post("ann", "a" + i);
      store.post("bob", "b" + i);
    }
    ListHomeTimelineResponse first = home("page_size: 2", "");
    WatchStream watch = client.watch("reader", first.getCursor());
    client.follow("reader", "bob");
    store.post("bob", "b4");
    assertThat(texts(home("page_size: 2", first.getNextPageToken()).getPostsList()))
        .containsExactly("a1", "a0");
    ListHomeTimelineResponse again = home("page_size: 4", "");
    assertThat(texts(again.getPostsList())).containsExactly("b4", "b3", "a3", "b2");
    assertThat(texts(home("page_size: 4", again.getNextPageToken()).getPostsList()))
        .containsExactly("a2", "b1", "a1", "b0");
    runUntil(() -> watch.texts().size() == 1);
    assertThat(watch.texts()).as("what is posted while followed").containsExactly("b4");
  }

  /** Ann's posts 0 to 9 have the indexes 5 to 14. */
  @Test
  void rangesShowWhatIsBeforeAndBehindPostsThatAreKnown() {
    post("ann", 0, 10);
    Function<String, List<String>> posts = wish -> texts(posts(wish, "").getPostsList());
    assertThat(posts.apply("page_size: 2 range { before: 9 }")).containsExactly("3", "2");
    String oldest = "page_size: 3 range { after: 6 oldest: true }";
    assertThat(posts.apply(oldest)).containsExactly("4", "3", "2");
    assertThat(posts(oldest, "").getNextPageToken()).isEmpty();
    ListPostsResponse newest = posts("page_size: 3 range { after: 9 }", "");
    assertThat(texts(newest.getPostsList())).containsExactly("9", "8", "7");
    ListPostsResponse rest = posts("page_size: 3", newest.getNextPageToken());
    assertThat(texts(rest.getPostsList())).as("down to the range's end").containsExactly("6", "5");
    assertThat(rest.getNextPageToken()).isEmpty();
    String last = Long.toString(Long.MAX_VALUE);
    assertThat(posts.apply("range { after: %1$s before: %1$s oldest: true }".formatted(last)))
        .isEmpty();
    assertThat(posts.apply("page_size: 1 range { before: %s }".formatted(last)))
        .containsExactly("9");
  }

  /** A client that was away loads pages from its last post on until one is empty. */
  @Test
  void aHomeTimelineCanBeReadForwardsAndThenWatched() {
    client.follow("reader", "ann");
    post("ann", 0, 7);
    List<String> read = new ArrayList<>();
    long after = 0;
    ListHomeTimelineResponse page;
    do {
      page = home("page_size: 3 range { after: %d oldest: true }".formatted(after), "");
      read.addAll(Lists.reverse(texts(page.getPostsList())));
      after = page.getPostsCount() == 0 ? after : page.getPosts(0).getIndex();
    } while (page.getPostsCount() > 0);
    assertThat(read).containsExactly("0", "1", "2", "3", "4", "5", "6");
    store.post("ann", "missed");
    WatchStream watch = client.watch("reader", page.getCursor());
    runUntil(() -> !watch.texts().isEmpty());
    store.post("ann", "live");
    runUntil(() -> watch.texts().size() >= 2);
    assertThat(watch.texts()).containsExactly("missed", "live");
  }

  @Test
  void thePublicTimelineShowsEverybodysPostsWithoutThoseThatWereRemoved() {
    store.post("ann", "a");
    store.post("bob", "b");
    store.post("stranger", "s");
    store.commit(new Command.RemovePost("ann", store.post("ann", "gone")));
    store.commit(new Command.RemoveUser("bob"));
    ListPublicTimelineResponse first = everybody("page_size: 1", "");
    assertThat(texts(first.getPostsList())).containsExactly("s");
    ListPublicTimelineResponse second = everybody("page_size: 1", first.getNextPageToken());
    assertThat(texts(second.getPostsList())).containsExactly("a");
    assertThat(second.getNextPageToken()).isEmpty();
  }

  /** A replica looks at so many entries at a time. */
  @Test
  void postsFarApartAreFoundAllTheSame() {
    store.post("ann", "first");
    store.createUsers(IntStream.range(0, 50).mapToObj(i -> "u" + i).toArray(String[]::new));
    store.post("ann", "last");
    store.lookAtMost(3);
    assertThat(texts(everybody("", "").getPostsList())).containsExactly("last", "first");
  }

  @Test
  void boostsComeToThoseWhoAskForThemOnceForEachPage() {
    client.follow("reader", "ann");
    client.follow("reader", "bob");
    long boosted = store.post("stranger", "s");
    long own = store.post("ann", "a");
    long first = store.react("ann", Kind.BOOST, boosted);
    store.react("bob", Kind.BOOST, boosted);
    store.react("bob", Kind.BOOST, own);
    assertThat(texts(home("", "").getPostsList())).containsExactly("a");

    List<Post> both = home("with_boosts: true", "").getPostsList();
    assertThat(texts(both)).containsExactly("s", "a");
    assertThat(both.get(0).getIndex()).isEqualTo(boosted);
    assertThat(both.get(0).getBoost())
        .isEqualTo(Boost.newBuilder().setUser("ann").setIndex(first).build());

    List<String> singly = new ArrayList<>();
    String token = "";
    do {
      ListHomeTimelineResponse page = home("with_boosts: true page_size: 1", token);
      singly.addAll(texts(page.getPostsList()));
      token = page.getNextPageToken();
    } while (!token.isEmpty());
    assertThat(singly).as("nothing twice on one page").containsExactly("a", "s", "s", "a");
    assertThat(texts(home("with_boosts: true range { oldest: true }", "").getPostsList()))
        .containsExactly("s", "a");
  }

  @Test
  void repliesToOthersAndMutedUsersCanBeLeftOut() {
    client.follow("reader", "ann");
    long question = store.reply("stranger", "Who?", 0);
    store.reply("ann", "To a stranger", question);
    store.reply("ann", "To the reader", store.reply("reader", "I", 0));
    assertThat(texts(home("", "").getPostsList()))
        .containsExactly("To the reader", "To a stranger");
    assertThat(texts(home("fewer_replies: true with_own: true", "").getPostsList()))
        .containsExactly("To the reader", "I");
    assertThat(posts("without_replies: true", "").getPostsList()).isEmpty();
    store.commit(new Command.Mute("reader", "ann", false));
    assertThat(home("", "").getPostsList()).isEmpty();
    assertThat(texts(everybody("viewer: 'reader'", "").getPostsList()))
        .containsExactly("I", "Who?");
    assertThat(posts("viewer: 'reader'", "").getPostsList()).as("asked for").hasSize(2);
  }

  @Test
  void aMuteEndsAtItsTimeByTheClustersClock() {
    store.setTime(NOW_MS);
    client.follow("reader", "ann");
    store.post("ann", "Hi");
    String mute = "user: 'reader' muted: 'ann' seconds: 3600";
    runUntil(() -> {
      client.call(ParleyGrpc.getMuteUserMethod(), mute);
      return muted().get(0).getMuteEndTime().getSeconds() >= NOW_MS / 1_000 + 3_600;
    });
    assertThat(home("", "").getPostsList()).isEmpty();
    store.setTime(NOW_MS + 4_000_000);
    runUntil(() -> home("", "").getPostsCount() == 1);
    assertThat(muted()).isEmpty();
  }

  private List<User> muted() {
    return client.call(ParleyGrpc.getListMutedMethod(), "user: 'reader'").getUsersList();
  }

  @Test
  void onlyTheAuthorFindsAnUnlistedPost() {
    client.follow("reader", "ann");
    String unlisted = "author: 'ann' text: 'Hi #tea' request_id: '1' unlisted: true";
    client.call(ParleyGrpc.getCreatePostMethod(), unlisted);
    assertThat(home("", "").getPostsList()).hasSize(1);
    assertThat(posts("", "").getPosts(0).getUnlisted()).isTrue();
    assertThat(everybody("viewer: 'ann'", "").getPostsList()).isEmpty();
    assertThat(search("tag: 'tea' viewer: 'ann'", "").getPostsList()).isEmpty();
    for (String query : List.of("query: 'tea' ", "query: 'tea' author: 'ann' ")) {
      assertThat(search(query + "viewer: 'bob'", "").getPostsList()).isEmpty();
      assertThat(search(query + "viewer: 'ann'", "").getPostsList()).hasSize(1);
    }
  }

  @Test
  void aTagHasAllItsPosts() {
    store.post("ann", "Green #Tea");
    store.post("bob", "#tea and #coffee");
    store.post("ann", "#teapot");
    SearchPostsResponse first = search("tag: '#TEA' page_size: 1", "");
    assertThat(texts(first.getPostsList())).containsExactly("#tea and #coffee");
    assertThat(first.getPosts(0).getTagsList()).containsExactly("tea", "coffee");
    SearchPostsResponse second = search("tag: '#TEA'", first.getNextPageToken());
    assertThat(texts(second.getPostsList())).containsExactly("Green #Tea");
    assertThat(second.getNextPageToken()).isEmpty();
    assertThat(texts(search("tag: '#TEA' query: 'green'", "").getPostsList()))
        .containsExactly("Green #Tea");
    assertThat(texts(search("tag: 'tea' author: 'bob'", "").getPostsList()))
        .containsExactly("#tea and #coffee");
  }

  @Test
  void tagsAreReadTogetherAsOneList() {
    for (String text : List.of("#a", "#b", "#a #c", "#b #c", "#a #b", "#c")) {
      store.post("ann", text);
    }
    List<String> either = List.of("#a #b", "#b #c", "#a #c", "#b", "#a");
    assertThat(texts(search("tag: 'a' or_tags: 'b'", "").getPostsList())).isEqualTo(either);
    List<String> singly = new ArrayList<>();
    String token = "";
    do {
      SearchPostsResponse page = search("tag: 'a' or_tags: 'b' page_size: 1", token);
      singly.addAll(texts(page.getPostsList()));
      token = page.getNextPageToken();
    } while (!token.isEmpty());
    assertThat(singly).isEqualTo(either);
    String oldest = "tag: 'a' or_tags: 'b' page_size: 2 range { oldest: true }";
    assertThat(texts(search(oldest, "").getPostsList())).containsExactly("#b", "#a");
    assertThat(texts(search("tag: 'a' and_tags: 'C'", "").getPostsList())).containsExactly("#a #c");
    assertThat(texts(search("tag: 'a' not_tags: ['#b', 'c']", "").getPostsList()))
        .containsExactly("#a");
  }

  @Test
  void postsAreFoundByTheirWords() {
    store.post("ann", "Tea at five");
    store.post("bob", "five past tea");
    store.post("ann", "at five");
    assertThat(texts(search("query: 'FIVE tea'", "").getPostsList()))
        .containsExactly("five past tea", "Tea at five");
    assertThat(texts(search("query: 'tea' author: 'ann'", "").getPostsList()))
        .containsExactly("Tea at five");
    String before = "query: 'tea' range { before: %d }".formatted(store.index() - 1);
    assertThat(texts(search(before, "").getPostsList())).containsExactly("Tea at five");
    SearchPostsResponse first = search("query: 'five' page_size: 2", "");
    assertThat(texts(first.getPostsList())).containsExactly("at five", "five past tea");
    assertThat(texts(search("query: 'five'", first.getNextPageToken()).getPostsList()))
        .containsExactly("Tea at five");
  }

  /** So that no call takes for ever. */
  @Test
  void aLongSearchComesInPagesWhichMayBeEmpty() {
    store.post("ann", "needle");
    post("ann", 0, 100);
    store.lookAtMost(4);
    List<String> found = new ArrayList<>();
    int pages = 0;
    String token = "";
    do {
      SearchPostsResponse page = search("query: 'needle' page_size: 5", token);
      found.addAll(texts(page.getPostsList()));
      token = page.getNextPageToken();
      pages++;
    } while (!token.isEmpty());
    assertThat(found).containsExactly("needle");
    assertThat(pages).isEqualTo(3);
  }

  @Test
  void pagesOfAHomeTimelineHaveOneCursor() {
    assertThat(home("", "")).as("an empty one").hasToString("cursor: \"c1.0.4\"\n");
    client.follow("reader", "ann");
    post("ann", 0, 5);
    ListHomeTimelineResponse first = home("page_size: 2", "");
    assertThat(texts(first.getPostsList())).containsExactly("4", "3");
    assertThat(first.getCursor()).isEqualTo(ResumeToken.CURSOR.of(0, 10));
    store.post("ann", "newer");
    ListHomeTimelineResponse second =
        cluster
            .parleyClient(3)
            .call(
                ParleyGrpc.getListHomeTimelineMethod(),
                page("user: 'reader' page_size: 2", first.getNextPageToken()));
    assertThat(texts(second.getPostsList())).containsExactly("2", "1");
    assertThat(second.getCursor()).isEqualTo(first.getCursor());
    ListHomeTimelineResponse third = home("page_size: 2", second.getNextPageToken());
    assertThat(texts(third.getPostsList())).containsExactly("0");
    assertThat(third.getCursor()).isEqualTo(first.getCursor());
    assertThat(third.getNextPageToken()).isEmpty();
  }

  @Test
  void firstPagesShowWhatAnotherFrontendHasJustDone() {
    client.follow("reader", "ann");
    for (int i = 0; i < 20; i++) {
      String text = Integer.toString(i);
      store.post("ann", text);
      assertThat(posts("page_size: 1", "").getPosts(0).getText()).isEqualTo(text);
      store.post("ann", "home " + text);
      assertThat(home("page_size: 1", "").getPosts(0).getText()).isEqualTo("home " + text);
    }
  }

  @Test
  void laterPagesNeedNoPrimary() {
    client.follow("reader", "ann");
    post("ann", 0, 4);
    String token = posts("page_size: 2", "").getNextPageToken();
    String homeToken = home("page_size: 2", "").getNextPageToken();
    store.dethrone();
    assertThat(texts(posts("page_size: 2", token).getPostsList())).containsExactly("1", "0");
    assertThat(texts(home("page_size: 2", homeToken).getPostsList())).containsExactly("1", "0");
  }
}
