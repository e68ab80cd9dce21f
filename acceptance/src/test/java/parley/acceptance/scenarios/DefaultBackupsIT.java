package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProcessCounter;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.RealHosts;
import parley.client.v1.ParleyClient;
import parley.common.config.ClosedMarker;
import parley.common.config.HostFolder;
import parley.common.host.BackupState;
import parley.common.host.Restriction;

/** Three hosts make backups without a setting, and restoring one gives nobody access back. */
@Tag("operations")
class DefaultBackupsIT {
  /** Backups have low priority, and may wait for class archives. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final ProgressWait PATIENCE = new ProgressWait(TIMEOUT);
  private static final List<Integer> HOSTS = List.of(1, 2, 3);

  private final HttpClient http = HttpClient.newHttpClient();
  private LocalCluster hosts;

  @Test
  void hostsMakeBackupsAndARestoreNeitherOpensNorSignsIn() throws Exception {
    try (LocalCluster cluster = LocalCluster.create(RealHosts.home())) {
      hosts = cluster;
      hosts.addSettings("backup.folder=");
      String token;
      try (ProcessCounter counter = new ProcessCounter(hosts, Duration.ofMillis(100))) {
        start();
        for (int host : HOSTS) {
          awaitPrivateBackup(host);
        }
        counter.requireNoViolation();
      }
      try (ParleyClient client = ParleyClient.connect(hosts.frontend(1).toString())) {
        ParleyClient.await(client.accounts().create("ann", Apps.PASSWORD));
        token = ParleyClient.await(client.accounts().signIn("ann", Apps.PASSWORD, "phone"));
      }
      Path file = hosts.data(1).resolve("saved");
      onHost(1, "backup", file.toString());
      String server = "--server=" + hosts.frontend(1);
      String data = "--data=" + hosts.data(1);
      parley(1, "member", "ann", "--administrator", server, data);
      parley(1, "community", "--readers=members", "--joiners=invited", "--yes", server, data);
      assertThat(read(1, token)).isEqualTo(200);
      for (int host : HOSTS) {
        PATIENCE.await(
            "host " + host + " knows that the community is closed",
            () ->
                Restriction.read(ClosedMarker.of(hosts.conf(), host))
                    .equals(Restriction.STRICTEST));
      }

      hosts.stop();
      for (int host : HOSTS) {
        assertThat(onHost(host, "restore", "--yes", file.toString()))
            .contains("stays restricted", "have ended", "Later changes of passwords");
      }
      start();

      for (int host : HOSTS) {
        assertThat(read(host, "")).as("a stranger at host %d", host).isEqualTo(401);
        assertThat(read(host, token)).as("the old token at host %d", host).isEqualTo(401);
      }
      try (ParleyClient client = ParleyClient.connect(hosts.frontend(2).toString())) {
        token = ParleyClient.await(client.accounts().signIn("ann", Apps.PASSWORD, "phone"));
      }
      assertThat(read(2, token)).isEqualTo(200);
      assertThat(parley(1, "status", "--server=" + hosts.frontends(), data))
          .contains("Everybody has been signed out");
    }
  }

  private void start() throws Exception {
    hosts.start();
    hosts.awaitServing();
  }

  private void awaitPrivateBackup(int host) throws Exception {
    Path own = HostFolder.of(hosts.data(host), host).path();
    PATIENCE.await(
        "host " + host + " has a backup",
        () -> BackupState.read(own).filter(state -> state.completeMs() != 0).isPresent());
    Path folder = hosts.data(host).resolve("backups/host" + host);
    Path file = folder.resolve(BackupState.read(own).orElseThrow().file());
    assertThat(file).isRegularFile();
    for (Path path : List.of(folder, file)) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
          .endsWith("------");
    }
  }

  /** Returns the HTTP status with which a host answers a request for a profile. */
  private int read(int host, String token) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://%s/v1/users/ann".formatted(hosts.web(host))));
    if (!token.isEmpty()) {
      request.header("Authorization", "Bearer " + token);
    }
    return http.send(request.build(), BodyHandlers.discarding()).statusCode();
  }

  private String onHost(int host, String... command) throws Exception {
    return parley(
        host,
        Stream.concat(Stream.of(command), Stream.of(hosts.hostOptions(host)))
            .toArray(String[]::new));
  }

  private String parley(int host, String... arguments) throws Exception {
    return hosts.scriptOn(host, "parley", arguments).await(TIMEOUT).orThrow().output();
  }
}
