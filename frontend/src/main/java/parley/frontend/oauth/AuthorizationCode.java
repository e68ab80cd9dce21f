package parley.frontend.oauth;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The content of a code that an app exchanges for a user's token. It is sealed for that app, so no
 * host stores it.
 *
 * @param untilMs when the code expires, in cluster time
 * @param challenge the app's {@code code_challenge} (RFC 7636); empty for none
 */
public record AuthorizationCode(
    long untilMs, String redirect, String challenge, String scope, String token) {
  /** The text in a code. */
  private static final Pattern CODE =
      Pattern.compile(
          "(?<until>\\d{1,18})\n(?<redirect>.*)\n(?<challenge>.*)\n(?<scope>.*)\n(?<token>.*)");

  String sealFor(App app) {
    return app.seal(String.join("\n", Long.toString(untilMs), redirect, challenge, scope, token));
  }

  /** Opens a code; empty if it was not sealed for this {@code client_secret}. */
  public static Optional<AuthorizationCode> open(String sealed, String secret) {
    return App.open(sealed, secret)
        .map(CODE::matcher)
        .filter(Matcher::matches)
        .map(code ->
            new AuthorizationCode(
                Long.parseLong(code.group("until")),
                code.group("redirect"),
                code.group("challenge"),
                code.group("scope"),
                code.group("token")));
  }

  /** Returns whether a {@code code_verifier} matches the challenge, or both are empty. */
  public boolean accepts(String verifier) {
    return challenge.equals(challengeOf(verifier));
  }

  private static String challengeOf(String verifier) {
    return verifier.isEmpty()
        ? ""
        : App.encode(App.digest(verifier.getBytes(StandardCharsets.UTF_8)));
  }

  /** Omits the token, which must not reach a log. */
  @Override
  public String toString() {
    return "a code for " + redirect;
  }
}
