package parley.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Map;
import parley.proto.store.LogOptions;

/**
 * Derives from the options in {@code log_options.proto} which log format a command or a query
 * needs, so that a feature needs no gate of its own. It uses reflection, so ask only during an
 * upgrade. Stateless and thread-safe.
 */
public final class NeededFormat {
  private NeededFormat() {}

  /** Returns the first format that has this command, with all its fields and its kind of record. */
  public static int of(Command command) {
    int ofRecord =
        command instanceof Command.RecordWrite write
            ? RecordKind.of(write.kind()).map(RecordKind::format).orElse(0)
            : 0;
    return Math.max(ofRecord, of(EntryCodec.message(new Entry(0, 0, command))));
  }

  /** Returns the newest format that the options of a message and of its present fields name. */
  public static int of(Message message) {
    int format = message.getDescriptorForType().getOptions().getExtension(LogOptions.sinceFormat);
    for (Map.Entry<FieldDescriptor, Object> present : message.getAllFields().entrySet()) {
      FieldDescriptor field = present.getKey();
      format = Math.max(format, field.getOptions().getExtension(LogOptions.fieldSinceFormat));
      Object value = present.getValue();
      for (Object one : value instanceof List<?> many ? many : List.of(value)) {
        format = Math.max(format, ofValue(field, one));
      }
    }
    return format;
  }

  private static int ofValue(FieldDescriptor field, Object value) {
    if (value instanceof EnumValueDescriptor constant) {
      return constant.getOptions().getExtension(LogOptions.valueSinceFormat);
    }
    if (value instanceof ByteString bytes && field.getName().equals("more")) {
      return of(More.decode(bytes).message());
    }
    return value instanceof Message inner ? of(inner) : 0;
  }
}
