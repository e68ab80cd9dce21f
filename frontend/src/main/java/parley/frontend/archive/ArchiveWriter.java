package parley.frontend.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A ZIP stream with JSON and CSV entries. Only {@link #finish} makes it a valid archive. */
final class ArchiveWriter extends ZipOutputStream {
  private static final JsonFormat.Printer JSON = JsonFormat.printer();

  /**
   * Also matches a cell that looks guarded already, so that the import can always remove one
   * apostrophe.
   */
  private static final Pattern FORMULA = Pattern.compile("'*[=+@-]");

  /** In many locales, spreadsheets split at semicolons, where another formula could begin. */
  private static final CharMatcher NEEDS_QUOTES = CharMatcher.anyOf("\",;\t\r\n");

  /**
   * Matches each escape in JSON. Group 1 has the code of a character that only HTML needs escaped.
   */
  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u00(2[67]|3[cde])|.)");

  private final ZonedDateTime now;

  ArchiveWriter(OutputStream out, ZonedDateTime now) {
    super(out);
    this.now = now;
  }

  void begin(String name) throws IOException {
    begin(name, 0);
  }

  /** Begins an entry with a date, in seconds since 1970; 0 for now. */
  void begin(String name, long seconds) throws IOException {
    begin(name, seconds, Deflater.BEST_SPEED);
  }

  /** Does the same for a large file that is compressed already. */
  void beginUncompressed(String name, long seconds) throws IOException {
    begin(name, seconds, Deflater.NO_COMPRESSION);
  }

  private void begin(String name, long seconds, int level) throws IOException {
    ZonedDateTime time = seconds == 0 ? now : Instant.ofEpochSecond(seconds).atZone(now.getZone());
    ZipEntry entry = new ZipEntry(name);
    entry.setTimeLocal(time.toLocalDateTime());
    putNextEntry(entry);
    setLevel(level);
  }

  void json(String name, Message message) throws IOException {
    begin(name);
    text(print(message) + "\n");
  }

  void jsonArray(String name, Iterable<? extends Message> messages) throws IOException {
    begin(name);
    text("[");
    String separator = "\n";
    for (Message message : messages) {
      text(separator + print(message));
      separator = ",\n";
    }
    text("\n]\n");
  }

  private static String print(Message message) throws IOException {
    return ESCAPE
        .matcher(JSON.print(message))
        .replaceAll(escape ->
            escape.group(1) == null
                ? "$0"
                : Character.toString(Integer.parseInt(escape.group(1), 16)));
  }

  void csvRow(String... cells) throws IOException {
    text(Stream.of(cells).map(ArchiveWriter::cell).collect(Collectors.joining(",", "", "\n")));
  }

  private static String cell(String value) {
    String text = FORMULA.matcher(value).lookingAt() ? "'" + value : value;
    return NEEDS_QUOTES.matchesAnyOf(text) ? '"' + text.replace("\"", "\"\"") + '"' : text;
  }

  void text(String text) throws IOException {
    write(text.getBytes(UTF_8));
  }

  /**
   * Frees the compressor. The inherited method would also complete a partial archive after a
   * failure.
   */
  @Override
  public void close() {
    def.end();
  }
}
