package parley.frontend.web;

import com.google.common.base.Throwables;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.util.JsonFormat;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import parley.frontend.error.ApiError;
import parley.proto.v1.ErrorReason;

/** Converts protobuf messages to and from JSON, and sets fields from addresses. */
final class JsonMessages {

  private static final Pattern UNKNOWN_FIELD = Pattern.compile("Cannot find field: (\\S+) in ");
  private static final Pattern NESTING_LIMIT = Pattern.compile("Nesting limit (\\d+) reached");

  private static final Map<Descriptor, Map<String, FieldDescriptor>> FIELDS =
      new ConcurrentHashMap<>();

  private JsonMessages() {}

  static String print(MessageOrBuilder message) {
    return new String(ProtoJson.bytes(message), StandardCharsets.UTF_8);
  }

  /** Sets the fields that the JSON has. */
  static void read(String json, Message.Builder message) {
    try {
      JsonFormat.parser().merge(json, message);
    } catch (InvalidProtocolBufferException e) {
      Matcher unknown = UNKNOWN_FIELD.matcher(e.getMessage());
      throw new ApiError(
              unknown.lookingAt() ? ErrorReason.UNKNOWN_FIELD : ErrorReason.MALFORMED_REQUEST,
              unknown.lookingAt()
                  ? "there is no field %s; there are %s"
                      .formatted(unknown.group(1), names(message.getDescriptorForType()))
                  // An error with a cause comes from the parser, and speaks of Java.
                  : e.getCause() != null
                      ? explain(e)
                      : "the JSON is not what is asked for: " + e.getMessage())
          .toGrpc();
    }
  }

  /** Says why the parser has refused a body. Only its message tells the two causes apart. */
  static String explain(Exception refusal) {
    Matcher nesting =
        NESTING_LIMIT.matcher(String.valueOf(Throwables.getRootCause(refusal).getMessage()));
    return nesting.lookingAt()
        ? "the JSON is nested more than %s levels deep: send a flatter object"
            .formatted(nesting.group(1))
        : "the body is no JSON object";
  }

  /**
   * Sets a field.
   *
   * @param name its name in JSON or in {@code parley.proto}; a dot leads to a field inside a field
   */
  static void set(Message.Builder message, String name, List<String> values) {
    int dot = name.indexOf('.');
    FieldDescriptor field =
        find(message.getDescriptorForType(), dot < 0 ? name : name.substring(0, dot));
    if (field != null && dot >= 0 && isMessage(field) && !field.isRepeated()) {
      set(message.getFieldBuilder(field), name.substring(dot + 1), values);
    } else if (field == null || dot >= 0 || isMessage(field)) {
      throw new ApiError(
              ErrorReason.UNKNOWN_FIELD,
              "there is no parameter %s; there are %s"
                  .formatted(name, names(message.getDescriptorForType())))
          .toGrpc();
    } else if (field.isRepeated()) {
      values.forEach(value -> message.addRepeatedField(field, parse(field, value)));
    } else {
      message.setField(field, parse(field, values.get(0)));
    }
  }

  private static FieldDescriptor find(Descriptor type, String name) {
    return FIELDS.computeIfAbsent(type, JsonMessages::fieldsByName).get(name);
  }

  private static Map<String, FieldDescriptor> fieldsByName(Descriptor type) {
    Map<String, FieldDescriptor> fields = new HashMap<>();
    for (FieldDescriptor field : type.getFields()) {
      fields.put(field.getJsonName(), field);
      fields.put(field.getName(), field);
    }
    return fields;
  }

  private static String names(Descriptor type) {
    return type.getFields().stream()
        .map(FieldDescriptor::getJsonName)
        .collect(Collectors.joining(", "));
  }

  private static boolean isMessage(FieldDescriptor field) {
    return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
  }

  private static Object parse(FieldDescriptor field, String value) {
    try {
      return switch (field.getJavaType()) {
        case INT -> Integer.valueOf(value);
        case LONG ->
            field.getType() == FieldDescriptor.Type.FIXED64
                ? Long.parseUnsignedLong(value)
                : Long.parseLong(value);
        case BOOLEAN -> parseBoolean(value);
        case STRING -> value;
        case ENUM -> parseEnum(field.getEnumType(), value);
        default -> throw new IllegalStateException(field + " is in no address");
      };
    } catch (NumberFormatException e) {
      throw Request.invalid(
          "%s=%s is no whole number, or too large".formatted(field.getJsonName(), value));
    }
  }

  private static EnumValueDescriptor parseEnum(EnumDescriptor type, String value) {
    EnumValueDescriptor found = type.findValueByName(value.toUpperCase(Locale.ROOT));
    if (found == null || found.getNumber() == 0) {
      throw Request.invalid(
          "'%s' is none of %s"
              .formatted(
                  value,
                  type.getValues().stream()
                      .filter(known -> known.getNumber() != 0)
                      .map(known -> known.getName().toLowerCase(Locale.ROOT))
                      .collect(Collectors.joining(", "))));
    }
    return found;
  }

  private static boolean parseBoolean(String value) {
    return switch (value) {
      case "true", "" -> true;
      case "false" -> false;
      default -> throw Request.invalid("'%s' is neither true nor false".formatted(value));
    };
  }
}
