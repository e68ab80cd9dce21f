package parley.common.terminal;

import java.util.function.IntFunction;

/**
 * Makes texts by strangers safe for a terminal. No text can control the terminal, look like two
 * lines, or reverse or cover the text beside it.
 */
public final class Printable {

  /** The most marks on one letter. Languages need fewer, and more would reach other lines. */
  private static final int MARKS_MAX = 8;

  private Printable() {}

  /** Returns the text with U+FFFD in place of each dangerous character. */
  public static String of(String text) {
    return replace(text, c -> "\uFFFD");
  }

  /**
   * Returns JSON with dangerous characters escaped, so that a program still reads the original
   * text.
   */
  public static String json(String json) {
    return replace(json, Printable::escaped);
  }

  private static String replace(String text, IntFunction<String> replacement) {
    StringBuilder shown = new StringBuilder(text.length());
    // Treats marks at the beginning as too many, because they would cover the character before the
    // text.
    int marks = MARKS_MAX;
    for (int c : text.codePoints().toArray()) {
      marks = isMark(c) ? marks + 1 : 0;
      if (marks > MARKS_MAX || isControl(c)) {
        shown.append(replacement.apply(c));
      } else {
        shown.appendCodePoint(c);
      }
    }
    return shown.toString();
  }

  private static boolean isMark(int c) {
    return switch (Character.getType(c)) {
      case Character.NON_SPACING_MARK, Character.ENCLOSING_MARK -> true;
      default -> false;
    };
  }

  private static boolean isControl(int c) {
    return switch (Character.getType(c)) {
      case Character.CONTROL -> c != '\t';
      case Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
      // Embeddings, overrides and isolates. If they are not closed, they change the text after this
      // one.
      case Character.FORMAT -> c >= 0x202A && c <= 0x202E || c >= 0x2066 && c <= 0x2069;
      default -> false;
    };
  }

  private static String escaped(int c) {
    StringBuilder escaped = new StringBuilder();
    Character.toString(c).chars().forEach(unit -> escaped.append("\\u%04X".formatted(unit)));
    return escaped.toString();
  }
}
