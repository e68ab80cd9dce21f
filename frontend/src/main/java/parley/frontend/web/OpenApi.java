package parley.frontend.web;

import static com.google.common.base.CaseFormat.LOWER_CAMEL;
import static com.google.common.base.CaseFormat.UPPER_CAMEL;
import static parley.frontend.web.JsonSchemas.array;
import static parley.frontend.web.JsonSchemas.described;
import static parley.frontend.web.JsonSchemas.reference;
import static parley.frontend.web.JsonSchemas.type;
import static parley.frontend.web.JsonSchemas.with;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.frontend.v1.ParleyService;
import parley.frontend.v1.Topic;
import parley.frontend.web.ParleyRoutes.Route;
import parley.proto.v1.ParleyGrpc;

/**
 * Describes the HTTP interface for programs, in OpenAPI 3.1. It completes {@code openapi.json} with
 * the declarations of the calls, and with the messages and comments of {@code parley.proto}.
 */
final class OpenApi {
  private static final Pattern PART = Pattern.compile("\\{(\\w+)}");
  private static final String JSON = "application/json";
  private static final String JSON_LINES = "application/jsonl";

  /** The names of the fields that can identify posts, or pictures that posts may show. */
  private static final Set<String> OF_POSTS =
      Set.of("index", "indexes", "posts", "reply_to", "add_posts", "unless_posted");

  private final ProtoComments comments;
  private final JsonSchemas schemas;
  private final JsonObject paths;
  private final Set<String> ids = new HashSet<>();

  private OpenApi(JsonObject document) {
    FileDescriptor proto = method(ParleyRoutes.ROUTES.getFirst()).getFile();
    comments = new ProtoComments(proto);
    schemas =
        new JsonSchemas(
            document.getAsJsonObject("components").getAsJsonObject("schemas"),
            comments,
            ParleyRoutes.ROUTES.stream().map(route -> method(route).getInputType()).toList());
    paths = document.getAsJsonObject("paths");
    JsonObject info = document.getAsJsonObject("info");
    described(info, info.get("description").getAsString() + "\n\n" + comments.of(proto));
    JsonArray tags = new JsonArray();
    for (Topic topic : Topic.values()) {
      tags.add(described(with("name", new JsonPrimitive(topic.title())), topic.description()));
    }
    document.add("tags", tags);
    ParleyRoutes.ROUTES.forEach(this::addRoute);
  }

