package parley.frontend.call;

import java.nio.charset.StandardCharsets;
import parley.frontend.error.ApiError;
import parley.log.Picture;
import parley.log.TextLinks;
import parley.proto.v1.ErrorReason;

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
  public void checkName(String what, String name) {
    checkAsked(what, name);
    for (int i = 0; i < name.length(); i++) {
      if (!mayBeInName(name.charAt(i))) {
        throw new InvalidInput(
                what,
                ErrorReason.INVALID_CHARACTER,
                "the {} '{}' can't contain {}: use a-z, digits, '_', '-' and '.'",
                what,
                name,
                named(name.codePointAt(i)))
            .with("character", Character.toString(name.codePointAt(i)));
      }
    }
    if (name.equals(".") || name.equals("..")) {
      throw new InvalidInput(
          what,
          ErrorReason.NAME_RESERVED,
          "the {} '{name}' is reserved; choose another one",
          what,
          name);
    }
  }

  /** Adds the code point, because some characters look like others, or like nothing. */
  private static String named(int c) {
    return c == ' ' ? "spaces" : "%s (U+%04X)".formatted(ApiError.quote(Character.toString(c)), c);
  }

  /** Refuses a name that is empty or too long. The cluster knows whether another one exists. */
  public void checkAsked(String what, String name) {
    if (name.isEmpty()) {
      throw new InvalidInput(what, ErrorReason.FIELD_EMPTY, "the " + what + " is empty");
    }
    checkBytes(what, name, nameBytesMax);
  }

  /** Does the same for a field that may be empty. */
  public void checkAskedIfAny(String field, String name) {
    if (!name.isEmpty()) {
      checkAsked(field, name);
    }
  }

  /** Refuses fields that a profile cannot have. */
  public void checkProfile(String displayName, String about) {
    checkLabel("display_name", displayName);
    checkBytes("about", about, ABOUT_BYTES_MAX);
  }

  /** Refuses a label that does not fit into one line. It may be empty. */
  public void checkLabel(String what, String label) {
    checkBytes(what, label, DISPLAY_NAME_BYTES_MAX);
    checkOneLine(what, label);
  }

  /** Refuses line breaks and other control characters. */
  public static void checkOneLine(String what, String label) {
    for (int i = 0; i < label.length(); i++) {
      if (Character.isISOControl(label.charAt(i))) {
        throw new InvalidInput(
            what,
            ErrorReason.INVALID_CHARACTER,
            "the {} '{}' can't contain the control character {character}",
            what,
            label,
            "U+%04X".formatted((int) label.charAt(i)));
      }
    }
  }

  /**
   * Refuses a text that is too long. It may be empty.
   *
   * @param what the name of the value in the message, such as "text"
   */
  public void checkText(String what, String text) {
    checkBytes(what, text, textBytesMax);
  }

  /**
   * Refuses a post if its text is too long, alone or together with the warning that hides it at
   * first.
   *
   * @param path the path of the request's fields, such as "post."
   */
  public void checkPost(String path, String text, String warning) {
    checkText(path + "text", text);
    int bytes = warning.isEmpty() ? 0 : bytes(text) + bytes(warning);
    if (bytes > textBytesMax) {
      throw new InvalidInput(
          path + "warning",
          ErrorReason.TOO_MANY_BYTES,
          "the warning '{}' and the text are too long: together they have {size} bytes, and the"
              + " limit is {limit}",
          warning,
          bytes,
          textBytesMax);
    }
  }

  /** Refuses a description of a picture that is too long. It may be empty. */
  public static void checkDescription(String what, String description) {
    checkChars(what, description, Picture.ABOUT_CHARS_MAX);
  }

  /** Refuses a text with more than so many characters. */
  public static void checkChars(String what, String text, int max) {
    if (text.length() > max) {
      throw new InvalidInput(
          what,
          ErrorReason.TOO_MANY_CHARACTERS,
          "the {} '{}' is too long: it has {size} characters, and the limit is {limit}",
          what,
          text,
          text.length(),
          max);
    }
  }

  /** Refuses an index at which no command can stand. */
  public static void checkIndex(String what, long index) {
    if (index < 1) {
      throw new InvalidInput(what, "the %s is %d; indexes start at 1".formatted(what, index));
    }
  }

  /** Does the same for a value in which 0 stands for none. */
  public static void checkIndexIfAny(String what, long index) {
    if (index != 0) {
      checkIndex(what, index);
    }
  }

  private static void checkBytes(String what, String text, int max) {
    // A char takes at most three bytes, so most texts need no counting.
    if (text.length() * 3 > max) {
      int bytes = bytes(text);
      if (bytes > max) {
        throw new InvalidInput(
            what,
            ErrorReason.TOO_MANY_BYTES,
            "the {} '{}' is too long: it has {size} bytes, and the limit is {limit}",
            what,
            text,
            bytes,
            max);
      }
    }
  }

  private static int bytes(String value) {
    return value.getBytes(StandardCharsets.UTF_8).length;
  }

  /**
   * Refuses a list that is too long.
   *
   * @param items what the list contains, such as "posts"
   * @param scope ends the message, such as "for a report"
   */
  public static void checkCount(String what, int size, int max, String items, String scope) {
    if (size > max) {
      throw new InvalidInput(
          what,
          ErrorReason.TOO_MANY_ITEMS,
          "{size} {} are too many: the limit is {limit} {}",
          size,
          items,
          max,
          scope);
    }
  }

  /** Validates a hashtag, with or without its #. Returns it as posts list it. */
  public static String tag(String field, String named) {
    return TextLinks.asTag(named)
        .orElseThrow(() ->
            new InvalidInput(
                field,
                ErrorReason.INVALID_TAG,
                "the tag '{tag}' is no hashtag: use letters, digits and '_'",
                named));
  }
}
