package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProcessCounter;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.RealHosts;
import parley.acceptance.cluster.ServiceProcess;
import parley.acceptance.cluster.StartedProcess;
import parley.common.config.ProcessKind;

/** A cluster never has more than ten processes, counted ten times a second. */
class ProcessLimitIT {
  private static final Duration COUNT_EVERY = Duration.ofMillis(100);

  /** Archives are made with low priority, so a busy machine needs long for them. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final ProgressWait PATIENCE = new ProgressWait(TIMEOUT).lookingEvery(COUNT_EVERY);

  @TempDir private Path folder;
  private LocalCluster hosts;
  private ProcessCounter counter;

  @BeforeEach
  void beginCounting() throws Exception {
    hosts = LocalCluster.create(RealHosts.home());
    counter = new ProcessCounter(hosts, COUNT_EVERY);
  }

  @AfterEach
  void cleanUp() {
    counter.close();
    hosts.close();
  }

  @Test
  @Tag("operations")
  void machinesThatShareNoFilesStartAtOnceMakeTheirArchivesHealAndStartAgain() throws Exception {
    List<Path> caches = new ArrayList<>();
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      Path home = install("machine" + host);
      hosts.install(host, home);
      caches.add(home.resolve("cache"));
    }
    hosts.start();
    hosts.awaitServing();
    hosts.start();
    for (Path cache : caches) {
      PATIENCE.await(cache + " has the archive of the services", () -> hasArchive(cache));
    }
    PATIENCE.await(
        "a host has the archive of the commands",
        () -> caches.stream().anyMatch(cache -> hasArchive(cache.resolve("commands"))));
    counter.requireNoViolation();
    assertThat(counter.highest()).as("with the JVM that makes an archive").isEqualTo(10);
    requireAtMostTen("first start");

    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      hosts.kill(hosts.running(ProcessKind.values()[host - 1], host));
    }
    hosts.start(); // while the hosts heal themselves
    hosts.awaitServing();
    assertThat(hosts.startedProcesses())
        .filteredOn(process -> process.pid() == pid(ProcessKind.FRONTEND, 3))
        .singleElement()
        .satisfies(frontend ->
            assertThat(frontend.command())
                .anyMatch(word -> word.startsWith("-XX:SharedArchiveFile=")));
    requireAtMostTen("healing");

    hosts.stop();
    requireNothingLeft();
    hosts.start();
    hosts.awaitServing();
    requireAtMostTen("later start");
  }

  @Test
  @Tag("system")
  void makeRunServesAndCtrlCLeavesNothingAtAnyStage() throws Exception {
    Path home = install("clone");
    Files.createSymbolicLink(
        Files.createDirectory(home.resolve("zk-conf")).resolve("local"), hosts.conf());

    // Ctrl-C also ends the reader of a pipe, as in "make run | tee".
    Process early = runLocal(home, "bash", "-c", "exec \"$@\" > >(exec cat)", "bash");
    PATIENCE.await("the first service runs", () -> runs("parley.coordinator.app.CoordinatorMain"));
    pressCtrlC(early);
    requireNothingLeft();

    Process serving = runLocal(home);
    PATIENCE.await("Parley runs", () -> !serving.isAlive() || output().contains("Parley runs"));
    assertThat(output()).contains("Parley runs");
    PATIENCE.await(
        "an archive is being made",
        () -> runs("-Xshare:dump") || hasArchive(home.resolve("cache")));
    pressCtrlC(serving);
    requireNothingLeft();
    requireAtMostTen("make run");
  }

  @Test
  @Tag("system")
  void counterSeesAnyProcessThatLivesLongerThanASecond() throws Exception {
    String waiters = "for i in {1..11}; do setsid sleep 600 & done";
    CommandRun.start(hosts.marked(List.of("bash", "-c", waiters)), folder).await(TIMEOUT).orThrow();
    try {
      PATIENCE.await("the counter objects", () -> !counter.violations().isEmpty());
      assertThat(counter.violations().get(0)).startsWith("11 processes: [sleep 600");
    } finally {
      for (StartedProcess waiter : hosts.startedProcesses()) {
        ProcessHandle.of(waiter.pid()).ifPresent(ProcessHandle::destroyForcibly);
      }
    }
  }

  /** Returns a new installation, which has no archives yet. */
  private Path install(String name) throws Exception {
    Path home = Files.createDirectory(folder.resolve(name));
    String scripts = RealHosts.home().resolve("scripts").toString();
    CommandRun.start(List.of("cp", "-r", scripts, home.toString()), folder)
        .await(TIMEOUT)
        .orThrow();
    Files.createSymbolicLink(home.resolve("lib"), hosts.program("frontend").getParent());
    return home;
  }

  private static boolean hasArchive(Path cache) {
    String[] archives = cache.toFile().list((parent, name) -> name.endsWith(".jsa"));
    return archives != null && archives.length > 0;
  }

  private long pid(ProcessKind kind, int host) {
    return hosts.process(kind, host).map(ServiceProcess::pid).orElse(0L);
  }

  private boolean runs(String argument) {
    return hosts.startedProcesses().stream()
        .anyMatch(process -> process.command().contains(argument));
  }

  /** Starts the script of {@code make run} in its own process group, as a terminal does. */
  private Process runLocal(Path home, String... launcher) throws IOException {
    String script = home.resolve("scripts/run_local.sh").toString();
    // If the tests run in the background, their processes would ignore the signal.
    List<String> command = new ArrayList<>(List.of("setsid", "env", "--default-signal=INT,PIPE"));
    command.addAll(List.of(launcher));
    command.addAll(List.of(script, "--data", hosts.data(1).toString()));
    return new ProcessBuilder(hosts.marked(command))
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("output").toFile())
        .start();
  }

  private String output() throws IOException {
    return Files.readString(folder.resolve("output"));
  }

  private void pressCtrlC(Process script) throws Exception {
    CommandRun.start(List.of("bash", "-c", "kill -INT -- -" + script.pid()), folder)
        .await(TIMEOUT)
        .orThrow();
    assertThat(script.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(script.exitValue()).as(output()).isEqualTo(130);
  }

  private void requireNothingLeft() {
    assertThat(hosts.startedProcesses())
        .as("JVMs")
        .noneMatch(process -> process.command().get(0).endsWith("java"));
    // A healer's last attempt may still be finding out that its host has stopped.
    new ProgressWait(Duration.ofSeconds(30))
        .lookingEvery(COUNT_EVERY)
        .await("the last tools end", () -> hosts.startedProcesses().isEmpty());
  }

  private void requireAtMostTen(String stage) throws IOException {
    counter.close();
    System.out.printf("%s: at most %d processes%n", stage, counter.highest());
    counter.requireNoViolation();
    counter = new ProcessCounter(hosts, COUNT_EVERY);
  }
}
