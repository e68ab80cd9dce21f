package parley.log;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import parley.proto.store.Entries;
import parley.proto.store.LogOptions;
import parley.proto.store.Mark;

/**
 * A field of {@code log.proto} with its options, which {@code log_options.proto} explains. They are
 * read once, because the primary needs them for each entry.
 *
 * @param fields the fields of the message that this field holds, by number; empty for other types
 * @param byTag the same fields by their tags on the wire, if they are texts, times or messages
 */
record MarkedField(
    FieldDescriptor descriptor,
    Mark.Content holds,
    int erasedAs,
    int maxLength,
    int maxCount,
    boolean isClusterTime,
    Map<Integer, MarkedField> fields,
    MarkedField[] byTag) {
  /** The entries of a batch, from which all other fields can be reached. */
  static final MarkedField ENTRIES =
      of(Entries.getDescriptor().findFieldByNumber(Entries.ENTRIES_FIELD_NUMBER));

  /** Takes the texts and times of an encoded entry. */
  interface Visitor {
    /**
     * Takes a field whose tag ends before {@code tagEnd}, and whose value fills {@code [from, to)}.
     */
    void visit(MarkedField field, int tagEnd, int from, int to);
  }

  private static MarkedField of(FieldDescriptor field) {
    Map<Integer, MarkedField> fields = new LinkedHashMap<>();
    if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
      field.getMessageType().getFields().forEach(inner -> fields.put(inner.getNumber(), of(inner)));
    }
    FieldOptions options = field.getOptions();
    return new MarkedField(
        field,
        options.getExtension(LogOptions.holds),
        options.getExtension(LogOptions.erasedAs),
        options.getExtension(LogOptions.maxLength),
        options.getExtension(LogOptions.maxCount),
        options.getExtension(LogOptions.clusterTime),
        fields,
        byTag(fields.values()));
  }

  private static MarkedField[] byTag(Collection<MarkedField> fields) {
    MarkedField[] byTag = {};
    for (MarkedField field : fields) {
      int type = field.descriptor.getLiteType().getWireType();
      if (field.isClusterTime || type == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
        int tag = field.descriptor.getNumber() << 3 | type;
        byTag = Arrays.copyOf(byTag, Math.max(byTag.length, tag + 1));
        byTag[tag] = field;
      }
    }
    return byTag;
  }

  /** Returns a field of a command by their names, such as "Report" and "text". */
  static MarkedField named(String command, String field) {
    return of(
        Entries.getDescriptor().getFile().findMessageTypeByName(command).findFieldByName(field));
  }

  boolean isErasable() {
    return holds == Mark.Content.ERASABLE || holds == Mark.Content.SECRET;
  }

  /** Visits the encoded entries in {@code [from, to)} without decoding them. */
  static void walk(byte[] batch, int from, int to, Visitor visitor) {
    CodedInputStream in = CodedInputStream.newInstance(batch, from, to - from);
    try {
      while (in.readTag() != 0) {
        ENTRIES.walk(in, from, visitor);
      }
    } catch (IOException e) {
      throw new MalformedEntries("a batch of " + batch.length + " bytes cannot be read", e);
    }
  }

  private void walk(CodedInputStream in, int start, Visitor visitor) throws IOException {
    int limit = in.pushLimit(in.readRawVarint32());
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      MarkedField field = tag > 0 && tag < byTag.length ? byTag[tag] : null;
      if (field == null) {
        in.skipField(tag);
      } else if (field.fields.isEmpty()) {
        int tagEnd = start + in.getTotalBytesRead();
        int length = field.isClusterTime ? Long.BYTES : in.readRawVarint32();
        int from = start + in.getTotalBytesRead();
        in.skipRawBytes(length);
        visitor.visit(field, tagEnd, from, from + length);
      } else {
        field.walk(in, start, visitor);
      }
    }
    in.popLimit(limit);
  }
}
