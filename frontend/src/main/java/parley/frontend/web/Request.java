package parley.frontend.web;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.multipart.Attribute;
import io.netty.handler.codec.http.multipart.DefaultHttpDataFactory;
import io.netty.handler.codec.http.multipart.HttpPostRequestDecoder;
import io.netty.handler.codec.http.multipart.InterfaceHttpData;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import parley.frontend.call.Connections;
import parley.frontend.call.RouteScope;
import parley.frontend.error.ApiError;
import parley.frontend.i18n.Language;
import parley.frontend.timing.CallTimer;
import parley.log.TokenRights;
import parley.log.TokenScope;
import parley.proto.v1.AddPictureRequest.Opening;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Picture;

/**
 * A request of an HTTP client. On the connection's thread only, except that one of the {@link
 * BlockingHandlers} may read it.
 */
public final class Request {
  /**
   * A parameter of the query, for clients that cannot send headers, such as browsers' EventSource.
   */
  static final String TOKEN = "access_token";

  /** The same for the header {@code parley-features}. */
  static final String FEATURES = "features";

  /** Each field in an object repeats the object's name, so a long one would take much memory. */
  private static final int NAME_LENGTH_MAX = 100;

  private final HttpRequest head;
  private final HttpCaller client;
  private final String path;

  private final BodyStream bodyStream;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final Channel unscoped;
  private Channel parley;
  private Optional<RouteScope> scope = Optional.empty();
  private ByteBuf body;
  private Map<String, String> parts = Map.of();
  private Map<String, List<String>> values;
  private final List<Map.Entry<String, String>> bodyFields = new ArrayList<>();

  Request(
      HttpRequest head, HttpCaller client, ByteBuf body, BodyStream bodyStream, Channel parley) {
    this.head = head;
    this.client = client;
    this.path = new QueryStringDecoder(head.uri()).rawPath();
    this.body = body;
    this.bodyStream = bodyStream;
    this.unscoped = parley;
    this.parley = parley;
  }

  /** Returns the header {@code authorization}, or its substitute; null if there is neither. */
  static String authorization(HttpRequest head) {
    String header = head.headers().get("authorization");
    if (header != null) {
      return header;
    }
    String token = inQuery(head, TOKEN);
    if (token == null && opensSocket(head)) {
      // In browsers, a script can set no other header here. So apps put the token first into this
      // one.
      String protocols = head.headers().get(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL);
      token = protocols == null ? null : protocols.split(",", 2)[0].strip();
    }
    return token == null ? null : "Bearer " + token;
  }

  private static String inQuery(HttpRequest head, String name) {
    if (!head.uri().contains(name)) {
      return null;
    }
    try {
      List<String> all = new QueryStringDecoder(head.uri()).parameters().get(name);
      return all == null ? null : all.get(0);
    } catch (IllegalArgumentException e) {
      return null; // the error appears when the rest of the query is read
    }
  }

  /** Returns the features that the client asks for. Mastodon's apps always get groups. */
  static String features(HttpRequest head) {
    if (head.uri().startsWith("/api/")) {
      return "groups";
    }
    List<String> features =
        new ArrayList<>(head.headers().getAll(HttpRequestCalls.FEATURES.name()));
    Optional.ofNullable(inQuery(head, FEATURES)).ifPresent(features::add);
    return String.join(",", features);
  }

  /** Returns the header {@code authorization}, or its substitute. */
  public Optional<String> authorization() {
    return Optional.ofNullable(authorization(head));
  }

  /**
   * Returns whether the client wants a web socket. Each text of a live answer is then a message.
   */
  public boolean opensSocket() {
    return opensSocket(head);
  }

  static boolean opensSocket(HttpRequest head) {
    return head.headers().containsValue(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true);
  }

  /** Returns whether the client runs on this machine, and is no proxy for another one. */
  public boolean isLocal() {
    return client.isLocal();
  }

