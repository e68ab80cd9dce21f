package parley.log;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A {@link SearchQuery} for user names and display names. It also ignores the {@code @} before a
 * name, and the space between East Asian family and given names. Immutable.
 */
public final class NameQuery implements Predicate<String> {

  private static final Pattern AT_SIGN = Pattern.compile("(?U)(?<!\\S)[@＠](?=\\S)");
  private static final Pattern SPACE_IN_NAME =
      Pattern.compile("[ ・](?<=[\\p{sc=Han}\\p{sc=Hira}\\p{sc=Kana}\\p{sc=Hang}ー].)");

  private final SearchQuery query;
  private final List<String> terms;

  NameQuery(String text) {
    query = SearchQuery.parse(AT_SIGN.matcher(text).replaceAll(""), false);
    terms = query.terms();
  }

  /** Returns the folded terms. A matching name contains each, apart from separators. */
  public List<String> terms() {
    return terms;
  }

  /** Returns whether a match may skip this character of a folded name. */
  public static boolean isSeparator(char c) {
    return c == ' ' || c == '・';
  }

  @Override
  public boolean test(String name) {
    if (terms.isEmpty()) {
      return query.matches(List.of(name));
    }
    String folded = TextFolding.fold(name);
    for (String term : terms) {
      if (!folded.contains(term) && !SPACE_IN_NAME.matcher(folded).replaceAll("").contains(term)) {
        return false;
      }
    }
    return true;
  }
}
