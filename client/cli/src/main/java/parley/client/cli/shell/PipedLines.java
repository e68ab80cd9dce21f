package parley.client.cli.shell;

import java.io.IOException;
import java.io.PrintWriter;
import parley.client.cli.shared.LineQueue;

/**
 * Provides lines from standard input that can't be edited, because the input or the output is no
 * terminal.
 */
final class PipedLines implements LineSource {

  private final LineQueue in;
  private final PrintWriter out;
  private final PrintWriter err;
  private final boolean typed;
  private long lineNumber;

  /**
   * @param typed whether a person types the lines; then the output goes to a file or a program
   */
  PipedLines(LineQueue in, PrintWriter out, PrintWriter err, boolean typed) {
    this.in = in;
    this.out = out;
    this.err = err;
    this.typed = typed;
  }

  @Override
  public String next(Mode mode) throws IOException, InterruptedException {
    lineNumber++;
    return in.next();
  }

  @Override
  public void show(String line) {
    out.println(line);
  }

  @Override
  public void tell(String notice) {
    err.println("parley: " + notice);
  }

  @Override
  public boolean canRepeat() {
    return typed;
  }

  @Override
  public String position() {
    return typed ? "" : "line " + lineNumber + ": ";
  }

  @Override
  public void close() {
    out.flush();
  }
}
