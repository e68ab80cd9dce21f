package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.ActiveFault;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.Fault.Kind;
import parley.acceptance.cluster.Fault.Together;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.RealHosts;
import parley.acceptance.cluster.StoredPost;
import parley.acceptance.load.ChatClient;
import parley.acceptance.load.Messenger;
import parley.client.ServerAddress;
import parley.common.config.HostFolder;
import parley.common.config.OperatorKey;
import parley.common.config.ProcessKind;

/** What somebody who runs the hosts does with them, and reads of them. */
interface Operators extends Scenario {
  Duration COMMAND_TIMEOUT = Duration.ofSeconds(60);

  @Test
  default void whatAStoppedFrontendHasTakenIsCommittedBeforeItEnds() throws Exception {
    int primary = hosts().awaitPrimary();
    int stopped = primary % LocalCluster.COUNT + 1;
    int third = stopped % LocalCluster.COUNT + 1;
    List<String> texts = IntStream.range(0, 200).mapToObj(i -> "taken " + i).toList();
    Map<ProcessKind, Integer> logged = new EnumMap<>(ProcessKind.class);
    for (ProcessKind processKind : ProcessKind.values()) {
      logged.put(processKind, log(processKind, stopped).length());
    }
    double taken = Monitoring.value(hosts(), stopped, "parley_posts_taken_total");
    try (Messenger client = new Messenger(hosts().frontend(stopped))) {
      client.login("trusting");
      ChatClient chatClient = client.chat("trusting", ignored -> {});
      // Nothing can be committed without one of the two, until they go on or are replaced.
      ActiveFault hang =
          inject(
              new Together(
                  Kind.HANG.of(ProcessKind.TIMELINE_SERVICE, primary),
                  Kind.HANG.of(ProcessKind.TIMELINE_SERVICE, third)));
      for (String text : texts) {
        chatClient.post(text);
      }
      PATIENCE.await(
          "the frontend has taken them all",
          () ->
              Monitoring.value(hosts(), stopped, "parley_posts_taken_total")
                  >= taken + texts.size());
      CompletableFuture<CommandRun.Result> stop =
          CompletableFuture.supplyAsync(() -> stop(stopped));
      PATIENCE.await(
          "it is told to stop",
          () -> newLog(ProcessKind.FRONTEND, stopped, logged).contains(" is told to"));
      hang.heal();
      stop.get().orThrow();
    }
    for (ProcessKind processKind : ProcessKind.values()) {
      assertThat(newLog(processKind, stopped, logged))
          .contains("The " + processKind.label() + " has stopped.");
    }
    hosts().start(stopped).orThrow();
    PATIENCE.await("all hosts serve again", hosts()::serving);
    PATIENCE.await("all replicas have applied the same", hosts()::level);
    assertThat(
            hosts().storedPosts(stopped).stream()
                .filter(post -> post.author().equals("trusting"))
                .map(StoredPost::text))
        .containsExactlyElementsOf(texts);
  }

  private String newLog(ProcessKind processKind, int host, Map<ProcessKind, Integer> before)
      throws IOException {
    return log(processKind, host).substring(before.get(processKind));
  }

