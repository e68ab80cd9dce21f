package parley.client.cli.shell;

import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import parley.client.cli.shared.Progress;
import parley.client.cli.shared.UserError;
import parley.common.FileProblem;
import parley.common.terminal.Utf8Input;

/** Provides the lines of a script file, and shows a progress bar. Holds one line at a time. */
final class ScriptLines implements LineSource {

  /** Means an unknown length to the progress bar. */
  private static final int UNKNOWN = -1;

  private final Path file;
  private final BufferedReader reader;
  private final PrintWriter out;
  private final PrintWriter err;
  private final Progress progress;
  private long lineNumber;

  private ScriptLines(
      Path file, BufferedReader reader, PrintWriter out, PrintWriter err, Progress progress) {
    this.file = file;
    this.reader = reader;
    this.out = out;
    this.err = err;
    this.progress = progress;
  }

  static ScriptLines open(Path file, PrintWriter out, PrintWriter err) throws UserError {
    if (Files.isDirectory(file)) {
      throw new UserError("the script " + file + " is a folder, not a file");
    }
    if (!Files.exists(file)) {
      throw new UserError("the script " + file + " does not exist");
    }
    try {
      // A pipe, such as /dev/stdin, can be read only once.
      long lines = Progress.isSeen() && Files.isRegularFile(file) ? count(file) : UNKNOWN;
      // Not with java.nio.file: its streams ask for their position, and a pipe has none.
      BufferedReader reader = Utf8Input.reader(new FileInputStream(file.toFile()));
      return new ScriptLines(file, reader, out, err, Progress.of("script", lines));
    } catch (IOException e) {
      throw new UserError("cannot read the script: " + FileProblem.words(e), e);
    }
  }

  private static long count(Path file) throws IOException {
    try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
      return lines.count();
    }
  }

  @Override
  public String next(Mode mode) throws IOException, InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    String line = read();
    if (line != null) {
      lineNumber++;
      progress.stepTo(lineNumber);
    }
    return line;
  }

  private String read() throws IOException {
    try {
      return reader.readLine();
    } catch (IOException e) {
      throw new IOException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  @Override
  public void show(String line) {
    out.println(line);
  }

  @Override
  public void tell(String notice) {
    err.println(progress.above("parley: " + notice));
  }

  @Override
  public boolean canRepeat() {
    return false;
  }

  @Override
  public String position() {
    return file + ", line " + lineNumber + ": ";
  }

  @Override
  public void close() throws IOException {
    progress.close();
    out.flush();
    reader.close();
  }
}
