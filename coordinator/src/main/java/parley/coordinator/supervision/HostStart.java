package parley.coordinator.supervision;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import parley.common.FileProblem;
import parley.common.config.ClusterConfig;
import parley.common.config.HostFolder;
import parley.common.config.ProcessKind;
import parley.common.config.Settings;
import parley.common.host.PrivateFiles;

/**
 * Prepares an operator's start of a host. It starts no process, because this JVM would then be the
 * host's fourth. {@code scripts/host_start.sh} follows its plan after this JVM has ended.
 */
public final class HostStart {
  private final HostArguments arguments;
  private final Launcher launcher;

  /** Prepares to start the host that the arguments name, from a Parley home. */
  public HostStart(Path home, HostArguments arguments, ClusterConfig config) {
    this(Installation.of(home), arguments, config.settings());
  }

  HostStart(Installation installation, HostArguments arguments, Settings settings) {
    this.arguments = arguments;
    launcher = new Launcher(installation, arguments, settings, Optional.empty());
  }

  /** Returns the processes that do not run now. */
  public List<ProcessKind> missing() {
    List<ProcessKind> missing = new ArrayList<>(List.of(ProcessKind.values()));
    missing.removeIf(kind -> ProcessTable.pidOf(files(kind).lock()).isPresent());
    return missing;
  }

  /**
   * Creates the host's folders, closes them to other users, and returns the plan for the start
   * script.
   *
   * <p>Each field of the plan ends with a NUL character. The first two are the run folder and the
   * address. Then each process has its obstacle or an empty field, the number of words in its
   * command, and these words.
   *
   * @param address the host's address, for the script's report
   * @param obstacles why a process could not serve now, as a sentence for people. Such a process is
   *     left to the others of the host, which try again and again
   * @throws StartFailure if a folder cannot be made, written or closed
   */
  public String plan(String address, Map<ProcessKind, String> obstacles) throws StartFailure {
    try {
      refuseFilesOfOthers();
      arguments.folder().create();
    } catch (IOException e) {
      throw failed("%s cannot be written (%s).".formatted(arguments.folder().path(), e));
    }
    try {
      PrivateFiles.closeData(arguments.folder());
    } catch (IOException e) {
      throw failed(FileProblem.words(e));
    }
    for (ProcessKind kind : missing()) {
      if (!obstacles.containsKey(kind)) {
        new RestartBackoff(files(kind).life(), ProcessTable::uptimeMillis).begunAnew();
      }
    }
    List<String> fields = new ArrayList<>(List.of(arguments.folder().run().toString(), address));
    for (ProcessKind kind : ProcessKind.values()) {
      List<String> command = launcher.jvm(kind);
      fields.add(obstacles.getOrDefault(kind, ""));
      fields.add(Integer.toString(command.size()));
      fields.addAll(command);
    }
    return String.join("\0", fields) + "\0";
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
      Path top = file.equals(arguments.data()) ? file : arguments.folder().path();
      throw failed(
          "%s belongs to %s, and %s cannot write it; as root, type: chown -R %s %s"
              .formatted(file, owner, user, user, top));
    }
  }

  private RoleFiles files(ProcessKind kind) {
    return RoleFiles.of(arguments.folder(), kind);
  }

  private static StartFailure failed(String message) {
    return new StartFailure(StartFailure.FAILED, message);
  }
}
