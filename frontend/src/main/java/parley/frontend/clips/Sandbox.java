package parley.frontend.clips;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import parley.common.terminal.Printable;

/**
 * Keeps a program that parses users' files from everything else, through {@code sandbox.sh}.
 *
 * @param confines false if only the limits apply
 */
record Sandbox(Path script, boolean confines) {
  private static final int CHECK_SECONDS_MAX = 60;

  /** Returns a command that can read one file, and write another that exists. */
  ProcessBuilder command(
      long cpuSeconds, long outputBytes, Path input, Path output, List<String> program) {
    List<String> command =
        new ArrayList<>(
            List.of(
                script.toString(),
                confines ? "confined" : "unconfined",
                Long.toString(cpuSeconds),
                Long.toString(outputBytes),
                input.toAbsolutePath().toString(),
                output.toAbsolutePath().toString()));
    command.addAll(program);
    return withoutEnvironment(command);
  }

  private static ProcessBuilder withoutEnvironment(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().put("PATH", "/usr/bin:/bin");
    return builder;
  }

  /**
   * Returns why this system cannot confine a program; empty if it can. The trial takes
   * milliseconds, so it does not count as the tenth process.
   */
  Optional<String> problem() {
    try {
      Process trial = withoutEnvironment(List.of(script.toString(), "confined")).start();
      try {
        if (!trial.waitFor(CHECK_SECONDS_MAX, TimeUnit.SECONDS)) {
          return Optional.of(script + " did not end");
        }
        String output = new String(trial.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return Optional.of(Printable.of(output.strip())).filter(any -> trial.exitValue() != 0);
      } finally {
        trial.destroyForcibly();
      }
    } catch (IOException e) {
      return Optional.of(e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of(e.toString());
    }
  }
}
