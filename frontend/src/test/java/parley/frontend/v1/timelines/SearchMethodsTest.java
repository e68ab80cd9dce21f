package parley.frontend.v1.timelines;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.SearchPostsResponse;
import parley.proto.v1.User;
import parley.testing.Sampled;

/** Searches find posts and people as people type them, and nothing private. */
@Tag("exhaustive")
class SearchMethodsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final ParleyClient ann = cluster.parleyClient(1, "Bearer " + store.signUp("ann"));
  private final ParleyClient bob = cluster.parleyClient(1, "Bearer " + store.signUp("bob"));

  private static SearchPostsResponse page(ParleyClient client, String request, String token) {
    return client.call(ParleyGrpc.getSearchPostsMethod(), request + " page_token: '" + token + "'");
  }

  /** Returns the indexes on all pages of Ann's search. */
  private List<Long> find(String query, String options) {
    String request = "query: '%s' %s".formatted(query.replace("'", "\\'"), options);
    List<Long> found = new ArrayList<>();
    String token = "";
    do {
      SearchPostsResponse page = page(ann, request, token);
      page.getPostsList().forEach(post -> found.add(post.getIndex()));
      token = page.getNextPageToken();
    } while (!token.isEmpty());
    return found;
  }

  private long bobPosts(String fields) {
    bob.call(
        ParleyGrpc.getCreatePostMethod(),
        "author: 'bob' request_id: '%d' %s".formatted(store.index(), fields));
    return store.index();
  }

  @ParameterizedTest
  @CsvSource({
    "café, cafe",
    "Łodzi, lodzi",
    "Ёлка, елка",
    "مَدْرَسَة, مدرسة",
    "שָׁלוֹם, שלום",
    "a #vidéo, #video",
    "the white rabbit, \"white rabbit\"",
    "the white rabbit, “white rabbit”",
    "the white rabbit, rabbit?",
    "can’t, can't",
    "O’Brien, o'brien",
    "e\u2011mail, e-mail",
    "❤, ❤\uFE0F",
    "我们去北京吧, 北京",
    "明日は東京へ, 東京",
    "학교에서, 학교",
    "Straße, strasse",
    "Hausaufgaben, aufgaben"
  })
  @Sampled
  void aPostIsFoundInAnotherSpelling(String text, String query) {
    long post = store.post("bob", text + " #tea");
    store.post("bob", "other #tea");
    for (String options : List.of("", "operators: true", "author: 'bob'", "tag: 'tea'")) {
      assertThat(find(query, options)).as(options).containsExactly(post);
    }
  }

  @Test
  void aPostOfAnyAgeIsFound() {
    long old = store.post("bob", "needle");
    IntStream.range(0, 100_001).forEach(i -> store.post("bob", "hay"));
    assertThat(find("needle", "")).containsExactly(old);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "tag: 'tea'"})
  void phrasesWarningsAndDescriptionsAreSearched(String tag) {
    long post =
        bobPosts(
            "text: 'white rabbit #tea' warning: 'Spoiler' pictures { id: %d }"
                .formatted(store.addPicture("bob", "A pocket watch")));
    store.post("bob", "rabbit white #tea");
    for (String query : List.of("\"white rabbit\"", "spoiler", "watch", "has:media")) {
      assertThat(find(query, "operators: true " + tag)).as(query).containsExactly(post);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "tag: 'tea'"})
  void operatorsCountOnlyOnRequest(String tag) {
    store.setTime(Instant.parse("2026-04-01T12:00:00Z").toEpochMilli());
    long own = store.post("ann", "#tea from:bob");
    long reply = bobPosts("text: '#tea' reply_to: " + own);
    String options = "operators: true " + tag;
    assertThat(find("from:bob", tag)).containsExactly(own);
    for (String query :
        List.of("from:Bob", "from:@bob tea", "is:reply", "after:2026-03-31", "during:2026-04-01")) {
      assertThat(find(query, options)).as(query).containsExactly(reply);
    }
    for (String query : List.of("from:me", "before:2026-04-01")) {
      assertThat(find(query, options)).as(query).containsExactly(own);
    }
    assertThat(find("from:nobody", options)).isEmpty();
    assertThat(find("from:bob", options + " author: 'ann'")).isEmpty();
  }

  @Test
  void messagesAndUnlistedPostsOfOthersAreNeverFound() {
    bob.call(
        ParleyGrpc.getSendMessageMethod(),
        "author: 'bob' people: 'ann' text: '#secret' request_id: 'm'");
    long unlisted = bobPosts("text: '#secret' unlisted: true");
    for (String options :
        List.of("viewer: 'ann'", "viewer: 'bob'", "author: 'bob'", "tag: 'secret'")) {
      for (String query : List.of("secret", "from:bob", "from:me")) {
        assertThat(find(query, options + " operators: true")).as(query + " " + options).isEmpty();
      }
    }
    assertThat(
            page(bob, "query: 'secret from:me' viewer: 'bob' operators: true", "").getPostsList())
        .extracting(Post::getIndex)
        .containsExactly(unlisted);
  }

  @Test
  void pagingAcrossFrontendsWhilePeoplePostHasNoGapOrDuplicate() {
    List<Long> expected = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      expected.add(0, store.post("bob", "needle"));
      IntStream.range(0, i % 4 == 0 ? 60 : 1).forEach(n -> store.post("ann", "hay"));
    }
    store.lookAtMost(2);
    List<Long> found = new ArrayList<>();
    List<Integer> sizes = new ArrayList<>();
    String token = "";
    do {
      SearchPostsResponse page =
          page(cluster.parleyClient(1 + sizes.size() % 3), "query: 'needle' page_size: 2", token);
      page.getPostsList().forEach(post -> found.add(post.getIndex()));
      sizes.add(page.getPostsCount());
      token = page.getNextPageToken();
      store.post("ann", "a new needle");
    } while (!token.isEmpty());
    assertThat(found).isEqualTo(expected);
    assertThat(sizes).contains(0, 2);
  }

  @ParameterizedTest
  @CsvSource({"José, jose", "田中\u3000太郎, 田中太郎", "Robert, @bob"})
  void aPersonIsFoundInAnotherSpelling(String name, String query) {
    bob.call(ParleyGrpc.getUpdateUserMethod(), "name: 'bob' display_name: '" + name + "'");
    assertThat(ann.call(ParleyGrpc.getListUsersMethod(), "query: '" + query + "'").getUsersList())
        .extracting(User::getName)
        .containsExactly("bob");
  }

  @Test
  void theLagOfTheIndexIsAGauge() throws Exception {
    assertThat(cluster.browser(1).get("/metrics").body())
        .containsPattern("parley_search_lag_commands\\S* 34");
  }

  private SearchPostsResponse pageInTime(String request, String token) {
    long start = Simulation.platform().nanoTime();
    SearchPostsResponse page = page(ann, request, token);
    assertThat(Duration.ofNanos(Simulation.platform().nanoTime() - start))
        .isLessThan(Duration.ofSeconds(2));
    return page;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSlowSearchSaysThatItIsIncompleteAndResumesWithoutAGap(boolean oldest) {
    List<Long> posts = IntStream.range(0, 15).mapToObj(i -> store.post("bob", "needle")).toList();
    store.lookAtMost(2);
    store.delaySearches(Duration.ofMillis(400));
    List<Long> found = new ArrayList<>();
    SearchPostsResponse page = SearchPostsResponse.getDefaultInstance();
    do {
      String range =
          oldest
              ? "range { oldest: true allow_incomplete: true after: %d }"
                  .formatted(page.getResumeAfter())
              : "";
      page = pageInTime("query: 'needle' " + range, page.getNextPageToken());
      page.getPostsList().forEach(post -> found.add(post.getIndex()));
    } while (page.getIncomplete());
    assertThat(found).containsExactlyInAnyOrderElementsOf(posts);
  }

  @Test
  void aSearchThatNoReplicaAnswersCanBeContinued() {
    assertThat(find("needle", "")).isEmpty();
    long newest = store.post("bob", "needle");
    store.delaySearches(Duration.ofMillis(1_900));
    SearchPostsResponse first = pageInTime("query: 'needle'", "");
    assertThat(first.getIncomplete()).isTrue();
    assertThat(first.getPostsList()).isEmpty();

    store.delaySearches(Duration.ZERO);
    SearchPostsResponse rest = pageInTime("query: 'needle'", first.getNextPageToken());
    assertThat(rest.getIncomplete()).isFalse();
    assertThat(rest.getPostsList()).extracting(Post::getIndex).containsExactly(newest);
  }

  @Test
  void aSlowOldestFirstSearchIsCompleteForReleasedClients() {
    IntStream.range(0, 15).forEach(i -> store.post("bob", "needle"));
    store.lookAtMost(2);
    store.delaySearches(Duration.ofMillis(400));
    assertThat(page(ann, "query: 'needle' range { oldest: true }", "").getPostsList()).hasSize(15);
  }
}
