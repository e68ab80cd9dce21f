package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.RealHosts;
import parley.client.v1.ParleyClient;
import parley.common.config.HostFolder;
import parley.common.config.ProcessKind;

/** A closed community survives a move to three hosts, unmounted disks and a misplaced folder. */
@Tag("operations")
class FoundingIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final ProgressWait PATIENCE =
      new ProgressWait(TIMEOUT).lookingEvery(Duration.ofMillis(200));
  private static final List<Integer> NEW_HOSTS_FIRST = List.of(2, 3, 1);

  @TempDir Path folder;
  private LocalCluster hosts;

  @Test
  void closedCommunityKeepsItsDataAndStaysClosed() throws Exception {
    try (LocalCluster cluster = LocalCluster.create(RealHosts.home())) {
      hosts = cluster;
      moveFromOneHostToThree();
      startWithoutDisks();
      mountDisksAndMisplaceOne();

      // Host 3 has no data now.
      hosts.start(3).orThrow();
      hosts.start(2).orThrow();
      awaitThreeVoters();
      assertThat(ask("status").orThrow().output()).contains("1 user").doesNotContain("no primary");
    }
  }

  private void moveFromOneHostToThree() throws Exception {
    Path zooCfg = hosts.conf().resolve("zoo.cfg");
    String threeHosts = Files.readString(zooCfg);
    hosts.startSingleHost();
    hosts.awaitPrimary();
    try (ParleyClient client = ParleyClient.connect(hosts.frontend(1).toString())) {
      ParleyClient.await(client.accounts().create("ann", "a good password"));
    }
    ask("member", "ann", "--administrator").orThrow();
    ask("community", "--readers", "members", "--joiners", "invited", "--yes").orThrow();
    assertThat(hosts.conf().resolve("state/host1.closed")).exists();
    String backup = folder.resolve("backup").toString();
    parley(1, "backup", "--host", "1", backup).orThrow();
    hosts.stop(1).orThrow();

    Files.writeString(zooCfg, threeHosts);
    for (int host : NEW_HOSTS_FIRST) {
      parley(host, "restore", "--host", Integer.toString(host), "--yes", backup).orThrow();
      hosts.start(host).orThrow();
    }

    awaitThreeVoters();
    for (int host : NEW_HOSTS_FIRST) {
      assertThat(hosts.log(ProcessKind.COORDINATOR, host))
          .content()
          .doesNotContainIgnoringCase("digest mismatch")
          .doesNotContain("does not fit");
    }
  }

  private void startWithoutDisks() throws Exception {
    hosts.stop();
    for (int host : NEW_HOSTS_FIRST) {
      Files.move(mounted(host), unmounted(host));
      assertThat(hosts.start(host).errors())
          .contains("data is missing", "mount it", "host" + host + ".closed");
    }
    PATIENCE.await(
        "status says what to do",
        () -> ask("status").output().contains("host 3 has lost its data. If its data disk"));
    assertThat(ask("status").output()).contains("no primary: too few hosts vote");
    assertThat(hosts.replicas()).allMatch(replica -> replica.role().equals("newcomer"));
  }

  private void mountDisksAndMisplaceOne() throws Exception {
    hosts.stop();
    NEW_HOSTS_FIRST.forEach(hosts::loseDisk);
    Files.move(unmounted(1), mounted(1));
    Files.move(unmounted(2), mounted(3));
    hosts.start(1).orThrow();

    assertThat(hosts.start(3).errors()).contains("belongs to host 2, but this is host 3");

    hosts.stop(3).orThrow();
    Files.move(mounted(3), mounted(2));
  }

  private void awaitThreeVoters() {
    hosts.awaitServing();
    PATIENCE.await(
        "two hosts are standbys",
        () ->
            hosts.replicas().stream().filter(replica -> replica.role().equals("standby")).count()
                == 2);
  }

  private Path mounted(int host) {
    return HostFolder.of(hosts.data(host), host).path();
  }

  private Path unmounted(int host) {
    return hosts.data(host).resolveSibling("unmounted" + host);
  }

  private CommandRun.Result ask(String... command) throws IOException, InterruptedException {
    return parley(1, command);
  }

  private CommandRun.Result parley(int host, String... command)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of(command));
    words.addAll(List.of("--conf", hosts.conf().toString(), "--data", hosts.data(host).toString()));
    return hosts.script("parley", words.toArray(String[]::new)).await(TIMEOUT);
  }
}
