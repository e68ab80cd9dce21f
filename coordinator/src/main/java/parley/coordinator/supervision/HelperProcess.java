package parley.coordinator.supervision;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Runs a command as one process with low priority, which never outlives its caller. The kernel
 * kills it if the calling thread ends, for example by SIGKILL.
 *
 * @param folder is locked while the process runs. {@code scripts/run_local.sh} locks the data
 *     folder while its own commands are the tenth process
 * @param cancelled kills the process when it completes
 */
record HelperProcess(Path folder, CompletionStage<?> cancelled) {
  /** Long enough for a busy machine. */
  private static final int MINUTES_MAX = 10;

  private static final int FOLDER_LOCKED = 75;
  private static final int KILLED = 128 + 9;
  private static final int TERMINATED = 128 + 15;

  enum Outcome {
    SUCCEEDED,
    FAILED,
    /** The folder was locked, or the process was killed. Another attempt may succeed. */
    POSTPONED
  }

  /** Runs the builder's command, and returns or throws only after the process has ended. */
  Outcome run(ProcessBuilder builder) throws IOException, InterruptedException {
    // Each of these tools replaces itself with the next one.
    List<String> command = new ArrayList<>(List.of("setpriv", "--pdeathsig", "KILL", "nice"));
    command.addAll(List.of("flock", "--nonblock", "--no-fork"));
    command.addAll(List.of("--conflict-exit-code=" + FOLDER_LOCKED, folder.toString()));
    command.addAll(builder.command());
    Process process = builder.command(command).start();
    try {
      cancelled.thenRun(process::destroyForcibly);
      process.getOutputStream().close();
      if (!process.waitFor(MINUTES_MAX, TimeUnit.MINUTES)) {
        return Outcome.FAILED;
      }
    } finally {
      process.destroyForcibly().onExit().join();
    }
    return switch (process.exitValue()) {
      case 0 -> Outcome.SUCCEEDED;
      case FOLDER_LOCKED, KILLED, TERMINATED -> Outcome.POSTPONED;
      default -> Outcome.FAILED;
    };
  }
}
