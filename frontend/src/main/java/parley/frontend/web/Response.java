package parley.frontend.web;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * An answer to an HTTP client.
 *
 * @param live sends the rest after the headers, on the connection's thread; null if the body is
 *     complete
 */
public record Response(
    int status, Map<String, String> headers, byte[] body, Consumer<Outlet> live) {
  private static final String TYPE = "content-type";

  /** The media type of downloads, which no browser displays. */
  static final String FILE_TYPE = "application/octet-stream";

  private static final String DATE = "date";

  /** The only form of a time that HTTP permits in new headers. */
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("EEE, dd MMM uuuu HH:mm:ss 'GMT'", Locale.ENGLISH)
          .withZone(ZoneOffset.UTC);

  /** Takes text as fast as the client reads it. On the connection's thread only. */
  public interface Outlet {
    /**
     * Sends a text, which may be empty.
     *
     * @param next runs when the client can take more; never, if it goes
     */
    void send(String text, Runnable next);

    /** Does the same for a piece of a file. */
    void send(ByteString bytes, Runnable next);

    /** Sends a little more, right after {@link #send} has found that the client keeps up. */
    void add(String text);

    /**
     * Answers texts of the client, which only a web socket can have.
     *
     * @param reply returns the answer to a text; empty for none
     */
    void onText(Function<String, String> reply);

    /** Ends the answer. */
    void end();

    /** Closes the connection, so that the client knows that the answer is incomplete. */
    void abort();
  }

  /** Creates an answer from encoded JSON. */
  public static Response json(String json) {
    return text("application/json", json);
  }

  /** Creates an answer from JSON in UTF-8. */
  public static Response json(byte[] json) {
    return of("application/json", json);
  }

  /** Creates an answer from a JSON object or array. */
  public static Response json(JsonElement json) {
    return json(json.toString());
  }

  /** Creates an answer with a page. */
  public static Response html(String html) {
    return text("text/html; charset=utf-8", html);
  }

  /** Creates an answer with text in UTF-8. */
  public static Response text(String type, String text) {
    return of(type, text.getBytes(StandardCharsets.UTF_8));
  }

  static Response of(String type, byte[] body) {
    return new Response(200, Map.of(TYPE, type), body, null);
  }

  /** Sends the client to another address, which it requests with GET. */
  public static Response redirect(String to) {
    return new Response(303, Map.of("location", to), new byte[0], null);
  }

  /** Creates an endless answer, such as server-sent events. */
  public static Response live(String type, Consumer<Outlet> live) {
    return new Response(200, Map.of(TYPE, type), new byte[0], live);
  }

  /** Creates a download that is sent piece by piece. */
  static Response file(int bytes, Consumer<Outlet> pieces) {
    return live(FILE_TYPE, pieces).with("content-length", Integer.toString(bytes));
  }

  /**
   * Creates an error for people and programs.
   *
   * @param code a word for programs, such as {@code NOT_FOUND}
   * @param field the wrong field of the request; empty for none
   */
  public static Response error(int status, String code, String message, String field) {
    return json(errorBody(code, message, field)).withStatus(status);
  }

  static JsonObject errorBody(String code, String message, String field) {
    JsonObject error = new JsonObject();
    error.addProperty("error", message);
    error.addProperty("code", code);
    if (!field.isEmpty()) {
      error.addProperty("field", field);
    }
    return error;
  }

  /** Creates an answer from an error of {@code parley.v1}. */
  public static Response refusal(Throwable why) {
    return Errors.answer(why);
  }

  /** Returns how the parts of a live answer are sent outside web sockets. */
  Framing framing() {
    if (headers.containsKey("content-length")) {
      return Framing.FILE;
    }
    return "text/event-stream".equals(headers.get(TYPE)) ? Framing.EVENTS : Framing.LINES;
  }

  /** Returns the same answer with another status. */
  public Response withStatus(int other) {
    return new Response(other, headers, body, live);
  }

  /**
   * Returns the same answer with the time at which it is sent, unless it has one.
   *
   * @param ms milliseconds since 1970
   */
  public Response sentAt(long ms) {
    return headers.containsKey(DATE) ? this : with(DATE, date(ms));
  }

  static String date(long ms) {
    return TIME.format(Instant.ofEpochMilli(ms));
  }

  /**
   * Returns the same answer with a header, whose name must be in small letters. Replaces an earlier
   * one.
   */
  public Response with(String header, String value) {
    Map<String, String> all = new LinkedHashMap<>(headers);
    all.put(header, value);
    return new Response(status, all, body, live);
  }
}
