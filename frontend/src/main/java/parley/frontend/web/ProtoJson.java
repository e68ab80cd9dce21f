package parley.frontend.web;

import com.google.gson.stream.JsonWriter;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import parley.frontend.cache.Memo;
import parley.proto.v1.ListUpcomingResponse.Entry;
import parley.proto.v1.Post;
import parley.proto.v1.Talk;
import parley.proto.v1.User;

/**
 * Writes the messages of {@code parley.v1} in protobuf's JSON mapping, with default values. {@code
 * JsonFormat} gives the same result, but cannot reuse parts ({@code ProtoJsonTest}). Any thread may
 * call.
 */
final class ProtoJson {
  private record Field(
      FieldDescriptor descriptor,
      FieldDescriptor.Type type,
      String name,
      boolean isRepeated,
      boolean isOptional) {
    Field(FieldDescriptor field) {
      this(field, field.getType(), field.getJsonName(), field.isRepeated(), field.hasPresence());
    }
  }

  private static final Map<Descriptor, Field[]> FIELDS = new ConcurrentHashMap<>();

  private static final Memo<Message, String> RECURRING =
      new Memo<>((message, json) -> 4 * json.length());

  private ProtoJson() {}

  static byte[] bytes(MessageOrBuilder message) {
    return encoded(message).getBytes(StandardCharsets.ISO_8859_1);
  }

  /**
   * Returns the JSON with one character for each byte of its UTF-8. So a cached part is encoded
   * once and then only copied. Encoding a whole page would take three times as long.
   */
  private static String encoded(MessageOrBuilder message) {
    return JsonBytes.text(json -> writeMessage(message, json));
  }

  private static String encoded(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  private static Field[] fields(Descriptor type) {
    return type.getFields().stream().sorted().map(Field::new).toArray(Field[]::new);
  }

  private static void writeMessage(MessageOrBuilder message, JsonWriter json) throws IOException {
    if (message instanceof Timestamp time) {
      long ms = Timestamps.toMillis(time);
      boolean isInMs = ms % 1_000 != 0 && Timestamps.fromMillis(ms).equals(time);
      json.value(isInMs ? JsonBytes.time(ms) : Timestamps.toString(time));
      return;
    }
    json.beginObject();
    for (Field field : FIELDS.computeIfAbsent(message.getDescriptorForType(), ProtoJson::fields)) {
      if (field.isRepeated) {
        json.name(field.name);
        json.beginArray();
        for (int i = 0; i < message.getRepeatedFieldCount(field.descriptor); i++) {
          writeValue(field, message.getRepeatedField(field.descriptor, i), json);
        }
        json.endArray();
      } else if (!field.isOptional || message.hasField(field.descriptor)) {
        json.name(field.name);
        writeValue(field, message.getField(field.descriptor), json);
      }
    }
    json.endObject();
  }

  private static void writeValue(Field field, Object value, JsonWriter json) throws IOException {
    switch (field.type) {
      case STRING -> json.value(encoded((String) value));
      case INT64, SINT64, SFIXED64 -> json.value(value.toString());
      case UINT64, FIXED64 -> json.value(Long.toUnsignedString((Long) value));
      case INT32, SINT32, SFIXED32 -> json.value((Integer) value);
      case UINT32, FIXED32 -> json.value(Integer.toUnsignedLong((Integer) value));
      case DOUBLE, FLOAT ->
          json.jsonValue(
              Double.isFinite(((Number) value).doubleValue())
                  ? value.toString()
                  : "\"" + value + "\"");
      case BOOL -> json.value((Boolean) value);
      case BYTES ->
          json.value(Base64.getEncoder().encodeToString(((ByteString) value).toByteArray()));
      case ENUM -> json.value(((EnumValueDescriptor) value).getName());
      case MESSAGE, GROUP -> writeNested((Message) value, json);
    }
  }

  /**
   * Posts, users and talks recur on many pages, and an open Upcoming reads its entries every 10 s.
   */
  private static void writeNested(Message message, JsonWriter json) throws IOException {
    if (message instanceof Post
        || message instanceof User
        || message instanceof Talk
        || message instanceof Entry) {
      json.jsonValue(RECURRING.get(message, ProtoJson::encoded));
    } else {
      writeMessage(message, json);
    }
  }
}
