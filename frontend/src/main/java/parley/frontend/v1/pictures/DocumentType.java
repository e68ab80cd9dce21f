package parley.frontend.v1.pictures;

import com.google.common.base.Ascii;
import com.google.common.base.Joiner;
import com.google.common.base.Utf8;
import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import parley.frontend.call.InvalidInput;
import parley.proto.v1.ErrorReason;

/** The allowed documents, named by their extensions. The log stores these names. */
enum DocumentType {
  PDF,
  DOCX,
  XLSX,
  PPTX,
  ODT,
  ODS,
  ODP;

  private static final int NAME_BYTES_MAX = 255;
  private static final int MAGIC_BYTES_MAX = 1_024;

  /** A direction override would display a false extension. Arabic and Hebrew names need none. */
  private static final Pattern NOT_IN_NAMES =
      Pattern.compile("[/\\\\\\p{Cc}\\p{Zl}\\p{Zp}\\x{202D}\\x{202E}]");

  /** Some programs write a byte order mark or blank lines first. */
  private static final Pattern PDF_MAGIC = Pattern.compile("(\\xEF\\xBB\\xBF)?\\s*%PDF-");

  private static final Pattern ZIP_MAGIC = Pattern.compile("PK\\x03\\x04");

  /** Validates a file name, and returns the type of its extension. */
  static DocumentType ofName(String field, String name) {
    if (name.isEmpty()
        || Utf8.encodedLength(name) > NAME_BYTES_MAX
        || NOT_IN_NAMES.matcher(name).find()) {
      throw new InvalidInput(
          field,
          ErrorReason.INVALID_FILE_NAME,
          "the file name '{}' is not valid: use 1 to {limit} bytes, without slashes or control"
              + " characters",
          name,
          NAME_BYTES_MAX);
    }
    for (DocumentType type : values()) {
      if (Ascii.toUpperCase(name).endsWith("." + type)) {
        return type;
      }
    }
    throw new InvalidInput(
        field,
        ErrorReason.DOCUMENT_TYPE,
        "the file '{}' can't be attached: save it as one of {types}",
        name,
        Joiner.on(", ").join(values()));
  }

  /** Refuses a file without this type's magic number. The rest of the file may be anything. */
  void checkContent(String field, ByteString content) {
    String start =
        content
            .substring(0, Math.min(content.size(), MAGIC_BYTES_MAX))
            .toString(StandardCharsets.ISO_8859_1);
    if (!(this == PDF ? PDF_MAGIC : ZIP_MAGIC).matcher(start).lookingAt()) {
      throw new InvalidInput(
          field,
          ErrorReason.DOCUMENT_TYPE,
          "the file's content is not {}: save it in that format, without a password",
          this);
    }
  }
}
