package parley.acceptance.objects;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A response, with the moments of its call and its return.
 *
 * @param status 0 if the host has not answered
 */
record Answer(int status, String body, long called, long returned, String what) {
  boolean isOk() {
    return status / 100 == 2;
  }

  /**
   * Returns whether a refusal tells the state: the object is missing, or its rules forbid the call.
   */
  boolean isNegative() {
    return status == 404
        || Stream.of("THREAD_CLOSED", "REPLIES_LIMITED", "QUOTES_LIMITED").anyMatch(body::contains);
  }

  /**
   * Returns the values at a path of names, separated by commas. A path that ends in {@code =TEXT}
   * tells whether one of them is that text. What is missing or false is empty.
   */
  String read(String path) {
    String[] pathAndText = path.split("=", 2);
    Stream<JsonElement> found = isOk() ? elements(JsonParser.parseString(body)) : Stream.empty();
    for (String name : pathAndText[0].split("\\.", -1)) {
      found = found.flatMap(it -> elements(it.getAsJsonObject().get(name)));
    }
    List<String> values = found.map(JsonElement::getAsString).toList();
    if (pathAndText.length == 2) {
      return values.contains(pathAndText[1]) ? "true" : "";
    }
    return values.stream().map(Answer::normal).collect(Collectors.joining(","));
  }

  static String normal(String value) {
    return value.equals("false") ? "" : value;
  }

  private static Stream<JsonElement> elements(JsonElement value) {
    if (value == null || value.isJsonNull()) {
      return Stream.empty();
    }
    return value.isJsonArray() ? value.getAsJsonArray().asList().stream() : Stream.of(value);
  }

  Register.Operation asRead(String value) {
    return new Register.Operation(Register.Kind.READ, value, called, returned, what);
  }

  /** A refusal ends the call, but a call of the Mastodon API may have taken effect in part. */
  Register.Operation asWrite(String value) {
    return new Register.Operation(
        isOk() ? Register.Kind.WRITE : Register.Kind.MAYBE_WRITE,
        normal(value),
        called,
        isOk() || status / 100 == 4 ? returned : Register.NEVER,
        what);
  }
}
