package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.log.EntryCodec.FLOOR_FORMAT;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.RealHosts;
import parley.common.config.ProcessKind;
import parley.testing.Release;

/**
 * Starts hosts on the frozen data of releases from which no rolling upgrade leads here. They serve
 * only once the log has risen to the floor (R18).
 */
class OldDataIT implements Operated {
  /** Its log format has no settings, so its community is open. */
  private static final String WITHOUT_SETTINGS = "0.2";

  /** Its frozen community is closed. */
  private static final String CLOSED = "1.4";

  private static final String POSTS = "/v1/users/ann/posts";
  private static final String OLD_POST = "with a key 29";
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final ProgressWait SLOWLY =
      new ProgressWait(TIMEOUT).lookingEvery(Duration.ofMillis(500));

  @TempDir private Path folder;
  @AutoClose private LocalCluster hosts;

  /** Backups fail until this folder exists. */
  private Path backups;

  @Override
  public LocalCluster hosts() {
    return hosts;
  }

  @BeforeEach
  void createHosts() throws Exception {
    hosts = LocalCluster.create(RealHosts.home());
    backups = folder.resolve("unmounted");
    hosts.addSettings("backup.folder=" + backups);
  }

  @Test
  @Tag("system")
  void hostsServeOldDataAfterABackup() throws Exception {
    installData(WITHOUT_SETTINGS);
    // The frozen data lacks a picture's file. A backup fails until all hosts have been asked for
    // it.
    hosts.start();
    awaitWaiting();
    assertThat(send(request(1, "/readyz")).statusCode()).isEqualTo(503);

    Files.createDirectory(backups);
    awaitServing();
    try (Stream<Path> files = Files.walk(backups)) {
      assertThat(files).anyMatch(file -> file.toString().endsWith(".backup"));
    }
    assertThat(send(request(1, POSTS)).body()).contains(OLD_POST);
    parley("post", "ann", "after the upgrade").orThrow();
    assertThat(send(request(2, POSTS)).body()).contains("after the upgrade");
  }

  @Test
  @Tag("operations")
  void twoHostsOfThreeSkipTheBackupAndTheCommunityStaysClosedThroughout() throws Exception {
    installData(CLOSED);
    CommandRun second = hosts.beginStart(2);
    hosts.start(1).orThrow();
    second.await(TIMEOUT).orThrow();
    awaitWaiting();

    CommandRun.Result status = asStranger("status");
    assertThat(status.status()).as("%s", status).isEqualTo(1);
    assertThat(status.output())
        .contains("serves nobody", "--skip-for-upgrade", "Only members see more")
        .doesNotContain(" users, ");
    assertThat(asStranger("check", "--timeout", "3").output())
        .contains("CRITICAL", "--skip-for-upgrade");
    assertThat(hosts.start(1).orThrow().output()).contains("waiting for a newer log format");
    assertThat(send(request(1, POSTS)).statusCode()).as("a stranger gets no answer").isEqualTo(504);
    CompletableFuture<HttpResponse<String>> early =
        HttpClient.newHttpClient()
            .sendAsync(request(1, POSTS).build(), HttpResponse.BodyHandlers.ofString());

    onHost("backup", "--skip-for-upgrade");
    awaitServing();
    assertThat(early.join().statusCode()).as("a call that has waited").isIn(401, 504);
    assertThat(backups).doesNotExist();
    requireClosed();
    assertThat(parley("status").orThrow().output().lines()).contains("log format " + FLOOR_FORMAT);
  }

  @Test
  @Tag("operations")
  void backupWithoutSettingsIsServedAtOnceAndTheCommunityStaysClosed() throws Exception {
    hosts.startSingleHost();
    parley("community", "--readers", "members", "--yes").orThrow();
    hosts.stop(1).orThrow();
    Release.of(WITHOUT_SETTINGS).unpack(folder);
    onHost("restore", folder.resolve("backup").toString(), "--yes");

    hosts.start(1).orThrow();
    SLOWLY.await("the host serves", () -> serves(1));
    requireClosed();
    assertThat(parley("status").orThrow().output().lines()).contains("log format " + FLOOR_FORMAT);
    assertThat(backups).doesNotExist();
  }

  @Test
  @Tag("system")
  void formatLimitBelowTheFloorRefusesTheStartAndChangesNothing() throws Exception {
    installData(CLOSED);
    hosts.addSettings("format.max=" + (FLOOR_FORMAT - 1));
    Map<Path, HashCode> before = storedFiles();

    CommandRun.Result refused = hosts.start(1);
    assertThat(refused.status()).isNotZero();
    assertThat(refused.errors())
        .contains("format.max=" + (FLOOR_FORMAT - 1), "Stop all hosts, remove format.max");
    assertThat(hosts.processes()).isEmpty();
    assertThat(storedFiles()).isEqualTo(before);
  }

  private void installData(String release) throws IOException {
    Release.of(release).unpack(folder);
    for (int host : List.of(1, 2)) {
      String name = "host" + host;
      Files.move(folder.resolve(name), Files.createDirectories(hosts.data(host)).resolve(name));
    }
  }

  /** Returns when host 1 has a primary, and waits for a backup. */
  private void awaitWaiting() {
    Path log = hosts.log(ProcessKind.FRONTEND, 1);
    SLOWLY.await("the frontend waits", () -> Files.readString(log).contains("a newer log format"));
  }

  private void awaitServing() {
    SLOWLY.await("hosts 1 and 2 serve", () -> serves(1) && serves(2));
  }

  private boolean serves(int host) throws Exception {
    return send(request(host, "/readyz")).statusCode() == 200;
  }

  private void requireClosed() throws Exception {
    HttpResponse<String> refusal = send(request(1, POSTS));
    assertThat(refusal.statusCode()).as(refusal.body()).isEqualTo(401);
    assertThat(operate("GET", POSTS, "")).contains(OLD_POST);
  }

  /** Returns the digests of host 1's settings and data, without the start script's locks. */
  private Map<Path, HashCode> storedFiles() throws IOException {
    Map<Path, HashCode> digests = new TreeMap<>();
    for (Path root : List.of(hosts.conf(), hosts.data(1))) {
      try (Stream<Path> files = Files.walk(root)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          if (!file.toString().endsWith(".lock")) {
            digests.put(file, Hashing.sha256().hashBytes(Files.readAllBytes(file)));
          }
        }
      }
    }
    return digests;
  }

  private CommandRun.Result asStranger(String command, String... arguments) throws Exception {
    return run(List.of(command, "--server", hosts.frontend(1).toString()), arguments);
  }

  private CommandRun.Result parley(String command, String... arguments) throws Exception {
    String server = hosts.frontend(1).toString();
    return run(List.of(command, "--server", server, "--data", hosts.data(1).toString()), arguments);
  }

  private void onHost(String... command) throws Exception {
    run(List.of(command), hosts.hostOptions(1)).orThrow();
  }

  private CommandRun.Result run(List<String> first, String... more) throws Exception {
    String[] all = Stream.concat(first.stream(), Stream.of(more)).toArray(String[]::new);
    return hosts.scriptOn(1, "parley", all).await(TIMEOUT);
  }
}
