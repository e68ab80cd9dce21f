package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static parley.common.config.ProcessKind.COORDINATOR;
import static parley.common.config.ProcessKind.FRONTEND;
import static parley.common.config.ProcessKind.TIMELINE_SERVICE;

import com.google.common.util.concurrent.Futures;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.RealHosts;
import parley.acceptance.cluster.ServiceProcess;
import parley.proto.v1.GetUserRequest;
import parley.proto.v1.ParleyGrpc;

/**
 * An operator learns why calls were slow. Each test causes one delay, and finds its cause in the
 * frontend's log and in {@code parley status --history}. The report has both lines.
 */
@Tag("operations")
class SlowCallsIT {
  private static final ProgressWait PATIENCE = Scenario.PATIENCE;
  private static final String POST = "POST /v1/users/{author}/posts";
  private static final String READ = "GET /v1/users/{name}";
  private static final int SHARE = 20;

  private static LocalCluster hosts;
  private static HttpClient http;

  private int primary;
  private int standby;
  private int otherStandby;

  @BeforeAll
  static void startHosts() throws Exception {
    hosts = LocalCluster.create(RealHosts.home());
    // A paused process must outlast its test, however slow the machine is.
    hosts.addSettings("share.calls=" + SHARE, "liveness.probes.lost=100");
    hosts.start();
    http = HttpClient.newHttpClient();
    assertThat(send(1, "/v1/users", "{\"name\": \"ann\"}").get().statusCode()).isEqualTo(200);
  }

  @AfterAll
  static void stopHosts() {
    http.close();
    hosts.close();
  }

  @BeforeEach
  void awaitPeace() throws Exception {
    hosts.awaitServing();
    primary = hosts.awaitPrimary();
    standby = primary % LocalCluster.COUNT + 1;
    otherStandby = standby % LocalCluster.COUNT + 1;
    // After an earlier fault, this frontend may still ask the replica that will be paused.
    PATIENCE.await(
        "the standby's frontend reads its own replica", () -> tailOf(standby) == standby);
    // A first call loads classes, which would be its longest wait.
    for (int host : List.of(primary, standby)) {
      assertThat(post(host).get().statusCode()).isEqualTo(200);
      assertThat(read(host).get().statusCode()).isEqualTo(200);
    }
  }

  @Test
  void pausedPrimary() throws Exception {
    ServiceProcess sleeper = hosts.running(TIMELINE_SERVICE, primary);
    Explanation explanation = new Explanation(standby, POST, "a primary");
    try (AutoCloseable _ = keepPosting(standby)) {
      hosts.pause(sleeper);
      explanation.awaitLine(() -> null);
    } finally {
      hosts.resumeIfThere(sleeper);
    }
    explanation.awaitHistory(
        "cluster  Host . became primary in epoch \\d+: host %d ".formatted(primary));
  }

  @Test
  void killedPrimary() throws Exception {
    ServiceProcess coordinator = hosts.running(COORDINATOR, primary);
    Explanation explanation = new Explanation(standby, POST, "a primary");
    // Its coordinator would end its session at once, and no call would be slow.
    try (AutoCloseable _ = keepPosting(standby)) {
      hosts.pause(coordinator);
      hosts.kill(hosts.running(TIMELINE_SERVICE, primary));
      explanation.awaitLine(() -> null);
    } finally {
      hosts.resumeIfThere(coordinator);
    }
    explanation.awaitHistory(
        "host %d   The timeline-service ended, and was restarted. It was killed by signal 9"
            .formatted(primary));

    explanation.awaitHistory("host %d   The coordinator started".formatted(standby));

    hosts.killFrontend(standby);
    explanation.awaitHistory("host %d   The frontend ended, and was restarted".formatted(standby));
  }

  @Test
  void slowDisks() throws Exception {
    Explanation explanation =
        new Explanation(primary, POST, "the commit")
            .with(
                "slow disk at host %d and host %d"
                    .formatted(Math.min(standby, otherStandby), Math.max(standby, otherStandby)));
    try (AutoCloseable _ = slowDisk(standby);
        AutoCloseable _ = slowDisk(otherStandby)) {
      explanation.awaitLine(() -> post(primary).get());
    }
    explanation.awaitHistory();
  }

  @Test
  void laggingReplica() throws Exception {
    Explanation explanation = new Explanation(standby, READ, "the replica to catch up");
    try (AutoCloseable _ = slowDisk(standby)) {
      explanation.awaitLine(() -> post(primary).thenCompose(done -> read(standby)).get());
    }
    explanation.awaitHistory();
  }

