package parley.log;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds web addresses, @names and #tags in a text, in all scripts. {@code widgets/links.js} on the
 * page does the same. Both are tested with the examples in {@code links.txt}. Stateless and
 * thread-safe.
 */
public final class TextLinks {

  /** The most mentions, and the most tags, that count in one text. Any more are plain text. */
  public static final int EACH_MAX = 20;

  /** The most {@link #names} of one text. A name at the end of a sentence can mean two users. */
  public static final int NAMES_MAX = 2 * EACH_MAX;

  /**
   * Scripts whose words can follow a link without a space: Thai, Lao, Burmese, Khmer, Chinese,
   * Japanese and Korean.
   */
  private static final String UNSPACED =
      "\\u0E00-\\u0EFF\\u1000-\\u109F\\u1780-\\u17FF\\u3005-\\u3007\\u3041-\\u30FF\\u3400-\\u9FFF"
          + "\\u1100-\\u11FF\\u3130-\\u318F\\uAC00-\\uD7FF\\uF900-\\uFAFF\\uFF66-\\uFFDC";

  /** Matches where a word goes on, so that {@code @José} does not name the user {@code jos}. */
  private static final String MORE_WORD = "\\w|(?![" + UNSPACED + "])[\\p{L}\\p{M}]";

  private static final String TAG_LETTER = "\\p{L}\\p{M}\\p{N}_\\u05F3\\u3003";

  /**
   * Signs within words: joiners, the Catalan and Japanese middle dots, and other scripts' hyphens.
   */
  private static final String TAG_JOINER =
      "\\u200C\\u200D\\u00B7\\u2027\\u30FB\\uFF65\\u30A0\\u301C\\uFF5E\\u058A\\u05BE\\u05F4\\u0F0B\\u0F0C";

  private static final Pattern ADDRESS =
      Pattern.compile("https?://(?=[\\p{L}\\p{N}\\[])", Pattern.CASE_INSENSITIVE);

  /**
   * Matches where an address without a scheme begins: outside words, paths and mail addresses, and
   * with two more labels.
   */
  private static final Pattern WWW =
      Pattern.compile(
          "(?<![.@\\uFF20/-]|"
              + MORE_WORD
              + ")[Ww]{3}\\.(?=[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}.-]{0,252}\\.\\p{L}{2})"
              + "(?![^\\s\\p{Z}/?#]{1,255}@)");

  /**
   * Matches what ends an address: spaces, quotes, marks that turn the direction of writing, symbols
   * such as emoji and arrows, an ellipsis, Chinese and Japanese punctuation, and a word of such a
   * script directly behind a Latin one. Begins with a quick test, which most characters of an
   * address pass.
   */
  private static final Pattern ADDRESS_END =
      Pattern.compile(
          "(?![!#-;=?-~])(?:.\\uFE0F|[\\s\\p{Z}<>\"\\u201C-\\u201E\\u2014\\u2015\\u2026\\u2190-\\u21FF\\u200B\\u200E\\u200F\\u202A-\\u202E\\u2060-\\u2069\\uFEFF"
              + "\\p{So}\\u3001\\u3002\\u3008-\\u301F\\uFF01-\\uFF0F\\uFF1A-\\uFF20\\uFF3B-\\uFF40\\uFF5B-\\uFF64]"
              + "|(?<=[A-Za-z0-9])["
              + UNSPACED
              + "])");

  /** Matches what belongs to the sentence if an address ends with it. */
  private static final Pattern PUNCTUATION =
      Pattern.compile("(?![/#%&*@\\\\])[\\p{Po}\\p{Pi}\\p{Pf}]");

  /**
   * Matches where a name may begin: outside words and paths, after the underscores that open an
   * emphasis, and after another name and a slash.
   */
  private static final String NAME_START =
      "(?:(?<![\\w@\\uFF20/])|(?<=(?<![\\w@\\uFF20])_{1,3})"
          + "|(?<=/)(?<=(?<![A-Za-z0-9])[@\\uFF20][\\w.:@-]{1,255}/))";

