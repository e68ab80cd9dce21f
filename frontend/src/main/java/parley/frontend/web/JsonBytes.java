package parley.frontend.web;

import com.google.common.io.CharStreams;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/** Writes JSON in UTF-8 without building a tree. Any thread may call. */
public final class JsonBytes {

  /** Writes one JSON value. */
  public interface Content {
    void writeTo(JsonWriter json) throws IOException;
  }

  private JsonBytes() {}

  /** Returns the bytes that the content writes. */
  public static byte[] of(Content content) {
    return text(content).getBytes(StandardCharsets.UTF_8);
  }

  static String text(Content content) {
    // A StringWriter would take a lock for each token.
    StringBuilder text = new StringBuilder();
    try (JsonWriter json = new JsonWriter(CharStreams.asWriter(text))) {
      content.writeTo(json);
    } catch (IOException e) {
      throw new UncheckedIOException("a value has no form in JSON", e);
    }
    return text.toString();
  }

  /**
   * Formats a time in UTC with milliseconds. Each post needs this, and DateTimeFormatter allocates
   * much.
   *
   * @param ms since 1970, in one of the years 1 to 9999
   */
  public static String time(long ms) {
    LocalDateTime time = LocalDateTime.ofEpochSecond(Math.floorDiv(ms, 1_000), 0, ZoneOffset.UTC);
    char[] text = "0000-00-00T00:00:00.000Z".toCharArray();
    putDigits(text, 3, time.getYear());
    putDigits(text, 6, time.getMonthValue());
    putDigits(text, 9, time.getDayOfMonth());
    putDigits(text, 12, time.getHour());
    putDigits(text, 15, time.getMinute());
    putDigits(text, 18, time.getSecond());
    putDigits(text, 22, Math.floorMod(ms, 1_000));
    return new String(text);
  }

  private static void putDigits(char[] text, int last, int number) {
    for (int at = last, rest = number; rest > 0 && at >= 0; at--, rest /= 10) {
      text[at] = (char) ('0' + rest % 10);
    }
  }
}
