package parley.released;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import java.util.Set;
import java.util.TreeSet;

/** Lists what protobuf files promise, one fact on each line. */
final class ProtoApi {
  private final Set<String> lines = new TreeSet<>();
  private final boolean withNames;

  private ProtoApi(boolean withNames) {
    this.withNames = withNames;
  }

  /** Lists what the wire format, JSON and generated classes depend on. */
  static Set<String> offered(FileDescriptor... files) {
    ProtoApi api = new ProtoApi(true);
    for (FileDescriptor file : files) {
      api.addTypes(file);
      api.add(
          "%s in Java: %s, multiple files %s",
          file.getPackage(),
          file.getOptions().getJavaPackage(),
          file.getOptions().getJavaMultipleFiles());
      file.getServices().forEach(service -> service.getMethods().forEach(api::addMethod));
    }
    return api.lines;
  }

  /** Lists what stored bytes depend on. Fields may get other names. */
  static Set<String> stored(FileDescriptor file) {
    ProtoApi api = new ProtoApi(false);
    api.addTypes(file);
    return api.lines;
  }

  private void addTypes(FileDescriptor file) {
    file.getMessageTypes().forEach(this::addMessage);
    file.getEnumTypes().forEach(this::addEnum);
  }

  private void addMethod(MethodDescriptor method) {
    add(
        "%s(%s%s) %s%s",
        method.getFullName(),
        method.isClientStreaming() ? "stream " : "",
        method.getInputType().getFullName(),
        method.isServerStreaming() ? "stream " : "",
        method.getOutputType().getFullName());
  }

  private void addMessage(Descriptor message) {
    message.getNestedTypes().forEach(this::addMessage);
    message.getEnumTypes().forEach(this::addEnum);
    for (FieldDescriptor field : message.getFields()) {
      String name = withNames ? field.getFullName() : message.getFullName();
      add(
          "%s = %d %s%s",
          name, field.getNumber(), field.isRepeated() ? "repeated " : "", type(field));
      if (withNames && field.getContainingOneof() != null) {
        add("%s is in oneof %s", name, field.getContainingOneof().getName());
      }
    }
  }

  private static String type(FieldDescriptor field) {
    return switch (field.getType()) {
      case MESSAGE -> field.getMessageType().getFullName();
      case ENUM -> field.getEnumType().getFullName();
      default -> field.getType().name();
    };
  }

  private void addEnum(EnumDescriptor type) {
    type.getValues().forEach(value -> add("%s = %d", value.getFullName(), value.getNumber()));
  }

  private void add(String format, Object... values) {
    lines.add(format.formatted(values));
  }
}
