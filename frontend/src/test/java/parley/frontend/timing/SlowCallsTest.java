package parley.frontend.timing;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.advance;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.settle;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.LogLines;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.frontend.fake.TestClient;
import parley.log.CommunitySettings;
import parley.proto.v1.ParleyGrpc;

/** Each call is counted, and a slow one says what it has waited for. */
class SlowCallsTest {
  private static final Duration LONG = Duration.ofMillis(900);

  @AutoClose private final FakeCluster cluster = FakeCluster.with("shareCalls", 20);
  @AutoClose private final LogLines log = new LogLines(SlowCalls.class);
  private final FakeStore store = cluster.store();
  private final ParleyClient client = cluster.parleyClient(2);
  private final Browser browser = cluster.browser(2);

  @BeforeEach
  void awaitTheFrontend() {
    client.createUsers("ann");
    advance(Duration.ofSeconds(2));
  }

  private String metrics() throws Exception {
    return browser.get("/metrics").body();
  }

  private static String count(String api, String method, String outcome) {
    return "parley_call_seconds_count{interface=\"%s\",method=\"%s\",outcome=\"%s\"} "
        .formatted(api, method, outcome);
  }

  private String lastLine() {
    settle();
    return log.get().getLast();
  }

  private Future<?> beginRead(ParleyClient reader) {
    return reader.begin(ParleyGrpc.getGetUserMethod(), "name: 'ann'");
  }

  @Test
  void eachInterfaceCountsItsCallsByMethodAndOutcomeWithoutNames() throws Exception {
    client.post("ann", "one", "1");
    ParleyClient.failure(() -> client.post("nobody", "two", "2"));
    cluster.client(2).login("bob");
    browser.get("/v1/users/ann");
    browser.get("/api/v1/accounts/lookup?acct=nobody");
    browser.get("/ann-has-no-page");

    assertThat(metrics())
        .contains(
            count("grpc", "CreatePost", "ok") + "1\n",
            count("grpc", "CreatePost", "refused") + "1\n",
            count("hw2", "Login", "ok") + "1\n",
            count("http", "GET /v1/users/{name}", "ok") + "1\n",
            count("mastodon", "GET /api/v1/accounts/lookup", "refused") + "1\n",
            count("http", "(other paths)", "refused") + "1\n")
        .doesNotContain("GetUser", "nobody", "ann-", "/ann", "bob");
  }

  @Test
  void commitThatLastsIsNamedWithoutTheText() throws Exception {
    store.holdCommits();
    Future<?> post = client.beginPost("ann", "a secret", "1");
    advance(LONG);
    store.release();
    finished(post);

    assertThat(lastLine())
        .isEqualTo("Slow call: CreatePost (grpc, ok) took 900 ms: 900 ms for the commit.");
    assertThat(metrics()).contains("parley_slow_calls_total{cause=\"commit\"} 1.0\n");
  }

  @Test
  void silentHostIsNamed() {
    store.holdCommits();
    store.stop(3);
    Future<?> post = client.beginPost("ann", "one", "1");
    advance(Duration.ofSeconds(2));
    store.release();
    finished(post);

    assertThat(lastLine()).endsWith(" ms for the commit; no answer from host 3.");
  }

  @Test
  void silentPrimaryIsNamedInPlaceOfTheCommit() {
    store.silenceStreams();
    client.post("ann", "one", "1");

    assertThat(lastLine()).matches("Slow call: CreatePost .* ms: \\d+ ms for a primary.*");
  }

  @Test
  void requestOverHttpIsOneLineWithTheWaitsOfItsCalls() throws Exception {
    store.silenceStreams();
    browser.get("/api/v1/accounts/lookup?acct=ann");

    assertThat(lastLine())
        .matches(
            "Slow call: GET /api/v1/accounts/lookup \\(mastodon, ok\\) .*: \\d+ ms for a"
                + " primary.*");
    assertThat(log.get()).filteredOn(line -> line.contains("lookup")).hasSize(1);
  }

  @Test
  void lateConfirmationLaggingReplicaAndSlowReplicaAreToldApart() {
    store.hold();
    Future<?> read = beginRead(client);
    advance(LONG);
    store.release();
    finished(read);
    assertThat(lastLine()).endsWith(": 900 ms for a read confirmation.");

    store.stopTails(1, 2, 3);
    store.createUsers("bob");
    read = beginRead(client);
    advance(LONG);
    store.resumeTails();
    finished(read);
    assertThat(lastLine()).endsWith(" ms for the replica to catch up.");

    store.delayQuestions(() -> LONG);
    finished(beginRead(client));
    assertThat(lastLine()).endsWith(" ms for the replica's answer.");
  }

  @Test
  void pauseOfTheJvmIsNamedInPlaceOfTheWait() {
    store.holdCommits();
    Future<?> post = client.beginPost("ann", "one", "1");
    settle();
    Simulation.platform().skip(LONG);
    store.release();
    finished(post);
    advance(Duration.ofSeconds(1));

    assertThat(log.get())
        .anyMatch(
            line -> line.matches("Slow call: CreatePost .*: \\d+ ms for a pause of this JVM.*"))
        .anyMatch(line -> line.startsWith("This JVM has paused for "));
  }

  @Test
  void floodUnderTheRateLimitGetsFewLinesThatCountTheRest() throws Exception {
    ParleyClient modest = cluster.parleyClient(2, "Bearer " + store.signUp("bob"));
    for (int round = 0; round < 3; round++) {
      finished(beginRead(modest));
      List<Future<?>> flood =
          IntStream.range(0, 200).<Future<?>>mapToObj(i -> beginRead(client)).toList();
      runUntil(() -> flood.stream().allMatch(Future::isDone));
    }

    assertThat(log.get())
        .filteredOn(line -> line.contains("for a rate limit"))
        .hasSizeBetween(2, 3)
        .anyMatch(line -> line.contains("Not logged before, with the same cause: "));
    assertThat(metrics()).contains(count("grpc", "GetUser", "limited"));
  }

  @Test
  void eachPostOfAStreamIsTimedAndItsIdleTimeIsNot() throws Exception {
    TestClient hw2 = cluster.client(2);
    TestClient.ChatStream chat = hw2.chat("ann");
    advance(Duration.ofSeconds(5));
    store.holdCommits();
    chat.post("ann", "one");
    advance(LONG);
    store.release();

    assertThat(lastLine())
        .isEqualTo("Slow call: Chat/post (hw2, ok) took 900 ms: 900 ms for the commit.");
    assertThat(log.get()).noneMatch(line -> line.contains("Chat ("));
    assertThat(metrics())
        .contains(count("hw2", "Chat", "ok") + "1\n", count("hw2", "Chat/post", "ok") + "1\n");
  }

  @Test
  void clientThatGivesUpIsLoggedToo() {
    store.holdCommits();
    Future<?> post = client.beginPost("ann", "one", "1");
    advance(LONG);
    post.cancel(true);

    assertThat(lastLine()).startsWith("Slow call: CreatePost (grpc, cancelled) took 900 ms");
  }

  @Test
  void closedCommunityShowsOtherMachinesOnlyFailedAndSlowCalls() throws Exception {
    store.setCommunity(true, CommunitySettings.Joiners.ANYBODY);
    settle();

    assertThat(browser.get("/metrics", "x-forwarded-for", "192.0.2.1").body())
        .contains(count("http", "(other paths)", "failed"), "parley_slow_calls_total{")
        .doesNotContain("CreateUser");
    assertThat(metrics()).contains("CreateUser");
  }
}
