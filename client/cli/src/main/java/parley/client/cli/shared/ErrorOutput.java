package parley.client.cli.shared;

import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import parley.common.terminal.Printable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Writes errors and notices to standard error, one line each. With {@code --json}, each line is an
 * object. Thread-safe.
 */
public final class ErrorOutput {

  private final Consumer<String> lines;
  private final boolean json;

  private record ErrorFields(String error, Optional<String> reason) {}

  private record NoticeFields(String notice) {}

  private ErrorOutput(Consumer<String> lines, boolean json) {
    this.lines = lines;
    this.json = json;
  }

  /** Looks for {@code --json} itself, because the parser may fail before it reaches the option. */
  public static ErrorOutput of(PrintWriter err, List<String> arguments) {
    int end = arguments.indexOf("--");
    List<String> options = end < 0 ? arguments : arguments.subList(0, end);
    return new ErrorOutput(err::println, options.contains("--json"));
  }

  /** Returns the output of a command whose parsing has begun. */
  public static ErrorOutput of(CommandSpec command) {
    CommandLine root = command.root().commandLine();
    return of(command.commandLine().getErr(), root.getParseResult().originalArgs());
  }

  /** Returns an output that keeps clear of a progress bar. */
  public ErrorOutput above(Progress progress) {
    return new ErrorOutput(line -> lines.accept(progress.above(line)), json);
  }

  /** Reports that the command, or a part of its work, has failed. */
  public void error(String message) {
    error(message, Optional.empty());
  }

  /** Reports a failure with the cluster's code for it, if there is one. Only JSON has the code. */
  public void error(String message, Optional<String> reason) {
    print(message, new ErrorFields(message, reason));
  }

  /** Reports something that is neither a result nor a failure. */
  public void notice(String message) {
    print(message, new NoticeFields(message));
  }

  private void print(String message, Record fields) {
    lines.accept(json ? Json.of(fields) : "parley: " + Printable.of(message));
  }
}
