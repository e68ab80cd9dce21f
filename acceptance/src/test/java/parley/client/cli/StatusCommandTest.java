package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.InsecureServerCredentials;
import io.grpc.Status;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import parley.client.FrontendProxy;
import parley.client.discovery.TestRegistry;
import parley.proto.store.HostEvent;
import picocli.CommandLine;

/** People, monitors and scripts learn how each host is. */
class StatusCommandTest extends ClusterCommandTest {

  private final String first = frontend.address().host();
  private final String second = other.address().host();

  @Test
  void hostsWhereNothingListensAreRowsWithTheCauseAndStatus1() throws Exception {
    frontend.kill();
    other.kill();
    CommandRun run = run("status");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out())
        .contains(first, second, "no answer", "Connection refused")
        .hasLineCount(5);
    assertThat(run.err()).isEmpty();
  }

  @Test
  void silentHostIsSpokenForByAnotherOne() {
    // The others know a host by the address of its timeline service.
    String host = store.addresses().get(1).getHostString();
    try (FrontendProxy silent = new FrontendProxy(host, InsecureServerCredentials.create())) {
      silent.hang();
      assertThat(
              run("status --timeout 5 --server " + silent.address() + "," + other.address()).out())
          .containsPattern("1 +" + host + " +primary")
          .contains("host 1: its frontend: no answer within 5.0 s");
    }
  }

  @Test
  void standbyAloneNamesThePrimary() {
    assertThat(String.join("\n", lines("status --server " + other.address())))
        .containsPattern("2 +" + second + " +standby")
        .containsPattern("1 +" + store.addresses().get(1).getHostString() + " +primary");
    store.stop(1);
    CommandRun.soon().until(() -> run("status --server " + other.address()).exitCode() == 1);
  }

  @Test
  void hostsAndPortsComeFromTheConfiguration() throws Exception {
    Files.writeString(folder.resolve("zoo.cfg"), "server.1=" + first + ":2888:3888\n");
    Files.writeString(
        folder.resolve("parley.conf"), "frontend.port=" + frontend.address().port() + "\n");
    CommandRun run = CommandRun.of("status", "--conf", folder.toString());
    assertThat(run.exitCode()).isZero();
    assertThat(run.out())
        .containsPattern("1 +" + first + " +primary")
        .contains("Host 1 became primary");
    CommandRun.of("status", "--conf", folder.resolve("none").toString()).assertSays(1, "none");
  }

  @Test
  void historyIsOneLineForEachEventOrAnObject() {
    store.remember(3, HostEvent.Kind.RESTART, "It \u001b[1mended.", 86_400_000);
    assertThat(run("status --history").out())
        .containsPattern("^1970-01-0\\d \\d\\d:\\d\\d:00\\.0  host 3   It .*ended\\.")
        .doesNotContain("\u001b");
    assertThat(run("status --history --json").out())
        .startsWith(
            "{\"events\":[{\"time\":\"1970-01-02T00:00:00Z\",\"host\":3,\"kind\":\"restart\"");
  }

  @Test
  void oneFrontendThatALookupFindsNamesTheOtherHosts() {
    // Like ZooKeeper after a crash, this name service knows only some of the frontends.
    assertThat(run("status --server dns:///" + frontend.address()).out())
        .contains(
            store.addresses().get(1).getHostString(), store.addresses().get(2).getHostString());
    run("status --server zk:///here").assertSays(2, "--server: ", "zk:///here");
  }

  @Test
  void checkAndWaitFindFrontendsInZooKeeper() throws Exception {
    // The registered frontend names its host by the address of the timeline service.
    String host = store.addresses().get(1).getHostString();
    try (TestRegistry registry = TestRegistry.in(folder);
        FrontendProxy registered = new FrontendProxy(host, InsecureServerCredentials.create())) {
      registered.passTo(cluster.port(1));
      registry.start();
      String server = " --server " + registry.target();
      CommandRun waiting = start("wait --timeout 120" + server);

      CommandRun check = run("check" + server);
      assertThat(check.out()).startsWith("PARLEY CRITICAL - no frontend is registered");
      assertThat(check.exitCode()).isEqualTo(2);
      run("wait --timeout 0.1" + server).assertSays(4, "no frontend is registered");

      registry.register(1, registered.address());
      assertThat(waiting.exitCode()).isZero();
      assertThat(run("check" + server).out()).startsWith("PARLEY OK - ");
    }
  }

  @Test
  void watchShowsItAgainAndCtrlCEndsItWell() {
    CommandRun run = start("status --watch 0.01 --json");
    CommandRun.soon().until(() -> run.lines().size() > 2);
    run.pressCtrlC();
    assertThat(run.exitCode()).isZero();
    assertThat(run.lines()).allMatch(line -> line.startsWith("{\"primary\":1,"));
  }

  @Test
  void checkPrintsOneLineWithTimesWhereAllHostsCommit() {
    CommandRun run = run("check");
    assertThat(run.out().strip())
        .matches(
            "PARLEY OK - 2 of 2 hosts accept posts \\| '%s'=\\d+\\.\\d{3}s '%s'=\\d+\\.\\d{3}s"
                .formatted(first, second));
    assertThat(run.exitCode()).isZero();
  }

  @Test
  void checkWarnsOfAProblemAndIsCriticalWhereNobodyCanPost() throws Exception {
    store.stop(2);
    CommandRun warning = run("check");
    assertThat(warning.out())
        .startsWith(
            "PARLEY WARNING - 2 of 2 hosts accept posts; "
                + second
                + ": its timeline service does not answer | ");
    assertThat(warning.exitCode()).isEqualTo(1);

    frontend.refuse(Status.UNAVAILABLE.withDescription("no primary has answered within 9 ms"));
    other.kill();
    CommandRun critical = run("check");
    assertThat(critical.out())
        .startsWith(
            "PARLEY CRITICAL - 0 of 2 hosts accept posts; " + first + ": no primary has answered")
        .contains("; " + second + ": Connection refused")
        .hasLineCount(1);
    assertThat(critical.exitCode()).isEqualTo(2);
  }

  @Test
  void checkAddsTheProblemOfAHostToItsFailedWrite() {
    store.stop(2);
    store.holdCommits();

    assertThat(run("check --timeout 5").out())
        .contains("0 of 2 hosts", "; its timeline service does not answer");
  }

  @Test
  void checkDoesNotKnowAfterWrongUsageOrWithoutAConfiguration() {
    CommandRun missing = CommandRun.of("check", "--conf", folder.resolve("none").toString());
    assertThat(missing.out()).startsWith("PARLEY UNKNOWN - " + folder).hasLineCount(1);
    assertThat(missing.exitCode()).isEqualTo(3);
    assertThat(Parley.commandLine("check").getSubcommands().get("check").getCommandSpec())
        .returns(3, CommandLine.Model.CommandSpec::exitCodeOnInvalidInput);
  }

  @Test
  void waitEndsWhenOneFrontendServesAndNamesThoseThatDoNot() throws Exception {
    other.kill();
    lines("wait");
    CommandRun all = run("wait --all --timeout 2");
    assertThat(all.exitCode()).isEqualTo(4);
    assertThat(all.err())
        .contains(other.address().toString())
        .doesNotContain(frontend.address().toString());
    frontend.serving(false);
    assertThat(run("wait --timeout 0.5").exitCode()).isEqualTo(4);
  }
}
