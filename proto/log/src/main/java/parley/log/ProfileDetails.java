package parley.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;

/**
 * The parts of a profile that need {@link EntryCodec#PROTECTED_FORMAT}.
 *
 * @param header the wide picture above the profile, or {@link Picture#NONE}
 */
public record ProfileDetails(Picture header, List<Field> fields) {
  public static final ProfileDetails NONE = new ProfileDetails(Picture.NONE, List.of());

  public static final int FIELDS_MAX = 4;

  /** The longest name of a field, and the longest value. */
  public static final int FIELD_CHARS_MAX = 255;

  /** A labeled line of plain text. */
  public record Field(String name, String value) {}

  /** Encodes the details for the log. Empty for {@link #NONE}. */
  public ByteString encode() {
    var message = parley.proto.store.ProfileDetails.newBuilder().setHeader(header.encode());
    fields.forEach(
        field -> message.addFieldsBuilder().setName(field.name()).setValue(field.value()));
    return message.build().toByteString();
  }

  /** Decodes details. Erased ones show nothing, but differ from {@link #NONE}. */
  public static ProfileDetails decode(ByteString bytes) {
    if (bytes.isEmpty()) {
      return NONE;
    }
    try {
      var message = parley.proto.store.ProfileDetails.parseFrom(bytes);
      return new ProfileDetails(
          Picture.decode(message.getHeader()),
          message.getFieldsList().stream()
              .map(field -> new Field(field.getName(), field.getValue()))
              .toList());
    } catch (InvalidProtocolBufferException erased) {
      return new ProfileDetails(Picture.GONE, List.of());
    }
  }
}
