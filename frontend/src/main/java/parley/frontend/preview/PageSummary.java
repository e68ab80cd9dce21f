package parley.frontend.preview;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;
import org.jsoup.parser.StreamParser;
import parley.log.LinkPreview;

/**
 * The metadata of an HTML page, as plain text on one line. Missing parts are empty. The parser
 * ignores the URL and the name that a page claims to have.
 *
 * @param picture a reference that may be relative
 */
record PageSummary(String title, String description, String picture) {
  /** A short page of misnested tags can expand to millions of elements. */
  private static final int ELEMENTS_MAX = 2_000;

  private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");
  private static final Pattern CHARSET =
      Pattern.compile("(?i)charset\\s*=\\s*[\"']?([a-z0-9][\\w.:-]*)");

  /** Matches controls, direction marks and fillers, but not the joiners that some scripts need. */
  private static final Pattern INVISIBLE =
      Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\u115F\\u1160\\u3164\\uFFA0&&[^\\s\\u200C\\u200D]]");

  private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}]+");
  private static final Pattern STACKED_MARKS = Pattern.compile("(\\p{M}{4})\\p{M}+");

  /**
   * Parses a page, which may be truncated. Tries UTF-8 first, because declared charsets are often
   * wrong, and text in another charset is rarely valid UTF-8.
   */
  static PageSummary of(byte[] page, String contentType) {
    boolean isUtf16 = page.length > 1 && (page[0] ^ page[1]) == 1 && (page[0] | 1) == -1;
    Map<String, String> tags = tags(page, isUtf16 ? UTF_16 : UTF_8);
    PageSummary summary = of(tags);
    return isUtf16 || !(summary.title + summary.description).contains("\uFFFD")
        ? summary
        : of(tags(page, legacyCharset(contentType, tags)));
  }

  private static PageSummary of(Map<String, String> tags) {
    return new PageSummary(
        text(tags, LinkPreview.TITLE_CHARS_MAX, "og:title", "twitter:title", "<title>"),
        text(
            tags,
            LinkPreview.DESCRIPTION_CHARS_MAX,
            "og:description",
            "twitter:description",
            "description"),
        tags.getOrDefault("og:image", tags.getOrDefault("twitter:image", "")).strip());
  }

  private static Charset legacyCharset(String contentType, Map<String, String> tags) {
    return Stream.of(contentType, tags.get("<charset>"), tags.get("content-type"))
        .map(declaration -> CHARSET.matcher(String.valueOf(declaration)))
        .filter(Matcher::find)
        .map(declared -> declared.group(1))
        .filter(Charset::isSupported)
        .map(Charset::forName)
        // Browsers read ISO 8859-1 and ASCII as Windows-1252.
        .filter(charset -> !charset.equals(ISO_8859_1) && !charset.name().matches("US-.*|UTF-.*"))
        .findFirst()
        .orElse(WINDOWS_1252);
  }

  /** Returns the first value of each meta tag by its name, and the title. */
  private static Map<String, String> tags(byte[] page, Charset charset) {
    Map<String, String> tags = new HashMap<>();
    try (StreamParser parser =
        new StreamParser(Parser.htmlParser()).parse(new String(page, charset), "")) {
      parser.stream().limit(ELEMENTS_MAX).forEachOrdered(element -> add(element, tags));
    }
    return tags;
  }

  private static void add(Element element, Map<String, String> tags) {
    if (element.elementIs("title", Parser.NamespaceHtml)) {
      tags.putIfAbsent("<title>", element.wholeText());
    } else if (element.nameIs("meta") && element.hasAttr("charset")) {
      tags.putIfAbsent("<charset>", "charset=" + element.attr("charset"));
    } else if (element.nameIs("meta") && !element.attr("content").isBlank()) {
      Stream.of("property", "name", "http-equiv")
          .map(attribute -> element.attr(attribute).toLowerCase(Locale.ROOT))
          .forEach(name -> tags.putIfAbsent(name, element.attr("content")));
    }
  }

  private static String text(Map<String, String> tags, int charsMax, String... names) {
    return Stream.of(names)
        .map(name -> shorten(clean(tags.getOrDefault(name, "")), charsMax))
        .filter(text -> !text.isEmpty())
        .findFirst()
        .orElse("");
  }

  private static String clean(String text) {
    String visible = INVISIBLE.matcher(text).replaceAll("");
    return STACKED_MARKS.matcher(SPACES.matcher(visible).replaceAll(" ")).replaceAll("$1").strip();
  }

  private static String shorten(String text, int charsMax) {
    return text.codePointCount(0, text.length()) <= charsMax
        ? text
        : text.substring(0, text.offsetByCodePoints(0, charsMax - 1)).strip() + "…";
  }
}
