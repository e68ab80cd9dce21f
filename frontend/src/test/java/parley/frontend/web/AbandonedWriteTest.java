package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;

/** A frontend does not resend the write of an HTTP request that has ended (R12). */
class AbandonedWriteTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final Browser browser = cluster.browser(1);
  private final String token = store.signUp("ann");

  @BeforeEach
  void connect() {
    store.createUsers("bob");
    cluster.parleyClient(1).post("bob", "before", "before");
  }

  @ParameterizedTest
  @CsvSource({
    "POST, /v1/users/ann/posts, '{\"text\":\"hello\",\"requestId\":\"1\"}'",
    "POST, /api/v1/statuses, {\"status\":\"hello\"}",
    "PUT, /v1/users/ann/followees/bob, {}"
  })
  void writeIsNotResentAfterItsConnectionCloses(String method, String path, String body) {
    long before = store.index();
    store.holdCommits();
    Future<?> write = begin(method, path, body);
    losePrimary();
    leave(write);
    recover();
    assertThat(store.index()).as("only the post of the recovery").isEqualTo(before + 1);
  }

  @Test
  void writeIsNotResentAfterItsTimeout() {
    store.holdCommits();
    var write = beginPost();
    losePrimary();
    Simulation.advance(Duration.ofSeconds(31));
    assertThat(Simulation.finished(write).join().statusCode()).isBetween(503, 504);
    recover();
    assertThat(store.posts("ann")).isEmpty();
  }

  @Test
  void writeThatWaitsForAReadIsNeverSent() {
    long post = store.post("ann", "stays");
    store.hold();
    Future<?> write = begin("DELETE", "/api/v1/statuses/" + post, "");
    losePrimary();
    leave(write);
    recover();
    assertThat(store.index()).isEqualTo(post + 1);
  }

  @Test
  void writeIsResentWhileItsCallerWaits() {
    store.holdCommits();
    var write = beginPost();
    losePrimary();
    recover();
    assertThat(Simulation.finished(write).join().statusCode()).isEqualTo(200);
    assertThat(store.posts("ann")).containsExactly("hello");
  }

  @Test
  void writeThatThePrimaryHasReceivedStillCommits() {
    store.holdCommits();
    Future<?> write = beginPost();
    Simulation.runUntil(() -> store.waiting() > 0);
    leave(write);
    store.loseReplies(1);
    store.release();
    recover();
    assertThat(store.posts("ann")).containsExactly("hello");
  }

  @Test
  void cancelledGrpcWriteIsResent() {
    store.holdCommits();
    Future<?> write = cluster.parleyClient(1).beginPost("bob", "hello", "hello");
    losePrimary();
    leave(write);
    recover();
    assertThat(store.posts("bob")).containsExactly("before", "hello", "after");
  }

  private CompletableFuture<HttpResponse<String>> beginPost() {
    return begin("POST", "/api/v1/statuses", "{\"status\":\"hello\"}");
  }

  private CompletableFuture<HttpResponse<String>> begin(String method, String path, String body) {
    HttpRequest request =
        browser
            .request(path)
            .headers("Authorization", "Bearer " + token, "Content-Type", "application/json")
            .method(method, BodyPublishers.ofString(body))
            .build();
    return browser.client().sendAsync(request, BodyHandlers.ofString());
  }

  /** Ends the epoch once a message waits at the primary, which loses it. */
  private void losePrimary() {
    Simulation.runUntil(() -> store.waiting() > 0);
    store.dethrone();
    store.release();
  }

  private static void leave(Future<?> write) {
    assertThat(write.cancel(true)).isTrue();
    Simulation.settle();
  }

  /** Elects a primary, and commits a post after all earlier commands of the frontend. */
  private void recover() {
    store.changePrimary(2);
    cluster.parleyClient(1).post("bob", "after", "after");
    Simulation.settle();
  }
}
