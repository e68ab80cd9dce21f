package parley.client.cli.shell;

import java.io.IOException;

/** Provides the lines of a shell, from a person, a pipe or a script. For one thread. */
interface LineSource extends AutoCloseable {

  /** The meaning of the next line. */
  enum Mode {
    COMMAND,
    POST
  }

  /**
   * Returns the next line without its line end; null after the last line. Blocks, and may be
   * interrupted.
   *
   * @throws InterruptedException also if a person presses Ctrl-C
   */
  String next(Mode mode) throws IOException, InterruptedException;

  /** Shows a line without destroying the line that the person is typing. Thread-safe. */
  void show(String line);

  /** Shows a notice that is no part of the output. Thread-safe. */
  void tell(String notice);

  /** Tells whether a person types the lines, and could correct a mistake. */
  boolean canRepeat();

  /**
   * Returns the position of the last line as a prefix for messages. Empty where it would help
   * nobody.
   */
  String position();

  @Override
  void close() throws IOException;
}
