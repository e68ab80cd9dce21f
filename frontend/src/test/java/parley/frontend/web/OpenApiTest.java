package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import parley.frontend.fake.ApiDocument;
import parley.frontend.fake.ApiDocument.Operation;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.proto.v1.ErrorReason;

/** The HTTP interface works as its own description says. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OpenApiTest {
  private static final Pattern PART = Pattern.compile("\\{(\\w+)}");

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final Browser browser = cluster.browser(1);
  private ApiDocument api;
  private JsonObject document;
  private List<Operation> operations;

  @BeforeAll
  void start() throws Exception {
    api = new ApiDocument(browser.json("GET /openapi.json", ""));
    document = api.text();
    operations = api.operations();
  }

  private static String name(JsonObject parameter) {
    return parameter.get("name").getAsString();
  }

  private void resolveAll(JsonElement part) {
    if (part instanceof JsonArray array) {
      array.forEach(this::resolveAll);
    } else if (part instanceof JsonObject object) {
      api.resolve(object);
      object.asMap().values().forEach(this::resolveAll);
    }
  }

  private Stream<String> taking(String header) {
    return operations.stream().filter(each -> each.takes(header)).map(Operation::id);
  }

  @Test
  void declaresTheHeadersForRetriesAndStreams() {
    assertThat(taking("idempotency-key"))
        .containsExactlyInAnyOrder(
            "CreatePost", "CreateGroupPost", "CreateFollowersPost", "SendMessage");
    assertThat(taking("last-event-id")).containsExactly("WatchHomeTimeline");
    assertThat(taking("parley-heartbeat")).containsExactly("WatchHomeTimeline");
  }

  @Test
  void describesErrorsWithTheirHeaders() {
    JsonObject described =
        document
            .getAsJsonObject("components")
            .getAsJsonObject("responses")
            .getAsJsonObject("Error");
    Set<String> headers = new TreeSet<>();
    for (ErrorReason reason : List.of(ErrorReason.SIGN_IN_REQUIRED, ErrorReason.HOST_BUSY)) {
      Response error = Errors.answer(reason, "no");
      String body = new String(error.body(), StandardCharsets.UTF_8);
      api.check(reason.name(), JsonParser.parseString(body), json(described));
      headers.addAll(error.headers().keySet());
    }
    assertThat(headers).containsAll(described.getAsJsonObject("headers").keySet());
  }

  @Test
  void eachOperationHasOneDescribedTag() {
    List<JsonObject> tags = ApiDocument.objects(document, "tags");
    assertThat(tags).allMatch(tag -> !tag.get("description").getAsString().isBlank());
    assertThat(operations).allMatch(each -> each.text().getAsJsonArray("tags").size() == 1);
    assertThat(operations.stream().map(each -> each.text().get("tags").getAsString()).distinct())
        .containsExactlyInAnyOrderElementsOf(tags.stream().map(OpenApiTest::name).toList());
  }

  /** Generators drop the dots from the names of their classes. */
  @Test
  void schemasDifferByMoreThanDots() {
    assertThat(api.schemas().keySet().stream().map(name -> name.replace(".", "")))
        .doesNotHaveDuplicates();
  }

  @Test
  void marksWhatRequestsNeedAndResponsesAlwaysHave() {
    assertThat(ApiDocument.required(api.schemas().getAsJsonObject("CreateGroupPostBody")))
        .containsExactly("post");
    assertThat(ApiDocument.required(api.schemas().getAsJsonObject("CreatePostRequest")))
        .containsExactly("author");
    assertThat(ApiDocument.required(api.schemas().getAsJsonObject("Post")))
        .contains("index", "text", "pictures")
        .doesNotContain("poll", "editTime");
  }

  @Test
  void declaresTheHeaderForGroupsWhereItMatters() {
    assertThat(taking("parley-features"))
        .contains(
            "ListHomeTimeline",
            "WatchHomeTimeline",
            "GetPost",
            "CreatePost",
            "CreateGroupPost",
            "SchedulePost",
            "DeletePost",
            "AddReaction",
            "AddReport",
            "Vote",
            "DownloadDocument",
            "StreamPosts")
        .doesNotContain("ListUpcoming", "SignIn", "FollowUser");
  }

  @Test
  void isSoundInItself() {
    assertThat(document.get("openapi").getAsString()).isEqualTo("3.1.0");
    assertThat(document.getAsJsonObject("info").asMap()).containsKeys("title", "version");
    resolveAll(document);
    assertThat(operations.stream().map(Operation::id)).doesNotHaveDuplicates();
    assertThat(
            document.getAsJsonObject("paths").keySet().stream().map(p -> p.replaceAll("\\w+}", "")))
        .as("paths that differ by more than their parts' names")
        .doesNotHaveDuplicates();
    for (Operation operation : operations) {
      assertThat(operation.text().get("description").getAsString()).as(operation.id()).isNotBlank();
      assertThat(operation.text().getAsJsonObject("responses").keySet()).contains("200");
      assertThat(operation.parameters("path"))
          .allMatch(part -> part.get("required").getAsBoolean());
      assertThat(operation.parameters("path").stream().map(OpenApiTest::name))
          .containsExactlyElementsOf(
              PART.matcher(operation.path()).results().map(part -> part.group(1)).toList());
    }
  }

  @Test
  void namesWhatIsServed() throws Exception {
    assertThat(operations.stream().map(each -> each.method() + " " + each.path()))
        .containsAll(ParleyRoutes.ROUTES.stream().map(ParleyRoutes.Route::path).toList())
        .contains("GET /livez", "GET /readyz");
    for (String path : document.getAsJsonObject("paths").keySet()) {
      HttpResponse<String> answer = browser.send("OPTIONS " + path.replaceAll("[{}]", ""), "");
      assertThat(answer.headers().firstValue("allow").orElse("nothing").split(", "))
          .as(path)
          .containsExactlyInAnyOrderElementsOf(
              operations.stream()
                  .filter(each -> each.path().equals(path))
                  .map(Operation::method)
                  .toList());
    }
  }

  /** Knows nothing but the description. */
  private JsonObject call(String id, Map<String, String> values) throws Exception {
    Operation operation =
        operations.stream().filter(each -> each.id().equals(id)).findFirst().orElseThrow();
    TreeSet<String> left = new TreeSet<>(values.keySet());
    String path = operation.path();
    for (JsonObject part : operation.parameters("path")) {
      path = path.replace("{" + name(part) + "}", escape(values.get(name(part))));
      left.remove(name(part));
    }
    StringBuilder query = new StringBuilder();
    for (JsonObject parameter : operation.parameters("query")) {
      if (left.remove(name(parameter))) {
        query.append(query.isEmpty() ? '?' : '&');
        query.append(name(parameter)).append('=').append(escape(values.get(name(parameter))));
      }
    }
    JsonObject body = new JsonObject();
    if (operation.text().has("requestBody")) {
      JsonObject schema = json(operation.text().getAsJsonObject("requestBody"));
      for (String field : schema.getAsJsonObject("properties").keySet()) {
        if (left.remove(field)) {
          body.addProperty(field, values.get(field));
        }
      }
    }
    assertThat(left).as("what %s has no place for", id).isEmpty();
    HttpResponse<String> answer =
        browser.send(
            operation.method() + " " + path + query, body.isEmpty() ? "" : body.toString());
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    JsonElement told = JsonParser.parseString(answer.body());
    api.check(id, told, json(operation.success()));
    return told.getAsJsonObject();
  }

  private static String escape(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private JsonObject json(JsonObject message) {
    JsonObject content = message.getAsJsonObject("content").getAsJsonObject("application/json");
    return api.resolve(content.getAsJsonObject("schema"));
  }

  @Test
  void requestsMadeFromItWork() throws Exception {
    call("CreateUser", Map.of("name", "ann", "displayName", "Ann Ä"));
    call("CreateUser", Map.of("name", "bob"));
    call("FollowUser", Map.of("follower", "bob", "followee", "ann"));
    String index =
        call("CreatePost", Map.of("author", "ann", "text", "a & b", "requestId", "1"))
            .get("index")
            .getAsString();
    JsonObject home =
        call("ListHomeTimeline", Map.of("user", "bob", "range.after", "1", "pageSize", "5"));
    assertThat(home.getAsJsonArray("posts")).hasSize(1);
    assertThat(call("GetPost", Map.of("index", index)).get("text").getAsString())
        .isEqualTo("a & b");
    assertThat(call("BatchGetUsers", Map.of("names", "bob")).getAsJsonArray("users")).hasSize(1);
    call("ListUsers", Map.of("query", "Ä", "viewer", "bob"));
    call("GetCluster", Map.of());
    call("DeletePost", Map.of("author", "ann", "index", index));
  }
}
