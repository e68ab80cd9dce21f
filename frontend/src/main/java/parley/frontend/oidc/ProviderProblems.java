package parley.frontend.oidc;

import com.google.common.base.Ascii;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.OidcSettings;

/** What this host has found wrong with the provider, for {@code parley status}. Thread-safe. */
final class ProviderProblems {
  private static final Logger LOG = LoggerFactory.getLogger(ProviderProblems.class);
  private static final int QUOTE_CHARS_MAX = 200;

  /** Each topic has at most one problem, which the next success clears. */
  enum Topic {
    DISCOVERY,
    KEYS,
    CLIENT,
    ID_TOKEN,
    REFRESH_TOKEN,
    CLAIM
  }

  private final OidcSettings settings;
  private final Map<Topic, String> open = new ConcurrentSkipListMap<>();
  private final Set<String> seenClaims = ConcurrentHashMap.newKeySet();

  ProviderProblems(OidcSettings settings) {
    this.settings = settings;
  }

  /** Records a problem, and returns its text. */
  String report(Topic topic, String text) {
    if (open.put(topic, text) == null) {
      LOG.warn("Single sign-on: {}", text);
    }
    return text;
  }

  void clear(Topic topic) {
    open.remove(topic);
  }

  /** Reports a claim only if nobody has had it, because providers omit empty claims. */
  void checkClaims(Person person) {
    settings.claims().keySet().stream().filter(person::has).forEach(seenClaims::add);
    for (Map.Entry<String, String> claim : settings.claims().entrySet()) {
      if (person.has("_claim_names." + claim.getKey())) {
        report(
            Topic.CLAIM,
            "the provider omits the claim '%s' for people with many groups: use roles in %s"
                .formatted(claim.getKey(), claim.getValue()));
        return;
      } else if (!seenClaims.contains(claim.getKey())) {
        report(
            Topic.CLAIM,
            "the claim '%s' of %s is missing: add it at the provider, or its scope to oidc.scopes"
                .formatted(claim.getKey(), claim.getValue()));
        return;
      }
    }
    clear(Topic.CLAIM);
  }

  /** Returns the most basic problem; empty if there is none. */
  String first() {
    return open.values().stream().findFirst().map("single sign-on: "::concat).orElse("");
  }

  /** Makes a foreign text safe to log: one short line, without an echo of the client secret. */
  String quote(Object foreign) {
    String secret = settings.clientSecret().text();
    String line =
        String.valueOf(foreign)
            .replace(secret, "…")
            .replace(URLEncoder.encode(secret, StandardCharsets.UTF_8), "…")
            .replaceAll("Basic \\S+", "…")
            .replaceAll("\\p{C}", " ");
    return Ascii.truncate(line, QUOTE_CHARS_MAX, "…");
  }
}
