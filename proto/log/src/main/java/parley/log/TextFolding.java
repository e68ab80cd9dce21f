package parley.log;

import java.lang.Character.UnicodeScript;
import java.text.Normalizer;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/**
 * Maps the spellings of a text that people consider equal to one form, for searching and filtering.
 * Thread-safe.
 *
 * <p>After {@link WordMatcher#plain}, each character is folded without regard to its neighbors, so
 * a substring stays a substring.
 */
public final class TextFolding {
  /** Raise this with any change of {@link #fold}, so that hosts rebuild their search indexes. */
  public static final int VERSION = 2;

  /** In other scripts, such as Thai, Devanagari and kana, a mark makes a different letter. */
  private static final Set<UnicodeScript> WITH_OPTIONAL_MARKS =
      EnumSet.of(
          UnicodeScript.LATIN,
          UnicodeScript.GREEK,
          UnicodeScript.CYRILLIC,
          UnicodeScript.ARABIC,
          UnicodeScript.HEBREW);

  private static final int TATWEEL = 0x640;
  private static final int KANA_VOICED = 0x3099;
  private static final int KANA_SEMI_VOICED = 0x309A;

  private TextFolding() {}

  /**
   * Returns a text in capitals, without accents and invisible characters, with ASCII digits, quotes
   * and hyphens, and with one space for each run of white space. Arabic letters that people type
   * for each other become equal.
   */
  public static String fold(String text) {
    if (isPlainAscii(text)) {
      return text.toUpperCase(Locale.ROOT);
    }
    return foldForFilter(text, false)
        .replace('\u0629', '\u0647') // teh marbuta and heh
        .replace('\u0649', '\u064A') // alef maksura and yeh
        .replace('\u06CC', '\u064A') // Persian and Arabic yeh
        .replace('\u06A9', '\u0643'); // Persian and Arabic kaf
  }

  /**
   * Folds like {@link #fold(String)}, but keeps those Arabic letters apart. Otherwise a filter for
   * the name Ali would hide each post with the word for "on".
   *
   * @param keepsAccents whether Latin and Cyrillic letters keep their accents and strokes
   */
  public static String foldForFilter(String text, boolean keepsAccents) {
    // People type an acute accent for an apostrophe, and NFKC would turn it into a space.
    String plain = isAscii(text) ? text : WordMatcher.plain(text.replace('´', '\''));
    StringBuilder folded = new StringBuilder(plain.length());
    for (int i = 0; i < plain.length(); ) {
      int c = plain.codePointAt(i);
      i += Character.charCount(c);
      if (c > ' ' && c < 0x80) {
        folded.append((char) (c >= 'a' && c <= 'z' ? c - 'a' + 'A' : c));
      } else if (!Character.isWhitespace(c)) {
        folded.append(keepsAccents && mayBeAccented(c) ? Character.toString(c) : foldCharacter(c));
      } else if (folded.isEmpty() || folded.charAt(folded.length() - 1) != ' ') {
        folded.append(' ');
      }
    }
    return folded.toString();
  }

  private static boolean mayBeAccented(int c) {
    return switch (UnicodeScript.of(c)) {
      case LATIN, CYRILLIC -> "ÆŒẞ".indexOf(c) < 0;
      default ->
          Character.UnicodeBlock.COMBINING_DIACRITICAL_MARKS.equals(Character.UnicodeBlock.of(c));
    };
  }

  private static String foldCharacter(int c) {
    if (Character.isDigit(c)) {
      return Integer.toString(Character.digit(c, 10));
    }
    if (isIgnored(c)) {
      return "";
    }
    int base =
        WITH_OPTIONAL_MARKS.contains(UnicodeScript.of(c))
            ? Normalizer.normalize(Character.toString(c), Normalizer.Form.NFD).codePointAt(0)
            : c;
    return switch (base) {
      case 'Ł' -> "L";
      case 'Ø' -> "O";
      case 'Đ', 'Ð' -> "D";
      case 'Ħ' -> "H";
      case 'Æ' -> "AE";
      case 'Œ' -> "OE";
      case 'ẞ' -> "SS";
      case 0x671 -> Character.toString(0x627); // alef wasla and alef
      case '‘', '’', '‚', '‛', 'ʼ', 'ʻ', '′', '‹', '›', 0x5F3 -> "'";
      case '“', '”', '„', '‟', '«', '»', 0x5F4 -> "\"";
      case '‐', '‒', '–', '—', '―', '−', 0x5BE -> "-";
      default -> Character.toString(base);
    };
  }

  private static boolean isIgnored(int c) {
    if (Character.getType(c) != Character.NON_SPACING_MARK) {
      return Character.getType(c) == Character.FORMAT || c == TATWEEL;
    }
    // Combining accents, Arabic vowels and variation selectors all inherit their script.
    UnicodeScript script = UnicodeScript.of(c);
    return WITH_OPTIONAL_MARKS.contains(script)
        || (script == UnicodeScript.INHERITED && c != KANA_VOICED && c != KANA_SEMI_VOICED);
  }

  /** Returns whether a text has only visible ASCII characters and single spaces. */
  private static boolean isPlainAscii(String text) {
    char previous = 0;
    for (char c : text.toCharArray()) {
      if (c < ' ' || c >= 0x80 || c == ' ' && previous == ' ') {
        return false;
      }
      previous = c;
    }
    return true;
  }

  private static boolean isAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) >= 0x80) {
        return false;
      }
    }
    return true;
  }
}
