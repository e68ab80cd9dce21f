package parley.frontend.fake;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The OpenAPI document of a frontend. */
public record ApiDocument(JsonObject text) {

  /** One method at one path. */
  public record Operation(String method, String path, JsonObject text) {
    public String id() {
      return text.get("operationId").getAsString();
    }

    /** Returns the parameters in the path, the query or the headers. */
    public List<JsonObject> parameters(String place) {
      return objects(text, "parameters").stream()
          .filter(each -> each.get("in").getAsString().equals(place))
          .toList();
    }

    public boolean takes(String header) {
      return parameters("header").stream()
          .anyMatch(each -> each.get("name").getAsString().equals(header));
    }

    public JsonObject success() {
      return text.getAsJsonObject("responses").getAsJsonObject("200");
    }
  }

  public List<Operation> operations() {
    List<Operation> all = new ArrayList<>();
    for (var path : text.getAsJsonObject("paths").entrySet()) {
      for (var method : path.getValue().getAsJsonObject().entrySet()) {
        all.add(
            new Operation(
                method.getKey().toUpperCase(Locale.ROOT),
                path.getKey(),
                method.getValue().getAsJsonObject()));
      }
    }
    return all;
  }

  public JsonObject schemas() {
    return text.getAsJsonObject("components").getAsJsonObject("schemas");
  }

  /** Returns the part to which a reference points, and any other part itself. */
  public JsonObject resolve(JsonObject part) {
    if (!part.has("$ref")) {
      return part;
    }
    JsonObject found = text;
    for (String name : part.get("$ref").getAsString().substring(2).split("/")) {
      found = found.getAsJsonObject(name);
      assertThat(found).as("%s", part).isNotNull();
    }
    return found;
  }

  /** Fails unless a value fits its schema. The place is for the message. */
  public void check(String place, JsonElement value, JsonObject described) {
    JsonObject schema = resolve(described);
    switch (schema.get("type").getAsString()) {
      case "object" -> {
        JsonObject object = value.getAsJsonObject();
        required(schema).forEach(name -> assertThat(object.keySet()).as(place).contains(name));
        for (String name : object.keySet()) {
          JsonObject field =
              schema.has("properties")
                  ? schema.getAsJsonObject("properties").getAsJsonObject(name)
                  : schema.getAsJsonObject("additionalProperties");
          assertThat(field).as("the schema of %s.%s", place, name).isNotNull();
          check(place + "." + name, object.get(name), field);
        }
      }
      case "array" ->
          value
              .getAsJsonArray()
              .forEach(each -> check(place, each, schema.getAsJsonObject("items")));
      case "string" -> assertThat(value.getAsJsonPrimitive().isString()).as(place).isTrue();
      case "boolean" -> assertThat(value.getAsJsonPrimitive().isBoolean()).as(place).isTrue();
      default -> assertThat(value.getAsJsonPrimitive().isNumber()).as(place).isTrue();
    }
    if (schema.has("enum")) {
      assertThat(elements(schema, "enum")).as(place).contains(value);
    }
  }

  /** Returns the names of a schema's required fields. */
  public static List<String> required(JsonObject schema) {
    return elements(schema, "required").stream().map(JsonElement::getAsString).toList();
  }

  /** Returns the objects in an array, which may be absent. */
  public static List<JsonObject> objects(JsonObject part, String array) {
    return elements(part, array).stream().map(JsonElement::getAsJsonObject).toList();
  }

  private static List<JsonElement> elements(JsonObject part, String array) {
    return part.has(array) ? part.getAsJsonArray(array).asList() : List.of();
  }
}
