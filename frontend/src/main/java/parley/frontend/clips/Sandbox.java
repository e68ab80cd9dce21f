package parley.frontend.clips;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps a program that parses users' files from everything else, through {@code sandbox.sh}.
 *
 * @param confines false if only the limits apply
 */
record Sandbox(Path script, boolean confines) {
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
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().put("PATH", "/usr/bin:/bin");
    return builder;
  }
}
