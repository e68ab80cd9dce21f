package parley.frontend.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.io.OutputStream;
import java.time.LocalDateTime;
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

  private final LocalDateTime time;

  ArchiveWriter(OutputStream out, LocalDateTime time) {
    super(out);
    this.time = time;
    setLevel(Deflater.BEST_SPEED);
  }

  void begin(String name) throws IOException {
    ZipEntry entry = new ZipEntry(name);
    entry.setTimeLocal(time);
    putNextEntry(entry);
  }

  void json(String name, Message message) throws IOException {
    begin(name);
    text(JSON.print(message) + "\n");
  }

  void jsonArray(String name, Iterable<? extends Message> messages) throws IOException {
    begin(name);
    text("[");
    String separator = "\n";
    for (Message message : messages) {
      text(separator + JSON.print(message));
      separator = ",\n";
    }
    text("\n]\n");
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