  @Test
  void rateLimit() throws Exception {
    Explanation explanation = new Explanation(standby, "GetUser", "a rate limit");
    ManagedChannel greedy =
        Grpc.newChannelBuilder(
                hosts.frontend(standby).toString(), InsecureChannelCredentials.create())
            .build();
    try {
      explanation.awaitLine(() -> {
        read(standby).get(); // The limit applies only while somebody else wants an answer.
        GetUserRequest ann = GetUserRequest.newBuilder().setName("ann").build();
        return Futures.successfulAsList(
                IntStream.range(0, 5 * SHARE)
                    .mapToObj(i -> ParleyGrpc.newFutureStub(greedy).getUser(ann))
                    .toList())
            .get();
      });
    } finally {
      greedy.shutdownNow();
    }
    explanation.awaitHistory();
  }

  /** What one frontend must say about the slow calls from now on. */
  private static final class Explanation {
    private final int host;
    private final String method;
    private final String cause;
    private final int logStart;
    private String detail = "";

    Explanation(int host, String method, String cause) throws IOException {
      this.host = host;
      this.method = method;
      this.cause = cause;
      logStart = log().length();
    }

    Explanation with(String words) {
      detail = words;
      return this;
    }

    private String log() throws IOException {
      return Files.readString(hosts.log(FRONTEND, host));
    }

    /** Repeats a step until the log has a call whose longest wait is the cause. */
    void awaitLine(Callable<?> step) {
      String line =
          ".*Slow call: %s \\(.*\\) took \\d+ ms: \\d+ ms for %s.*%s.*"
              .formatted(Pattern.quote(method), cause, detail);
      System.out.println(
          PATIENCE.awaitPresent(
              "the log of host %d has %s".formatted(host, line),
              () -> {
                step.call();
                return find(line, log().substring(logStart));
              }));
    }

    /** Waits until the history has the period of these calls, and further events. */
    void awaitHistory(String... others) {
      List<String> events = new ArrayList<>(List.of(others));
      events.add("host %d   \\d+ slow calls? .*waited for %s".formatted(host, cause));
      for (String event : events) {
        System.out.println(
            PATIENCE.awaitPresent(
                "the history has " + event, () -> find(".*" + event + ".*", history())));
      }
    }

    private static Optional<String> find(String line, String text) {
      return Pattern.compile(line)
          .matcher(text)
          .results()
          .map(MatchResult::group)
          .reduce((_, last) -> last);
    }

    /** Asks another host, which must collect the events of this one. */
    private String history() throws Exception {
      String other = hosts.frontend(host % LocalCluster.COUNT + 1).toString();
      return hosts
          .script("parley", "status", "--history", "--server", other)
          .await(Duration.ofMinutes(1))
          .output();
    }
  }

  private static int tailOf(int host) throws IOException {
    return Pattern.compile("Reading the timeline of host (\\d)")
        .matcher(Files.readString(hosts.log(FRONTEND, host)))
        .results()
        .mapToInt(found -> Integer.parseInt(found.group(1)))
        .reduce(0, (_, last) -> last);
  }

  /** Posts again and again, so that some post waits from the first moment of a fault. */
  private static AutoCloseable keepPosting(int host) {
    CompletableFuture<Void> end = new CompletableFuture<>();
    postUntil(end, host);
    return () -> end.complete(null);
  }

  private static void postUntil(CompletableFuture<Void> end, int host) {
    if (!end.isDone()) {
      var _ = post(host).thenRunAsync(() -> postUntil(end, host));
    }
  }

  /** Delays each sync of a replica's log by a second and a half. */
  private static AutoCloseable slowDisk(int host) throws IOException {
    assumeThat(System.getProperty("user.name")).as("strace needs root").isEqualTo("root");
    assumeThat(Path.of("/usr/bin/strace")).exists();
    String thread =
        hosts.running(TIMELINE_SERVICE, host).threadTimes("disk").keySet().iterator().next();
    Process strace =
        new ProcessBuilder(
                "/usr/bin/strace",
                "--attach=" + thread,
                "--output=/dev/null",
                "--trace=fsync,fdatasync",
                "--inject=fsync,fdatasync:delay_enter=1500ms")
            .redirectErrorStream(true)
            .start();
    assertThat(strace.inputReader().readLine()).contains("attached");
    return () -> {
      strace.destroy();
      strace.waitFor();
    };
  }

  private static CompletableFuture<HttpResponse<String>> post(int host) {
    return send(
        host,
        "/v1/users/ann/posts",
        "{\"text\": \"Hello\", \"requestId\": \"%s\"}".formatted(UUID.randomUUID()));
  }

  private static CompletableFuture<HttpResponse<String>> read(int host) {
    return http.sendAsync(request(host, "/v1/users/ann").build(), BodyHandlers.ofString());
  }

  private static CompletableFuture<HttpResponse<String>> send(int host, String path, String json) {
    return http.sendAsync(
        request(host, path).POST(BodyPublishers.ofString(json)).build(), BodyHandlers.ofString());
  }

  private static HttpRequest.Builder request(int host, String path) {
    return HttpRequest.newBuilder(URI.create("http://" + hosts.web(host) + path));
  }
}
