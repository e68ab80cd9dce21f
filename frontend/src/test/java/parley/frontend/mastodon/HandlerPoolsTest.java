package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.advance;
import static parley.frontend.fake.Simulation.settle;

import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.Simulation;
import parley.frontend.oauth.App;

/** Requests that wait do not starve others, and do not wait for ever. */
class HandlerPoolsTest extends MastodonTest {
  /** More than a pool has threads. */
  private static final int CROWD = 70;

  private CompletableFuture<HttpResponse<String>> begin(String path) {
    return http.client()
        .sendAsync(
            http.request(path)
                .header("authorization", "Bearer " + alice)
                .POST(BodyPublishers.noBody())
                .build(),
            BodyHandlers.ofString());
  }

  private List<CompletableFuture<HttpResponse<String>>> stuckPosts() throws Exception {
    post(alice, "first");
    cluster.store().holdCommits();
    var posts = Stream.generate(() -> begin("/api/v1/statuses?status=stuck")).limit(CROWD).toList();
    settle();
    return posts;
  }

  @Test
  void readsGoOnWhileWritesWait() throws Exception {
    var posts = stuckPosts();

    assertThat(as(bob, "GET /api/v1/accounts/lookup?acct=alice").statusCode()).isEqualTo(200);
    assertThat(posts).noneMatch(CompletableFuture::isDone);

    cluster.store().release();
    assertThat(posts).map(post -> Simulation.finished(post).join().statusCode()).containsOnly(200);
  }

  @Test
  void queuedRequestsEndWhenThoseBeforeThemTimeOut() throws Exception {
    var posts = stuckPosts();

    advance(Duration.ofSeconds(31));

    assertThat(posts)
        .allMatch(CompletableFuture::isDone)
        .map(post -> post.join().statusCode())
        .containsOnly(504, 429);
    cluster.store().release();
    assertThat(post(bob, "the threads are free")).isNotEmpty();
  }

  @Test
  void revokingFailsWhileTheTokenStillWorks() throws Exception {
    post(alice, "first");
    cluster.store().holdCommits();

    var revoked = begin("/oauth/revoke?token=" + alice);
    advance(Duration.ofSeconds(31));

    assertThat(revoked).isCompletedWithValueMatching(answer -> answer.statusCode() == 504);
  }

  @Test
  void clientsThatLeaveFreeTheirThreadsAndPlaces() throws Exception {
    stuckPosts().forEach(post -> post.cancel(true));

    // This request commits nothing, but needs a thread of the same pool.
    var registered = begin("/api/v1/apps?redirect_uris=" + App.BY_HAND);
    settle();

    assertThat(registered).isCompletedWithValueMatching(answer -> answer.statusCode() == 200);
  }
}
