package parley.client.cli.shell;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jline.keymap.KeyMap;
import org.jline.reader.Binding;
import org.jline.reader.Buffer;
import org.jline.reader.Completer;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.Reference;
import org.jline.reader.UserInterruptException;
import org.jline.reader.Widget;
import org.jline.reader.impl.completer.NullCompleter;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import parley.common.terminal.Utf8Input;

/**
 * Provides lines that a person types, with editing, history and completion. Shows received posts
 * above the line that is being typed.
 *
 * <p>The terminal stays in raw mode also between two lines. Otherwise it would take a Ctrl-D that
 * is typed there, and the key would be lost.
 */
final class TerminalLines implements LineSource {

  private final Terminal terminal;
  private final Attributes before;
  private final LineReader commandReader;
  private final LineReader postReader;
  // Several lines can be pasted at once, and the beginning of another one after them.
  private final Queue<String> accepted = new ArrayDeque<>();
  private String begun = "";
  // The reader of the line that is being typed. Posts are shown above that line.
  private volatile LineReader current;
  private volatile boolean closed;

  private TerminalLines(Terminal terminal, Completer completer) {
    this.terminal = terminal;
    this.before = terminal.enterRawMode();
    this.commandReader = reader(terminal, "parley", completer);
    this.postReader = reader(terminal, "parley-chat", NullCompleter.INSTANCE);
    // Posts have nothing to complete, so a tab is text.
    postReader.getKeyMaps().get(LineReader.MAIN).bind(new Reference(LineReader.SELF_INSERT), "\t");
    this.current = commandReader;
  }

  static TerminalLines open(Completer completer) throws IOException {
    return on(TerminalBuilder.builder().system(true).dumb(true).build(), completer);
  }

  static TerminalLines on(Terminal terminal, Completer completer) {
    // While no line is being typed, Ctrl-C interrupts the command, as in all other commands.
    Thread worker = Thread.currentThread();
    terminal.handle(Terminal.Signal.INT, signal -> worker.interrupt());
    return new TerminalLines(terminal, completer);
  }

  private LineReader reader(Terminal terminal, String name, Completer completer) {
    LineReader reader =
        LineReaderBuilder.builder()
            .terminal(terminal)
            .appName(name)
            .completer(completer)
            // A '!' or a '\' is plain text.
            .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
            .build();
    ignoreOtherKeys(reader.getKeyMaps().get(LineReader.MAIN));
    Widget paste = reader.getWidgets().get(LineReader.BEGIN_PASTE);
    reader
        .getWidgets()
        .put(LineReader.BEGIN_PASTE, () -> paste.apply() && acceptWholeLines(reader));
    return reader;
  }

  /**
   * Ignores keys without a meaning here, such as Ctrl-PageUp. Otherwise their sequences would
   * appear as text.
   */
  private static void ignoreOtherKeys(KeyMap<Binding> keys) {
    Widget nothing = () -> true;
    for (char key = 'A'; key <= 'Z'; key++) {
      keys.bindIfNotBound(nothing, "\033[" + key);
      keys.bindIfNotBound(nothing, "\033O" + key);
      for (int modifiers = 2; modifiers <= 16; modifiers++) {
        keys.bindIfNotBound(nothing, "\033[1;" + modifiers + key);
      }
    }
    for (int key = 1; key <= 34; key++) {
      keys.bindIfNotBound(nothing, "\033[" + key + "~");
      for (int modifiers = 2; modifiers <= 16; modifiers++) {
        keys.bindIfNotBound(nothing, "\033[" + key + ";" + modifiers + "~");
      }
    }
  }

  /**
   * Accepts pasted lines with a line end, as if Enter was pressed. The rest stays in the buffer and
   * can be edited.
   */
  private boolean acceptWholeLines(LineReader reader) {
    Buffer typed = reader.getBuffer();
    int end = typed.toString().lastIndexOf('\n');
    if (end >= 0) {
      begun = typed.substring(end + 1);
      typed.cursor(end);
      typed.delete(typed.length() - end);
      reader.callWidget(LineReader.ACCEPT_LINE);
    }
    return true;
  }

  @Override
  public String next(Mode mode) throws InterruptedException {
    current = mode == Mode.COMMAND ? commandReader : postReader;
    try {
      return Utf8Input.decoded(read(mode == Mode.COMMAND ? "Cmd> " : ""));
    } catch (EndOfFileException e) {
      return null;
    } catch (UserInterruptException e) {
      InterruptedException interrupted = new InterruptedException("Ctrl-C");
      interrupted.initCause(e);
      throw interrupted;
    }
  }

  private String read(String prompt) {
    if (accepted.isEmpty()) {
      String buffer = begun;
      begun = "";
      String typed = current.readLine(prompt, null, (Character) null, buffer);
      accepted.addAll(List.of(typed.split("\n", -1)));
    }
    return accepted.remove();
  }

  @Override
  public void show(String line) {
    try {
      current.printAbove(line);
    } catch (IllegalStateException e) {
      // A post or notice can arrive while the user leaves, and JLine refuses a closed terminal.
      if (!closed) {
        throw e;
      }
    }
  }

  @Override
  public void tell(String notice) {
    show(notice);
  }

  @Override
  public boolean canRepeat() {
    return true;
  }

  @Override
  public String position() {
    return "";
  }

  @Override
  public void close() throws IOException {
    if (closed) {
      return;
    }
    closed = true;
    try {
      terminal.setAttributes(before);
    } finally {
      terminal.close();
    }
  }
}
