package parley.frontend.preview;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.htmlunit.cyberneko.xerces.util.StandardEncodingTranslator;

/**
 * Finds the charset of a page. UTF-8 comes first, because declared charsets are often wrong, and
 * text in another charset is rarely valid UTF-8. Labels mean what they mean in browsers.
 *
 * @param asUtf8 the page, with {@link #MALFORMED} for bytes that are not UTF-8
 */
record PageCharset(byte[] page, String asUtf8) {
  /** A noncharacter, because a page may contain the usual U+FFFD itself. */
  static final String MALFORMED = "\uFDD0";

  private static final Pattern LABEL =
      Pattern.compile("(?i)charset\\s*=\\s*[\"']?([a-z0-9][\\w.:-]*)");

  /** Sites that shorten a text by its bytes leave half a character at its end. */
  private static final Pattern INSIDE_TEXT = Pattern.compile(MALFORMED + "(?![\\s.…]*+\\z)");

  /** Browsers decode these with vendors' extensions, such as ① and €. */
  private static final Map<String, String> SUPERSETS =
      Map.of("gbk", "GB18030", "euc-jp", "x-eucJP-Open", "iso-2022-jp", "x-windows-50221");

  static PageCharset of(byte[] page) throws CharacterCodingException {
    return new PageCharset(
        page,
        UTF_8
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .replaceWith(MALFORMED)
            .decode(ByteBuffer.wrap(page))
            .toString());
  }

  /**
   * Returns the page's charset; empty if it is UTF-8.
   *
   * @param declarations the {@code Content-Type} header and the page's own, in order of precedence
   * @param texts what the card would show of {@link #asUtf8}
   * @throws IOException if Java cannot decode the charset
   */
  Optional<Charset> other(List<String> declarations, List<String> texts) throws IOException {
    if (asUtf8.startsWith("\uFEFF")) {
      return Optional.empty();
    } else if (page.length > 1 && (page[0] ^ page[1]) == 1 && (page[0] | 1) == -1) {
      return Optional.of(UTF_16);
    }
    List<String> declared = encodings(declarations);
    Optional<String> unlikeAscii = declared.stream().filter(this::isUnlikeAscii).findFirst();
    if (unlikeAscii.isPresent()) {
      return Optional.of(charset(unlikeAscii.get()));
    } else if (texts.stream().noneMatch(text -> text.contains(MALFORMED))) {
      return Optional.empty();
    }
    Optional<String> legacy = declared.stream().filter(it -> !it.startsWith("utf-")).findFirst();
    boolean isOnlyCut = texts.stream().noneMatch(text -> INSIDE_TEXT.matcher(text).find());
    boolean isUtf8 =
        (isOnlyCut && declared.contains("utf-8")) || (legacy.isEmpty() && isMostlyUtf8());
    return isUtf8 ? Optional.empty() : Optional.of(charset(legacy.orElse("windows-1252")));
  }

  /** Returns the standard's names for the known labels. */
  private static List<String> encodings(List<String> declarations) {
    return declarations.stream()
        .map(LABEL::matcher)
        .filter(Matcher::find)
        .map(label -> label.group(1).toLowerCase(Locale.ROOT))
        .filter(StandardEncodingTranslator.ENCODING_FROM_LABEL::containsKey)
        .map(StandardEncodingTranslator.ENCODING_FROM_LABEL::get)
        .toList();
  }

  /** Text in these encodings is also valid UTF-8, with escapes or zeros. */
  private boolean isUnlikeAscii(String encoding) {
    return switch (encoding) {
      case "iso-2022-jp" -> asUtf8.contains("\u001B");
      case "utf-16le", "utf-16be" -> asUtf8.contains("<\0");
      default -> encoding.equals(StandardEncodingTranslator.REPLACEMENT);
    };
  }

  private boolean isMostlyUtf8() {
    int malformed = CharMatcher.anyOf(MALFORMED).countIn(asUtf8);
    return CharMatcher.ascii().negate().countIn(asUtf8) - malformed >= malformed;
  }

  private static Charset charset(String encoding) throws IOException {
    String name =
        SUPERSETS.getOrDefault(
            encoding, StandardEncodingTranslator.INSTANCE.encodingNameFromLabel(encoding));
    if (name == null || !Charset.isSupported(name)) {
      throw new IOException("Java cannot decode the page's charset " + encoding);
    }
    return Charset.forName(name);
  }
}
