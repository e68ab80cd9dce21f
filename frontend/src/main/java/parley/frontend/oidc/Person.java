package parley.frontend.oidc;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.protobuf.ByteString;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.common.config.OidcSettings;
import parley.common.config.OidcSettings.ClaimRule;
import parley.common.host.UserHandle;
import parley.log.Identity;

/**
 * A person as the provider describes them.
 *
 * @param session the SHA-256 of {@code sid}; empty if there is none
 * @param claims from the ID token, or else from UserInfo
 */
record Person(Identity identity, ByteString session, Map<String, Object> claims) {
  /** At four bytes each, these fit into a profile. */
  private static final int DISPLAY_NAME_CHARS_MAX = 50;

  /** The Latin letters that Unicode does not decompose into an ASCII letter and accents. */
  private static final Map<String, String> SPELLINGS =
      Splitter.on(' ')
          .withKeyValueSeparator('=')
          .split(
              "ß=ss ẞ=SS ı=i ł=l Ł=L ø=o Ø=O æ=ae Æ=Ae œ=oe Œ=Oe đ=d Đ=D ð=d Ð=D"
                  + " þ=th Þ=Th ħ=h Ħ=H ŋ=n Ŋ=N ŧ=t Ŧ=T ə=e Ə=E");

  private static final Pattern NOT_IN_NAMES = Pattern.compile("[^\\w.-]");

  /** A missing claim matches nothing. */
  boolean matches(ClaimRule rule) {
    return values(rule.claim()).stream().anyMatch(rule.values()::contains);
  }

  List<String> values(String claim) {
    return find(claim).stream()
        .<Object>flatMap(value -> value instanceof List<?> list ? list.stream() : Stream.of(value))
        .filter(Objects::nonNull)
        .map(Object::toString)
        .toList();
  }

  boolean isMember(OidcSettings settings) {
    return settings.members().map(this::matches).orElse(true);
  }

  boolean has(String claim) {
    return find(claim).isPresent();
  }

  /** Returns a valid username or an empty text. Entra ID and Google supply an e-mail address. */
  String suggestedName(int lengthMax) {
    String wanted = UserHandle.name(text("preferred_username").or(() -> text("email")).orElse(""));
    return Ascii.truncate(
        NOT_IN_NAMES
            .matcher(Normalizer.normalize(wanted, Normalizer.Form.NFKD))
            .replaceAll(letter -> SPELLINGS.getOrDefault(letter.group(), "")),
        lengthMax,
        "");
  }

  /** Returns the part of the person's name that a profile accepts. */
  String displayName() {
    return text("name")
        .orElse("")
        .replaceAll("[\\p{Cc}\\p{Cs}]", " ")
        .codePoints()
        .limit(DISPLAY_NAME_CHARS_MAX)
        .mapToObj(Character::toString)
        .collect(Collectors.joining())
        .strip();
  }

  String email() {
    return text("email").orElse("");
  }

  /**
   * Entra ID has no {@code email_verified}, but can say that it has verified the domain's owner.
   */
  boolean hasVerifiedEmail() {
    return find("email_verified")
        .or(() -> find("xms_edov"))
        .filter(value -> value.toString().matches("(?i)true|1"))
        .isPresent();
  }

  private Optional<String> text(String claim) {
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
