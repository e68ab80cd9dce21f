package parley.frontend.cost;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.UrlEscapers;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.ApiDocument;
import parley.frontend.fake.ApiDocument.Operation;
import parley.frontend.fake.Browser;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;

/**
 * Sends the calls of {@code requests.txt} over HTTP, as the OpenAPI document describes them. Each
 * request and response must fit its schema. Before a request succeeds, it must be refused without
 * each of its required fields and headers.
 */
@Tag("exhaustive")
class OpenApiRequestsTest {
  private static final String FILE = "application/octet-stream";
  private static final String JSON_LINES = "application/jsonl";

  /** Has a required field that no row of the file has. */
  private static final Row PROFILE =
      new Row("profile", "ann", "UpdateUser", "name: 'ann' fields {items {name: 'a'}}", Map.of());

  @AutoClose private final CostRun run;
  private final Browser browser;
  private final ApiDocument api;

  /** The required parts whose absence was refused, each with its schema or operation. */
  private final Set<String> refused = new TreeSet<>();

  private final Set<String> accepted = new TreeSet<>();

  OpenApiRequestsTest() throws Exception {
    run = new CostRun(store -> Population.fill(store, RequestCostTest.SMALL));
    browser = run.cluster().browser(CostRun.HOST);
    api = new ApiDocument(browser.json("GET /openapi.json", ""));
  }

  @Test
  void everyCallWorksAsDescribed() throws Exception {
    new Call(PROFILE).check();
    for (Row row : Row.readAll()) {
      run.prepare(row);
      boolean isDescribed = !row.isHttp() && row.option(Row.Option.LIVE).isEmpty();
      run.check(row, isDescribed ? new Call(row).check() : run.send(row).finish());
    }

    assertThat(accepted).as("required parts that a request can omit").isEmpty();
    Set<String> required = new TreeSet<>();
    for (Operation operation : api.operations()) {
      requiredParameters(operation).forEach(name -> required.add(operation.id() + "." + name));
      if (operation.text().has("requestBody")) {
        addRequiredFields(
            schema(operation.text().getAsJsonObject("requestBody")), required, new HashSet<>());
      }
    }
    assertThat(refused).as("required parts that some row has").containsAll(required);
  }

  /** Treats the token as a header, and leaves out the parts of the path. */
  private static List<String> requiredParameters(Operation operation) {
    List<String> names = new ArrayList<>();
    for (String place : List.of("query", "header")) {
      operation.parameters(place).stream()
          .filter(each -> each.has("required"))
          .forEach(each -> names.add(name(each)));
    }
    if (!ApiDocument.objects(operation.text(), "security").isEmpty()) {
      names.add("authorization");
    }
    return names;
  }

  private void addRequiredFields(JsonObject described, Set<String> required, Set<String> seen) {
    JsonObject schema = api.resolve(described);
    if (schema.has("items")) {
      addRequiredFields(schema.getAsJsonObject("items"), required, seen);
    } else if (schema.has("properties") && seen.add(reference(described))) {
      ApiDocument.required(schema).forEach(name -> required.add(reference(described) + "." + name));
      for (JsonElement field : schema.getAsJsonObject("properties").asMap().values()) {
        addRequiredFields(field.getAsJsonObject(), required, seen);
      }
    }
  }

  private static String name(JsonObject parameter) {
    return parameter.get("name").getAsString();
  }

  private static String reference(JsonObject described) {
    return described.get("$ref").getAsString();
  }

  /** Returns the content type of a request body or a response. */
  private static String type(JsonObject message) {
    return message.getAsJsonObject("content").keySet().iterator().next();
  }

  private static JsonObject schema(JsonObject message) {
    return message
        .getAsJsonObject("content")
        .getAsJsonObject(type(message))
        .getAsJsonObject("schema");
  }

  /** A row as an HTTP request. */
  private final class Call {
    private final Row row;
    private final MethodDescriptor<?, ?> method;
    private final Operation operation;
    private final JsonObject parameters = new JsonObject();

    /** The fields of all of the row's messages, except those that are parameters. */
    private final JsonObject body = new JsonObject();

    Call(Row row) throws Exception {
      this.row = row;
      method = row.call();
      for (String text : run.expand(row, row.request()).split(" ; ")) {
        String json = JsonFormat.printer().print((Message) ParleyClient.request(method, text));
        JsonParser.parseString(json).getAsJsonObject().asMap().forEach(body::add);
      }
      JsonObject fields = body.has("opening") ? body.getAsJsonObject("opening") : body;
      List<Operation> routes =
          api.operations().stream()
              .filter(each -> each.id().matches(row.method() + "(By\\w+)?"))
              .toList();
      operation =
          routes.stream()
              .filter(each -> each.parameters("path").stream().allMatch(it -> fields.has(name(it))))
              .findFirst()
              .orElse(routes.getFirst());

      // Protobuf's JSON omits a number that is 0.
      operation.parameters("path").forEach(part -> parameters.addProperty(name(part), 0));
      for (JsonObject parameter : ApiDocument.objects(operation.text(), "parameters")) {
        move(fields, name(parameter), name(parameter));
      }
      if (operation.takes("idempotency-key")) {
        move(fields, fields.has("post") ? "post.requestId" : "requestId", "idempotency-key");
      }
      if (!row.caller().equals("-")) {
        parameters.addProperty("authorization", run.authorization(row));
        parameters.addProperty("parley-features", "groups");
      }
    }

