package parley.frontend.oauth;

import java.util.List;
import parley.log.TokenRights;

/** The scopes of tokens, which apps send and get as words between spaces. */
public final class Scopes {
  /** The scopes that apps are told for the whole account. */
  public static final List<String> ALL = List.of("read", "write", "follow", "push");

  private Scopes() {}

  /** Returns the scope that an app is told if it gets the whole account. */
  public static String granted(String asked) {
    return known(asked + " " + String.join(" ", ALL));
  }

  /** Returns only the words that grant something, in the app's order (RFC 6749, 3.3). */
  public static String known(String asked) {
    List<String> words = List.of(asked.split("[\\s+,]+"));
    List<String> known =
        words.stream().filter(TokenRights.parse(asked).words()::contains).distinct().toList();
    // An app may compare the answer with its own spelling, such as "read+write".
    return known.equals(words) ? asked : String.join(" ", known);
  }

  /** Returns the scopes that an app asks for on one line; "read" if it names none. */
  public static String normalize(String asked) {
    return asked.isBlank() ? "read" : asked.strip().replaceAll("\\s+", " ");
  }
}
