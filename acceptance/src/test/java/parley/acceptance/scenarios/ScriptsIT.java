package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.RealHosts;
import parley.acceptance.cluster.ServiceProcess;
import parley.common.config.ProcessKind;

/** The start and stop scripts do what they say, and say in one line what is wrong. */
@Tag("system")
class ScriptsIT {
  private static final String START = "start_zk_and_services.sh";
  private static final String STOP = "stop_zk_and_services.sh";
  private static final int USAGE = 2;
  private static final int GOES_ON_TRYING = 4;
  private static final Duration SCRIPT_TIMEOUT = Duration.ofSeconds(120);
  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofSeconds(60)).lookingEvery(Duration.ofMillis(100));

  private LocalCluster hosts;

  @BeforeEach
  void prepare() throws Exception {
    hosts = LocalCluster.create(RealHosts.home());
  }

  @AfterEach
  void cleanUp() {
    hosts.close();
  }

  @Test
  void hostsStartOneByOneAndStopOneByOne() throws Exception {
    hosts.start(1).orThrow();
    List<ServiceProcess> alone = hosts.processes();
    assertThat(alone).hasSize(3).allMatch(process -> process.host() == 1);
    StatusReport withoutMajority =
        StatusReport.await(hosts, "host 1 answers", report -> report.reachable().contains(1));
    assertThat(withoutMajority.exitStatus()).isEqualTo(1);
    assertThat(withoutMajority.primary()).isEmpty();
    assertThat(withoutMajority.reachable()).containsExactly(1);
    hosts.start(2).orThrow();
    hosts.start(3).orThrow();
    PATIENCE.await("all hosts serve", hosts::serving);
    List<ServiceProcess> all = hosts.processes();
    assertThat(all).hasSize(9).containsAll(alone);

    hosts.start(2).orThrow();
    assertThat(hosts.processes())
        .as("starting twice starts nothing")
        .containsExactlyInAnyOrderElementsOf(all);

    hosts.stop(2).orThrow();
    assertThat(hosts.processes())
        .as("stopping host 2 ends exactly its processes")
        .containsExactlyInAnyOrderElementsOf(
            all.stream().filter(process -> process.host() != 2).toList());
    StatusReport withoutOne =
        PATIENCE.awaitPresent(
            "status shows the other two hosts, and their primary",
            () -> {
              // A stall can bring an election between two questions.
              int primary = hosts.awaitPrimary();
              return Optional.of(StatusReport.ask(hosts))
                  .filter(report -> report.primary().equals(Optional.of(primary)))
                  .filter(report -> report.reachable().containsAll(List.of(1, 3)));
            });
    assertThat(withoutOne.exitStatus()).isZero();
    assertThat(withoutOne.reachable()).containsExactly(1, 3);
    hosts.stop(2).orThrow();

    hosts.start(2).orThrow();
    PATIENCE.await("all hosts serve again", hosts::serving);
    // Settings that keep a host from starting do not keep it from stopping.
    Files.writeString(hosts.conf().resolve("parley.conf"), "colour=blue\n");
    Files.writeString(hosts.conf().resolve("zoo.cfg"), "server.1=nonsense\n");
    hosts.stop();
    assertThat(hosts.processes()).isEmpty();
  }

  /** {@code HostArgumentsTest} tries all arguments of the start script. */
  @Test
  void whatCannotBeUsedIsOneLineAndStartsNothing() throws Exception {
    assertOneLine(run(STOP, "--nonsense", "1"), USAGE, "--nonsense");
    assertOneLine(run(STOP, "--host"), USAGE, "--host");
    assertOneLine(run(START, "--host"), USAGE, "--host");
    Files.writeString(hosts.conf().resolve("parley.conf"), "colour=blue\n");
    assertOneLine(hosts.start(1), USAGE, "colour");
    assertThat(hosts.processes()).isEmpty();
  }

  @Test
  void portInUseIsOneLineAndTheOthersRun() throws Exception {
    try (ServerSocket other = new ServerSocket()) {
      other.bind(new InetSocketAddress(hosts.address(1), 3055));
      CommandRun.Result result = hosts.start(1);
      assertThat(result.status()).isEqualTo(GOES_ON_TRYING);
      assertThat(result.errors()).contains("3055").hasLineCount(1);
      assertThat(result.output()).contains("coordinator", "timeline-service");
      PATIENCE.await(
          "the log says why the frontend is started again and again",
          () ->
              Files.readString(hosts.log(ProcessKind.COORDINATOR, 1))
                  .matches("(?s).*The frontend [^\n]*Its last words: [^\n]*3055.*"));
    }
    hosts.start(1).orThrow();
    assertThat(hosts.processes()).hasSize(3);
  }

  @Test
  @Tag("operations")
  void noLocaleFolderNameOfAHostNorOptionOfOtherProgramsKeepsAnythingFromStarting(
      @TempDir Path folder) throws Exception {
    // Typed by a shell: this JVM would pass names as its own locale wants them.
    String typed =
        """
        set -e
        cd '%3$s'
        export LC_ALL=C
        # As Docker Compose names them.
        sed -i 's/=127[.0-9]*[.]\\([123]\\):/=parley_host.\\1:/' '%2$s/zoo.cfg'
        echo '%6$s parley_host.1' >names
        export PARLEY_JAVA_OPTIONS="-Djdk.net.hosts.file='$PWD/names'"
        export JAVA_TOOL_OPTIONS='-XX:+UseParallelGC -Duser.timezone="Asia/Tokyo"'
        export _JAVA_OPTIONS=-javaagent:missing.jar JDK_JAVA_OPTIONS=-Dcom.sun.management.jmxremote.port=1
        host=(--conf '%2$s' --host 1 --data '%3$s/größe: [1] 5%%#')
        trap '%1$s/%4$s "${host[@]}"' EXIT
        %1$s/%5$s "${host[@]}"
        # A process that has just started may be too slow for one question.
        end=$((SECONDS + 60))
        until [[ $shown == *' empty '* ]] || ((SECONDS > end)); do
          shown=$(%1$s/parley status --conf '%2$s' --timeout 30 || true)
        done
        echo "$shown"
        """
            .formatted(
                RealHosts.home().resolve("scripts"),
                hosts.conf(),
                folder,
                STOP,
                START,
                hosts.address(1));
    CommandRun.Result result =
        CommandRun.start(
                List.of("bash", Files.writeString(folder.resolve("typed"), typed).toString()),
                folder)
            .await(SCRIPT_TIMEOUT.multipliedBy(2))
            .orThrow();
    assertThat(result.output())
        .contains("logs in " + folder + "/größe: [1] 5%#/host1/log", "ended frontend")
        .containsPattern("\n1 +parley_host\\.1 +empty ");
    assertThat(result.errors())
        .contains("-XX:+UseParallelGC", "-javaagent:missing.jar", "PARLEY_JAVA_OPTIONS")
        .doesNotContain("Picked up", "timezone")
        .hasLineCount(1);
  }

  @Test
  void hostRunsAsTheOwnerOfItsFolder(@TempDir Path folder) throws Exception {
    assumeTrue(
        ProcessHandle.current().info().user().filter("root"::equals).isPresent(), "needs root");
    String typed =
        """
        all=$(mktemp -d)
        mkdir "$all/data"
        # The checkout may be in a folder that only root can enter.
        cp -rL '%1$s/scripts' '%1$s/target/parley/lib' "$all"
        cp -r '%2$s' "$all/conf"
        chmod -R go=rX "$all"
        chown nobody "$all/data"
        host=(--conf "$all/conf" --host 1 --data "$all/data")
        trap '"$all/scripts/%3$s" "${host[@]}" >/dev/null; rm -rf "$all"' EXIT
        # Containers may lack the right to open ports below 1024.
        setpriv --bounding-set=-net_bind_service "$all/scripts/%4$s" "${host[@]}" >/dev/null || exit
        find "$all/data" ! -user nobody
        "$all/scripts/%3$s" "${host[@]}" >/dev/null
        chown root "$all/data/host1/run"
        "$all/scripts/%4$s" "${host[@]}" >/dev/null
        """
            .formatted(RealHosts.home(), hosts.conf(), STOP, START);
    CommandRun.Result result =
        CommandRun.start(List.of("bash", "-c", typed), folder)
            .await(SCRIPT_TIMEOUT.multipliedBy(2));
    assertThat(result.output()).as("what is not nobody's").isEmpty();
    assertThat(result.status()).isEqualTo(1);
    assertThat(result.errors().lines().reduce((earlier, last) -> last).orElse(""))
        .contains("/host1/run belongs to root", "chown -R nobody ");
  }

  @Test
  void toolThatLacksOptionsIsOneLineWithThePackages(@TempDir Path tools) throws Exception {
    write(tools.resolve("flock"), "echo 'unrecognized option: version' >&2; exit 1"); // BusyBox's
    String path = "PATH=" + tools + ":" + System.getenv("PATH");
    String start = RealHosts.home().resolve("scripts").resolve(START).toString();
    CommandRun.Result result =
        CommandRun.start(List.of("env", path, start), tools).await(SCRIPT_TIMEOUT);
    assertOneLine(result, 1, "util-linux");
  }

  @Test
  void programRunsInAnyFolderOrSaysInOneLineWhyNot(@TempDir Path folder) throws Exception {
    String typed =
        """
        cd '%1$s'
        for folder in 'größe [1] 5%%#;' a:b; do
          mkdir "$folder"
          cp -r '%2$s/scripts' "$folder"
          ln -s '%2$s/target/parley/lib' "$folder"
          "$folder/scripts/parley" --version
        done
        """
            .formatted(folder, RealHosts.home());
    CommandRun.Result result =
        CommandRun.start(List.of("bash", "-c", typed), folder).await(SCRIPT_TIMEOUT);
    assertThat(result.output()).startsWith("parley ").hasLineCount(1);
    assertOneLine(result, 1, "a:b");
  }

  @Test
  void whoHasAllToolsHearsNothingOfThem(@TempDir Path tools) throws Exception {
    have(tools, "javac", "mvn");
    CommandRun.Result result = installTools(tools, "build").orThrow();
    assertThat(result.errors() + result.output()).isEmpty();
  }

  @Test
  void rootGetsMissingToolsInstalledAndIsToldSo(@TempDir Path tools) throws Exception {
    have(tools, "mvn", "apt-get");
    be(tools, 0);
    CommandRun.Result result = installTools(tools, "build").orThrow();
    assertThat(result.errors()).startsWith("parley: ").contains("jdk").hasLineCount(1);
    assertThat(result.output()).containsPattern("apt-get install .*jdk-headless\n");
  }

  @Test
  void othersAreToldWhatToTypeAndNothingIsInstalled(@TempDir Path tools) throws Exception {
    have(tools, "mvn", "apt-get", "sudo");
    be(tools, 1000);
    CommandRun.Result result = installTools(tools, "test");
    assertOneLine(result, 1, "apt-get install");
    assertThat(result.errors()).contains("jdk").doesNotContain("maven", "iptables");
    assertThat(result.output()).isEmpty();
  }

  @Test
  void toolsThatOnlySomeTestsNeedAreNamedAndDoneWithout(@TempDir Path tools) throws Exception {
    have(tools, "javac", "mvn", "ip");
    be(tools, 0);
    assertOneLine(installTools(tools, "system"), 0, "iptables");
  }

  // Each only says what it was asked to do.
  private static void have(Path tools, String... names) throws IOException {
    for (String name : names) {
      write(tools.resolve(name), "echo " + name + " \"$@\"");
    }
  }

  private static void be(Path tools, int user) throws IOException {
    write(tools.resolve("id"), "echo " + user);
  }

  private static void write(Path tool, String command) throws IOException {
    Files.writeString(tool, "#!/bin/sh\n" + command + "\n");
    assertThat(tool.toFile().setExecutable(true)).isTrue();
  }

  private static CommandRun.Result installTools(Path tools, String purpose) throws Exception {
    String script = RealHosts.home().resolve("scripts/install_tools.sh").toString();
    return CommandRun.start(
            List.of("env", "-i", "PATH=" + tools, "/bin/bash", script, purpose), tools)
        .await(SCRIPT_TIMEOUT);
  }

  private CommandRun.Result run(String script, String... arguments)
      throws IOException, InterruptedException {
    return hosts.script(script, arguments).await(SCRIPT_TIMEOUT);
  }

  private static void assertOneLine(CommandRun.Result result, int status, String named) {
    assertThat(result.status()).as(result.toString()).isEqualTo(status);
    assertThat(result.errors()).startsWith("parley: ").contains(named).hasLineCount(1);
  }
}
