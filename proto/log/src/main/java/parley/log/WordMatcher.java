package parley.log;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Finds texts that contain all of some words. Ignores case, and how accents are encoded. Also finds
 * a word within another one, because not all scripts put spaces between words. Thread-safe.
 */
public final class WordMatcher implements Predicate<String> {

  private static final Pattern DROPPED =
      Pattern.compile("(?<=I)\\u0307|(?<=\\p{sc=Grek}\\u0308?)\\u0301");

  private final List<String> words;

  /**
   * @param words separated by white space
   */
  public WordMatcher(String words) {
    this.words = List.of(plain(words).strip().split("\\s+"));
  }

  @Override
  public boolean test(String text) {
    String plain = plain(text);
    return words.stream().allMatch(plain::contains);
  }

  /**
   * Returns the same capital letters for all spellings of a text. Capital letters drop marks in
   * some languages: the Turkish İ is one of i, and the Greek Ά one of α.
   */
  static String plain(String text) {
    String capitals = Normalizer.normalize(text, Normalizer.Form.NFKC).toUpperCase(Locale.ROOT);
    if (capitals.chars().noneMatch(WordMatcher::mayHaveDropped)) {
      return capitals;
    }
    String marked = Normalizer.normalize(capitals, Normalizer.Form.NFD);
    return Normalizer.normalize(DROPPED.matcher(marked).replaceAll(""), Normalizer.Form.NFC);
  }

  /** Tells quickly whether a letter is a Turkish İ, or one of the two Greek blocks. */
  private static boolean mayHaveDropped(int c) {
    return c == 0x130 || c == 0x307 || c >= 0x370 && c < 0x400 || c >= 0x1F00 && c < 0x2000;
  }
}
