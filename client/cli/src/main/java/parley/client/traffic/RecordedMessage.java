package parley.client.traffic;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;

/**
 * A message that one person once sent to another.
 *
 * @param time in seconds
 */
public record RecordedMessage(String sender, String receiver, double time) {

  private static final String GZIP = ".gz";
  private static final int COLUMNS = 3;

  /** Opens a file of messages. Decompresses it if its name ends in .gz. */
  public static InputStream open(Path file) throws IOException {
    InputStream raw = Files.newInputStream(file);
    if (!file.toString().endsWith(GZIP)) {
      return raw;
    }
    try {
      return new GZIPInputStream(raw);
    } catch (IOException e) {
      raw.close();
      throw e;
    }
  }

  /**
   * Reads lines of {@code SENDER RECEIVER TIME}. Skips empty lines, lines that begin with #, and a
   * first line that names the columns.
   *
   * @throws IOException if a line is something else; the message names the line
   */
  public static List<RecordedMessage> readAll(BufferedReader reader) throws IOException {
    List<RecordedMessage> messages = new ArrayList<>();
    long number = 0;
    for (String line = reader.readLine(); line != null; line = reader.readLine()) {
      number++;
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      String[] columns = line.strip().split("\\s+");
      try {
        messages.add(of(columns));
      } catch (IllegalArgumentException e) {
        boolean namesColumns = number == 1 && columns.length == COLUMNS;
        if (!namesColumns) {
          throw new IOException("line " + number + " is not SENDER RECEIVER TIME", e);
        }
      }
    }
    return messages;
  }

  private static RecordedMessage of(String[] columns) {
    if (columns.length != COLUMNS) {
      throw new IllegalArgumentException(columns.length + " columns");
    }
    return new RecordedMessage(columns[0], columns[1], Double.parseDouble(columns[2]));
  }
}
