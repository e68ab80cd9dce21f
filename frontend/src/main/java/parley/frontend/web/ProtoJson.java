package parley.frontend.web;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.SerializedString;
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
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import parley.frontend.cache.Memo;
import parley.proto.v1.Post;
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
      SerializedString name,
      boolean isRepeated,
      boolean isOptional) {
    Field(FieldDescriptor field) {
      this(
          field,
          field.getType(),
          new SerializedString(field.getJsonName()),
          field.isRepeated(),
          field.hasPresence());
    }
  }

  private static final Map<Descriptor, Field[]> FIELDS = new ConcurrentHashMap<>();

  private static final Memo<Message, SerializedString> POSTS_AND_USERS =
      new Memo<>((message, json) -> 4 * json.charLength());

  private ProtoJson() {}

  static byte[] bytes(MessageOrBuilder message) {
    return JsonBytes.of(json -> writeMessage(message, json));
  }

  private static Field[] fields(Descriptor type) {
    return type.getFields().stream().sorted().map(Field::new).toArray(Field[]::new);
  }

  private static void writeMessage(MessageOrBuilder message, JsonGenerator json)
      throws IOException {
    if (message instanceof Timestamp time) {
      long ms = Timestamps.toMillis(time);
      boolean isInMs = ms % 1_000 != 0 && Timestamps.fromMillis(ms).equals(time);
      json.writeString(isInMs ? JsonBytes.time(ms) : Timestamps.toString(time));
      return;
    }
    json.writeStartObject();
    for (Field field : FIELDS.computeIfAbsent(message.getDescriptorForType(), ProtoJson::fields)) {
      if (field.isRepeated) {
        json.writeFieldName(field.name);
        json.writeStartArray();
        for (int i = 0; i < message.getRepeatedFieldCount(field.descriptor); i++) {
          writeValue(field, message.getRepeatedField(field.descriptor, i), json);
        }
        json.writeEndArray();
      } else if (!field.isOptional || message.hasField(field.descriptor)) {
        json.writeFieldName(field.name);
        writeValue(field, message.getField(field.descriptor), json);
      }
    }
    json.writeEndObject();
  }

  private static void writeValue(Field field, Object value, JsonGenerator json) throws IOException {
    switch (field.type) {
      case STRING, INT64, SINT64, SFIXED64 -> json.writeString(value.toString());
      case UINT64, FIXED64 -> json.writeString(Long.toUnsignedString((Long) value));
      case INT32, SINT32, SFIXED32 -> json.writeNumber((Integer) value);
      case UINT32, FIXED32 -> json.writeNumber(Integer.toUnsignedLong((Integer) value));
      case DOUBLE -> json.writeNumber((Double) value);
      case FLOAT -> json.writeNumber((Float) value);
      case BOOL -> json.writeBoolean((Boolean) value);
      case BYTES -> json.writeBinary(((ByteString) value).toByteArray());
      case ENUM -> json.writeString(((EnumValueDescriptor) value).getName());
      case MESSAGE, GROUP -> writeNested((Message) value, json);
    }
  }

  /** Posts and users recur on many pages. */
  private static void writeNested(Message message, JsonGenerator json) throws IOException {
    if (message instanceof Post || message instanceof User) {
      json.writeRawValue(
          POSTS_AND_USERS.get(
              message,
              missing -> new SerializedString(new String(bytes(missing), StandardCharsets.UTF_8))));
    } else {
      writeMessage(message, json);
    }
  }
}
