package parley.frontend.oidc;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import parley.common.config.OidcSettings;
import parley.common.config.OidcSettings.ClaimRule;
import parley.log.Identity;

/**
 * A person as the provider describes them.
 *
 * @param session the SHA-256 of {@code sid}; empty if there is none
 * @param claims from the ID token, or else from UserInfo
 */
record Person(Identity identity, ByteString session, Map<String, Object> claims) {

  /** A missing claim matches nothing. */
  boolean matches(ClaimRule rule) {
    return find(rule.claim()).stream()
        .<Object>flatMap(value -> value instanceof List<?> list ? list.stream() : Stream.of(value))
        .anyMatch(value -> value != null && rule.values().contains(value.toString()));
  }

  boolean isMember(OidcSettings settings) {
    return settings.members().map(this::matches).orElse(true);
  }

  boolean has(String claim) {
    return find(claim).isPresent();
  }

  Optional<String> text(String claim) {
    return find(claim).filter(String.class::isInstance).map(String.class::cast);
  }

  /** Finds a claim by its name, or by a path such as Keycloak's {@code realm_access.roles}. */
  private Optional<Object> find(String claim) {
    Object nested = claims;
    for (String name : claim.split("\\.", -1)) {
      nested = nested instanceof Map<?, ?> object ? object.get(name) : null;
    }
    return Optional.ofNullable(claims.getOrDefault(claim, nested));
  }
}
