package parley.frontend.push;

import com.google.common.base.Ascii;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.common.terminal.Printable;
import parley.frontend.outbound.OutboundClient;

/**
 * Turns a push service's error response into one short, printable line for the log. Services may
 * quote the request, so the line omits the endpoint's path and everything that looks like a token.
 */
final class RefusalReason {
  private static final int CHARS_MAX = 200;
  private static final String OMITTED = "(left out)";

  /** Shorter parts of a path are words such as "push" and "send", which reasons contain, too. */
  private static final Pattern PATH_PART = Pattern.compile("[\\w-]{8,}");

  /** Matches a key, a topic, and each part of a JSON Web Token. */
  private static final Pattern TOKEN = Pattern.compile("[\\w-]{32,}");

  private static final Pattern TAGS_AND_SPACES = Pattern.compile("(<[^<>]*>|\\s)++");

  private RefusalReason() {}

  /** Returns the reason; empty if the response has none. */
  static String of(OutboundClient.Response response, Endpoint endpoint) {
    String error = response.status() / 100 == 2 ? "" : response.body();
    // Microsoft's service gives its reason in a header.
    String text = response.header("x-wns-error-description") + " " + error;
    for (String secret : secrets(endpoint.target())) {
      text = text.replace(secret, OMITTED);
    }
    text = TOKEN.matcher(text).replaceAll(OMITTED);
    text = TAGS_AND_SPACES.matcher(text).replaceAll(" ").strip();
    return Printable.of(Ascii.truncate(text, CHARS_MAX, "…"));
  }

  private static List<String> secrets(String target) {
    String path = target.split("\\?", 2)[0];
    return Stream.concat(
            Stream.of(target, path).filter(whole -> !whole.equals("/")),
            PATH_PART.matcher(target).results().map(MatchResult::group))
        .toList();
  }
}
