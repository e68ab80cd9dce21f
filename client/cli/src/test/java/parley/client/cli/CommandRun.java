package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import picocli.CommandLine;

/** Runs one command in this process, and keeps its output. */
public final class CommandRun {

  private static final long END_S = 60;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
  private final Runnable command;
  private final Thread thread;

  private CommandRun(String... arguments) {
    CommandLine commandLine = Parley.commandLine(arguments);
    commandLine.setOut(new PrintWriter(out, true));
    commandLine.setErr(new PrintWriter(err, true));
    command = () -> exitCode.complete(commandLine.execute(arguments));
    thread = new Thread(command, "command-under-test");
  }

  /** Waits for a condition, long enough for a slow machine. */
  public static ConditionFactory soon() {
    return Awaitility.await().atMost(Duration.ofSeconds(END_S));
  }

  /** Begins a command, and does not wait for it. */
  static CommandRun start(String... arguments) {
    CommandRun run = new CommandRun(arguments);
    run.thread.setDaemon(true);
    run.thread.start();
    return run;
  }

  /** Runs a command that needs neither a server nor input, on the calling thread. */
  static CommandRun offline(String... arguments) {
    CommandRun run = new CommandRun(arguments);
    run.command.run();
    return run;
  }

  /** Runs a command to its end, with an empty input. */
  static CommandRun of(String... arguments) {
    return withInput(new byte[0], arguments);
  }

  /**
   * Runs a command to its end, with an input that is no terminal. No command may read the input of
   * this JVM, because the build tells the JVM through it to end.
   */
  static CommandRun withInput(byte[] input, String... arguments) {
    InputStream before = System.in;
    System.setIn(new ByteArrayInputStream(input));
    try {
      CommandRun run = start(arguments);
      run.exitCode();
      return run;
    } finally {
      System.setIn(before);
    }
  }

  /** Interrupts the command, as Ctrl-C does. */
  void pressCtrlC() {
    thread.interrupt();
  }

  /** Waits for the command's end, and returns its status. */
  int exitCode() {
    return exitCode.orTimeout(END_S, TimeUnit.SECONDS).join();
  }

  String out() {
    return out.toString();
  }

  String err() {
    return err.toString();
  }

  /** Returns the output line by line, without the times of posts. */
  List<String> lines() {
    return out()
        .lines()
        .map(line -> line.replaceFirst("\\[([-\\d]+ [:\\d]+|no time)] ", ""))
        .toList();
  }

  /** Asserts that the command ends with a status, and says why in one line with these words. */
  void assertSays(int status, String... words) {
    assertThat(exitCode()).as(err()).isEqualTo(status);
    assertThat(complaint()).startsWith("parley: ").contains(words).hasLineCount(1);
  }

  /** Returns the errors without notices about connections: a busy machine may lose one. */
  String complaint() {
    return err()
        .lines()
        .filter(line ->
            !line.matches(
                "parley: (connection to .* lost:|reconnected to |waiting for a frontend; ).*"))
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }
}
