package parley.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;

/** Decodes the messages that the log stores as bytes, which erasure may have overwritten. */
public final class StoredValues {
  private StoredValues() {}

  /**
   * Decodes a value. One that a crash or a backup left half erased counts as erased, and so has no
   * fields.
   */
  public static <T> T decode(Parser<T> parser, ByteString value) {
    try {
      return parser.parseFrom(value);
    } catch (InvalidProtocolBufferException halfErased) {
      return decode(parser, ByteString.EMPTY);
    }
  }
}
