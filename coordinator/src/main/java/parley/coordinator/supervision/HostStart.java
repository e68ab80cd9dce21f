package parley.coordinator.supervision;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;
import parley.common.config.ClusterConfig;
import parley.common.config.HostFolder;
import parley.common.config.ProcessKind;
import parley.common.config.Settings;
import parley.coordinator.supervision.Launcher.LaunchResult;
import parley.coordinator.supervision.RestartBackoff.RestartRecord;

/**
 * Starts a host for a person. It starts the processes that do not run, and waits until each one
 * tells what it does.
 */
public final class HostStart {
  private static final Duration TURN = Duration.ofMillis(50);

  /**
   * How long to wait until the host serves. It may wait for the others of its cluster, and a small
   * JVM then waits with it.
   */
  private static final Duration SERVING_MAX = Duration.ofHours(1);

  private static final Duration SERVING_TURN = Duration.ofSeconds(1);

  /** After so many deaths in a row a process is given up. One that repairs its data ends once. */
  private static final int DEATHS_MAX = 3;

  private final HostArguments arguments;
  private final Installation installation;
  private final Launcher launcher;

  /** The process of each kind that was seen last. It may have ended. */
  private final Map<ProcessKind, Long> seen = new EnumMap<>(ProcessKind.class);

  private final Map<ProcessKind, String> troubles = new EnumMap<>(ProcessKind.class);

  /**
   * One running process, as people see it.
   *
   * @param state {@code serving}, or what it waits for
   */
  public record Running(ProcessKind kind, long pid, String state) {}

  /** Prepares to start the host that the arguments name, from a Parley home. */
  public HostStart(Path home, HostArguments arguments, ClusterConfig config) {
    this(Installation.of(home), arguments, config.settings());
  }

  HostStart(Installation installation, HostArguments arguments, Settings settings) {
    this.arguments = arguments;
    this.installation = installation;
    launcher = new Launcher(installation, arguments, settings, Optional.empty());
  }

  /** Returns the processes that do not run now. */
  public List<ProcessKind> missing() {
    List<ProcessKind> missing = new ArrayList<>(List.of(ProcessKind.values()));
    missing.removeIf(kind -> pid(kind).isPresent());
    return missing;
  }

  /**
   * Makes the archive with which the processes of all hosts here start faster. First waits until
   * this host serves, because its processes have then loaded their classes. Returns at once if
   * there is an archive, and gives up when the host is stopped.
   *
   * @throws IOException with the reason, if it cannot be made; processes also start without it
   */
  public void archiveClasses() throws IOException, InterruptedException {
    Optional<ClassArchive> archive = installation.classArchive();
    if (archive.isPresent()) {
      archive.get().make(this::classListsOnceServing);
    }
  }

  /**
   * Makes the archive with which commands start faster, from the classes that one command has
   * listed.
   */
  public static void archiveClasses(Path home, Path classList)
      throws IOException, InterruptedException {
    Optional<ClassArchive> archive = Installation.of(home).classArchive();
    if (archive.isPresent()) {
      archive.get().ofCommands().make(() -> List.of(classList));
    }
  }

  private List<Path> classListsOnceServing() throws IOException, InterruptedException {
    List<ProcessKind> kinds = List.of(ProcessKind.values());
    long end = System.nanoTime() + SERVING_MAX.toNanos();
    while (!kinds.stream().allMatch(this::serves)) {
      if (missing().size() == kinds.size() || System.nanoTime() - end > 0) {
        return List.of();
      }
      LockSupport.parkNanos(SERVING_TURN.toNanos());
    }
    listClassesOfCommands();
    List<Path> lists = kinds.stream().map(kind -> files(kind).classes()).toList();
    return lists.stream().allMatch(Files::exists) ? lists : List.of();
  }

  /**
   * Runs a command, which lists its classes while there is no archive. Commands of other users may
   * not write the list.
   */
  private void listClassesOfCommands() throws IOException, InterruptedException {
    String script = installation.home().resolve("scripts").resolve("parley").toString();
    new ProcessBuilder(script, "status", "--conf", arguments.conf().toString())
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
  }

  private boolean serves(ProcessKind kind) {
    return look(kind).filter(process -> process.state().equals(HostProcess.SERVING)).isPresent();
  }

  /**
   * Starts the processes that do not run. If one cannot be started, the others still are.
   *
   * @param obstacles why a process could not serve now, as a sentence for people. Such a process is
   *     left to the others of the host, which try again and again
   * @throws StartFailure if a folder cannot be made or written
   */
  public void start(Map<ProcessKind, String> obstacles) throws StartFailure, InterruptedException {
    troubles.putAll(obstacles);
    try {
      refuseFilesOfOthers();
      arguments.folder().create();
    } catch (IOException e) {
      throw failed("%s cannot be written (%s).".formatted(arguments.folder().path(), e));
    }
    for (ProcessKind kind : ProcessKind.values()) {
      if (obstacles.containsKey(kind)) {
        continue;
      }
      LaunchResult launchResult = launcher.start(kind, OptionalLong.empty());
      if (launchResult instanceof LaunchResult.Started process) {
        seen.put(kind, process.pid());
        new RestartBackoff(files(kind).life(), ProcessTable::uptimeMillis).begunAnew();
      } else if (launchResult instanceof LaunchResult.Failed failure) {
        troubles.put(
            kind, "the %s could not be started: %s".formatted(kind.label(), failure.reason()));
      }
    }
  }

