package parley.log;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.proto.store.Clip;

/**
 * A search as people type it: words, quoted phrases and operators. Each term matches as a
 * substring, so scripts without spaces need no word segmentation. Immutable; any text is a valid
 * query.
 */
public final class SearchQuery {
  /** Separates the texts of a post. No term contains it, so no phrase spans two texts. */
  public static final String SEPARATOR = "\n";

  private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
  private static final String OPENING = "\"'([{¿¡「『【《";
  private static final String CLOSING = "\"')]}.,;:!?。、」』】》।\u060C\u061B\u061F";
  private static final Pattern TOKEN = Pattern.compile("\\(?\"([^\"]+)\"[.,;:!?)]*|[^ ]+");
  private static final Pattern DATE =
      Pattern.compile("(BEFORE|AFTER|DURING):(\\d{4}-\\d\\d-\\d\\d)");
  private static final Pattern FROM = Pattern.compile("FROM:(@?[^@,]+)(@.*|,)?");
  private static final Pattern LANGUAGE = Pattern.compile("LANGUAGE:([A-Z]{2,3})([-_][A-Z0-9]+)*");

  /** A search always covers all that the reader may find. */
  private static final Set<String> IGNORED = Set.of("IN:ALL", "IN:LIBRARY", "IN:PUBLIC");

  private static final Map<String, BiPredicate<Command.Post, More>> PROPERTIES =
      Map.of(
          "HAS:MEDIA", (post, more) -> !more.pictures().isEmpty(),
          "HAS:IMAGE", (post, more) -> !more.pictures().isEmpty() && more.clip().isEmpty(),
          "HAS:POLL", (post, more) -> more.poll().isPresent(),
          "HAS:LINK", SearchQuery::hasLink,
          "HAS:EMBED", SearchQuery::hasLink,
          "HAS:VIDEO", (post, more) -> more.clip().filter(clip -> !clip.getSoundOnly()).isPresent(),
          "HAS:AUDIO", (post, more) -> more.clip().filter(Clip::getSoundOnly).isPresent(),
          "HAS:QUOTE", (post, more) -> more.isQuote(),
          "IS:REPLY", (post, more) -> more.isReply(),
          "IS:SENSITIVE",
              (post, more) -> more.message().getSensitive() || !more.warning().isEmpty());

  private final Set<String> terms = new LinkedHashSet<>();
  private final Set<String> from = new LinkedHashSet<>();
  private final Set<String> notFrom = new LinkedHashSet<>();

  /** By operator, so that a repeated one costs nothing. */
  private final Map<String, BiPredicate<Command.Post, More>> conditions = new LinkedHashMap<>();

  private long sinceMs = Long.MIN_VALUE;
  private long untilMs = Long.MAX_VALUE;

  /** Present if folding leaves nothing of the query, which must not then match every post. */
  private final Optional<WordMatcher> unfolded;

  private SearchQuery(String text, boolean withOperators) {
    String folded = TextFolding.fold(text);
    unfolded = folded.isBlank() ? Optional.of(new WordMatcher(text)) : Optional.empty();
    for (Matcher token = TOKEN.matcher(folded); token.find(); ) {
      String phrase = token.group(1);
      if (phrase != null && !phrase.isBlank()) {
        terms.add(phrase.strip());
      } else if (!withOperators || !addOperator(token.group())) {
        terms.add(withoutPunctuation(token.group()));
      }
    }
    // French puts a space before a question mark.
    if (!terms.stream().allMatch(SearchQuery::isSentenceMark)) {
      terms.removeIf(SearchQuery::isSentenceMark);
    }
  }

  /**
   * Parses a query.
   *
   * @param withOperators whether Mastodon's operators, such as {@code from:ann} and {@code
   *     -is:reply}, apply. A malformed one is an ordinary term
   */
  public static SearchQuery parse(String text, boolean withOperators) {
    return new SearchQuery(text, withOperators);
  }

  /** Parses a query for user names and display names. */
  public static NameQuery forNames(String text) {
    return new NameQuery(text);
  }

  private static boolean isSentenceMark(String term) {
    return term.equals("\"\"") || (term.length() == 1 && CLOSING.contains(term));
  }

  private static String withoutPunctuation(String word) {
    int start = word.startsWith("...") ? 3 : 0;
    int end = word.length();
    while (start < end && OPENING.indexOf(word.charAt(start)) >= 0) {
      start++;
    }
    while (start < end && CLOSING.indexOf(word.charAt(end - 1)) >= 0) {
      end--;
    }
    return start == end ? word : word.substring(start, end);
  }

