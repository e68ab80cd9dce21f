package parley.frontend.mastodon.entities;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import java.io.IOException;
import java.util.List;
import parley.frontend.web.JsonBytes;

/** Creates JSON in the form in which it will look. */
public final class Json {
  private Json() {}

  /**
   * Creates an object.
   *
   * @param fields names, each followed by its value
   */
  public static JsonObject object(Object... fields) {
    JsonObject object = new JsonObject();
    for (int i = 0; i < fields.length; i += 2) {
      object.add((String) fields[i], element(fields[i + 1]));
    }
    return object;
  }

  /** Copies some fields of an object. */
  public static JsonObject part(JsonObject whole, String... names) {
    JsonObject part = new JsonObject();
    for (String name : names) {
      part.add(name, whole.get(name));
    }
    return part;
  }

  public static JsonArray array(List<?> elements) {
    JsonArray array = new JsonArray();
    elements.forEach(each -> array.add(element(each)));
    return array;
  }

  private static JsonElement element(Object value) {
    if (value == null) {
      return JsonNull.INSTANCE;
    } else if (value instanceof JsonElement element) {
      return element;
    } else if (value instanceof JsonText rendered) {
      return rendered.tree();
    } else if (value instanceof List<?> list) {
      return array(list);
    } else if (value instanceof Boolean flag) {
      return new JsonPrimitive(flag);
    } else if (value instanceof Number number) {
      return new JsonPrimitive(number);
    }
    return new JsonPrimitive((String) value);
  }

  /** Writes the same {@link #object} in UTF-8, without a tree. */
  static byte[] bytes(Object... fields) {
    return JsonBytes.of(json -> {
      json.beginObject();
      for (int i = 0; i < fields.length; i += 2) {
        json.name((String) fields[i]);
        write(fields[i + 1], json);
      }
      json.endObject();
    });
  }

  private static void write(Object value, JsonWriter json) throws IOException {
    if (value instanceof String text) {
      json.value(text);
    } else if (value instanceof List<?> list) {
      json.beginArray();
      for (Object each : list) {
        write(each, json);
      }
      json.endArray();
    } else {
      // Null, booleans, numbers, trees and rendered values all print as JSON.
      json.jsonValue(String.valueOf(value));
    }
  }

  public static String time(Timestamp time) {
    return time(Timestamps.toMillis(time));
  }

  /** Always includes milliseconds, because some apps read no other form. */
  public static String time(long ms) {
    return JsonBytes.time(ms);
  }

  /** Ids are texts, because JavaScript would round numbers beyond 2^53. */
  public static String id(long id) {
    return Long.toString(id);
  }
}
