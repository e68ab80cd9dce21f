package parley.timelineservice.sql;

import java.io.IOException;
import java.nio.file.Path;
import parley.common.FileProblem;
import parley.common.config.ConfigException;
import parley.common.config.HostFolder;
import parley.common.terminal.Utf8Input;
import parley.coordinator.supervision.HostArguments;
import parley.coordinator.supervision.PublicData;
import parley.coordinator.supervision.StartFailure;
import parley.timelineservice.store.ReplicaStorage;
import parley.timelineservice.store.TableRebuild;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.tables.DatabaseFile;

/**
 * Tells the start script whether a stopped host's data needs the cluster key, see {@link
 * PublicData}. It reads a copy, because opening the data would upgrade it.
 */
public final class InspectionMain {
  private InspectionMain() {}

  /** Takes the start script's options. Exits with 0 if the host may start. */
  public static void main(String[] arguments) throws ConfigException, StartFailure {
    Path home = Path.of(System.getProperty("parley.home", "")).toAbsolutePath();
    HostFolder host = HostArguments.parse(home, Utf8Input.arguments(arguments)).folder();
    int status = 0;
    try {
      if (needsKey(host)) {
        StartFailure refusal = PublicData.refusal(host);
        System.err.println("parley: " + refusal.getMessage());
        status = refusal.exitStatus();
      }
    } catch (IOException e) {
      leaveToService(FileProblem.words(e));
    } catch (StorageFailure e) {
      leaveToService(e.getMessage());
    }
    System.exit(status);
  }

  /** Returns false if a timeline service has the data open, and so has admitted it. */
  static boolean needsKey(HostFolder host) throws IOException {
    try (TemporaryFolder copy =
        new TemporaryFolder(Path.of(System.getProperty("java.io.tmpdir")))) {
      if (!new StoppedFile(host.timeline()).maybeCopyTo(copy.path())) {
        return false;
      }
      try (ReplicaStorage storage = TableRebuild.open(new DatabaseFile(copy.path()))) {
        return storage.timeline().community().needsClusterKey();
      }
    }
  }

  /** Damaged data must not keep the host from starting, because only the service can repair it. */
  private static void leaveToService(String why) {
    System.err.println(
        "parley: the timeline service will check whether the data needs a cluster key, because no"
            + " copy can be read: "
            + why);
  }
}
