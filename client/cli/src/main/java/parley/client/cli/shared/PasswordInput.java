package parley.client.cli.shared;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import parley.common.terminal.Terminals;
import parley.common.terminal.Utf8Input;

/** Reads passwords: from a person, without showing them, or from standard input, one a line. */
public final class PasswordInput {

  private static final char SHOW_NOTHING = 0;

  /** The limit of {@code parley.v1}. */
  private static final int BYTES_MIN = 8;

  private final boolean typed = Terminals.isIn();
  private LineQueue lines;

  /** Tells whether a person types the input. */
  public boolean isTyped() {
    return typed;
  }

  /** Asks for a line that a person sees while typing it, such as a code. Ctrl-D gives "". */
  public String askVisibly(String what) throws IOException, InterruptedException, UserError {
    return (typed ? read(what + ": ", null).orElse("") : nextLine(what)).strip();
  }

  /** Asks for an existing password. */
  public String ask(String what) throws IOException, InterruptedException, UserError {
    String password =
        typed
            ? read(what + ": ", SHOW_NOTHING)
                .orElseThrow(() -> new UserError("no password was entered"))
            : nextLine(what);
    if (!Utf8Input.isText(password)) {
      throw new UserError("the password is not UTF-8 text");
    }
    return password;
  }

  /** Asks for a new password. A person has to type it twice. */
  public String askNew(String what) throws IOException, InterruptedException, UserError {
    String password = ask(what);
    if (password.getBytes(StandardCharsets.UTF_8).length < BYTES_MIN) {
      throw new UserError(
          "the password is too short: use at least %d characters".formatted(BYTES_MIN));
    }
    if (typed && !ask("Repeat the password").equals(password)) {
      throw new UserError("the passwords don't match; nothing was changed");
    }
    return password;
  }

  private String nextLine(String what) throws IOException, InterruptedException, UserError {
    if (lines == null) {
      lines = new LineQueue(Utf8Input.reader(System.in));
    }
    String line = lines.next();
    if (line == null) {
      throw new UserError("standard input ended before this line: " + what);
    }
    return line;
  }

  private static Optional<String> read(String prompt, Character mask)
      throws IOException, InterruptedException {
    try (Terminal terminal = TerminalBuilder.builder().system(true).dumb(true).build()) {
      LineReader reader =
          LineReaderBuilder.builder()
              .terminal(terminal)
              .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
              .build();
      return Optional.of(Utf8Input.decoded(reader.readLine(prompt, mask)));
    } catch (EndOfFileException ctrlD) {
      return Optional.empty();
    } catch (UserInterruptException ctrlC) {
      InterruptedException interrupted = new InterruptedException("Ctrl-C");
      interrupted.initCause(ctrlC);
      throw interrupted;
    }
  }
}
