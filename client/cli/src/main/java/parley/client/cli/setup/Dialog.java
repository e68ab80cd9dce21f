package parley.client.cli.setup;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import parley.client.cli.shared.PasswordInput;
import parley.client.cli.shared.UserError;
import parley.common.terminal.Printable;
import parley.common.terminal.Terminals;
import parley.common.terminal.Utf8Input;

/**
 * Talks to the operator on standard error. It reads input only while it asks, so child processes
 * can ask too.
 */
final class Dialog {

  private final PrintWriter err;
  private BufferedReader in;
  private boolean hasAsked;

  Dialog(PrintWriter err) {
    this.err = err;
  }

  void tell(String line) {
    err.println(Printable.of(line));
  }

  /** Returns false for a script that has passed all values as options. */
  boolean hasAsked() {
    return hasAsked;
  }

  /** Returns an empty answer at the end of the input. */
  String ask(String question) throws IOException, InterruptedException {
    hasAsked = true;
    err.print(question + " ");
    err.flush();
    // Ctrl-C interrupts this thread, which a read would ignore.
    FutureTask<String> line = new FutureTask<>(this::readLine);
    Thread reader = new Thread(line, "read-answer");
    reader.setDaemon(true);
    reader.start();
    try {
      if (line.get() == null || !Terminals.isIn()) {
        err.println();
      }
      return Objects.requireNonNullElse(line.get(), "").strip();
    } catch (ExecutionException e) {
      throw new IOException("standard input cannot be read: " + e.getCause().getMessage(), e);
    }
  }

  private String readLine() throws IOException {
    if (in == null) {
      in = Utf8Input.reader(System.in);
    }
    return in.readLine();
  }

  /** Asks without showing the answer, if there is a terminal. */
  String askSecret(String what) throws IOException, InterruptedException, UserError {
    return Terminals.isIn() ? new PasswordInput().ask(what).strip() : ask(what + ":");
  }
}
