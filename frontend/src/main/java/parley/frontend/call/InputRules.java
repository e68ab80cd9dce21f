package parley.frontend.call;

import java.nio.charset.StandardCharsets;
import parley.log.Picture;

/**
 * The rules for names and texts.
 *
 * @param nameBytesMax the longest name, in bytes of UTF-8
 * @param textBytesMax the longest text of a post, in bytes of UTF-8
 */
public record InputRules(int nameBytesMax, int textBytesMax) {
  /**
   * The name whose profile {@code parley check} changes, to see a commit. No user can have it, so
   * anybody may try.
   */
  public static final String CHECK_NAME = "(check)";

  private static final int SHOWN_CHARS = 40;
  private static final int DISPLAY_NAME_BYTES_MAX = 200;
  private static final int ABOUT_BYTES_MAX = 1_000;

  /** These characters all look different, and have no other meaning in an address. */
  private static boolean mayBeInName(char c) {
    return c >= 'a' && c <= 'z'
        || c >= 'A' && c <= 'Z'
        || c >= '0' && c <= '9'
        || c == '_'
        || c == '-'
        || c == '.';
  }

  /**
   * Refuses a name that no user can have.
   *
   * @param what the name of the value in the message, such as "user name"
   */
  public void checkName(String what, String name) throws InvalidInput {
    checkAsked(what, name);
    for (int i = 0; i < name.length(); i++) {
      if (!mayBeInName(name.charAt(i))) {
        throw new InvalidInput(
            what,
            "the %s %s can't contain %s: use a-z, digits, '_', '-' and '.'"
                .formatted(what, shown(name), named(name.codePointAt(i))));
      }
    }
    if (name.equals(".") || name.equals("..")) {
      throw new InvalidInput(
          what, "the %s %s is reserved; choose another one".formatted(what, shown(name)));
    }
  }

  /** Adds the code point, because some characters look like others, or like nothing. */
  private static String named(int c) {
    return c == ' ' ? "spaces" : "%s (U+%04X)".formatted(shown(Character.toString(c)), c);
  }

  /** Refuses a name that is empty or too long. The cluster knows whether another one exists. */
  public void checkAsked(String what, String name) throws InvalidInput {
    if (name.isEmpty()) {
      throw new InvalidInput(what, "the " + what + " is empty");
    }
    checkBytes(what, name, nameBytesMax);
  }

  /** Refuses fields that a profile cannot have. */
  public void checkProfile(String displayName, String about) throws InvalidInput {
    checkLabel("display_name", displayName);
    checkBytes("about", about, ABOUT_BYTES_MAX);
  }

  /** Refuses a label that does not fit into one line. It may be empty. */
  public void checkLabel(String what, String label) throws InvalidInput {
    checkBytes(what, label, DISPLAY_NAME_BYTES_MAX);
    checkOneLine(what, label);
  }

  /** Refuses line breaks and other control characters. */
  public static void checkOneLine(String what, String label) throws InvalidInput {
    for (int i = 0; i < label.length(); i++) {
      if (Character.isISOControl(label.charAt(i))) {
        throw new InvalidInput(
            what,
            "the %s %s can't contain the control character U+%04X"
                .formatted(what, shown(label), (int) label.charAt(i)));
      }
    }
  }

  /**
   * Refuses a text that is too long. It may be empty.
   *
   * @param what the name of the value in the message, such as "text"
   */
  public void checkText(String what, String text) throws InvalidInput {
    checkBytes(what, text, textBytesMax);
  }

  /**
   * Refuses a post if its text is too long, alone or together with the warning that hides it at
   * first.
   *
   * @param path the path of the request's fields, such as "post."
   */
  public void checkPost(String path, String text, String warning) throws InvalidInput {
    checkText(path + "text", text);
    int bytes = warning.isEmpty() ? 0 : bytes(text) + bytes(warning);
    if (bytes > textBytesMax) {
      throw new InvalidInput(
          path + "warning",
          "the warning %s and the text are too long: together they have %d bytes, and the limit is %d"
              .formatted(shown(warning), bytes, textBytesMax));
    }
  }

  /** Refuses a description of a picture that is too long. It may be empty. */
  public static void checkDescription(String what, String description) throws InvalidInput {
    checkChars(what, description, Picture.ABOUT_CHARS_MAX);
  }

  /** Refuses a text with more than so many characters. */
  public static void checkChars(String what, String text, int max) throws InvalidInput {
    if (text.length() > max) {
      throw new InvalidInput(
          what,
          "the %s %s is too long: it has %d characters, and the limit is %d"
              .formatted(what, shown(text), text.length(), max));
    }
  }

  /** Refuses an index at which no command can stand. */
  public static void checkIndex(String what, long index) throws InvalidInput {
    if (index < 1) {
      throw new InvalidInput(what, "the %s is %d; indexes start at 1".formatted(what, index));
    }
  }

  /** Does the same for a value in which 0 stands for none. */
  public static void checkIndexIfAny(String what, long index) throws InvalidInput {
    if (index != 0) {
      checkIndex(what, index);
    }
  }

  private static void checkBytes(String what, String text, int max) throws InvalidInput {
    // A char takes at most three bytes, so most texts need no counting.
    if (text.length() * 3 > max) {
      int bytes = bytes(text);
      if (bytes > max) {
        throw new InvalidInput(
            what,
            "the %s %s is too long: it has %d bytes, and the limit is %d"
                .formatted(what, shown(text), bytes, max));
      }
    }
  }

  /** Returns the value for a message: quoted, cut, and with control characters escaped. */
  public static String shown(String value) {
    StringBuilder shown = new StringBuilder("'");
    value
        .codePoints()
        .limit(SHOWN_CHARS)
        .forEach(
            c -> {
              if (Character.isISOControl(c)) {
                shown.append("\\u%04x".formatted(c));
              } else {
                shown.appendCodePoint(c);
              }
            });
    boolean cut = value.codePointCount(0, value.length()) > SHOWN_CHARS;
    return shown.append(cut ? "…'" : "'").toString();
  }

  private static int bytes(String value) {
    return value.getBytes(StandardCharsets.UTF_8).length;
  }
}
