package parley.client.json;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.MalformedJsonException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.proto.v1.ParleyGrpc;

/**
 * A call of {@code parley.v1} whose request and response are in protobuf's JSON form. Immutable.
 */
public final class JsonCall {
  private static final Map<String, MethodDescriptor<?, ?>> METHODS =
      new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

  static {
    ParleyGrpc.getServiceDescriptor()
        .getMethods()
        .forEach(method -> METHODS.put(method.getBareMethodName(), method));
  }

  private final MethodDescriptor<Message, Message> method;
  private final Message request;

  private JsonCall(MethodDescriptor<Message, Message> method, Message request) {
    this.method = method;
    this.request = request;
  }

  /** Returns a call with an empty request for each method that is not a stream, sorted by name. */
  public static List<JsonCall> all() {
    return METHODS.values().stream().map(JsonCall::empty).filter(call -> !call.isStream()).toList();
  }

  /** Finds a method, ignoring case, and returns a call with an empty request. */
  public static Optional<JsonCall> find(String name) {
    return Optional.ofNullable(METHODS.get(name)).map(JsonCall::empty);
  }

  @SuppressWarnings("unchecked") // Each request is built from the method's own prototype.
  private static JsonCall empty(MethodDescriptor<?, ?> any) {
    var method = (MethodDescriptor<Message, Message>) any;
    return new JsonCall(
        method,
        ((PrototypeMarshaller<Message>) method.getRequestMarshaller()).getMessagePrototype());
  }

  /** Returns the method's name, such as {@code GetUser}. */
  public String name() {
    return method.getBareMethodName();
  }

  /** Returns whether the method is a stream, which can't be {@linkplain #send sent}. */
  public boolean isStream() {
    return method.getType() != MethodDescriptor.MethodType.UNARY;
  }

  /** Returns the JSON names of the request's fields. */
  public List<String> fields() {
    return request.getDescriptorForType().getFields().stream()
        .map(FieldDescriptor::getJsonName)
        .toList();
  }

  /**
   * Returns the same call with another request.
   *
   * @throws IllegalArgumentException if the JSON is not a request of this method; the message is
   *     for people
   */
  public JsonCall withRequest(String json) {
    checkSyntax(json);
    Message.Builder parsed = request.newBuilderForType();
    try {
      JsonFormat.parser().merge(json, parsed);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(
          "%s; %s has the fields %s".formatted(e.getMessage(), name(), fields()), e);
    }
    return new JsonCall(method, parsed.build());
  }

  /**
   * Protobuf's parser would silently drop a second object, a repeated field, or half a character.
   */
  private static void checkSyntax(String json) {
    JsonReader reader = new JsonReader(new StringReader(json));
    try {
      if (reader.peek() != JsonToken.BEGIN_OBJECT) {
        throw new IllegalArgumentException("the request must be a JSON object, such as {}");
      }
      checkTokens(reader);
    } catch (IOException e) {
      // The reader describes itself as "JsonReader at line 1 column 2 path $".
      String where = reader.toString().replaceAll("^JsonReader| path (?s).*", "");
      throw new IllegalArgumentException(
          "the request is not valid JSON%s; write one object with distinct fields, in single quotes for the shell"
              .formatted(where),
          e);
    }
  }

  private static void checkTokens(JsonReader reader) throws IOException {
    Deque<Set<String>> namesByDepth = new ArrayDeque<>();
    while (reader.peek() != JsonToken.END_DOCUMENT) {
      switch (reader.peek()) {
        case BEGIN_OBJECT -> {
          reader.beginObject();
          namesByDepth.push(new HashSet<>());
        }
        case END_OBJECT -> {
          reader.endObject();
          namesByDepth.pop();
        }
        case BEGIN_ARRAY -> reader.beginArray();
        case END_ARRAY -> reader.endArray();
        case NAME -> {
          if (!namesByDepth.element().add(reader.nextName())) {
            throw new MalformedJsonException("a field is repeated");
          }
        }
        case STRING -> {
          if (!StandardCharsets.UTF_8.newEncoder().canEncode(reader.nextString())) {
            throw new IllegalArgumentException(
                "the request has an unpaired surrogate in a \\u escape");
          }
        }
        default -> reader.skipValue();
      }
    }
  }

  /** Makes the call as {@link ParleyClient#call} does, and returns the response in one line. */
  public String send(ParleyClient client)
      throws InterruptedException, ParleyException, IOException {
    return JsonFormat.printer()
        .alwaysPrintFieldsWithNoPresence()
        .omittingInsignificantWhitespace()
        .print(ParleyClient.await(client.call(method, request)));
  }
}
