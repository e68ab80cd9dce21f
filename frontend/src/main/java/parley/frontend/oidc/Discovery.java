package parley.frontend.oidc;

import com.google.common.base.Strings;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPRequestSender;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderConfigurationRequest;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import parley.common.config.OidcSettings;
import parley.frontend.oidc.ProviderException.Kind;
import parley.frontend.oidc.ProviderProblems.Topic;

/** Fetches and caches the provider's metadata and keys. Methods may block. Thread-safe. */
final class Discovery {
  /** With a symmetric algorithm, whoever knows the client secret could sign tokens. */
  static final Set<JWSAlgorithm> ALGORITHMS =
      Set.copyOf(Sets.union(JWSAlgorithm.Family.RSA, JWSAlgorithm.Family.EC));

  /** Anybody can send a logout token that names an unknown key. */
  private static final Duration KEY_FETCH_PAUSE = Duration.ofSeconds(1);

  private final OidcSettings settings;
  private final HTTPRequestSender sender;
  private final LongSupplier nanos;
  private final ProviderProblems problems;

  /** Null while discovery fails. */
  private volatile OIDCProviderMetadata metadata;

  /** Null until the first fetch. */
  private volatile Keys keys;

  private record Keys(JWKSet set, long fetchedNanos) {}

  Discovery(
      OidcSettings settings,
      HTTPRequestSender sender,
      LongSupplier nanos,
      ProviderProblems problems) {
    this.settings = settings;
    this.sender = sender;
    this.nanos = nanos;
    this.problems = problems;
  }

  /** Fetches both documents again, so that withdrawn keys stop working. */
  void reload() throws ProviderException {
    fetchMetadata();
    fetchKeys();
  }

  OIDCProviderMetadata metadata() throws ProviderException {
    OIDCProviderMetadata known = metadata;
    return known == null ? fetchMetadata() : known;
  }

  /** Returns the keys. Fetches them again if none fits a token's header, as after a rotation. */
  JWKSet keysFor(JWSHeader header) throws ProviderException {
    Keys known = keys;
    boolean isUsable =
        known != null
            && (nanos.getAsLong() - known.fetchedNanos < KEY_FETCH_PAUSE.toNanos()
                || !new JWKSelector(JWKMatcher.forJWSHeader(header)).select(known.set).isEmpty());
    return isUsable ? known.set : fetchKeys();
  }

  private OIDCProviderMetadata fetchMetadata() throws ProviderException {
    OIDCProviderMetadata found;
    try {
      found =
          OIDCProviderMetadata.parse(
              get(
                  new OIDCProviderConfigurationRequest(new Issuer(settings.issuer()))
                      .getEndpointURI()));
    } catch (IOException | ParseException | RuntimeException e) {
      throw unusable(
          "discovery fails at oidc.issuer=%s: %s"
              .formatted(settings.issuer(), problems.quote(e.getMessage())));
    }
    validate(found);
    problems.clear(Topic.DISCOVERY);
    metadata = found;
    return found;
  }

  private void validate(OIDCProviderMetadata found) throws ProviderException {
    if (!found.getIssuer().getValue().equals(settings.issuer())) {
      throw unusable(
          "oidc.issuer=%s differs from the provider's issuer %s"
              .formatted(settings.issuer(), problems.quote(found.getIssuer())));
    }
    List<URI> endpoints =
        Lists.newArrayList(
            found.getAuthorizationEndpointURI(), found.getTokenEndpointURI(), found.getJWKSetURI());
    Optional.ofNullable(found.getUserInfoEndpointURI()).ifPresent(endpoints::add);
    for (URI endpoint : endpoints) {
      if (endpoint == null) {
        throw unusable(
            "the provider at oidc.issuer lacks an endpoint for the authorization code flow");
      } else if (!settings.allows(endpoint)) {
        throw unusable(
            "the provider at oidc.issuer must use HTTPS for its endpoint "
                + problems.quote(endpoint));
      }
    }
    if (found.getIDTokenJWSAlgs() != null
        && Collections.disjoint(found.getIDTokenJWSAlgs(), ALGORITHMS)) {
      throw unusable(
          "the provider at oidc.issuer signs with neither RSA nor ECDSA: select a signing key"
              + " there");
    }
  }

  private ProviderException unusable(String why) {
    metadata = null;
    return new ProviderException(Kind.OUTAGE, problems.report(Topic.DISCOVERY, why));
  }

  private JWKSet fetchKeys() throws ProviderException {
    try {
      JWKSet found = JWKSet.parse(get(metadata().getJWKSetURI()));
      keys = new Keys(found, nanos.getAsLong());
      problems.clear(Topic.KEYS);
      return found;
    } catch (IOException | java.text.ParseException | RuntimeException e) {
      throw new ProviderException(
          Kind.OUTAGE,
          problems.report(
              Topic.KEYS,
              "the keys of oidc.issuer can't be read: " + problems.quote(e.getMessage())));
    }
  }

  private String get(URI document) throws IOException {
    HTTPResponse response = new HTTPRequest(HTTPRequest.Method.GET, document).send(sender);
    if (!response.indicatesSuccess()) {
      throw new IOException("status " + response.getStatusCode());
    }
    return Strings.nullToEmpty(response.getBody());
  }
}
