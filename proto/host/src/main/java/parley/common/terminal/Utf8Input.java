package parley.common.terminal;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UnsupportedEncodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Reads text from people and programs, as their editors save it: in UTF-8, or in UTF-16 with a byte
 * order mark. The locale does not matter. It refuses any other bytes. If it replaced them, a name
 * could become that of another user, and a wrong text could be posted.
 */
public final class Utf8Input {

  private static final int MISUSED = 2;

  /** The JVM and others replace bytes that they can't decode by this character. */
  private static final char REPLACEMENT = '\uFFFD';

  /**
   * This class replaces such bytes by this code, which is never a character. So no valid text
   * contains it.
   */
  private static final char UNREADABLE = '\uFFFF';

  private static final char NUL = '\0';

  private Utf8Input() {}

  /**
   * Returns the arguments of a main method if all of them were decoded. Otherwise names the wrong
   * one, and ends the program with status 2.
   */
  public static String[] arguments(String... arguments) {
    return arguments(problem -> System.err.println("parley: " + problem), arguments);
  }

  /** Does the same for a command that formats its errors itself. */
  public static String[] arguments(Consumer<String> errors, String... arguments) {
    for (String argument : arguments) {
      if (argument.indexOf(REPLACEMENT) >= 0) {
        errors.accept(
            "cannot read '%s': it is not UTF-8, or this machine has no locale C.UTF-8"
                .formatted(Printable.of(argument)));
        System.exit(MISUSED);
      }
    }
    return arguments;
  }

  /**
   * Returns a reader that drops byte order marks. {@link #isText} tells whether a line was decoded
   * completely. The reader never waits for more than a line.
   *
   * <p>The first read throws an {@link UnsupportedEncodingException} if the input is UTF-16 without
   * a mark, because all its lines would be wrong. The message is for people.
   */
  public static BufferedReader reader(InputStream in) {
    return new BufferedReader(new Unmarked(in));
  }

  /** Reads a whole file, such as a configuration file. */
  public static String text(Path file) throws IOException {
    try (BufferedReader reader = reader(Files.newInputStream(file))) {
      StringWriter text = new StringWriter();
      reader.transferTo(text);
      return text.toString();
    }
  }

  /** Converts text that another library has decoded, so that {@link #isText} finds its errors. */
  public static String decoded(String text) {
    return text.replace(REPLACEMENT, UNREADABLE);
  }

  /** Tells whether a text was decoded completely and has no NUL character. */
  public static boolean isText(String read) {
    return read.indexOf(UNREADABLE) < 0 && read.indexOf(NUL) < 0;
  }

  /** Detects the encoding by the first two bytes, and drops the marks. */
  private static final class Unmarked extends Reader {
    private static final char MARK = '\uFEFF';

    private final BufferedInputStream in;
    private Reader decoded;

    /**
     * The last character that was returned. At first a line end, so that a mark at the beginning is
     * dropped.
     */
    private char last = '\n';

    Unmarked(InputStream in) {
      this.in = new BufferedInputStream(in);
    }

    @Override
    public int read(char[] text, int from, int length) throws IOException {
      boolean first = decoded == null;
      if (first && !chooseEncoding()) {
        return -1;
      }
      int kept = 0;
      while (kept == 0) {
        int read = decoded.read(text, from, length);
        if (read <= 0) {
          return read;
        }
        if (first && new String(text, from, read).indexOf(NUL) >= 0) {
          throw new UnsupportedEncodingException(
              "this is UTF-16 without a byte order mark, or no text; save it as UTF-8");
        }
        kept = dropMarks(text, from, from + read);
      }
      return kept;
    }

    /**
     * Returns false at the end of the input. Another read would make a person at a terminal end the
     * input again.
     */
    private boolean chooseEncoding() throws IOException {
      in.mark(2);
      int first = in.read();
      if (first < 0) {
        return false;
      }
      // These bytes never begin a line of UTF-8, so waiting for the second one is safe.
      int second = first == 0xFE || first == 0xFF ? in.read() : -1;
      in.reset();
      Charset encoding = StandardCharsets.UTF_8;
      if (first == 0xFF && second == 0xFE) {
        encoding = StandardCharsets.UTF_16LE;
      } else if (first == 0xFE && second == 0xFF) {
        encoding = StandardCharsets.UTF_16BE;
      }
      decoded =
          new InputStreamReader(
              in,
              encoding
                  .newDecoder()
                  .onMalformedInput(CodingErrorAction.REPLACE)
                  .replaceWith(String.valueOf(UNREADABLE)));
      return true;
    }

    /**
     * Drops the marks at the beginning of each line. A file that was joined from several ones has
     * marks inside.
     */
    private int dropMarks(char[] text, int from, int end) {
      int to = from;
      for (int i = from; i < end; i++) {
        if (text[i] != MARK || !isLineEnd(to == from ? last : text[to - 1])) {
          text[to++] = text[i];
        }
      }
      last = to == from ? last : text[to - 1];
      return to - from;
    }

    private static boolean isLineEnd(char c) {
      return c == '\n' || c == '\r';
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