  private CommandRun.Result stop(int host) {
    try {
      return hosts().stop(host);
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  default void theLogNamesTheSignalThatNobodyCanAnswer() throws Exception {
    int before = log(ProcessKind.COORDINATOR, 1).length();
    inject(Kind.KILL.of(ProcessKind.FRONTEND, 1));
    PATIENCE.await(
        "the coordinator has noticed",
        () ->
            log(ProcessKind.COORDINATOR, 1)
                .substring(before)
                .contains("It was killed by signal 9"));
    PATIENCE.await("all hosts serve again", hosts()::serving);
  }

  @Test
  default void whoSpeaksHttpToTheTimelineServiceGetsOneLineOfItsLog() throws Exception {
    int before = log(ProcessKind.TIMELINE_SERVICE, 1).length();
    ServerAddress port = hosts().timelineService(1);
    for (int i = 0; i < 5; i++) {
      try (Socket stranger = new Socket(port.host(), port.port())) {
        OutputStream out = stranger.getOutputStream();
        out.write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        stranger.getInputStream().readAllBytes();
      } catch (SocketException closed) {
        // Who has no address of a host is not even heard.
        continue;
      }
    }
    String told = log(ProcessKind.TIMELINE_SERVICE, 1).substring(before);
    assertThat(told.lines().filter(line -> line.contains("GET /"))).hasSizeLessThan(2);
    Path out = hosts().log(ProcessKind.TIMELINE_SERVICE, 1).resolveSibling("timeline-service.out");
    assertThat(Files.readString(out)).doesNotContain("GET /");
  }

  @Test
  default void aMonitorLearnsWhetherEachHostCommits() throws Exception {
    int primary = hosts().awaitPrimary();
    double before = Monitoring.value(hosts(), primary, "parley_batch_commands_sum");
    CommandRun.Result well = parley("check", "--conf", hosts().conf().toString());
    assertThat(well.status()).as(well.toString()).isZero();
    PATIENCE.await(
        "each frontend has committed a command",
        () ->
            Monitoring.value(hosts(), primary, "parley_batch_commands_sum")
                >= before + LocalCluster.COUNT);
    assertThat(well.output())
        .containsPattern("^PARLEY OK - 3 of 3 hosts accept posts(; no cluster key: [^;]*)? \\| ")
        .hasLineCount(1);
    ActiveFault first = inject(Kind.KILL_HOST.of(2));
    CommandRun.Result ill = parley("check", "--server", hosts().frontends(), "--timeout", "60");
    assertThat(ill.status()).as(ill.toString()).isEqualTo(1);
    assertThat(ill.output())
        .startsWith("PARLEY WARNING - 2 of 3 hosts accept posts; ")
        .contains("; " + hosts().address(2) + ": Connection refused");
    ActiveFault majority = inject(Kind.KILL_HOST.of(1));
    CommandRun.Result dead = parley("check", "--server", hosts().frontends(), "--timeout", "2");
    majority.heal();
    first.heal();
    assertThat(dead.status()).as(dead.toString()).isEqualTo(2);
    assertThat(dead.output()).startsWith("PARLEY CRITICAL - 0 of 3 hosts accept posts; ");
  }

  @Test
  default void aReportHoldsWhatHelpsAndNothingPrivate(@TempDir Path folder) throws Exception {
    parley("post", "--create", "--server", hosts().frontends(), "private", "of nobody's business")
        .orThrow();
    Path file = folder.resolve("report.tar.gz");
    parley(
            "report",
            "--conf",
            hosts().conf().toString(),
            "--data",
            hosts().data(1).toString(),
            "--to",
            file.toString())
        .orThrow();
    CommandRun.start(List.of("tar", "-xzf", file.toString(), "-C", folder.toString()), folder)
        .await(COMMAND_TIMEOUT)
        .orThrow();
    Path report = folder.resolve("parley-report");
    assertThat(report).isDirectoryContaining("glob:**/zoo.cfg");
    assertThat(Files.readString(report.resolve("status.txt"))).contains("primary");
    assertThat(Files.readString(report.resolve("host1/log/timeline-service.out")))
        .contains("\"disk\"", "JNI global ref");
    String key = OperatorKey.read(HostFolder.of(hosts().data(1), 1)).key();
    try (var files = Files.walk(report)) {
      for (Path each : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(each, StandardCharsets.ISO_8859_1))
            .as(each.toString())
            .doesNotContain("nobody's business", key);
      }
    }
  }

  @Test
  default void loadOnATerminalGoesOnWhilePrimaryAndFrontendsAreKilled(@TempDir Path folder)
      throws Exception {
    String load =
        "%s load --keep-posts --server %s --writers 2 --followers 3 --rate 100 --seconds 12"
            .formatted(RealHosts.home().resolve("scripts/parley"), hosts().frontends());
    // script(1) makes a terminal.
    CommandRun run = CommandRun.start(List.of("script", "-qec", load, "/dev/null"), folder);
    PATIENCE.await(
        "the bar grows", () -> Files.readString(run.outputFile()).matches("(?s).*[1-9]%.*"));
    hosts().killPrimary();
    hosts().killFrontend(1);
    PATIENCE.await("all hosts serve", hosts()::serving);
    hosts().killFrontend(2);

    assertThat(run.await(COMMAND_TIMEOUT).orThrow().output())
        .contains("100%", "1200 posts and 3600 deliveries", "p99.9", "exactly once and in order.");
    PATIENCE.await("all hosts serve", hosts()::serving);
  }

  private CommandRun.Result parley(String... arguments) throws IOException, InterruptedException {
    return hosts().script("parley", arguments).await(COMMAND_TIMEOUT);
  }

  private String log(ProcessKind processKind, int host) throws IOException {
    return Files.readString(hosts().log(processKind, host));
  }
}
