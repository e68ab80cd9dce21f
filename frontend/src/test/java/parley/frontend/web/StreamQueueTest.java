package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.MemoryConnection;
import parley.frontend.fake.Simulation;
import parley.frontend.fake.StreamedBody;
import parley.frontend.v1.pages.ResumeToken;
import parley.log.Command;

/** What a client gets whose live stream must wait behind a crowd, and its heartbeats. */
class StreamQueueTest {
  private static final String FREQUENT = ": heartbeat 1000";
  private static final String RARE = ": heartbeat 10000";

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final Browser http = cluster.browser(1);
  private final String ann = store.signUp("ann");
  private String resumed;

  @BeforeEach
  void annFollowsTheStar() {
    store.setTime(1_893_456_000_000L);
    store.createUsers("star");
    store.follow("ann", "star");
    resumed =
        "/v1/users/ann/home/events?cursor="
            + ResumeToken.CURSOR.of(store.identity(), store.index());
    Simulation.advance(Duration.ofSeconds(1));
  }

  @Test
  void aResumingTabKeepsItsPlaceAndMissesNothing() {
    store.post("star", "missed");
    queueCrowd();
    var tab = open(resumed, ann);
    var withoutCursor = open("/v1/users/ann/home/events", ann);

    assertThat(tab).isCompletedWithValueMatching(response -> response.statusCode() == 200);
    assertThat(withoutCursor).isNotDone();
    assertThat(lines(tab).anyMatch(line -> line.contains("missed"))).isTrue();
  }

  @Test
  void missedPostsShareAWrite() {
    IntStream.range(0, 20).forEach(number -> store.post("star", "missed " + number));
    Simulation.advance(Duration.ofSeconds(1));
    MemoryConnection tab = new MemoryConnection(cluster.frontend(1));
    var request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, resumed);
    request.headers().set("authorization", "Bearer " + ann);
    tab.client().writeOutbound(request);
    Simulation.advance(Duration.ofSeconds(1));

