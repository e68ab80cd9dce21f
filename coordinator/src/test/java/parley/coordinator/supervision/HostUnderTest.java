package parley.coordinator.supervision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.ProcessKind;
import parley.common.config.Settings;
import parley.coordinator.supervision.Launcher.LaunchResult;

/** A host whose three processes are stand-ins, in a temporary folder; closing it ends them all. */
final class HostUnderTest implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofSeconds(60);

  private final HostArguments arguments;
  private final Installation installation;
  private final Settings settings;
  private final Launcher launcher;
  private final Map<ProcessKind, Integer> forgotten = new EnumMap<>(ProcessKind.class);

  HostUnderTest(Path folder, int hostId) throws IOException, StartFailure, ConfigException {
    this(folder, hostId, StandIns.installation());
  }

  HostUnderTest(Path folder, int hostId, Installation installation)
      throws IOException, StartFailure, ConfigException {
    this.installation = installation;
    Path conf = Files.createDirectories(folder.resolve("conf"));
    Files.writeString(
        conf.resolve("zoo.cfg"), "server.1=127.0.0.1:2888:3888\nserver.2=127.0.0.2:2888:3888\n");
    Files.writeString(
        conf.resolve("parley.conf"),
        """
        liveness.probe.ms=250
        liveness.probes.lost=6
        restart.pause.max.ms=1000
        timeline.memory.mb=320
        """);
    arguments =
        HostArguments.parse(
            "--conf", conf.toString(),
            "--host", Integer.toString(hostId),
            "--data", folder.resolve("data").toString());
    arguments.folder().create();
    settings = ClusterConfig.load(conf).settings();
    launcher = new Launcher(installation, arguments, settings, Optional.empty());
  }

  /** A file whose existence tells stand-ins to misbehave. */
  Path fault(String kind, ProcessKind processKind) {
    return arguments.data().resolve(kind + processKind.label());
  }

  HostUnderTest withFault(String kind, ProcessKind processKind) throws IOException {
    Files.createFile(fault(kind, processKind));
    return this;
  }

  /** Ends what it started if not all come to life. */
  HostUnderTest startAll() throws IOException, InterruptedException {
    try {
      for (ProcessKind processKind : ProcessKind.values()) {
        assertThat(start(processKind)).isNotInstanceOf(LaunchResult.Failed.class);
      }
      for (ProcessKind processKind : ProcessKind.values()) {
        awaitAlive(processKind);
      }
      return this;
    } catch (AssertionError | RuntimeException e) {
      stop();
      throw e;
    }
  }

  /** What the start script has printed, and its exit status. */
  record Report(int status, String output, String errors) {}

  /** Starts the whole host as the start script does, but with this JVM's plan. */
  Report startByScript(Map<ProcessKind, String> obstacles) throws IOException, StartFailure {
    String plan = new HostStart(installation, arguments, settings).plan("127.0.0.1", obstacles);
    // If a process inherited descriptor 7, the output would never end.
    return runSteps(
        "exec 7>&1; mapfile -d '' plan; follow_plan; await_host; report_host", plan, List.of());
  }

  /**
   * Runs the start script's waiting without processes. The timeline service gives these answers,
   * and takes 40 s of a simulated clock for each. The other two serve.
   */
  Report awaitAnswers(String... answers) throws IOException {
    return runSteps(
        """
        answers=("$@") asked=0 pid=1 run=host1/run
        look_at_clock() { now=$((4000 * asked)); }
        is_running() { :; }
        sleep() { :; }
        ask() { answer=serving; [[ $1 != timeline-service ]] || answer=${answers[asked++]}; }
        await_host; report_host
        """,
        "",
        List.of(answers));
  }

  /** Returns whether the start script would do without a JVM if it got these options. */
  boolean isConfirmedRunning(List<String> options) throws IOException {
    Report report = runSteps("confirm_running_or_lock \"$@\"", "", options);
    assertThat(report.errors()).isEmpty();
    return report.status() == 0;
  }

  private Report runSteps(String steps, String input, List<String> options) throws IOException {
    Path script = installation.processScript().resolveSibling("host_start.sh");
    List<String> command =
        new ArrayList<>(
            List.of("bash", "-c", "source \"$1\"; shift; " + steps, "bash", script.toString()));
    command.addAll(options);
    Process shell = new ProcessBuilder(command).start();
    try (OutputStream in = shell.getOutputStream()) {
      in.write(input.getBytes(StandardCharsets.UTF_8));
    }
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    String errors = new String(shell.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Report(shell.onExit().join().exitValue(), output, errors);
  }

  HostArguments arguments() {
    return arguments;
  }

  LaunchResult start(ProcessKind processKind) throws InterruptedException {
    return launcher.start(processKind, OptionalLong.empty());
  }

  LaunchResult replace(ProcessKind processKind, long hung) throws InterruptedException {
    return launcher.start(processKind, OptionalLong.of(hung));
  }

  RoleFiles files(ProcessKind processKind) {
    return RoleFiles.of(arguments.folder(), processKind);
  }

  /** Every process that lives by a role's lock; more than one must never be seen. */
  List<Long> pids(ProcessKind processKind) {
    try (Stream<ProcessHandle> processes = ProcessHandle.allProcesses()) {
      return processes
          .map(ProcessHandle::pid)
          .filter(pid -> ProcessTable.isProcessOf(pid, files(processKind).lock()))
          .toList();
    }
  }

  /** The process of a role, once there is one that answers its liveness port. */
  long awaitAlive(ProcessKind processKind) {
    return awaitOtherThan(processKind, -1);
  }

  /** The process that replaces another one, once it answers its liveness port. */
  long awaitOtherThan(ProcessKind processKind, long former) {
    await(processKind + " is alive")
        .atMost(PATIENCE)
        .until(() ->
            LivenessAddress.read(files(processKind).info())
                .filter(info -> info.pid() != former && isAnswering(processKind, info))
                .isPresent());
    List<Long> pids = pids(processKind);
    assertThat(pids).as("copies of %s", processKind).hasSize(1);
    return pids.get(0);
  }

  void signal(long pid, String signal) throws IOException, InterruptedException {
    assertThat(new ProcessBuilder("sh", "-c", "kill -" + signal + " " + pid).start().waitFor())
        .isZero();
  }

  /** What a process has logged, as far as it is not forgotten. */
  String log(ProcessKind processKind) throws IOException {
    return Files.readString(files(processKind).log())
        .substring(forgotten.getOrDefault(processKind, 0));
  }

  /** Waits for a line of a healer. The process that it has started may answer before it logs. */
  void awaitLogged(ProcessKind processKind, String text) {
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(log(processKind)).contains(text));
  }

  void forgetLogs() throws IOException {
    forgotten.clear();
    for (ProcessKind processKind : ProcessKind.values()) {
      forgotten.put(processKind, log(processKind).length());
    }
  }

  String stop() throws IOException {
    Process stop =
        new ProcessBuilder(
                "bash",
                StandIns.installation().processScript().toString(),
                "stop",
                arguments.folder().run().toString(),
                ProcessKind.COORDINATOR.label(),
                ProcessKind.TIMELINE_SERVICE.label(),
                ProcessKind.FRONTEND.label())
            .redirectErrorStream(true)
            .start();
    String words = new String(stop.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(stop.onExit().join().exitValue()).as(words).isZero();
    return words;
  }

  @Override
  public void close() throws IOException {
    stop();
  }

  private boolean isAnswering(ProcessKind processKind, LivenessAddress info) {
    Optional<LivenessProbe> connected =
        ProcessTable.isProcessOf(info.pid(), files(processKind).lock())
            ? LivenessProbe.connect(info.port(), System::nanoTime)
            : Optional.empty();
    if (connected.isEmpty()) {
      return false;
    }
    try (LivenessProbe connection = connected.get()) {
      return connection.probe(Duration.ofSeconds(1)) == LivenessProbe.Sign.ALIVE;
    }
  }
}
