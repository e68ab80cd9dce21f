package parley.frontend.oidc;

import com.google.common.base.Ascii;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.OidcSettings;
import parley.log.Identity;

/** What this host has found wrong with the provider, for {@code parley status}. Thread-safe. */
final class ProviderProblems {
  private static final Logger LOG = LoggerFactory.getLogger(ProviderProblems.class);
  private static final int QUOTE_CHARS_MAX = 200;
  private static final int OMITTED_MAX = 10_000;

  /** Each topic has at most one problem, which the next success clears. */
  enum Topic {
    DISCOVERY,
    KEYS,
    CLIENT,
    ID_TOKEN,
    REFRESH_TOKEN,
    LOST_CLAIM,
    CLAIM,
    OMITTED_CLAIM
  }

  private final OidcSettings settings;
  private final Map<Topic, String> open = new ConcurrentSkipListMap<>();
  private final Set<String> seenClaims = new HashSet<>();

  /** For each claim, the first person who has lost it since anybody last had it. */
  private final Map<String, Identity> firstLoss = new HashMap<>();

  private final Set<String> lostClaims = new HashSet<>();

  /** The people who have too many groups for a token. */
  private final Set<Identity> omitted = new HashSet<>();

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
  synchronized void checkClaims(Person person) {
    settings.claims().keySet().stream().filter(person::has).forEach(seenClaims::add);
    firstLoss.keySet().removeIf(person::has);
    lostClaims.removeIf(person::has);
    if (lostClaims.isEmpty()) {
      clear(Topic.LOST_CLAIM);
    }
    checkOmitted(person);
    for (Map.Entry<String, String> claim : settings.claims().entrySet()) {
      if (!seenClaims.contains(claim.getKey())) {
        report(
            Topic.CLAIM,
            "the claim '%s' of %s is missing: add it at the provider, or its scope to oidc.scopes"
                .formatted(claim.getKey(), claim.getValue()));
        return;
      }
    }
    clear(Topic.CLAIM);
  }

  private void checkOmitted(Person person) {
    omitted.remove(person.identity());
    settings
        .claims()
        .forEach((claim, setting) -> {
          if (person.has("_claim_names." + claim) && omitted.size() < OMITTED_MAX) {
            seenClaims.add(claim);
            omitted.add(person.identity());
            report(
                Topic.OMITTED_CLAIM,
                "the provider omits the claim '%s' for people with many groups: use roles in %s"
                    .formatted(claim, setting));
          }
        });
    if (omitted.isEmpty()) {
      clear(Topic.OMITTED_CLAIM);
    }
  }

  /**
   * Notes that a rule has taken a right away. Reports if its claim is missing for two such people
   * in a row.
   */
  synchronized void noteLoss(Person person, String claim) {
    if (!person.has(claim)
        && !omitted.contains(person.identity())
        && !firstLoss.computeIfAbsent(claim, name -> person.identity()).equals(person.identity())) {
      lostClaims.add(claim);
      report(
          Topic.LOST_CLAIM,
          "several accounts have lost the claim '%s' of %s: check its mapper at the provider"
              .formatted(claim, settings.claims().get(claim)));
    }
  }

  /** Reports an OAuth error code that means a refused scope. Ignores all others. */
  void checkScopeError(String error) {
    if (error.equals("not_allowed")) {
      report(
          Topic.REFRESH_TOKEN,
          "the provider answers not_allowed: give all users the role offline_access there");
    } else if (error.equals("invalid_scope")) {
      report(
          Topic.REFRESH_TOKEN,
          "the provider answers invalid_scope: allow offline_access and oidc.scopes for"
              + " oidc.client.id there");
    }
  }

  /** Says for the log which values of a person fail {@code oidc.members}. */
  String mismatch(Person person) {
    OidcSettings.ClaimRule rule = settings.members().orElseThrow();
    return "the claim '%s' has %s, but oidc.members needs one of %s"
        .formatted(rule.claim(), quote(person.values(rule.claim())), rule.values());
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