    assertThat(body(tab.client())).contains("missed 0", "missed 19");
    assertThat(tab.flushes()).as("the headers, the cursor and the posts").isLessThanOrEqualTo(3);
  }

  @Test
  void onlyAStreamOfACrowdGetsAReconnectDelayWithItsFirstEvent() {
    store.post("star", "missed");
    assertThat(lines(open(resumed, ann)).limit(8)).noneMatch(line -> line.startsWith("retry:"));
    openStreams(ReconnectDelays.STREAMS_PER_STEP);

    assertThat(lines(open(resumed, ann)).filter(line -> line.matches("(retry|event):.*")).limit(3))
        .containsExactly("retry: 2000", "event: cursor", "event: post");
  }

  @Test
  void onlyAStreamThatAsksGetsAHeartbeatEachSecond() {
    EmbeddedChannel asking = openTab("frequent");
    EmbeddedChannel other = openTab("");

    assertThat(heartbeats(asking, 0)).containsExactly(FREQUENT);
    assertThat(heartbeats(asking, 20)).hasSize(20).containsOnly(FREQUENT);
    assertThat(heartbeats(other, 0)).isEmpty();
  }

  @Test
  void heartbeatsGoOnWithoutAPrimary() {
    EmbeddedChannel tab = openTab("frequent");
    store.cutOff(1);
    store.dethrone();

    assertThat(heartbeats(tab, 5)).hasSize(6).containsOnly(FREQUENT);
  }

  @Test
  void anArrivingCrowdSuspendsFrequentHeartbeats() {
    EmbeddedChannel tab = openTab("frequent");
    queueCrowd();

    assertThat(heartbeats(tab, 2)).containsExactly(FREQUENT, RARE);
    assertThat(heartbeats(tab, 30)).isNotEmpty().containsOnly(FREQUENT);
  }

  @Test
  @Tag("exhaustive")
  void theIntervalFollowsTheNumberOfStreamsAndEachChangeIsAnnounced() {
    openStreams(StreamQueue.FEW_STREAMS_MAX - 1);
    Simulation.advance(Duration.ofSeconds(5));
    EmbeddedChannel last = openTab("frequent");
    assertThat(heartbeats(last, 2)).hasSize(3).containsOnly(FREQUENT);

    EmbeddedChannel oneTooMany = openTab("frequent");
    assertThat(heartbeats(last, 12)).containsExactly(RARE);
    assertThat(heartbeats(oneTooMany, 0)).isEmpty();

    oneTooMany.close().syncUninterruptibly();
    assertThat(heartbeats(last, 12)).hasSizeGreaterThan(2).containsOnly(FREQUENT);
  }

  @Test
  void aLateRefusalEndsTheResponseAndTheNextRequestGetsItsStatus() {
    queueCrowd();

    assertThat(lines(open(resumed, "ann.wrong")))
        .anyMatch(line -> line.startsWith(": 401 "))
        .noneMatch(line -> line.startsWith("data:"));
    assertThat(Simulation.finished(open(resumed, "ann.wrong")).join().statusCode()).isEqualTo(401);
  }

  @Test
  void aHostWithoutAPrimaryLetsItsClientsTimeOut() {
    store.cutOff(1);
    store.dethrone();
    Simulation.runUntil(() -> http.get("/readyz").statusCode() == 503);
    queueCrowd();
    var tab = open(resumed, ann);

    assertThat(tab).isNotDone();
  }

  @Test
  void aPreflightDoesNotWait() throws Exception {
    queueCrowd();
    long start = Simulation.platform().nanoTime();

    assertThat(http.send("OPTIONS " + resumed, "").statusCode()).isEqualTo(204);
    assertThat(Simulation.platform().nanoTime()).isEqualTo(start);
  }

  @ParameterizedTest
  @ValueSource(strings = {"user", "public"})
  void anAppGetsThePostsSinceItsRequestEvenAtALaggingFrontend(String stream) {
    queueCrowd();
    store.stopTails(1, 2, 3);
    postNow("before the request");
    var app = open("/api/v1/streaming/" + stream, ann);
    store.setTime(store.timeMs() + 1_000);
    postNow("while it waits");
    assertThat(app).isNotDone();
    store.resumeTails();

    assertThat(lines(app).filter(line -> line.startsWith("data:")).findFirst().orElseThrow())
        .contains("while it waits");
  }

  @Test
  void anAppGetsThePostsSinceItsRequestAtAFrontendThatWasStillStarting() throws Exception {
    postNow("before the request");
    store.delayQuestions(() -> Duration.ofMillis(900));
    Browser starting = cluster.browser(2);
    assertThat(starting.get("/readyz").statusCode()).isEqualTo(503);
    var app = open(starting, "/api/v1/streaming/user", ann);
    Simulation.runUntil(() -> starting.get("/readyz").statusCode() == 200);
    store.setTime(store.timeMs() + 1_000);
    postNow("while it waits");
    assertThat(app).isNotDone();

    assertThat(lines(app).filter(line -> line.startsWith("data:")).findFirst().orElseThrow())
        .contains("while it waits");
  }

  @ParameterizedTest
  @CsvSource({"0, true", "3, false"})
  void aStreamBeginsAtTheAcceptUnlessItsConnectionWasIdle(int idleSeconds, boolean getsPost) {
    EmbeddedChannel app = new MemoryConnection(cluster.frontend(1)).client();
    store.setTime(store.timeMs() + 1_000);
    postNow("before the request is read");
    Simulation.advance(Duration.ofSeconds(idleSeconds));
    app.writeOutbound(
        new DefaultFullHttpRequest(
            HttpVersion.HTTP_1_1, HttpMethod.GET, "/api/v1/streaming/user?access_token=" + ann));
    Simulation.advance(Duration.ofSeconds(1));
    postNow("afterwards");
    Simulation.advance(Duration.ofSeconds(1));

    String body = body(app);
    assertThat(body).contains("afterwards");
    assertThat(body.contains("before the request is read")).isEqualTo(getsPost);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Account", "Followees"})
  void aTokenThatEndsWhileItsStreamOpensGetsNoLaterPost(String query) {
    store.beforeNext(
        query,
        () -> {
          store.commit(new Command.RemoveToken("ann", ByteString.EMPTY));
          store.post("star", "too late");
        });

    assertThat(lines(open(resumed + "&withMessages", ann)))
        .hasSizeLessThan(10)
        .noneMatch(line -> line.contains("too late"));
  }

  private EmbeddedChannel openTab(String heartbeat) {
    EmbeddedChannel tab = new MemoryConnection(cluster.frontend(1)).client();
    var request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, resumed);
    request.headers().set("authorization", "Bearer " + ann).set("parley-heartbeat", heartbeat);
    tab.writeOutbound(request);
    Simulation.runUntil(() -> !tab.inboundMessages().isEmpty());
    return tab;
  }

  /** Lets time pass, and takes the announcements that have arrived since the last call. */
  private static List<String> heartbeats(EmbeddedChannel tab, int seconds) {
    Simulation.advance(Duration.ofSeconds(seconds));
    String body = body(tab);
    tab.releaseInbound();
    return body.lines().filter(line -> line.startsWith(": heartbeat")).toList();
  }

  private static String body(EmbeddedChannel client) {
    StringBuilder body = new StringBuilder();
    for (HttpContent part : Iterables.filter(client.inboundMessages(), HttpContent.class)) {
      body.append(part.content().toString(StandardCharsets.UTF_8));
    }
    return body.toString();
  }

  private void postNow(String text) {
    store.commit(new Command.Post("star", text, 0, 0, false).at(store.timeMs()));
  }

  private void queueCrowd() {
    store.delayQuestions(() -> Duration.ofMillis(900));
    openStreams(3 * StreamAdmission.OPENING_MAX);
  }

  private void openStreams(int count) {
    for (int i = 0; i < count; i++) {
      var _ = open("/v1/users/fan" + i + "/home/events", store.signUp("fan" + i));
    }
  }

  private CompletableFuture<HttpResponse<InputStream>> open(String path, String token) {
    return open(http, path, token);
  }

  private static CompletableFuture<HttpResponse<InputStream>> open(
      Browser http, String path, String token) {
    var response =
        http.client()
            .sendAsync(
                http.request(path).header("authorization", "Bearer " + token).build(),
                StreamedBody.HANDLER);
    Simulation.settle();
    return response;
  }

  private static Stream<String> lines(CompletableFuture<HttpResponse<InputStream>> response) {
    InputStream body = Simulation.finished(response).join().body();
    return new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8))
        .lines()
        .limit(20);
  }
}