  /** Matches an underscore that opens an emphasis. */
  private static final Pattern EMPHASIS = Pattern.compile("(?<![\\w@\\uFF20])_");

  /** Matches a name, perhaps with a host behind it, as apps copy it. A mail address is no name. */
  private static final Pattern NAME =
      Pattern.compile(
          NAME_START
              + "[@\\uFF20](?<name>[\\w.-]+)(?![.-]|://|"
              + MORE_WORD
              + ")(?:@(?<host>[\\w.-]*\\w(?::\\d+)?)(?!"
              + MORE_WORD
              + ")|(?<=[.-])|(?!@[\\p{L}\\p{N}]))");

  /** Matches a tag, which has a letter. An emoji may stand before it, and other words may not. */
  private static final Pattern TAG =
      Pattern.compile(
          "(?<!(?![\\uFE00-\\uFE0F\\u20E3])[\\p{L}\\p{M}\\p{N}_&/#\\uFF03])[#\\uFF03](?=[\\p{N}_]*\\p{L})["
              + TAG_LETTER
              + TAG_JOINER
              + "]*["
              + TAG_LETTER
              + "](?!["
              + TAG_LETTER
              + "]|://)");

  private static final Pattern BREAK = Pattern.compile("[.-]{2}");
  private static final String OPENING = "([{";
  private static final String CLOSING = ")]}";

  /** Stands for no users. Names are then skipped, because no other link is within a name. */
  private static final Function<String, Optional<String>> NOBODY = name -> Optional.empty();

  private TextLinks() {}

  /**
   * A link in a text.
   *
   * @param start its position in the text
   * @param text includes the @ or #, or is the whole address
   * @param user the user to whom a name leads; empty for other links
   */
  public record Link(int start, String text, String user) {

    /** Tells whether the link is a name. */
    public boolean isName() {
      return !user.isEmpty();
    }

    /** Tells whether the link is a hashtag. */
    public boolean isTag() {
      return text.startsWith("#") || text.startsWith("\uFF03");
    }

    /** Tells whether the link is a web address. */
    public boolean isAddress() {
      return !isName() && !isTag();
    }

    /** Returns where a web address leads. One without a scheme gets {@code https://}. */
    public String url() {
      return text.regionMatches(true, 0, "www.", 0, 4) ? "https://" + text : text;
    }

    private int end() {
      return start + text.length();
    }
  }

  /**
   * Finds the links of a text, in order, except addresses without a scheme. Stored tags and
   * mentions come from this rule, so it must not change. It tries a pattern only where a link can
   * begin, because replicas and frontends read every post.
   *
   * @param users returns the user for one of the {@link #names}, if there is one. Any other name is
   *     plain text
   */
  public static List<Link> in(String text, Function<String, Optional<String>> users) {
    return scan(text, users, false);
  }

  /**
   * Finds the links that readers see: those of {@link #in}, and addresses that begin with {@code
   * www.}. A tag or a name within such an address is a part of it.
   */
  public static List<Link> shown(String text, Function<String, Optional<String>> users) {
    return scan(text, users, true);
  }

  /** Returns the {@linkplain Link#url URL} of the first web address that readers see in a text. */
  public static Optional<String> firstAddress(String text) {
    // Every frontend asks this of every post, and most have no link.
    List<Link> links = shown(text, NOBODY);
    return links.isEmpty()
        ? Optional.empty()
        : links.stream().filter(Link::isAddress).map(Link::url).findFirst();
  }

  /** Finds the web addresses that readers see in a text. */
  public static List<Link> addresses(String text) {
    return shown(text, NOBODY).stream().filter(Link::isAddress).toList();
  }