  private boolean addOperator(String signed) {
    boolean isNegated = signed.startsWith("-");
    String word = isNegated || signed.startsWith("+") ? signed.substring(1) : signed;
    String key = isNegated ? signed : word;
    Matcher author = FROM.matcher(word);
    Matcher language = LANGUAGE.matcher(word);
    Matcher date = DATE.matcher(word);
    if (PROPERTIES.containsKey(word)) {
      conditions.put(key, isNegated ? PROPERTIES.get(word).negate() : PROPERTIES.get(word));
    } else if (language.matches()) {
      String code = language.group(1);
      conditions.put(key, (post, more) -> fitsLanguage(more, code, isNegated));
    } else if (author.matches()) {
      (isNegated ? notFrom : from).add(author.group(1));
    } else if (date.matches()) {
      return addDate((isNegated ? "-" : "") + date.group(1), date.group(2));
    } else {
      return IGNORED.contains(word);
    }
    return true;
  }

  /** Apps show documents as links. */
  private static boolean hasLink(Command.Post post, More more) {
    return !more.documents().isEmpty() || TextLinks.firstAddress(post.text()).isPresent();
  }

  /** A post that names no language may be in any. */
  private static boolean fitsLanguage(More more, String code, boolean isNegated) {
    String language = more.message().getLanguage().split("-", 2)[0];
    return language.isEmpty() || language.equalsIgnoreCase(code) != isNegated;
  }

  private boolean addDate(String operator, String date) {
    long startMs;
    try {
      startMs = LocalDate.parse(date).toEpochDay() * DAY_MS;
    } catch (DateTimeParseException noSuchDay) {
      return false;
    }
    switch (operator) {
      case "BEFORE" -> untilMs = Math.min(untilMs, startMs - 1);
      case "AFTER" -> sinceMs = Math.max(sinceMs, startMs + DAY_MS);
      case "-BEFORE" -> sinceMs = Math.max(sinceMs, startMs);
      case "-AFTER" -> untilMs = Math.min(untilMs, startMs + DAY_MS - 1);
      case "-DURING" ->
          conditions.put(
              operator + date,
              (post, more) -> post.timeMs() < startMs || post.timeMs() >= startMs + DAY_MS);
      default -> {
        sinceMs = Math.max(sinceMs, startMs);
        untilMs = Math.min(untilMs, startMs + DAY_MS - 1);
      }
    }
    return true;
  }

  /** Returns the folded words and phrases, all of which a post must contain. */
  public List<String> terms() {
    return List.copyOf(terms);
  }

  /**
   * Returns the names after {@code from:}, in any case. The caller checks them.
   *
   * @param me the user for {@code from:me}; {@code from:@me} names a user called "me"
   */
  public List<String> authors(String me) {
    return from.stream().map(name -> userName(name, me)).toList();
  }

  /** Returns whether {@code -from:} names an author. See {@link #authors} for {@code me}. */
  public boolean excludes(String author, String me) {
    return notFrom.stream().anyMatch(name -> userName(name, me).equalsIgnoreCase(author));
  }

  private static String userName(String written, String me) {
    return written.equals("ME") ? me : written.replace("@", "");
  }

  /** Returns the earliest matching time, in milliseconds since 1970. */
  public long sinceMs() {
    return sinceMs;
  }

  /** Returns the latest matching time, in milliseconds since 1970. */
  public long untilMs() {
    return untilMs;
  }

  /** Returns whether only posts with pictures match. */
  public boolean needsMedia() {
    return Stream.of("HAS:MEDIA", "HAS:IMAGE", "HAS:VIDEO", "HAS:AUDIO")
        .anyMatch(conditions::containsKey);
  }

  /** Returns whether only replies match. */
  public boolean needsReply() {
    return conditions.containsKey("IS:REPLY");
  }

  /** Returns whether a post meets all conditions except {@link #authors} and {@link #excludes}. */
  public boolean matches(Command.Post post) {
    More more = More.decode(post.more());
    return post.timeMs() >= sinceMs
        && post.timeMs() <= untilMs
        && meetsConditions(post, more)
        && matches(texts(post.text(), more));
  }

  private boolean meetsConditions(Command.Post post, More more) {
    for (BiPredicate<Command.Post, More> condition : conditions.values()) {
      if (!condition.test(post, more)) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether each term occurs in one of the texts. */
  public boolean matches(List<String> texts) {
    if (unfolded.isPresent()) {
      return texts.stream().anyMatch(unfolded.get());
    }
    String folded = fold(texts);
    for (String term : terms) {
      if (!folded.contains(term)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the searchable texts of a post: its text, content warning, picture descriptions, file
   * names and poll options.
   */
  public static List<String> texts(String text, More more) {
    List<String> texts = new ArrayList<>(List.of(text));
    if (!more.warning().isEmpty()) {
      texts.add(more.warning());
    }
    more.files().forEach(file -> texts.add(file.about()));
    more.poll().ifPresent(poll -> texts.addAll(poll.options()));
    return texts;
  }

  /** Folds texts, and joins them with {@link #SEPARATOR}. */
  public static String fold(List<String> texts) {
    return texts.size() == 1
        ? TextFolding.fold(texts.get(0))
        : texts.stream().map(TextFolding::fold).collect(Collectors.joining(SEPARATOR));
  }
}
