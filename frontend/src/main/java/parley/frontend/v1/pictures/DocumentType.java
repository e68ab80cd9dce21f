package parley.frontend.v1.pictures;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Joiner;
import com.google.common.base.Utf8;
import com.google.common.primitives.Bytes;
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
  ODP,
  ICS;

  private static final int NAME_BYTES_MAX = 255;
  private static final int MAGIC_BYTES_MAX = 1_024;

  /** A direction override would display a false extension. Arabic and Hebrew names need none. */
  private static final Pattern NOT_IN_NAMES =
      Pattern.compile("[/\\\\\\p{Cc}\\p{Zl}\\p{Zp}\\x{202D}\\x{202E}]");

  private static final CharMatcher INVISIBLE =
      CharMatcher.whitespace()
          .or(CharMatcher.forPredicate(c -> Character.getType(c) == Character.FORMAT));

  private static final Pattern CALENDAR_MAGIC =
      Pattern.compile("(\\xEF\\xBB\\xBF|\\s)*+BEGIN:VCALENDAR", Pattern.CASE_INSENSITIVE);

  private static final Pattern COMPOUND_FILE_MAGIC = Pattern.compile("\\xD0\\xCF\\x11\\xE0");

  private static final Pattern ZIP_MAGIC = Pattern.compile("PK\\x03\\x04");

  /** Removes spaces and invisible characters after the extension. */
  static String trimName(String name) {
    return INVISIBLE.trimTrailingFrom(name);
  }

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
    boolean isZip = ZIP_MAGIC.matcher(start).lookingAt();
    boolean matches =
        switch (this) {
          // PDF readers skip what mail programs and printers put before the header.
          case PDF -> start.contains("%PDF-");
          case DOCX, XLSX, PPTX -> isZip || isEncryptedOfficeFile(start, content);
          case ODT, ODS, ODP -> isZip;
          case ICS -> CALENDAR_MAGIC.matcher(start).lookingAt();
        };
    if (!matches) {
      throw new InvalidInput(
          field,
          ErrorReason.DOCUMENT_TYPE,
          "the file's content is not {}: save it in that format",
          this);
    }
  }

  /**
   * Office wraps a file with a password in a compound file. A renamed DOC or XLS lacks this stream.
   */
  private static boolean isEncryptedOfficeFile(String start, ByteString content) {
    return COMPOUND_FILE_MAGIC.matcher(start).lookingAt()
        && Bytes.indexOf(
                content.toByteArray(), "EncryptedPackage".getBytes(StandardCharsets.UTF_16LE))
            >= 0;
  }
}