  private static List<Link> scan(
      String text, Function<String, Optional<String>> users, boolean withWww) {
    List<Link> links = new ArrayList<>();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      Optional<Link> link = mayBegin(c) ? at(i, text, users) : Optional.empty();
      if (withWww && (c == 'w' || c == 'W') && text.startsWith(".", i + 3)) {
        link = address(WWW, i, text);
      }
      if (link.isPresent()) {
        links.add(link.get());
        i = link.get().end() - 1;
      }
    }
    return links;
  }

  /** Is small enough to be inlined, so that most characters cost no call. */
  private static boolean mayBegin(char c) {
    return c == 'h' || c == 'H' || c == '@' || c == '#' || c > '\uFF00';
  }

  private static Optional<Link> at(
      int start, String text, Function<String, Optional<String>> users) {
    return switch (text.charAt(start)) {
      case '@', '\uFF20' ->
          users == NOBODY
              ? Optional.empty()
              : match(NAME, start, text).flatMap(name -> name(text, name, users));
      case '#', '\uFF03' -> match(TAG, start, text).map(tag -> new Link(start, tag.group(), ""));
      case 'h', 'H' ->
          text.startsWith("://", start + "http".length())
                  || text.startsWith("://", start + "https".length())
              ? address(ADDRESS, start, text)
              : Optional.empty();
      default -> Optional.empty();
    };
  }

  private static Optional<Matcher> match(Pattern pattern, int start, String text) {
    Matcher matcher = pattern.matcher(text).useTransparentBounds(true).region(start, text.length());
    return matcher.lookingAt() ? Optional.of(matcher) : Optional.empty();
  }

  // ------------------------------------------------------------------ names

  private static Optional<Link> name(
      String text, Matcher written, Function<String, Optional<String>> users) {
    int start = written.start();
    String sign = written.group().substring(0, 1);
    return readings(text, written)
        .flatMap(name -> users.apply(name).map(user -> new Link(start, sign + name, user)).stream())
        .findFirst();
  }

  /**
   * Adds the reading in which final underscores close an emphasis. It comes first in {@code
   * _@mia_}, and last in {@code _ask @mia_}. Without an opening underscore there is none, so that a
   * text for {@code @mia_} never reaches {@code mia}.
   */
  private static Stream<String> readings(String text, Matcher written) {
    String whole = written.group().substring(1);
    String name = whole.substring(0, endWithout(".-", whole));
    int closing = name.length() - endWithout("_", name);
    if (closing == 0 || closing == name.length()) {
      return readings(written);
    }
    String before = text.substring(0, written.start());
    int opening = before.length() - endWithout("_", before);
    if (opening > 0) {
      String inside = name.substring(0, name.length() - Math.min(opening, closing));
      return Stream.concat(Stream.of(inside), readings(written));
    }
    return EMPHASIS.matcher(before).find()
        ? Stream.concat(readings(written), Stream.of(name.substring(0, name.length() - closing)))
        : readings(written);
  }

  /**
   * Returns what a written name can mean, the likeliest first. Names can end with '.' and '-', and
   * so can sentences. Example: {@code @anna-...} means {@code anna-}, or {@code anna} if there is
   * no such user.
   */
  private static Stream<String> readings(Matcher written) {
    String name = written.group("name");
    String host = written.group("host");
    int end = endWithout(".-", name);
    if (host != null && end == name.length()) {
      return Stream.of(name + "@" + host);
    }
    Matcher pause = BREAK.matcher(name);
    return Stream.of(
            host == null ? "" : name + "@" + host,
            name.substring(0, endWithout(".", name)),
            name,
            name.substring(0, end),
            pause.find() ? name.substring(0, pause.start()) : "")
        .filter(reading -> !reading.isEmpty())
        .distinct();
  }

  private static int endWithout(String signs, String text) {
    int end = text.length();
    while (end > 0 && signs.indexOf(text.charAt(end - 1)) >= 0) {
      end--;
    }
    return end;
  }

  /**
   * Finds the names that a text may mention, each once and without its @. Returns at most {@link
   * #NAMES_MAX}. A name can have a host behind it: see {@link #local}.
   */
  public static List<String> names(String text) {
    if (text.indexOf('@') < 0 && text.indexOf('\uFF20') < 0) {
      return List.of();
    }
    Set<String> names = new LinkedHashSet<>();
    in(
        text,
        name -> {
          names.add(name);
          return Optional.empty();
        });
    return names.stream().limit(NAMES_MAX).toList();
  }

  /** Finds the users whom a text mentions, each once. Returns at most {@link #EACH_MAX}. */
  public static List<String> mentions(String text, Function<String, Optional<String>> users) {
    return in(text, users).stream()
        .filter(Link::isName)
        .map(Link::user)
        .distinct()
        .limit(EACH_MAX)
        .toList();
  }

  /**
   * Returns the name without its host.
   *
   * @param name one of the {@link #names}, such as {@code bob} or {@code bob@host1:8055}
   * @param own this cluster's host, with its port if that is not the usual one
   * @return empty if the name belongs to another host
   */
  public static Optional<String> local(String name, String own) {
    int at = name.indexOf('@');
    if (at < 0) {
      return Optional.of(name);
    }
    String host = name.substring(at + 1);
    boolean isOwn = Stream.of(own, own.replaceFirst(":\\d+$", "")).anyMatch(host::equalsIgnoreCase);
    return isOwn ? Optional.of(name.substring(0, at)) : Optional.empty();
  }

  // ------------------------------------------------------------------ tags

  /**
   * Finds the tags in a text, each once and spelled as {@link #tag} does. Returns at most {@link
   * #EACH_MAX}.
   */
  public static List<String> tags(String text) {
    if (text.indexOf('#') < 0 && text.indexOf('\uFF03') < 0) {
      return List.of();
    }
    Set<String> tags = new LinkedHashSet<>();
    for (Link link : in(text, NOBODY)) {
      if (link.isTag() && tags.size() < EACH_MAX) {
        tags.add(tag(link.text().substring(1)));
      }
    }
    return List.copyOf(tags);
  }

  /**
   * Reads a text that is one hashtag, with or without its #. Returns it as {@link #tag} spells it;
   * empty if the text is no hashtag.
   */
  public static Optional<String> asTag(String written) {
    String tag = written.startsWith("#") || written.startsWith("\uFF03") ? written : "#" + written;
    return in(tag, NOBODY).equals(List.of(new Link(0, tag, "")))
        ? Optional.of(tag(tag.substring(1)))
        : Optional.empty();
  }

  /**
   * Reads a text with which a hashtag can begin, such as {@code 20} of {@code #2024年}. Returns the
   * beginning of what {@link #tag} spells for such tags; empty if there can be none.
   */
  public static Optional<String> asTagBeginning(String written) {
    // A further letter makes it a tag. It also keeps a Greek sigma from taking its final form.
    return asTag(written + "a")
        .map(tag -> tag.substring(0, tag.length() - 1))
        .filter(beginning -> !beginning.isEmpty());
  }

  /**
   * Returns the same spelling for all variants of a tag. Case and the encoding of letters do not
   * matter.
   */
  public static String tag(String tag) {
    // Macs write U+301C where Windows writes U+FF5E.
    return WordMatcher.plain(tag.replace('\uFF5E', '\u301C')).toLowerCase(Locale.ROOT);
  }

  // ------------------------------------------------------------------ addresses

  private static Optional<Link> address(Pattern beginning, int start, String text) {
    return match(beginning, start, text).map(begun -> new Link(start, address(begun, text), ""));
  }

  private static String address(Matcher begun, String text) {
    Matcher end = ADDRESS_END.matcher(text);
    return withoutPunctuation(
        text.substring(begun.start(), end.find(begun.end()) ? end.start() : text.length()));
  }

  /** Removes punctuation at the end, and closing brackets that were opened before the address. */
  private static String withoutPunctuation(String address) {
    int[] unopened = new int[CLOSING.length()];
    for (int i = 0; i < unopened.length; i++) {
      unopened[i] = count(address, CLOSING.charAt(i)) - count(address, OPENING.charAt(i));
    }
    int end = address.length();
    while (true) {
      char last = address.charAt(end - 1);
      int bracket = CLOSING.indexOf(last);
      if (bracket >= 0
          ? unopened[bracket]-- <= 0
          : !PUNCTUATION.matcher(String.valueOf(last)).matches()) {
        return address.substring(0, end);
      }
      end--;
    }
  }

  private static int count(String address, char bracket) {
    return address.length() - address.replace(String.valueOf(bracket), "").length();
  }
}
