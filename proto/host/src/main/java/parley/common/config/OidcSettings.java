package parley.common.config;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The {@code oidc.*} settings of {@code parley.conf}, for single sign-on.
 *
 * @param issuer oidc.issuer: exactly as the provider writes it; empty if sign-on is off
 * @param clientId oidc.client.id
 * @param clientSecret oidc.client.secret
 * @param members oidc.members: who may sign in; empty for everybody
 * @param administrators oidc.administrators; empty if the provider does not decide this
 * @param staff oidc.staff; likewise
 * @param groups oidc.groups: the rule for each group, by its name in lower case
 * @param scopes oidc.scopes: further scopes to request
 * @param checkSeconds oidc.check.seconds: the interval at which each account is checked
 * @param refreshRotates oidc.refresh.rotates: whether a new refresh token invalidates the old one
 */
public record OidcSettings(
    String issuer,
    String clientId,
    Secret clientSecret,
    Optional<ClaimRule> members,
    Optional<ClaimRule> administrators,
    Optional<ClaimRule> staff,
    Map<String, ClaimRule> groups,
    List<String> scopes,
    int checkSeconds,
    boolean refreshRotates) {
  private static final Pattern LOOPBACK = Pattern.compile("127(\\.\\d{1,3}){3}|\\[::1]");
  private static final Pattern GROUP =
      Pattern.compile("(?<value>.*\\S)\\s*:\\s*(?<group>[\\w.-]+)");

  /** Matches a person whose claim has at least one of these values. */
  public record ClaimRule(String claim, Set<String> values) {}

  static OidcSettings read(Settings.Keys keys, KeyValueFile file) throws ConfigException {
    return new OidcSettings(
        keys.text("oidc.issuer"),
        keys.text("oidc.client.id"),
        new Secret(keys.text("oidc.client.secret")),
        rule(keys, file, "oidc.members", "groups=staff,pupils"),
        rule(keys, file, "oidc.administrators", "groups=admins"),
        rule(keys, file, "oidc.staff", "groups=teachers"),
        readGroups(keys, file),
        Stream.of(keys.text("oidc.scopes").split("[,\\s]+")).filter(it -> !it.isBlank()).toList(),
        keys.number("oidc.check.seconds", 3_600, 1, 86_400),
        keys.word("oidc.refresh.rotates", "yes", "no").equals("yes"));
  }

  private static Optional<ClaimRule> rule(
      Settings.Keys keys, KeyValueFile file, String key, String example) throws ConfigException {
    if (keys.text(key).isEmpty()) {
      return Optional.empty();
    }
    String[] parts = keys.text(key).split("\\s*=\\s*", 2);
    List<String> values = List.of(parts[parts.length - 1].split("\\s*,\\s*", -1));
    if (parts.length < 2 || parts[0].isEmpty() || values.contains("")) {
      throw file.wrong(
          key, "needs a claim and its values; write it like %s=%s.".formatted(key, example));
    }
    return Optional.of(new ClaimRule(parts[0], Collections.unmodifiableSet(new TreeSet<>(values))));
  }

  private static Map<String, ClaimRule> readGroups(Settings.Keys keys, KeyValueFile file)
      throws ConfigException {
    Optional<ClaimRule> pairs = rule(keys, file, "oidc.groups", "groups=5b:class5b");
    Map<String, Set<String>> values = new TreeMap<>();
    for (String pair : pairs.map(ClaimRule::values).orElse(Set.of())) {
      Matcher parts = GROUP.matcher(pair);
      if (!parts.matches()) {
        throw file.wrong(
            "oidc.groups",
            "names no group for '%s'; write each pair as VALUE:GROUP.".formatted(pair));
      }
      values
          .computeIfAbsent(parts.group("group").toLowerCase(Locale.ROOT), group -> new TreeSet<>())
          .add(parts.group("value"));
    }
    Map<String, ClaimRule> rules = new TreeMap<>();
    values.forEach((group, own) ->
        rules.put(
            group, new ClaimRule(pairs.orElseThrow().claim(), Collections.unmodifiableSet(own))));
    return Collections.unmodifiableMap(rules);
  }

  void refuseContradictions(KeyValueFile file) throws ConfigException {
    List<String> missing =
        Stream.of("oidc.issuer", "oidc.client.id", "oidc.client.secret")
            .filter(key -> file.values().getOrDefault(key, "").isEmpty())
            .toList();
    if (missing.size() == 3 && claims().isEmpty() && scopes.isEmpty()) {
      return;
    }
    if (!missing.isEmpty()) {
      throw new ConfigException(
          "%s: single sign-on also needs %s; complete the oidc settings, or remove them."
              .formatted(file.path(), String.join(" and ", missing)));
    }
    if (!hasValidIssuer()) {
      throw file.wrong(
          "oidc.issuer",
          "is not an issuer with HTTPS; write it like https://id.example.org/realms/school, without"
              + " /.well-known.");
    }
    if (isGoogle() && members.isEmpty()) {
      throw file.wrong(
          "oidc.issuer",
          "would admit anybody with a Google account; add oidc.members=hd=example.org with your"
              + " domain.");
    }
  }

  private boolean hasValidIssuer() {
    try {
      URI uri = new URI(issuer);
      return allows(uri) && uri.getQuery() == null && !issuer.contains("/.well-known");
    } catch (URISyntaxException e) {
      return false;
    }
  }

  /** Returns whether a provider is configured. */
  public boolean isOn() {
    return !issuer.isEmpty();
  }

  /** Returns the issuer's host name, by which people know the provider; empty if sign-on is off. */
  public String providerName() {
    return isOn() ? URI.create(issuer).getHost() : "";
  }

  /** Returns whether the provider is Google, where anybody can have an account. */
  public boolean isGoogle() {
    return providerName().equalsIgnoreCase("accounts.google.com");
  }

  /** Returns whether an endpoint uses HTTPS, or both it and the issuer use HTTP on loopback. */
  public boolean allows(URI endpoint) {
    return endpoint.getHost() != null
        && endpoint.getPort() <= 65_535
        && endpoint.getUserInfo() == null
        && endpoint.getFragment() == null
        && ("https".equals(endpoint.getScheme())
            || isPlainLoopback(endpoint) && isPlainLoopback(URI.create(issuer)));
  }

  private static boolean isPlainLoopback(URI uri) {
    return "http".equals(uri.getScheme()) && LOOPBACK.matcher(uri.getHost()).matches();
  }

  /** Returns the claims that the rules read, each with the first setting that names it. */
  public Map<String, String> claims() {
    Map<String, String> claims = new TreeMap<>();
    members.ifPresent(rule -> claims.put(rule.claim(), "oidc.members"));
    administrators.ifPresent(rule -> claims.putIfAbsent(rule.claim(), "oidc.administrators"));
    staff.ifPresent(rule -> claims.putIfAbsent(rule.claim(), "oidc.staff"));
    groups.values().forEach(rule -> claims.putIfAbsent(rule.claim(), "oidc.groups"));
    return claims;
  }
}
