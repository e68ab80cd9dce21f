package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.EarlierRelease;
import parley.acceptance.cluster.Equipment;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.RealHosts;

/** Three machines are public without the cluster key, and keep out local users with it. */
@InLaboratory(releases = "1.5")
@Tag("operations")
class ClusterKeyIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String SIGN_UP = "echo long-enough | scripts/parley account $HERE ann";
  private static final String CLOSE = "scripts/parley community $HERE --readers members --yes";
  private static final String WRITE = "scripts/zkCli.sh --conf %s create /note";
  private static final String FILES = "find $DATA $CONF -printf '%p %m %s %T@\\n'";

  @TempDir private Path folder;
  private Network network;
  private LocalCluster hosts;

  private void startWithoutKey(Path release) throws Exception {
    network = Network.ofThisProcess();
    hosts = LocalCluster.create(release, network, Equipment.PLAIN);
    assumeThat(hosts.wires()).as("machines of their own").isPresent();
    hosts.removeKey();
    hosts.start();
    hosts.awaitServing();
  }

  @AfterEach
  void stop() {
    if (hosts != null) {
      hosts.close();
    }
  }

  @Test
  void hostsArePublicUntilOneCommandGivesThemTheKey() throws Exception {
    startWithoutKey(RealHosts.home());
    run("scripts/parley post $HERE --create hanna Hello");
    assertThat(run("scripts/zkCli.sh --conf $CONF ls /parley/services/frontend")).contains("host1");
    for (String refused : List.of(SIGN_UP, CLOSE, "scripts/parley invite $HERE")) {
      assertThat(fail(refused)).contains("parley certs");
    }
    for (String command : List.of("status", "check")) {
      assertThat(run("scripts/parley " + command + " --conf $CONF || true"))
          .contains("no cluster key: everything is public");
    }
    assertThat(run("stat -c %a $DATA $DATA/host1")).isEqualTo("700\n700\n");

    hosts.stop();
    run("scripts/parley certs --conf $CONF");
    hosts.addSettings("clients.from=hosts");
    hosts.start();
    run("scripts/parley wait --conf $CONF --timeout 120; " + SIGN_UP);
    assertThat(run("scripts/parley status --conf $CONF || true")).doesNotContain("cluster key");
    assertThat(List.of(8055, 3055, 2181))
        .noneMatch(port -> Strangers.isHeard(hosts.address(1), port));

    // Another user of the machine can read only this file.
    run("mkdir public; cp $CONF/zoo.cfg public".replace("public", folder + "/public"));
    assertThat(fail(WRITE.formatted(folder + "/public"))).contains("Insufficient permission");
    run(WRITE.formatted("$CONF"));
    assertThat(fail("scripts/zkCli.sh deleteall /note --conf " + folder + "/public"))
        .contains("Failed to delete");
    String sql = "scripts/parley sql --data $DATA --conf %s 'SELECT text FROM posts()'";
    assertThat(run(sql.formatted("$CONF"))).contains("Hello");
    assertThat(fail(sql.formatted(folder + "/public"))).contains("3056");

    hosts.stop();
    hosts.removeKey();
    requireRefusedStart();
  }

  @Test
  void release15WithPasswordsGetsTheKeyAndIsThenUpgradedOneHostAtATime() throws Exception {
    Path old = EarlierRelease.build("1.5");
    startWithoutKey(old);
    run("scripts/parley post $HERE --create hanna Hello");
    run(preinst(old));
    run(CLOSE);
    assertThat(fail(preinst(old))).contains("this community is closed", "parley certs");
    run(SIGN_UP);
    assertThat(fail(preinst(old))).contains("have passwords", "parley certs");
    hosts.stop();
    hosts.install(1, RealHosts.home());
    requireRefusedStart();

    hosts.install(1, old);
    run("scripts/parley certs --conf $CONF");
    run(preinst(old));
    hosts.install(1, RealHosts.home());
    hosts.install(2, RealHosts.home());
    // Host 3 comes last, so the new release leads ZooKeeper.
    CommandRun first = hosts.beginStart(1);
    hosts.start(2).orThrow();
    first.await(TIMEOUT).orThrow();
    hosts.awaitZooKeeperLeader();
    hosts.start(3).orThrow();
    PATIENCE.await(
        "the old release registers",
        () -> run("scripts/zkCli.sh --conf $CONF ls /parley/services/frontend").contains("host3"));

    hosts.stop(3).orThrow();
    hosts.install(3, RealHosts.home());
    hosts.start(3).orThrow();
    hosts.awaitServing();
    run("cp $CONF/zoo.cfg " + folder);
    assertThat(fail(WRITE.formatted(folder))).contains("Insufficient permission");
  }

  private void requireRefusedStart() throws Exception {
    String before = run(FILES);
    CommandRun.Result start = hosts.start(1);
    assertThat(start.status()).isEqualTo(1);
    assertThat(start.errors()).contains("has passwords", "parley certs").hasLineCount(1);
    assertThat(run(FILES)).isEqualTo(before);
    assertThat(hosts.processes()).isEmpty();
  }

  /** Returns the call of the package's check, with host 1's folders and user. */
  private String preinst(Path installed) throws IOException {
    String script = Files.readString(RealHosts.home().resolve("scripts/debian/preinst"));
    String check =
        script
            .substring(0, script.indexOf("# Earlier releases"))
            .replace("/etc/parley", hosts.conf().toString())
            .replace("/var/lib/parley", hosts.data(1).toString())
            .replaceAll("setpriv .* /usr/share/parley", installed.toString());
    return "sh " + Files.writeString(folder.resolve("preinst"), check) + " upgrade 1.5";
  }

  private String run(String commands) throws Exception {
    return onHost1(commands).orThrow().output();
  }

  private String fail(String commands) throws Exception {
    CommandRun.Result result = onHost1(commands);
    assertThat(result.status()).as(result.toString()).isNotZero();
    return result.errors();
  }

  private CommandRun.Result onHost1(String commands) throws Exception {
    String prelude =
        "cd '%s'; export XDG_CONFIG_HOME='%s'; CONF='%s'; DATA='%s'; HERE=\"--conf $CONF --data $DATA\"; "
            .formatted(hosts.home(1), folder, hosts.conf(), hosts.data(1));
    return CommandRun.start(network.onHost(1, List.of("bash", "-ec", prelude + commands)), folder)
        .await(TIMEOUT);
  }
}
