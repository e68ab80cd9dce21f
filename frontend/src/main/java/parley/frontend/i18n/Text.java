package parley.frontend.i18n;

import com.google.common.collect.Maps;
import com.google.common.html.HtmlEscapers;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A text for people that is translated when its reader is known. It has placeholders, but no
 * plurals. Immutable.
 *
 * @param key the English message, which may begin with a context and "|"
 * @param values by the names of their placeholders. A value that is a text is translated, too
 */
public record Text(String key, Map<String, Object> values) {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
  private static final String VERBATIM = "{verbatim}";
  private static final String PAIR = "{first} · {second}";

  /**
   * Creates a text of the catalogue.
   *
   * @param key a string literal, which the extraction finds
   * @param values in the order in which their placeholders first appear in the key
   * @throws IllegalArgumentException if their number differs from that of the placeholders
   */
  public static Text of(String key, Object... values) {
    List<String> names =
        PLACEHOLDER.matcher(key).results().map(found -> found.group(1)).distinct().toList();
    if (names.size() != values.length) {
      throw new IllegalArgumentException(
          "'%s' needs %d values, not %d".formatted(key, names.size(), values.length));
    }
    return new Text(key, Maps.toMap(names, name -> values[names.indexOf(name)]));
  }

  /** Creates a text that is the same in all languages, such as a user's post. */
  public static Text verbatim(String text) {
    return of(VERBATIM, text);
  }

  /** Continues this text with another one in the same line. */
  Text and(Text next) {
    return of(PAIR, this, next);
  }

  /**
   * Returns plain text. In a right-to-left language, each value is isolated, so that it cannot
   * reorder the sentence.
   */
  public String in(Language language) {
    boolean isolates = language.isRightToLeft() && !key.equals(VERBATIM);
    return fill(
        language.message(key), language, value -> isolates ? "\u2068" + value + "\u2069" : value);
  }

  /**
   * Returns HTML, in which each value is a {@code bdi} element. The only tag that a message can
   * have is {@code b}.
   */
  public String html(Language language) {
    String message = escape(language.message(key)).replaceAll("&lt;(/?b)&gt;", "<$1>");
    return fill(message, language, value -> "<bdi translate=\"no\">" + escape(value) + "</bdi>");
  }

  private String fill(String message, Language language, UnaryOperator<String> isolate) {
    return PLACEHOLDER
        .matcher(message)
        .replaceAll(at -> {
          Object value = values.getOrDefault(at.group(1), at.group());
          return Matcher.quoteReplacement(
              isolate.apply(value instanceof Text text ? text.in(language) : value.toString()));
        });
  }

  private static String escape(String text) {
    return HtmlEscapers.htmlEscaper().escape(text);
  }
}
