package parley.frontend.web;

import static com.google.common.base.CaseFormat.LOWER_CAMEL;
import static com.google.common.base.CaseFormat.UPPER_CAMEL;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Timestamp;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.proto.v1.ParleyGrpc;

/**
 * Describes the HTTP interface for programs, in OpenAPI 3.1. It completes {@code openapi.json} with
 * the routes, and with the messages and comments of {@code parley.proto}.
 */
final class OpenApi {
  private static final String PROTOS = "/parley/proto/descriptors.binpb";
  private static final Pattern PART = Pattern.compile("\\{(\\w+)}");

  /** The names of the fields that can identify posts, or pictures that posts may show. */
  private static final Set<String> OF_POSTS =
      Set.of("index", "indexes", "posts", "reply_to", "add_posts", "unless_posted");

  /** The comments by location, as {@code descriptor.proto} defines it. */
  private final Map<List<Integer>, String> comments = new HashMap<>();

  private final JsonObject paths;
  private final JsonObject schemas;
  private final Set<String> ids = new HashSet<>();

  private OpenApi(JsonObject document) {
    paths = document.getAsJsonObject("paths");
    schemas = document.getAsJsonObject("components").getAsJsonObject("schemas");
    readComments(method(ParleyRoutes.ROUTES.get(0)).getFile().getFullName());
    JsonObject info = document.getAsJsonObject("info");
    String about = comments.get(List.of(FileDescriptorProto.SYNTAX_FIELD_NUMBER));
    info.addProperty("description", info.get("description").getAsString() + "\n\n" + about);
    ParleyRoutes.ROUTES.forEach(this::addRoute);
  }

  /** Completes the file. */
  static byte[] complete(byte[] file) {
    JsonObject document =
        JsonParser.parseString(new String(file, StandardCharsets.UTF_8)).getAsJsonObject();
    new OpenApi(document);
    return document.toString().getBytes(StandardCharsets.UTF_8);
  }

