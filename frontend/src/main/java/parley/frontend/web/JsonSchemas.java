package parley.frontend.web;

import com.google.common.graph.Traverser;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Timestamp;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Describes protobuf messages in their JSON form, as the schemas of an OpenAPI document. */
final class JsonSchemas {
  private final JsonObject schemas;
  private final ProtoComments comments;
  private final Set<Descriptor> inRequests;

  /**
   * @param schemas gets each schema to which this object returns a reference
   * @param requests the types of all requests
   */
  JsonSchemas(JsonObject schemas, ProtoComments comments, List<Descriptor> requests) {
    this.schemas = schemas;
    this.comments = comments;
    this.inRequests = withParts(requests);
  }

  /** Returns these messages, and all that they can contain. */
  static Set<Descriptor> withParts(List<Descriptor> messages) {
    Set<Descriptor> all = new HashSet<>();
    Traverser.<Descriptor>forGraph(message ->
            message.getFields().stream()
                .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                .map(FieldDescriptor::getMessageType)
                .toList())
        .breadthFirst(messages)
        .forEach(all::add);
    return all;
  }

  /** Returns a reference to the schema of a message. */
  JsonObject refer(Descriptor message) {
    return refer(message, () -> object(message.getFields()));
  }

  /** Returns a reference to a new schema with some fields of a request. */
  JsonObject refer(String name, Collection<FieldDescriptor> fields) {
    schemas.add(name, object(fields));
    return reference("schemas", name);
  }

  private JsonObject refer(GenericDescriptor type, Supplier<JsonObject> schema) {
    String name = name(type);
    if (!schemas.has(name)) {
      schemas.add(name, new JsonObject()); // so that a message may have fields of its own type
      schemas.add(name, described(schema.get(), comments.of(type)));
    }
    return reference("schemas", name);
  }

  /**
   * Generators drop the dots from a name. So {@code Series.Date} becomes {@code DateOfSeries},
   * because {@code SeriesDate} exists too.
   */
  private static String name(GenericDescriptor type) {
    String name = type.getFullName().substring(type.getFile().getPackage().length() + 1);
    boolean collides =
        name.contains(".") && type.getFile().findMessageTypeByName(name.replace(".", "")) != null;
    return collides ? type.getName() + "Of" + name.substring(0, name.lastIndexOf('.')) : name;
  }

  private JsonObject object(Collection<FieldDescriptor> fields) {
    JsonObject properties = new JsonObject();
    fields.forEach(field ->
        properties.add(field.getJsonName(), described(of(field, one(field)), comments.of(field))));
    JsonObject schema = type("object", "");
    schema.add("properties", properties);
    JsonArray required =
        array(fields.stream().filter(this::isRequired).map(FieldDescriptor::getJsonName));
    if (!required.isEmpty()) {
      schema.add("required", required);
    }
    return schema;
  }

  /** In a response, {@link ProtoJson} omits only the fields that can be absent. */
  private boolean isRequired(FieldDescriptor field) {
    return inRequests.contains(field.getContainingType())
        ? comments.isRequired(field)
        : !field.hasPresence();
  }

  /** Returns the schema of a field in a path or a query, which refuse an enum's value 0. */
  JsonObject ofParameter(FieldDescriptor field) {
    return of(
        field,
        field.getJavaType() == FieldDescriptor.JavaType.ENUM
            ? oneOf(field.getEnumType().getValues().stream().filter(it -> it.getNumber() != 0))
            : one(field));
  }

  private static JsonObject of(FieldDescriptor field, JsonObject element) {
    if (!field.isRepeated()) {
      return element;
    }
    JsonObject schema = type("array", "");
    schema.add("items", element);
    return schema;
  }

  /** Returns the schema of one value of a field. */
  private JsonObject one(FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case INT -> type("integer", "int32");
      case LONG ->
          type("string", field.getType() == FieldDescriptor.Type.FIXED64 ? "uint64" : "int64");
      case DOUBLE -> type("number", "double");
      case BOOLEAN -> type("boolean", "");
      case STRING -> type("string", "");
      case BYTE_STRING -> type("string", "byte");
      case MESSAGE ->
          field.getMessageType().equals(Timestamp.getDescriptor())
              ? type("string", "date-time")
              : refer(field.getMessageType());
      case ENUM -> {
        EnumDescriptor type = field.getEnumType();
        yield refer(type, () -> oneOf(type.getValues().stream()));
      }
      default -> throw new IllegalStateException(field + " has no JSON schema: add its type here");
    };
  }

  private static JsonObject oneOf(Stream<EnumValueDescriptor> values) {
    JsonObject schema = type("string", "");
    schema.add("enum", array(values.map(EnumValueDescriptor::getName)));
    return schema;
  }

  static JsonObject type(String name, String format) {
    JsonObject schema = new JsonObject();
    schema.addProperty("type", name);
    if (!format.isEmpty()) {
      schema.addProperty("format", format);
    }
    return schema;
  }

  /** Adds the description, unless it is empty. */
  static JsonObject described(JsonObject part, String description) {
    if (!description.isEmpty()) {
      part.addProperty("description", description);
    }
    return part;
  }

  static JsonObject reference(String kind, String name) {
    JsonObject reference = new JsonObject();
    reference.addProperty("$ref", "#/components/%s/%s".formatted(kind, name));
    return reference;
  }

  static JsonObject with(String name, JsonElement value) {
    JsonObject object = new JsonObject();
    object.add(name, value);
    return object;
  }

  static JsonArray array(Stream<String> texts) {
    return texts.collect(JsonArray::new, JsonArray::add, JsonArray::addAll);
  }
}
