package parley.frontend.preview;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Iterators;
import com.google.common.collect.ListMultimap;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.hc.core5.http.ContentType;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;
import org.jsoup.parser.StreamParser;
import parley.log.LinkPreview;

/**
 * The metadata of a page, as plain text on one line. Missing parts are empty. The parser ignores
 * the URL and the name that a page claims to have.
 *
 * @param pictures the candidates, the best first
 */
record PageSummary(String title, String description, List<WebUrl> pictures) {
  static final int PICTURES_MAX = 4;

  /** A short page of misnested tags can expand to millions of elements. */
  private static final int ELEMENTS_MAX = 50_000;

  /** Each of these elements can have a copy of hundreds of attributes. */
  private static final int ATTRIBUTES_MAX = 200_000;

  /** Of one name. Each candidate for the picture costs the parsing of a URL. */
  private static final int VALUES_MAX = PICTURES_MAX;

  /** jsoup looks no further for a charset. It parses these bytes without the limits above. */
  private static final int CHARSET_BYTES_MAX = 5 << 10;

  /** Stands for bytes that the charset cannot decode. */
  private static final String MALFORMED = "\uFFFD";

  private static final String[] TITLES = {"og:title", "twitter:title", "<title>"};
  private static final String[] DESCRIPTIONS = {
    "og:description", "twitter:description", "description"
  };
  private static final String[] PICTURES = {
    "og:image:secure_url", "og:image", "og:image:url", "twitter:image", "twitter:image:src"
  };

  /** Matches controls, direction marks and fillers, but not the joiners that some scripts need. */
  private static final Pattern INVISIBLE =
      Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\u115F\\u1160\\u3164\\uFFA0&&[^\\s\\u200C\\u200D]]");

  private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}]+");
  private static final Pattern STACKED_MARKS = Pattern.compile("(\\p{M}{4})\\p{M}+");

  PageSummary {
    title = shorten(clean(title), LinkPreview.TITLE_CHARS_MAX);
    description = shorten(clean(description), LinkPreview.DESCRIPTION_CHARS_MAX);
  }

  /**
   * Parses an HTML page, which may be truncated.
   *
   * @throws IOException if the page asks for a password, or its title cannot be decoded
   */
  static PageSummary of(WebUrl url, byte[] page, String contentType) throws IOException {
    Charset charset = charset(page, contentType);
    Tags tags = Tags.of(new String(page, charset));
    if (tags.text(TITLES).contains(MALFORMED)) {
      throw new IOException("cannot decode the page's title as " + charset);
    }
    if (tags.values().containsKey("<password>")) {
      throw new IOException("the page asks for a password");
    }
    WebUrl base = tags.all("<base>").findFirst().flatMap(url::resolve).orElse(url);
    return new PageSummary(
        tags.text(TITLES),
        tags.text(DESCRIPTIONS),
        tags.all(PICTURES)
            .flatMap(reference -> base.resolve(reference).stream())
            .distinct()
            .limit(PICTURES_MAX)
            .toList());
  }

  /** Lets jsoup choose by the byte order mark, the header and the meta tags. */
  private static Charset charset(byte[] page, String contentType) throws IOException {
    Charset declared = ContentType.parseLenient(contentType).getCharset();
    String name = declared == null ? null : declared.name();
    return Jsoup.parse(new ByteArrayInputStream(page, 0, CHARSET_BYTES_MAX), name, "").charset();
  }

  /** The values of meta tags by their names, and of other elements by names in angle brackets. */
  private record Tags(ListMultimap<String, String> values) {
    static Tags of(String html) {
      Tags tags = new Tags(ArrayListMultimap.create());
      try (StreamParser parser = new StreamParser(Parser.htmlParser()).parse(html, "")) {
        Iterator<Element> elements = Iterators.limit(parser.iterator(), ELEMENTS_MAX);
        for (int attributes = 0; attributes < ATTRIBUTES_MAX && elements.hasNext(); ) {
          Element element = elements.next();
          attributes += element.attributesSize();
          tags.add(element);
        }
      }
      return tags;
    }

    private void add(Element element) {
      if (element.elementIs("title", Parser.NamespaceHtml)) {
        put("<title>", element.wholeText());
      } else if (element.nameIs("base") && element.hasAttr("href")) {
        put("<base>", element.attr("href"));
      } else if (element.nameIs("input") && element.attr("type").equalsIgnoreCase("password")) {
        put("<password>", "");
      } else if (element.nameIs("meta") && !element.attr("content").isBlank()) {
        Stream.of("property", "name")
            .map(attribute -> element.attr(attribute).toLowerCase(Locale.ROOT))
            .filter(name -> !name.startsWith("<"))
            .forEach(name -> put(name, element.attr("content")));
      }
    }

    private void put(String name, String value) {
      if (values.get(name).size() < VALUES_MAX) {
        values.put(name, value);
      }
    }

    Stream<String> all(String... names) {
      return Stream.of(names).flatMap(name -> values.get(name).stream());
    }

    /** Returns the first value that shows anything, or cannot be decoded. */
    String text(String... names) {
      return all(names)
          .filter(text -> text.contains(MALFORMED) || !clean(text).isEmpty())
          .findFirst()
          .orElse("");
    }
  }

  private static String clean(String text) {
    String visible = INVISIBLE.matcher(text).replaceAll("").replace(MALFORMED, "");
    return STACKED_MARKS.matcher(SPACES.matcher(visible).replaceAll(" ")).replaceAll("$1").strip();
  }

  private static String shorten(String text, int charsMax) {
    return text.codePointCount(0, text.length()) <= charsMax
        ? text
        : text.substring(0, text.offsetByCodePoints(0, charsMax - 1)).strip() + "…";
  }
}