    private void move(JsonObject fields, String field, String parameter) {
      String[] names = field.split("\\.", 2);
      if (fields.has(names[0]) && names.length == 2) {
        move(fields.getAsJsonObject(names[0]), names[1], parameter);
      } else if (fields.has(field)) {
        parameters.add(parameter, fields.remove(field));
      }
    }

    /** Returns the response as {@link Exchange} would. */
    String check() throws Exception {
      for (String name : requiredParameters(operation)) {
        sendWithout(parameters, name, operation.id());
      }
      JsonObject described = operation.text().getAsJsonObject("requestBody");
      if (described != null && !type(described).equals(FILE)) {
        api.check(row.toString(), body, schema(described));
        sendWithoutEachField(body, schema(described));
      }

      HttpResponse<String> response = send();
      assertThat(response.statusCode()).as("%s: %s", row, response.body()).isEqualTo(200);
      JsonObject success = operation.success();
      assertThat(response.headers().firstValue("content-type")).contains(type(success));
      if (type(success).equals(FILE)) {
        assertThat(success.getAsJsonObject("headers").keySet())
            .allMatch(name -> response.headers().firstValue(name).isPresent());
        return "OK " + response.body();
      }
      api.check(row.toString(), JsonParser.parseString(response.body()), schema(success));
      var marshaller = (PrototypeMarshaller<?>) method.getResponseMarshaller();
      Message.Builder message = ((Message) marshaller.getMessagePrototype()).newBuilderForType();
      JsonFormat.parser().merge(response.body(), message);
      return "OK " + message.build();
    }

    private void sendWithoutEachField(JsonElement value, JsonObject described) throws Exception {
      JsonObject schema = api.resolve(described);
      if (value instanceof JsonArray array) {
        sendWithoutEachField(array.get(0), schema.getAsJsonObject("items"));
      } else if (value instanceof JsonObject object) {
        for (String name : ApiDocument.required(schema)) {
          sendWithout(object, name, reference(described));
        }
        for (String name : List.copyOf(object.keySet())) {
          sendWithoutEachField(
              object.get(name), schema.getAsJsonObject("properties").getAsJsonObject(name));
        }
      }
    }

    private void sendWithout(JsonObject object, String name, String owner) throws Exception {
      assertThat(object.keySet()).as("%s", row).contains(name);
      JsonElement value = object.remove(name);
      int status = send().statusCode();
      object.add(name, value);
      boolean isRefused = Set.of(400, 401, 403, 404, 412).contains(status);
      (isRefused ? refused : accepted).add(owner + "." + name);
    }

    private HttpResponse<String> send() throws Exception {
      String path = operation.path();
      for (JsonObject part : operation.parameters("path")) {
        String value = parameters.get(name(part)).getAsString();
        path =
            path.replace("{" + name(part) + "}", UrlEscapers.urlPathSegmentEscaper().escape(value));
      }
      StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
      for (JsonObject parameter : operation.parameters("query")) {
        for (JsonElement value : values(name(parameter))) {
          query.add(name(parameter) + "=" + URLEncoder.encode(value.getAsString(), UTF_8));
        }
      }
      HttpRequest.Builder request = browser.request(path + query);
      List<String> headers = new ArrayList<>(List.of("authorization"));
      operation.parameters("header").forEach(header -> headers.add(name(header)));
      headers.forEach(name -> values(name).forEach(it -> request.header(name, it.getAsString())));
      JsonObject described = operation.text().getAsJsonObject("requestBody");
      if (described == null) {
        request.method(operation.method(), BodyPublishers.noBody());
      } else {
        request
            .header("content-type", type(described))
            .method(operation.method(), encode(type(described)));
      }
      HttpResponse<String> response =
          browser.client().send(request.build(), BodyHandlers.ofString());
      Simulation.settle();
      return response;
    }

    private List<JsonElement> values(String parameter) {
      return switch (parameters.get(parameter)) {
        case JsonArray array -> array.asList();
        case JsonPrimitive value -> List.of(value);
        case null, default -> List.of();
      };
    }

    private BodyPublisher encode(String type) {
      return switch (type) {
        case FILE ->
            BodyPublishers.ofByteArray(Base64.getDecoder().decode(body.get("piece").getAsString()));
        case JSON_LINES ->
            BodyPublishers.ofString(
                body.entrySet().stream()
                    .map(line -> "{\"%s\":%s}\n".formatted(line.getKey(), line.getValue()))
                    .collect(joining()));
        default -> BodyPublishers.ofString(body.toString());
      };
    }
  }
}
