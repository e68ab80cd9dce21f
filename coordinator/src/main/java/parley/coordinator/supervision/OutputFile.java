package parley.coordinator.supervision;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import parley.common.config.ProcessKind;

/**
 * The output that a JVM prints by itself. Other processes read there why it has ended. Its owner
 * keeps it small, since nothing rotates it.
 */
record OutputFile(Path path) {
  private static final long LENGTH_MAX = 1 << 20;
  private static final int TAIL = 8_192;

  /** {@code process.sh} prints this before the output of each process, followed by its pid. */
  private static final String BEGINNING = "-- process ";

  /** With less room than this, a process cannot even say why it ends. */
  private static final long ROOM_MIN = 64 << 10;

  /** How a JVM begins its own reasons. Any other line is none, such as a library's stack trace. */
  private static final String JVM_WORDS =
      "Terminating due to |Error|#  SIG|# There is insufficient";

  /**
   * Returns why a process has ended, in a line for people. Each process prints its reason, unless
   * it had no time for that. {@code why_ended} in {@code scripts/host_start.sh} follows the same
   * rules.
   *
   * @param pid the process; 0 for the last one
   */
  String whyEnded(ProcessKind kind, long pid) {
    return lastWords(kind, pid).orElseGet(this::whySilent);
  }

  /** Does the same only if the process has printed a reason. */
  Optional<String> lastWords(ProcessKind kind, long pid) {
    Pattern reason = Pattern.compile("^(%s: |%s).*".formatted(kind.label(), JVM_WORDS));
    return printedBy(pid)
        .lines()
        .filter(reason.asPredicate())
        .reduce((earlier, later) -> later)
        .map(words -> "Its last words: " + words + (words.endsWith(".") ? "" : "."));
  }

  private String printedBy(long pid) {
    String tail = tail();
    int from =
        pid == 0
            ? tail.lastIndexOf(BEGINNING)
            : tail.indexOf(BEGINNING + pid + System.lineSeparator());
    int next = tail.indexOf(BEGINNING, from + 1);
    return tail.substring(Math.max(0, from), next < 0 ? tail.length() : next);
  }

  private String whySilent() {
    // A missing file has no usable space either.
    if (Files.notExists(path)) {
      return "The reason is unknown, because %s is missing.".formatted(path);
    }
    return path.toFile().getUsableSpace() < ROOM_MIN
        ? "Its disk is full."
        : "It was killed by signal 9, by somebody or by the kernel for want of memory.";
  }

  private String tail() {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
      byte[] tail = new byte[(int) Math.min(file.length(), TAIL)];
      file.seek(file.length() - tail.length);
      file.readFully(tail);
      return new String(tail, StandardCharsets.UTF_8);
    } catch (IOException e) {
      return "";
    }
  }

  /** Empties a large file. Its writer appends, and so continues at the beginning. */
  void keepSmall() {
    if (path.toFile().length() <= LENGTH_MAX) {
      return;
    }
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.setLength(0);
    } catch (IOException e) {
      // An output file that was taken away cannot grow either.
    }
  }
}
