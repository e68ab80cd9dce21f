package parley.frontend.mastodon.entities;

import com.google.common.primitives.Bytes;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import parley.frontend.web.Response;

/**
 * A rendered JSON value in UTF-8. It keeps the fragments that it was joined from, so that cached
 * ones are copied only once. Immutable.
 */
public final class JsonText {
  private static final byte[] BEGIN_ARRAY = {'['};
  private static final byte[] END_ARRAY = {']'};
  private static final byte[] END_OBJECT = {'}'};
  private static final byte[] COMMA = {','};

  public static final JsonText TRUE = new JsonText(ascii("true"));

  static final JsonText NULL = new JsonText(ascii("null"));

  /** The last one of an object is its closing brace. */
  private final byte[][] fragments;

  private JsonText(byte[]... fragments) {
    this.fragments = fragments;
  }

  /** Renders an object with at least one field: see {@link Json#object}. */
  public static JsonText object(Object... fields) {
    byte[] object = Json.bytes(fields);
    return new JsonText(Arrays.copyOf(object, object.length - 1), END_OBJECT);
  }

  /** Returns an object with one field, whose name needs no escaping. */
  public static JsonText of(String name, JsonText value) {
    return new JsonText(END_OBJECT).append(ascii("{\"" + name + "\":"), value);
  }

  /** Renders a tree that has at least one field. */
  public static JsonText of(JsonObject tree) {
    return object(
        tree.entrySet().stream()
            .flatMap(field -> Stream.of(field.getKey(), field.getValue()))
            .toArray());
  }

  /** Renders an id: see {@link Json#id}. */
  static JsonText id(long id) {
    return new JsonText(ascii('"' + Json.id(id) + '"'));
  }

  public static JsonText array(List<JsonText> elements) {
    List<byte[]> all = new ArrayList<>();
    all.add(BEGIN_ARRAY);
    for (JsonText element : elements) {
      if (all.size() > 1) {
        all.add(COMMA);
      }
      Collections.addAll(all, element.fragments);
    }
    all.add(END_ARRAY);
    return new JsonText(all.toArray(byte[][]::new));
  }

  /** Returns this object with a further field, whose name needs no escaping. */
  public JsonText with(String name, JsonText value) {
    return append(prefix(name), value);
  }

  /** Returns what precedes a further field's value, for {@link #append}. */
  static byte[] prefix(String name) {
    return ascii(",\"" + name + "\":");
  }

  JsonText append(byte[] prefix, JsonText value) {
    int kept = fragments.length - 1;
    byte[][] all = Arrays.copyOf(fragments, kept + value.fragments.length + 2);
    all[kept] = prefix;
    System.arraycopy(value.fragments, 0, all, kept + 1, value.fragments.length);
    all[all.length - 1] = END_OBJECT;
    return new JsonText(all);
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  int size() {
    return Arrays.stream(fragments).mapToInt(fragment -> fragment.length).sum();
  }

  public Response response() {
    return Response.json(Bytes.concat(fragments));
  }

  /** Parses this value, for the rare response that needs only some of its fields. */
  public JsonElement tree() {
    return JsonParser.parseString(toString());
  }

  @Override
  public String toString() {
    return new String(Bytes.concat(fragments), StandardCharsets.UTF_8);
  }
}
