package parley.frontend.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSKeySelector;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import com.nimbusds.openid.connect.sdk.validators.LogoutTokenClaimsVerifier;
import com.nimbusds.openid.connect.sdk.validators.LogoutTokenValidator;
import java.text.ParseException;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import parley.common.config.OidcSettings;
import parley.frontend.oidc.ProviderException.Kind;

/**
 * Validates the provider's signed tokens. May block to fetch keys. Thread-safe.
 *
 * <p>A token needs an RSA or ECDSA signature, and its times may be five minutes off cluster time.
 */
record TokenValidator(
    OidcSettings settings, Discovery discovery, LongSupplier clusterMs, ProviderProblems problems) {
  private static final long SKEW_MS = TimeUnit.MINUTES.toMillis(5);

  /** Nimbus reads this host's clock, which may be wrong. {@link #checkTimes} uses cluster time. */
  private static final int ANY_SKEW_S = Integer.MAX_VALUE;

  /**
   * @param nonce null after a refresh
   */
  JWTClaimsSet idToken(String text, Nonce nonce) throws ProviderException {
    try {
      SignedJWT token = SignedJWT.parse(text);
      JWTClaimsSet claims = token.getJWTClaimsSet();
      // Google documents that its tokens may omit the issuer's scheme.
      boolean isBare = settings.isGoogle() && settings.providerName().equals(claims.getIssuer());
      IDTokenValidator validator =
          new IDTokenValidator(
              new Issuer(isBare ? settings.providerName() : settings.issuer()),
              new ClientID(settings.clientId()),
              keys(token),
              null);
      validator.setMaxClockSkew(ANY_SKEW_S);
      validator.validate(token, nonce);
      if (claims.getSubject().isBlank()) {
        throw new BadJOSEException("its sub is empty");
      }
      // Nimbus rounds a large number, which would give several people one identity.
      if (token.getPayload().toJSONObject().get("sub") instanceof Double) {
        throw new BadJOSEException("its sub is not a string");
      }
      String party = claims.getStringClaim("azp");
      if (party != null && !party.equals(settings.clientId())) {
        throw new BadJOSEException("it was issued to the client " + party);
      }
      checkTimes(claims);
      return claims;
    } catch (ParseException | BadJOSEException | JOSEException | RuntimeException e) {
      throw invalid("an ID token", e);
    }
  }

  /** Uses the parts of {@link LogoutTokenValidator}, because that class ignores its clock skew. */
  JWTClaimsSet logoutToken(String text) throws ProviderException {
    try {
      SignedJWT token = SignedJWT.parse(text);
      var verifier =
          new LogoutTokenClaimsVerifier(
              new Issuer(settings.issuer()), new ClientID(settings.clientId()));
      verifier.setMaxClockSkew(ANY_SKEW_S);
      DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
      processor.setJWSTypeVerifier(
          new DefaultJOSEObjectTypeVerifier<>(LogoutTokenValidator.TYPE, JOSEObjectType.JWT, null));
      processor.setJWSKeySelector(keys(token));
      processor.setJWTClaimsSetVerifier(verifier::verify);
      JWTClaimsSet claims = processor.process(token, null);
      checkTimes(claims);
      return claims;
    } catch (ParseException | BadJOSEException | JOSEException | RuntimeException e) {
      throw invalid("a logout token", e);
    }
  }

  private JWSKeySelector<SecurityContext> keys(SignedJWT token)
      throws ProviderException, BadJOSEException {
    if (!Discovery.ALGORITHMS.contains(token.getHeader().getAlgorithm())) {
      throw new BadJOSEException(
          "it is signed with %s, not with RSA or ECDSA"
              .formatted(token.getHeader().getAlgorithm()));
    }
    return new JWSVerificationKeySelector<>(
        Discovery.ALGORITHMS, new ImmutableJWKSet<>(discovery.keysFor(token.getHeader())));
  }

  private void checkTimes(JWTClaimsSet claims) throws ProviderException, BadJOSEException {
    long nowMs = clusterMs.getAsLong();
    if (nowMs == 0) {
      throw new ProviderException(Kind.OUTAGE, "this host does not know the cluster's time yet");
    }
    Instant from =
        Objects.requireNonNullElse(claims.getNotBeforeTime(), claims.getIssueTime()).toInstant();
    Instant until = claims.getExpirationTime().toInstant();
    if (from.toEpochMilli() > nowMs + SKEW_MS || until.toEpochMilli() < nowMs - SKEW_MS) {
      throw new BadJOSEException(
          "it is valid from %s to %s, but the cluster's time is %s"
              .formatted(from, until, Instant.ofEpochMilli(nowMs)));
    }
  }

  private ProviderException invalid(String what, Exception why) {
    return new ProviderException(
        Kind.INVALID_TOKEN,
        "%s of oidc.issuer was refused: %s".formatted(what, problems.quote(why.getMessage())));
  }
}
