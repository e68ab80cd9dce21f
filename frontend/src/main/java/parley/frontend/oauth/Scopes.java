package parley.frontend.oauth;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The scopes of tokens, which apps send and get as words between spaces. */
public final class Scopes {
  /** The scopes that apps are told for the whole account. */
  public static final List<String> ALL = List.of("read", "write", "follow", "push");

  private Scopes() {}

  /** Returns the scope that an app is told if it gets the whole account. */
  public static String granted(String asked) {
    return Stream.concat(Stream.of(asked.split(" ")), ALL.stream())
        .distinct()
        .collect(Collectors.joining(" "));
  }

  /** Returns the scopes that an app asks for on one line; "read" if it names none. */
  public static String normalize(String asked) {
    return asked.isBlank() ? "read" : asked.strip().replaceAll("\\s+", " ");
  }
}
