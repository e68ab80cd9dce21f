package parley.frontend.i18n;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.frontend.resources.WebSources;

/** A language with its catalogue, which is read on first use. Thread-safe. */
public enum Language {
  ENGLISH("en", "ltr"),
  GERMAN("de", "ltr"),
  SPANISH("es", "ltr"),
  FRENCH("fr", "ltr"),
  TURKISH("tr", "ltr"),
  ARABIC("ar", "rtl"),
  /** For tests: each text of the English catalogue between ⟦ and ⟧. Settings does not offer it. */
  PSEUDO("en-XA", "ltr");

  /** The cookie in which the page stores the reader's choice. */
  public static final String COOKIE = "parley-language";

  private static final Pattern CHOICE = Pattern.compile("(?:^|[;,] ?)" + COOKIE + "=([\\w-]+)");
  private static final Pattern RANGE =
      Pattern.compile("\\s*+([\\w-]++)\\s*+(?:;\\s*+[qQ]=([01](?:\\.\\d*+)?)\\s*+)?");

  private final String tag;
  private final String direction;

  @SuppressWarnings("ImmutableEnumChecker") // It returns an immutable map.
  private final Supplier<Map<String, String>> catalogue = WebSources.memoize(this::load);

  Language(String tag, String direction) {
    this.tag = tag;
    this.direction = direction;
  }

  /** Returns the tags of the languages that people can choose. */
  public static List<String> offered() {
    return Stream.of(values()).filter(one -> one != PSEUDO).map(Language::tag).toList();
  }

  /** Finds the language of a tag such as "de" or "de-CH"; empty if it has no catalogue. */
  public static Optional<Language> find(String tag) {
    return Stream.of(tag, tag.split("[-_]", 2)[0])
        .flatMap(wanted -> Stream.of(values()).filter(one -> one.tag.equalsIgnoreCase(wanted)))
        .findFirst();
  }

  /** Finds the reader's choice in a {@code Cookie} header. */
  public static Optional<Language> chosen(String cookies) {
    return CHOICE.matcher(cookies).results().findFirst().flatMap(cookie -> find(cookie.group(1)));
  }

  /**
   * Returns the best language for an {@code Accept-Language} header, or English. Skips malformed
   * ranges.
   */
  public static Language accepted(String header) {
    Language best = ENGLISH;
    double bestWeight = 0;
    for (String part : header.split(",", -1)) {
      Matcher range = RANGE.matcher(part);
      if (range.matches()) {
        double weight = range.group(2) == null ? 1 : Double.parseDouble(range.group(2));
        Optional<Language> found = weight > bestWeight ? find(range.group(1)) : Optional.empty();
        if (found.isPresent()) {
          best = found.get();
          bestWeight = weight;
        }
      }
    }
    return best;
  }

  public String tag() {
    return tag;
  }

  boolean isRightToLeft() {
    return direction.equals("rtl");
  }

  /** Returns the attributes of the {@code html} element. */
  public String htmlAttributes() {
    return "lang=\"%s\" dir=\"%s\"".formatted(tag, direction);
  }

  /** Returns the HTML that loads the {@link #script}. It must precede all other scripts. */
  public String scriptElement() {
    return this == ENGLISH
        ? ""
        : "<script type=\"module\" src=\"/%s\"></script>".formatted(scriptPath());
  }

  /** Returns the path of the {@link #script} in the page's folder. */
  public String scriptPath() {
    return "i18n/" + tag + ".js";
  }

  /**
   * Returns the script that gives the catalogue to {@code translate.js}. All hosts return the same
   * text.
   */
  public String script() {
    return "globalThis.parleyCatalogue = %s;\n".formatted(new Gson().toJsonTree(catalogue.get()));
  }

  /** Returns the message for a key; the English one if the catalogue lacks it. */
  String message(String key) {
    String translation = catalogue.get().getOrDefault(key, "");
    return translation.isEmpty() ? key.substring(key.indexOf('|') + 1) : translation;
  }

  private Map<String, String> load() {
    return ImmutableMap.copyOf(
        switch (this) {
          case ENGLISH -> Map.<String, String>of();
          case PSEUDO -> Maps.transformValues(read(ENGLISH.tag), text -> "⟦" + text + "⟧");
          default -> read(tag);
        });
  }

  private static Map<String, String> read(String tag) {
    String json = WebSources.text("i18n/" + tag + ".json");
    return new Gson().fromJson(json, new TypeToken<Map<String, String>>() {});
  }
}