  /** Returns whether another site's page has sent this request, unless it is a GET. */
  boolean isForeign() {
    return client.attributes().get(OwnSite.FOREIGN) != null;
  }

  /** Returns the connection's thread. Any thread may hand it a task. */
  public Executor thread() {
    return client.thread();
  }

  /**
   * Returns a future that completes on the connection's thread after a delay. Any thread may call.
   */
  public CompletableFuture<Void> after(Duration delay) {
    CompletableFuture<Void> due = new CompletableFuture<>();
    var _ =
        client.timers().schedule(() -> due.complete(null), delay.toNanos(), TimeUnit.NANOSECONDS);
    return due;
  }

  /** Returns the connection's thread as a scheduler. */
  ScheduledExecutorService timers() {
    return client.timers();
  }

  /** Returns the timer of this request. */
  public CallTimer timer() {
    return client.attributes().get(CallTimer.KEY);
  }

  /** Returns the address under which the client's share is counted. */
  String address() {
    return Connections.address(client.attributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
  }

  /**
   * Returns a future that the connection completes when the answer is sent, or the client has left.
   */
  public CompletableFuture<Void> ended() {
    return ended;
  }

  /**
   * Copies the body for another thread, because the connection frees its buffer when the client
   * leaves.
   */
  void detachBody() {
    body = Unpooled.wrappedBuffer(ByteBufUtil.getBytes(body));
  }

  /** Returns the method in capitals; GET for HEAD. */
  public String method() {
    String method = head.method().name();
    return method.equals("HEAD") ? "GET" : method;
  }

  /** Returns the path with the query, escaped as they were sent. */
  String uri() {
    return head.uri();
  }

  /** Returns the path without the query, escaped as it was sent. */
  public String path() {
    return path;
  }

  /** Returns a part of the path, by its name in the route. */
  public String part(String name) {
    return parts.get(name);
  }

  Map<String, String> parts() {
    return parts;
  }

  Request withParts(Map<String, String> found) {
    parts = found;
    return this;
  }

  /** Returns a header. Joins several of one name with commas. */
  public Optional<String> header(String name) {
    List<String> all = head.headers().getAll(name);
    return all.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", all));
  }

  /**
   * Returns the address by which the client reached this host, such as {@code https://host1:8055}.
   */
  public String origin() {
    return client.origin();
  }

  /**
   * Returns the language that the reader has chosen on the page, or else the one that the client
   * prefers.
   */
  public Language language() {
    return chosenLanguage()
        .orElseGet(() -> Language.accepted(header("accept-language").orElse("")));
  }

  Optional<Language> chosenLanguage() {
    return header("cookie").flatMap(Language::chosen);
  }

  /** Returns whether nobody on the network can read what the client sends. */
  public boolean isSecret() {
    return client.isSecret();
  }

  /** Returns the parameters of the query, each with all its values. */
  public Map<String, List<String>> query() {
    try {
      // A live stream would keep cached parameters for as long as it is open.
      return new QueryStringDecoder(head.uri()).parameters();
    } catch (IllegalArgumentException e) {
      throw invalid("the query is not escaped as URLs are: " + e.getMessage());
    }
  }

  /**
   * Returns the first value of a parameter. It can be in the query, in a form, or in a JSON object.
   */
  public Optional<String> value(String name) {
    return values(name).stream().findFirst();
  }

  /** Returns all values of a parameter, in order; empty if there are none. */
  public List<String> values(String name) {
    return read().getOrDefault(name, List.of());
  }

  /**
   * Returns all parameters by name, each with all its values. Fields inside a field of a JSON
   * object have names as in a form, such as {@code source[privacy]} and {@code fields[0][name]}.
   */
  public Map<String, List<String>> values() {
    return Collections.unmodifiableMap(read());
  }

  private Map<String, List<String>> read() {
    if (values == null) {
      values = new LinkedHashMap<>();
      query().forEach((key, all) -> values.put(key, new ArrayList<>(all)));
      String type = header("content-type").orElse("").toLowerCase(Locale.ROOT);
      if (bodyStream != null) {
        return values; // the body is read by upload()
      } else if (type.startsWith("application/json")) {
        json().asMap().forEach(this::addField);
      } else if (type.contains("form")) {
        addForm();
      }
    }
    return values;
  }

  /** Returns the parameters in the body, in the order in which they were sent. */
  public List<Map.Entry<String, String>> bodyFields() {
    read();
    return Collections.unmodifiableList(bodyFields);
  }

  private void addValue(String name, String value) {
    read().computeIfAbsent(name, absent -> new ArrayList<>()).add(value);
    bodyFields.add(Map.entry(name, value));
  }

  /** Returns the body as text. */
  public String body() {
    checkText(body, body.readerIndex(), body.readableBytes());
    return body.toString(StandardCharsets.UTF_8);
  }

  /** Returns the JSON object in the body; an empty object if there is no body. */
  public JsonObject json() {
    return parseJson(body());
  }

  static JsonObject parseJson(String text) {
    try {
      return text.isBlank() ? new JsonObject() : JsonParser.parseString(text).getAsJsonObject();
    } catch (JsonParseException | IllegalStateException e) {
      throw invalid(JsonMessages.explain(e));
    }
  }

  /**
   * Calls a method of {@code parley.v1} in the name of this client. The call has the client's
   * authorization, and ends when the client goes. The answer arrives on this thread. An error is
   * gRPC's.
   */
  public <Q, R> CompletionStage<R> call(MethodDescriptor<Q, R> method, Q question) {
    CompletableFuture<R> answer = new CompletableFuture<>();
    ClientCalls.asyncUnaryCall(
        parley.newCall(method, CallOptions.DEFAULT),
        question,
        new StreamObserver<>() {
          @Override
          public void onNext(R reply) {
            answer.complete(reply);
          }

          @Override
          public void onError(Throwable why) {
            answer.completeExceptionally(why);
          }

          @Override
          public void onCompleted() {
            // The reply was everything.
          }
        });
    return answer;
  }

  /** Returns the same request, whose calls have another authorization. */
  public Request withAuthorization(String authorization) {
    Metadata headers = new Metadata();
    headers.put(HttpRequestCalls.AUTHORIZATION, authorization);
    return withHeaders(headers);
  }

  /** Gives this request a {@link RouteScope} in place of any earlier one, and returns it. */
  public Request withScope(TokenScope needed) {
    RouteScope ofRoute = new RouteScope(needed);
    Metadata headers = new Metadata();
    headers.put(InProcessServer.SCOPE, ofRoute);
    parley =
        ClientInterceptors.intercept(unscoped, MetadataUtils.newAttachHeadersInterceptor(headers));
    scope = Optional.of(ofRoute);
    return this;
  }

  /** Returns the token's rights, which are known after {@link #withScope} and one call. */
  public TokenRights rights() {
    return scope.orElseThrow().rights();
  }

  /** Returns the same request, whose calls have further headers. */
  Request withHeaders(Metadata headers) {
    ClientInterceptor attach = MetadataUtils.newAttachHeadersInterceptor(headers);
    return new Request(head, client, body, bodyStream, ClientInterceptors.intercept(parley, attach))
        .withParts(parts);
  }

  /**
   * Answers with the messages of a stream, as fast as the client reads them.
   *
   * @param type the content type, such as {@code text/event-stream}
   * @param text converts a message; the next one waits until this is done
   */
  public <Q, R> CompletionStage<Response> stream(
      MethodDescriptor<Q, R> method,
      Q question,
      String type,
      Function<R, CompletionStage<String>> text) {
    return stream(method, question, type, text, why -> "");
  }

  /** Does the same, with a last text for an error: see {@link StreamingAnswer#farewell}. */
  <Q, R> CompletionStage<Response> stream(
      MethodDescriptor<Q, R> method,
      Q question,
      String type,
      Function<R, CompletionStage<String>> text,
      Function<StatusRuntimeException, String> lastText) {
    ClientCall<Q, R> call = parley.newCall(method, CallOptions.DEFAULT);
    StreamingAnswer<R> live =
        new StreamingAnswer<>(call, type, text) {
          @Override
          String farewell(StatusRuntimeException why) {
            return lastText.apply(why);
          }
        };
    call.start(live, new Metadata());
    call.request(1);
    call.sendMessage(question);
    call.halfClose();
    return live.response();
  }

  /** Returns the body of a streamed request; null for any other. */
  BodyStream bodyStream() {
    return bodyStream;
  }

  /**
   * Uploads pictures from a form. Fields before a file are known when it begins. All others are
   * known when the uploads have ended.
   *
   * @param fields the fields that may have a file
   * @param readsAll whether to read the remaining fields before failing for a refused file
   * @param opening called when a file begins
   * @return the pictures by field
   */
  public CompletionStage<Map<String, Picture>> upload(
      List<String> fields, boolean readsAll, Supplier<Opening> opening) {
    return bodyStream == null
        ? CompletableFuture.completedStage(Map.of())
        : UploadBody.upload(this, fields, readsAll, opening);
  }

  /** Creates a parser for a form that arrives as a {@link #bodyStream}. */
  FormFile formFile(List<String> fields, BiConsumer<String, byte[]> files) {
    hold(FormFile.PARSER_BYTES);
    return new FormFile(
        head,
        fields,
        files,
        (name, value) -> {
          hold(2L * (name.length() + value.length()));
          addValue(name, value);
        });
  }

  /** Charges the client for memory until this request ends. */
  void hold(long bytes) {
    LongConsumer held = client.attributes().get(Connections.HELD);
    held.accept(bytes);
    var _ = ended.thenRun(() -> held.accept(-bytes));
  }

  /**
   * Returns a channel with the rights of {@link #call}, for calls that {@link #stream} cannot make.
   */
  public Channel parley() {
    return parley;
  }

  /** Refuses bytes that are no UTF-8, because decoding would silently replace them. */
  static void checkText(ByteBuf bytes, int from, int length) {
    if (!ByteBufUtil.isText(bytes, from, length, StandardCharsets.UTF_8)) {
      throw invalid("the body is no text in UTF-8");
    }
  }

  static RuntimeException invalid(String why) {
    return new ApiError(ErrorReason.MALFORMED_REQUEST, why).toGrpc();
  }

  private void addField(String name, JsonElement value) {
    if (name.length() > NAME_LENGTH_MAX) {
      throw invalid("the body has a field with too long a name");
    }
    if (value.isJsonPrimitive()) {
      addValue(name, value.getAsString());
    } else if (value instanceof JsonObject object) {
      object.asMap().forEach((part, each) -> addField("%s[%s]".formatted(name, part), each));
    } else if (value instanceof JsonArray array) {
      if (array.isEmpty()) {
        // An empty list may mean something other than a missing one.
        values.putIfAbsent(name, new ArrayList<>());
      }
      for (int i = 0; i < array.size(); i++) {
        JsonElement each = array.get(i);
        addField(each.isJsonPrimitive() ? name : "%s[%d]".formatted(name, i), each);
      }
    }
  }

  private void addForm() {
    HttpRequest whole =
        new DefaultFullHttpRequest(
            head.protocolVersion(),
            head.method(),
            head.uri(),
            Forms.buffer(ByteBufUtil.getBytes(body)),
            head.headers(),
            head.headers());
    List<InterfaceHttpData> form =
        Forms.parse(() ->
            new HttpPostRequestDecoder(new DefaultHttpDataFactory(false), whole)
                .getBodyHttpDatas());
    for (InterfaceHttpData each : form) {
      if (each instanceof Attribute field) {
        addValue(field.getName(), Forms.parse(field::getValue));
      }
    }
  }
}