  private void readComments(String proto) {
    try (InputStream in = OpenApi.class.getResourceAsStream(PROTOS)) {
      FileDescriptorSet.parseFrom(in).getFileList().stream()
          .filter(file -> file.getName().equals(proto))
          .flatMap(file -> file.getSourceCodeInfo().getLocationList().stream())
          .forEach(at -> comments.put(at.getPathList(), unwrap(at.getLeadingComments())));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + PROTOS + " from Parley's own files", e);
    }
  }

  /** Joins the lines of a paragraph. Keeps indented lines. */
  private static String unwrap(String comment) {
    return comment.replaceAll("(?m)^ ", "").strip().replaceAll("(?<!\n)\n(?![\n ])", " ");
  }

  private static MethodDescriptor method(ParleyRoutes.Route route) {
    return ((ProtoMethodDescriptorSupplier) route.call().getSchemaDescriptor())
        .getMethodDescriptor();
  }

  private void addRoute(ParleyRoutes.Route route) {
    String[] words = route.path().split(" ");
    String verb = words[0].toLowerCase(Locale.ROOT);
    MethodDescriptor method = method(route);
    String id = method.getName();
    boolean bringsFile = method.isClientStreaming() && !method.isServerStreaming();
    Map<String, FieldDescriptor> fields = new LinkedHashMap<>();
    (bringsFile ? opening(method) : method.getInputType())
        .getFields()
        .forEach(field -> fields.put(field.getJsonName(), field));

    JsonArray parameters = new JsonArray();
    Matcher part = PART.matcher(words[1]);
    while (part.find()) {
      String name = part.group(1);
      JsonObject parameter = parameter("path", name, fields.remove(name));
      parameter.addProperty("required", true);
      parameters.add(parameter);
      if (ids.contains(id)) {
        id = method.getName() + "By" + LOWER_CAMEL.to(UPPER_CAMEL, name);
      }
    }
    if (ids.contains(id)) {
      id += "ByBody"; // A second route without any parts.
    }
    ids.add(id);

    JsonObject operation = new JsonObject();
    operation.addProperty("operationId", id);
    operation.addProperty("description", comment(location(method)));
    if (bringsFile) {
      fields.values().forEach(field -> addToQuery(parameters, "", field));
      operation.add("requestBody", with("content", with("*/*", new JsonObject())));
    } else if (method.isClientStreaming()) {
      operation.add("requestBody", content(method, refer(method.getInputType())));
    } else if (verb.equals("get") || verb.equals("delete")) {
      fields.values().forEach(field -> addToQuery(parameters, "", field));
    } else if (!fields.isEmpty()) {
      operation.add("requestBody", content(method, object(fields.values())));
    }
    if (dependsOnGroups(route)) {
      parameters.add(featuresHeader());
    }
    operation.add("parameters", parameters);
    JsonObject answer =
        route.call() == ParleyGrpc.getDownloadDocumentMethod()
            ? with("content", with(Response.FILE_TYPE, new JsonObject()))
            : content(method, refer(method.getOutputType()));
    answer.addProperty("description", "Success.");
    operation.add("responses", with("200", answer));
    operation.getAsJsonObject("responses").add("default", reference("responses", "Error"));
    if (!paths.has(words[1])) {
      paths.add(words[1], new JsonObject());
    }
    paths.getAsJsonObject(words[1]).add(verb, operation);
  }

  /** Returns whether a call can name or return a post, and sees groups only with the header. */
  static boolean dependsOnGroups(ParleyRoutes.Route route) {
    MethodDescriptor method = method(route);
    return !route.declared().alwaysSeesGroups()
        && Stream.of(method.getInputType(), method.getOutputType())
            .anyMatch(message -> concernsPosts(message, new HashSet<>()));
  }

  private static boolean concernsPosts(Descriptor message, Set<Descriptor> seen) {
    return seen.add(message)
        && message.getFields().stream()
            .anyMatch(field ->
                OF_POSTS.contains(field.getName())
                    || field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                        && concernsPosts(field.getMessageType(), seen));
  }

  private static JsonObject featuresHeader() {
    JsonObject header = with("schema", type("string", ""));
    header.addProperty("name", HttpRequestCalls.FEATURES.name());
    header.addProperty("in", "header");
    header.addProperty("example", "groups");
    header.addProperty(
        "description",
        "With `groups`, a token also sees the posts of its user's groups, and posts for followers"
            + " only. Without it, these do not exist for this call.");
    return header;
  }

  /**
   * Returns the type of the first message of a stream with a file. Over HTTP, the address has its
   * fields.
   */
  private static Descriptor opening(MethodDescriptor method) {
    return method.getInputType().findFieldByName("opening").getMessageType();
  }

  /**
   * Adds a parameter for a field. A field inside it gets a parameter with both names, joined by a
   * dot.
   */
  private void addToQuery(JsonArray parameters, String prefix, FieldDescriptor field) {
    String name = prefix + field.getJsonName();
    if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
      field
          .getMessageType()
          .getFields()
          .forEach(inner -> addToQuery(parameters, name + ".", inner));
    } else {
      parameters.add(parameter("query", name, field));
    }
  }

  private JsonObject parameter(String in, String name, FieldDescriptor field) {
    JsonObject parameter = new JsonObject();
    parameter.addProperty("name", name);
    parameter.addProperty("in", in);
    // Only the path names the author of a stream of posts.
    JsonObject schema = field == null ? type("string", "") : schema(field);
    if (schema.has("description")) {
      parameter.add("description", schema.remove("description"));
    }
    parameter.add("schema", schema);
    return parameter;
  }

  private static JsonObject content(MethodDescriptor method, JsonObject schema) {
    String type =
        !method.isServerStreaming()
            ? "application/json"
            : method.isClientStreaming() ? "application/jsonl" : "text/event-stream";
    return with("content", with(type, with("schema", schema)));
  }

  /** Returns a reference to a message's schema. Adds the schema if it is missing. */
  private JsonObject refer(Descriptor message) {
    String name = message.getFullName().substring(message.getFile().getPackage().length() + 1);
    if (!schemas.has(name)) {
      schemas.add(name, new JsonObject()); // so that a message may have fields of its own type
      JsonObject schema = object(message.getFields());
      schema.addProperty("description", comment(location(message)));
      schemas.add(name, schema);
    }
    return reference("schemas", name);
  }

  private JsonObject object(Collection<FieldDescriptor> fields) {
    JsonObject properties = new JsonObject();
    fields.forEach(field -> properties.add(field.getJsonName(), schema(field)));
    JsonObject schema = with("properties", properties);
    schema.addProperty("type", "object");
    return schema;
  }

  private JsonObject schema(FieldDescriptor field) {
    JsonObject schema = one(field);
    if (field.isRepeated()) {
      schema = with("items", schema);
      schema.addProperty("type", "array");
    }
    String comment = comment(location(field));
    if (!comment.isEmpty()) {
      schema.addProperty("description", comment);
    }
    return schema;
  }

  /** Returns the schema for the field's form in JSON. */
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
      case ENUM -> oneOf(field.getEnumType());
      default -> throw new IllegalStateException("nobody has said what " + field + " is in JSON");
    };
  }

  /** Returns the names of an enum without "unspecified", which nobody should send. */
  private static JsonObject oneOf(EnumDescriptor type) {
    JsonArray names = new JsonArray();
    type.getValues().stream()
        .filter(value -> value.getNumber() != 0)
        .forEach(value -> names.add(value.getName()));
    JsonObject schema = type("string", "");
    schema.add("enum", names);
    return schema;
  }

  private static JsonObject type(String name, String format) {
    JsonObject schema = new JsonObject();
    schema.addProperty("type", name);
    if (!format.isEmpty()) {
      schema.addProperty("format", format);
    }
    return schema;
  }

  private static JsonObject reference(String kind, String name) {
    JsonObject reference = new JsonObject();
    reference.addProperty("$ref", "#/components/%s/%s".formatted(kind, name));
    return reference;
  }

  private static JsonObject with(String name, JsonElement value) {
    JsonObject object = new JsonObject();
    object.add(name, value);
    return object;
  }

  private String comment(List<Integer> location) {
    return comments.getOrDefault(location, "");
  }

  private static List<Integer> location(MethodDescriptor method) {
    return List.of(
        FileDescriptorProto.SERVICE_FIELD_NUMBER,
        method.getService().getIndex(),
        ServiceDescriptorProto.METHOD_FIELD_NUMBER,
        method.getIndex());
  }

  private static List<Integer> location(FieldDescriptor field) {
    List<Integer> location = new ArrayList<>(location(field.getContainingType()));
    location.addAll(List.of(DescriptorProto.FIELD_FIELD_NUMBER, field.getIndex()));
    return location;
  }

  private static List<Integer> location(Descriptor message) {
    Descriptor outer = message.getContainingType();
    List<Integer> location = new ArrayList<>(outer == null ? List.of() : location(outer));
    location.add(
        outer == null
            ? FileDescriptorProto.MESSAGE_TYPE_FIELD_NUMBER
            : DescriptorProto.NESTED_TYPE_FIELD_NUMBER);
    location.add(message.getIndex());
    return location;
  }
}
