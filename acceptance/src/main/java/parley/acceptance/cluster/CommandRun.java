package parley.acceptance.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * One run of a command. Its output goes to files, because processes that it leaves running would
 * hold a pipe open.
 */
public final class CommandRun {
  private final List<String> command;
  private final Process process;
  private final Path out;
  private final Path err;

  private CommandRun(List<String> command, Process process, Path out, Path err) {
    this.command = command;
    this.process = process;
    this.out = out;
    this.err = err;
  }

  /** Starts a command with nothing to read, keeping its output in a folder. */
  public static CommandRun start(List<String> command, Path outputFolder) throws IOException {
    Path out = Files.createTempFile(outputFolder, "script", ".out");
    Path err = Files.createTempFile(outputFolder, "script", ".err");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectInput(Path.of("/dev/null").toFile())
            .redirectOutput(out.toFile())
            .redirectError(err.toFile());
    return new CommandRun(command, builder.start(), out, err);
  }

  /** The command by which a main of this JVM's class path runs in a small one of its own. */
  public static List<String> java(Class<?> main, String... arguments) {
    return java(System.getProperty("java.class.path"), main, arguments);
  }

  /** Returns the same command with another class path. */
  public static List<String> java(String classPath, Class<?> main, String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xmx512m",
                "-cp",
                classPath,
                main.getName()));
    command.addAll(List.of(arguments));
    return command;
  }

  /**
   * Runs a tool that ends at once, and returns its output.
   *
   * @throws IOException it failed; the message has its output
   */
  static String output(String... command) throws IOException, InterruptedException {
    return output(List.of(command));
  }

  static String output(List<String> command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(String.join(" ", command) + " failed: " + said.strip());
    }
    return said;
  }

  /** Whether it has not ended yet. */
  public boolean isRunning() {
    return process.isAlive();
  }

  /** Kills the command, unless it has ended. */
  public void kill() {
    process.destroyForcibly();
  }

  /** Waits for the end. After the timeout it kills the command and throws. */
  public Result await(Duration timeout) throws IOException, InterruptedException {
    return new Result(awaitEnd(timeout), Files.readString(out), errors(), command);
  }

  private int awaitEnd(Duration timeout) throws IOException, InterruptedException {
    try {
      if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new IOException(
            String.join(" ", command)
                + " did not end within "
                + timeout.toSeconds()
                + " s: "
                + errors());
      }
      return process.exitValue();
    } finally {
      process.destroyForcibly();
    }
  }

  /** Does the same for a command with so much output that the caller reads {@link #outputFile}. */
  public void awaitSuccess(Duration timeout) throws IOException, InterruptedException {
    int status = awaitEnd(timeout);
    if (status != 0) {
      throw new IOException(
          String.join(" ", command) + " ended with status " + status + ": " + errors().strip());
    }
  }

  /** Returns the file with the standard output. */
  public Path outputFile() {
    return out;
  }

  private String errors() throws IOException {
    return Files.readString(err, StandardCharsets.UTF_8);
  }

  public record Result(int status, String output, String errors, List<String> command) {
    /** Throws if it failed, with its output. */
    public Result orThrow() throws IOException {
      if (status != 0) {
        throw new IOException(
            String.join(" ", command)
                + " ended with status "
                + status
                + ": "
                + (errors + output).strip());
      }
      return this;
    }
  }
}