  /**
   * Refuses files that another user has left here, such as root after a start. Otherwise each
   * process would end for a reason of its own, such as a lock that it may not open.
   */
  private void refuseFilesOfOthers() throws IOException, StartFailure {
    HostFolder folder = arguments.folder();
    List<Path> parts =
        List.of(
            arguments.data(),
            folder.path(),
            folder.run(),
            folder.log(),
            folder.timeline(),
            folder.zooKeeper(),
            folder.zooKeeper().resolve("version-2"));
    for (Path part : parts) {
      if (part.equals(arguments.data()) ? !Files.exists(folder.path()) : Files.exists(part)) {
        refuseIfOfAnother(part);
        try (DirectoryStream<Path> files = Files.newDirectoryStream(part, Files::isRegularFile)) {
          for (Path file : files) {
            refuseIfOfAnother(file);
          }
        }
      }
    }
  }

  private void refuseIfOfAnother(Path file) throws IOException, StartFailure {
    if (Files.isWritable(file)) {
      return;
    }
    String owner = Files.getOwner(file).getName();
    String user = Files.getOwner(Path.of("/proc/self")).getName();
    if (!owner.equals(user)) {
      throw failed(
          "%s belongs to %s, and %s cannot write it; as root, type: chown -R %s %s"
              .formatted(file, owner, user, user, arguments.folder().path()));
    }
  }

  /**
   * Waits until every process says that it serves, or what it waits for. A process may end
   * meanwhile, for example to repair its data. The others of the host then start it again. Only a
   * process that ends again and again is given up.
   *
   * @return the processes that run; {@link #troubles} tells of the others
   */
  public List<Running> await(Duration within) {
    long end = System.nanoTime() + within.toNanos();
    List<Running> running = new ArrayList<>();
    for (ProcessKind kind : ProcessKind.values()) {
      Optional<Running> process = look(kind);
      while (process.isEmpty() && !troubles.containsKey(kind) && !isGivenUp(kind, end)) {
        LockSupport.parkNanos(TURN.toNanos());
        process = look(kind);
      }
      process.ifPresent(running::add);
    }
    return running;
  }

  /** Returns why processes do not serve, or not yet: a sentence for people about each. */
  public List<String> troubles() {
    return List.copyOf(troubles.values());
  }

  private boolean isGivenUp(ProcessKind kind, long end) {
    boolean late = System.nanoTime() - end > 0;
    String remedy = "see %s.".formatted(files(kind).log());
    if (pid(kind).isPresent()) {
      if (late) {
        troubles.put(
            kind,
            "the %s does not serve yet, and goes on trying; %s".formatted(kind.label(), remedy));
      }
      return late;
    }
    // The next one may be starting by now, and has not said yet why it will end.
    long ended = seen.getOrDefault(kind, 0L);
    int deaths = RestartRecord.read(files(kind).life()).map(RestartRecord::deathsInARow).orElse(0);
    boolean nobodyHeals = missing().size() == ProcessKind.values().length;
    if (late || nobodyHeals || deaths >= DEATHS_MAX) {
      troubles.put(
          kind,
          "the %s ends right after its start. %s For more %s"
              .formatted(
                  kind.label(), new OutputFile(files(kind).out()).whyEnded(kind, ended), remedy));
      return true;
    }
    return false;
  }

  private Optional<Running> look(ProcessKind kind) {
    OptionalLong pid = pid(kind);
    return pid.isEmpty()
        ? Optional.empty()
        : LivenessAddress.read(files(kind).info())
            .filter(info -> info.pid() == pid.getAsLong())
            .flatMap(LivenessAddress::state)
            .filter(state -> !state.equals(HostProcess.STARTING))
            .map(state -> new Running(kind, pid.getAsLong(), state));
  }

  private OptionalLong pid(ProcessKind kind) {
    Path lock = files(kind).lock();
    Long before = seen.get(kind);
    // Look at one process first. A look at all of them takes processor time that the start needs.
    if (before != null && ProcessTable.isProcessOf(before, lock)) {
      return OptionalLong.of(before);
    }
    OptionalLong found = ProcessTable.pidOf(lock);
    found.ifPresent(pid -> seen.put(kind, pid));
    return found;
  }

  private RoleFiles files(ProcessKind kind) {
    return RoleFiles.of(arguments.folder(), kind);
  }

  private static StartFailure failed(String message) {
    return new StartFailure(StartFailure.FAILED, message);
  }
}