  /** Completes the file. */
  static byte[] complete(byte[] file) {
    JsonObject document =
        JsonParser.parseString(new String(file, StandardCharsets.UTF_8)).getAsJsonObject();
    new OpenApi(document);
    return document.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static MethodDescriptor method(Route route) {
    return ((ProtoMethodDescriptorSupplier) route.call().getSchemaDescriptor())
        .getMethodDescriptor();
  }

  private void addRoute(Route route) {
    String[] words = route.path().split(" ");
    String verb = words[0].toLowerCase(Locale.ROOT);
    List<String> parts = PART.matcher(words[1]).results().map(part -> part.group(1)).toList();
    MethodDescriptor method = method(route);
    String id = newId(method, parts);

    JsonObject operation = new JsonObject();
    operation.addProperty("operationId", id);
    operation.add("tags", array(Stream.of(ParleyService.topicOf(route.declared()).title())));
    described(operation, comments.of(method));
    if (route.declared().isForAdministrators()) {
      JsonArray schemes = new JsonArray();
      schemes.add(with("token", new JsonArray()));
      operation.add("security", schemes);
    }

    Map<String, FieldDescriptor> fields = new LinkedHashMap<>();
    (method.isClientStreaming() ? opening(method) : method.getInputType())
        .getFields()
        .forEach(field -> fields.put(field.getJsonName(), field));
    JsonArray parameters = new JsonArray();
    parts.forEach(name -> parameters.add(parameter("path", name, fields.remove(name))));
    if (method.isClientStreaming() && method.isServerStreaming()) {
      operation.add(
          "requestBody", required(content(JSON_LINES, schemas.refer(method.getInputType())), true));
    } else if (method.isClientStreaming()) {
      addToQuery(parameters, "", fields.values());
      operation.add("requestBody", required(file(), true));
    } else if (verb.equals("get") || verb.equals("delete")) {
      addToQuery(parameters, "", fields.values());
    } else if (!fields.isEmpty()) {
      JsonObject body = content(JSON, schemas.refer(id + "Body", fields.values()));
      operation.add(
          "requestBody", required(body, fields.values().stream().anyMatch(comments::isRequired)));
    }
    addHeaders(parameters, route);
    operation.add("parameters", parameters);

    JsonObject responses = with("200", described(success(route), "Success."));
    responses.add("default", reference("responses", "Error"));
    operation.add("responses", responses);
    if (!paths.has(words[1])) {
      paths.add(words[1], new JsonObject());
    }
    paths.getAsJsonObject(words[1]).add(verb, operation);
  }

  /** Names a call's first route like the call, and a second one also after its first part. */
  private String newId(MethodDescriptor method, List<String> parts) {
    return ids.add(method.getName())
        ? method.getName()
        : method.getName()
            + "By"
            + LOWER_CAMEL.to(UPPER_CAMEL, parts.isEmpty() ? "body" : parts.getFirst());
  }

  /** Returns the type of a stream's first message, whose fields the address can have. */
  private static Descriptor opening(MethodDescriptor method) {
    return method.getInputType().findFieldByName("opening").getMessageType();
  }

  private JsonObject success(Route route) {
    if (route.call() == ParleyGrpc.getDownloadDocumentMethod()) {
      JsonObject download = file();
      download.add(
          "headers", with("content-disposition", reference("headers", "content-disposition")));
      return download;
    }
    MethodDescriptor method = method(route);
    return content(
        !method.isServerStreaming()
            ? JSON
            : method.isClientStreaming() ? JSON_LINES : "text/event-stream",
        schemas.refer(method.getOutputType()));
  }

  private void addHeaders(JsonArray parameters, Route route) {
    if (dependsOnGroups(route)) {
      JsonObject features =
          header(
              HttpRequestCalls.FEATURES.name(),
              "With `groups`, a token also sees the posts of its user's groups, and posts for"
                  + " followers only. Without it, these do not exist for this call.");
      features.addProperty("example", "groups");
      parameters.add(required(features, comments.needsFeatures(method(route))));
    }
    String keyField = ParleyRoutes.KEY_FIELDS.get(method(route).getInputType());
    if (keyField != null) {
      parameters.add(
          header(
              ParleyRoutes.POST_KEY,
              "Replaces `%s`. The call needs one of the two.".formatted(keyField)));
    }
    if (route.call() == ParleyGrpc.getWatchHomeTimelineMethod()) {
      parameters.add(
          header("last-event-id", "The id of the last received event. Replaces `cursor`."));
      parameters.add(
          header(
              "parley-heartbeat",
              "With `frequent`, the stream gets a comment each second, unless its host is busy."));
    }
  }

  /** Returns whether a call can name or return a post, and sees groups only with the header. */
  static boolean dependsOnGroups(Route route) {
    MethodDescriptor method = method(route);
    return !route.declared().alwaysSeesGroups()
        && JsonSchemas.withParts(List.of(method.getInputType(), method.getOutputType())).stream()
            .flatMap(message -> message.getFields().stream())
            .anyMatch(field -> OF_POSTS.contains(field.getName()));
  }

  /**
   * Adds a parameter for each field. A field inside a field gets a parameter with both names,
   * joined by a dot.
   */
  private void addToQuery(JsonArray parameters, String prefix, Collection<FieldDescriptor> fields) {
    for (FieldDescriptor field : fields) {
      String name = prefix + field.getJsonName();
      if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
        addToQuery(parameters, name + ".", field.getMessageType().getFields());
      } else {
        parameters.add(parameter("query", name, field));
      }
    }
  }

  private JsonObject parameter(String in, String name, FieldDescriptor field) {
    return required(
        parameter(in, name, comments.of(field), schemas.ofParameter(field)),
        in.equals("path") || comments.isRequired(field));
  }

  private static JsonObject parameter(
      String in, String name, String description, JsonObject schema) {
    JsonObject parameter = new JsonObject();
    parameter.addProperty("name", name);
    parameter.addProperty("in", in);
    parameter.add("schema", schema);
    return described(parameter, description);
  }

  private static JsonObject header(String name, String description) {
    return parameter("header", name, description, type("string", ""));
  }

  private static JsonObject required(JsonObject part, boolean isRequired) {
    if (isRequired) {
      part.addProperty("required", true);
    }
    return part;
  }

  private static JsonObject file() {
    return content(Response.FILE_TYPE, type("string", "binary"));
  }

  private static JsonObject content(String type, JsonObject schema) {
    return with("content", with(type, with("schema", schema)));
  }
}
