package parley.acceptance.scenarios;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.RealHosts;
import parley.acceptance.cluster.ServiceProcess;
import parley.acceptance.cluster.StoredPost;
import parley.client.v1.Outbox;
import parley.client.v1.ParleyClient;
import parley.common.config.ProcessKind;
import parley.common.tls.ClusterKey;

/** An operator changes the cluster key of running hosts, each with a folder of its own. */
@Tag("operations")
class KeyChangeIT {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final List<Integer> ALL = List.of(1, 2, 3);

  @TempDir Path machines;
  private LocalCluster hosts;
  private final List<String> posted = new ArrayList<>();

  @BeforeEach
  void create() throws Exception {
    hosts = LocalCluster.create(RealHosts.home());
  }

  @AfterEach
  void close() {
    hosts.close();
  }

  @Test
  void threeHostsChangeTheKeyWithoutARestartAndThenRefuseTheOldOne() throws Exception {
    Path oldKey = ClusterKey.make(machines);
    List<CommandRun> starts = new ArrayList<>();
    for (int host : ALL) {
      Files.createDirectory(conf(host));
      for (Path file : List.of(shared("zoo.cfg"), shared("parley.conf"), oldKey)) {
        copy(file, host);
      }
      starts.add(start(host));
    }
    for (CommandRun start : starts) {
      start.await(LIMIT); // On a busy machine, the script gives up before the host serves.
    }
    hosts.awaitServing();
    List<ServiceProcess> processes = hosts.processes();

    try (ParleyClient client = ParleyClient.connect(hosts.frontends())) {
      ParleyClient.await(client.createUser("ann"));
      Outbox ann = client.outbox("ann");
      certs(ann, conf(1), "--renew").orThrow();
      copy(ClusterKey.nextFile(conf(1)), 2);
      CommandRun.Result early = certs(ann, conf(1), "--switch");
      assertThat(early.status()).isEqualTo(1);
      assertThat(early.errors()).contains("the new key is missing on host 3");

      copy(ClusterKey.nextFile(conf(1)), 3);
      for (int host : ALL) {
        certs(ann, conf(host), "--switch").orThrow();
        hosts.awaitServing();
        hosts.awaitZooKeeperLeader();
      }
      assertThat(hosts.processes()).containsExactlyInAnyOrderElementsOf(processes);

      // A failover needs ZooKeeper, whose peers have reconnected with the new key.
      hosts.killPrimary();
      ParleyClient.await(post(ann));
      hosts.awaitServing();
      hosts.awaitLevel();
      // The laboratory reads the hosts' posts with its own folder.
      Files.copy(ClusterKey.file(conf(1)), ClusterKey.file(hosts.conf()), COPY_ATTRIBUTES);
      for (int host : ALL) {
        assertHasAllPosts(host);
      }

      hosts.stop(2).orThrow();
      copy(oldKey, 2);
      start(2).await(LIMIT);
      assertBothSidesSayThatTheKeysDiffer();
      ParleyClient.await(post(ann));
    }
  }

  @Test
  void aSingleHostChangesItsKeys() throws Exception {
    byte[] oldKey = Files.readAllBytes(ClusterKey.make(hosts.conf()));
    hosts.startSingleHost();
    try (ParleyClient client = ParleyClient.connect(hosts.frontend(1).toString())) {
      ParleyClient.await(client.createUser("ann"));
      Outbox ann = client.outbox("ann");
      certs(ann, hosts.conf(), "--renew").orThrow();
      assertThat(certs(ann, hosts.conf(), "--switch").orThrow().output())
          .contains("host 1: refuses all earlier keys");
      ParleyClient.await(post(ann));

      String oldPushKey = ParleyClient.await(client.community().pushKey()).orElseThrow();
      String[] renew = {
        "push-key", "--renew", "--yes", "--conf", hosts.conf() + "", "--data", hosts.data(1) + ""
      };
      CommandRun.Result renewed = hosts.script("parley", renew).await(LIMIT).orThrow();
      assertThat(renewed.errors()).contains("until it subscribes again");
      assertThat(ParleyClient.await(client.community().pushKey()).orElseThrow())
          .isEqualTo(renewed.output().strip())
          .isNotEqualTo(oldPushKey);
    }
    assertThat(Files.readAllBytes(ClusterKey.file(hosts.conf()))).isNotEqualTo(oldKey);
    assertHasAllPosts(1);
  }

  private void assertBothSidesSayThatTheKeysDiffer() throws Exception {
    String ofHost1 = "keys differ: host 1 has another cluster.p12 than host 2";
    String ofHost2 = "keys differ: host 2 has another cluster.p12 than host 1";
    Scenario.PATIENCE.await("host 1 says so", () -> status(1).contains(ofHost1));
    Scenario.PATIENCE.await("host 2 says so", () -> status(2).contains(ofHost2));
    assertThat(status(2)).doesNotContain("recover");
    assertThat(hosts.log(ProcessKind.TIMELINE_SERVICE, 1)).content().contains(ofHost1);
    assertThat(hosts.log(ProcessKind.TIMELINE_SERVICE, 2)).content().contains(ofHost2);
    Scenario.PATIENCE.await(
        "the start script says so", () -> start(2).await(LIMIT).output().contains(ofHost2));
  }

  private String status(int host) throws IOException, InterruptedException {
    String server = hosts.frontend(host).toString();
    return hosts.script("parley", "status", "--json", "--server", server).await(LIMIT).output();
  }

  /** Runs the command, and posts until it ends. */
  private CommandRun.Result certs(Outbox outbox, Path conf, String step) throws Exception {
    CommandRun run = hosts.script("parley", "certs", "--conf", conf.toString(), step);
    do {
      ParleyClient.await(post(outbox));
    } while (run.isRunning());
    return run.await(LIMIT);
  }

  private CompletableFuture<Long> post(Outbox outbox) throws Exception {
    String text = "post " + posted.size();
    posted.add(text);
    return outbox.post(text).committed();
  }

  private void assertHasAllPosts(int host) throws IOException, InterruptedException {
    assertThat(hosts.storedPosts(host).stream().map(StoredPost::text)).isEqualTo(posted);
  }

  private CommandRun start(int host) throws IOException {
    String[] options =
        Stream.of(hosts.hostOptions(host))
            .map(word -> word.equals(hosts.conf().toString()) ? conf(host).toString() : word)
            .toArray(String[]::new);
    return hosts.scriptOn(host, "start_zk_and_services.sh", options);
  }

  private void copy(Path file, int host) throws IOException {
    Files.copy(file, conf(host).resolve(file.getFileName()), REPLACE_EXISTING, COPY_ATTRIBUTES);
  }

  private Path shared(String name) {
    return hosts.conf().resolve(name);
  }

  private Path conf(int host) {
    return machines.resolve("host" + host);
  }
}
