package parley.frontend.oidc;

import com.google.common.base.Strings;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.oauth2.sdk.AccessTokenResponse;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequestSender;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.BearerAccessToken;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.LogoutRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.Prompt;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import parley.common.config.OidcSettings;
import parley.frontend.oidc.ProviderException.Kind;
import parley.frontend.oidc.ProviderProblems.Topic;
import parley.log.Identity;

/**
 * The client of the OpenID provider. Thread-safe.
 *
 * <p>Each method that throws {@link ProviderException} blocks for up to four requests. Call it on a
 * {@linkplain parley.frontend.loop.Platform#newBlockingPool blocking pool}, never on the loop. A
 * malformed response causes no other exception.
 */
final class Provider {
  private static final Pattern ENTRA_ID =
      Pattern.compile(".*\\.(microsoftonline\\.(com|us|cn)|ciamlogin\\.com)");
  private static final String OFFLINE_ACCESS = "offline_access";

  private final OidcSettings settings;
  private final HTTPRequestSender sender;
  private final ProviderProblems problems;
  private final Discovery discovery;
  private final TokenValidator validator;
  private volatile boolean wasSecretAccepted;

  /** A response of the token endpoint, not yet validated. A token that it lacks is empty. */
  record Tokens(String idToken, String accessToken, String refreshToken) {
    @Override
    public String toString() {
      return "(left out)";
    }
  }

  /**
   * A valid logout token. It may lack either the identity or the session.
   *
   * @param id 16 hexadecimal digits that distinguish it from the person's other logout tokens
   */
  record Logout(String id, Identity identity, ByteString session) {}

  /**
   * @param sender must limit the duration and size of each response, and follow no redirect
   */
  Provider(
      OidcSettings settings, HTTPRequestSender sender, LongSupplier nanos, LongSupplier clusterMs) {
    this.settings = settings;
    this.sender = sender;
    problems = new ProviderProblems(settings);
    discovery = new Discovery(settings, sender, nanos, problems);
    validator = new TokenValidator(settings, discovery, clusterMs, problems);
  }

  ProviderProblems problems() {
    return problems;
  }

  OidcSettings settings() {
    return settings;
  }

  /** Returns one line for {@code parley status}; empty if nothing is wrong. Does not block. */
  String problem() {
    return problems.first();
  }

  /** Reloads metadata and keys, and tests the secret, so that problems show before a sign-in. */
  void probe() throws ProviderException {
    discovery.reload();
    if (!wasSecretAccepted) {
      // Providers authenticate the client before they refuse the token.
      HTTPResponse response =
          send(new RefreshTokenGrant(new RefreshToken("parley-settings-check")));
      if (response.getStatusCode() == HTTPResponse.SC_BAD_REQUEST
          || response.getStatusCode() == HTTPResponse.SC_UNAUTHORIZED) {
        wasSecretAccepted = true;
        problems.clear(Topic.CLIENT);
      }
    }
  }

  /** Returns the address at which a person signs out of the provider, if it has one. */
  Optional<URI> endSessionUri() throws ProviderException {
    return Optional.ofNullable(discovery.metadata().getEndSessionEndpointURI())
        .filter(settings::allows)
        .map(endpoint ->
            new LogoutRequest(
                    endpoint, null, null, new ClientID(settings.clientId()), null, null, null)
                .toURI());
  }

  /**
   * Returns the address at which a person signs in.
   *
   * @param forcesLogin whether the provider must not reuse the browser's session
   */
  URI authorizationUri(
      URI callback,
      State state,
      Nonce nonce,
      CodeVerifier verifier,
      boolean forcesLogin,
      boolean wantsEmail)
      throws ProviderException {
    OIDCProviderMetadata metadata = discovery.metadata();
    Scope scope = new Scope("openid", "profile");
    settings.scopes().forEach(scope::add);
    if (wantsEmail && (metadata.getScopes() == null || metadata.getScopes().contains("email"))) {
      scope.add("email");
    }
    if (settings.isGoogle()) {
      scope.add("email"); // Google has no preferred_username
    } else if (metadata.getScopes() != null && metadata.getScopes().contains(OFFLINE_ACCESS)) {
      scope.add(OFFLINE_ACCESS);
    }
    var request =
        new AuthenticationRequest.Builder(
                ResponseType.CODE, scope, new ClientID(settings.clientId()), callback)
            .endpointURI(metadata.getAuthorizationEndpointURI())
            .state(state)
            .nonce(nonce)
            .codeChallenge(verifier, CodeChallengeMethod.S256);
    if (settings.isGoogle()) {
      request.customParameter("access_type", "offline");
    }
    Prompt prompt = new Prompt();
    if (forcesLogin) {
      // Google does not offer login, and Keycloak ignores select_account.
      prompt.add(settings.isGoogle() ? Prompt.Type.SELECT_ACCOUNT : Prompt.Type.LOGIN);
    }
    // Offline access needs consent. Entra ID would refuse people who may not consent themselves.
    if (!ENTRA_ID.matcher(settings.providerName()).matches()) {
      prompt.add(Prompt.Type.CONSENT);
    }
    return request.prompt(prompt.isEmpty() ? null : prompt).build().toURI();
  }

  /** Exchanges a code, which must not be blank. Continue with {@link #identify}. */
  Tokens redeem(String code, URI callback, CodeVerifier verifier) throws ProviderException {
    Tokens tokens =
        exchange(new AuthorizationCodeGrant(new AuthorizationCode(code), callback, verifier));
    if (tokens.refreshToken.isEmpty()) {
      problems.report(
          Topic.REFRESH_TOKEN,
          "no refresh token was issued, so sign-ins end after 24 hours: allow offline_access for"
              + " oidc.client.id at the provider");
    } else {
      problems.clear(Topic.REFRESH_TOKEN);
    }
    try {
      validator.idToken(tokens.idToken, null);
      problems.clear(Topic.ID_TOKEN);
    } catch (ProviderException e) {
      problems.report(Topic.ID_TOKEN, e.getMessage());
      throw e;
    }
    return tokens;
  }

  /** Validates the tokens of a sign-in, and returns who has signed in. */
  Person identify(Tokens tokens, Nonce nonce) throws ProviderException {
    Person person =
        person(validator.idToken(tokens.idToken, Objects.requireNonNull(nonce)).getClaims());
    return withRequiredClaims(person, tokens);
  }

  /** Adds a person's names from UserInfo, if the ID token has none. */
  Person withNames(Person person, Tokens tokens) throws ProviderException {
    return person.has("preferred_username") || person.has("name")
        ? person
        : withUserInfo(person, tokens);
  }

  /** Does the same for the email address. */
  Person withEmail(Person person, Tokens tokens) throws ProviderException {
    return person.has("email") ? person : withUserInfo(person, tokens);
  }

  /**
   * Uses a refresh token, which must not be blank. Store the new one even if {@link #describe}
   * fails, because the old one may have ended.
   */
  Tokens refresh(String refreshToken) throws ProviderException {
    return exchange(new RefreshTokenGrant(new RefreshToken(refreshToken)));
  }

  /** Returns the current claims after a refresh. Fails if they belong to another identity. */
  Person describe(Tokens tokens, Identity identity) throws ProviderException {
    if (!tokens.idToken.isEmpty()) {
      return withRequiredClaims(
          samePerson(identity, validator.idToken(tokens.idToken, null).getClaims()), tokens);
    } else if (!settings.claims().isEmpty()
        && discovery.metadata().getUserInfoEndpointURI() == null) {
      throw new ProviderException(
          Kind.OUTAGE, "the provider offers neither an ID token nor UserInfo after a refresh");
    }
    return withRequiredClaims(new Person(identity, ByteString.EMPTY, Map.of()), tokens);
  }

  /** Validates a logout token, which anybody may have sent. */
  Logout logout(String logoutToken) throws ProviderException {
    JWTClaimsSet claims = validator.logoutToken(logoutToken);
    Person person = person(claims.getClaims());
    // The token's text is no id, because a signature has several valid forms. The time and the
    // session protect against a provider that repeats a jti.
    String unique =
        claims.getJWTID() + " " + claims.getIssueTime().toInstant() + " " + claims.getClaim("sid");
    String id =
        HexFormat.of()
            .toHexDigits(Hashing.sha256().hashString(unique, StandardCharsets.UTF_8).asLong());
    return new Logout(id, person.identity(), person.session());
  }

  private Person person(Map<String, Object> claims) {
    return new Person(
        claims.get("sub") instanceof String sub
            ? Identity.of(settings.issuer(), sub)
            : Identity.NONE,
        claims.get("sid") instanceof String sid ? Identity.session(sid) : ByteString.EMPTY,
        claims);
  }

  private Person samePerson(Identity identity, Map<String, Object> claims)
      throws ProviderException {
    Person person = person(claims);
    if (!person.identity().equals(identity)) {
      throw new ProviderException(
          Kind.INVALID_TOKEN, "the provider has sent claims with another sub");
    }
    return person;
  }

  private Person withRequiredClaims(Person person, Tokens tokens) throws ProviderException {
    Person complete =
        settings.claims().keySet().stream().allMatch(person::has)
            ? person
            : withUserInfo(person, tokens);
    problems.checkClaims(complete);
    return complete;
  }

  private Person withUserInfo(Person person, Tokens tokens) throws ProviderException {
    URI endpoint = discovery.metadata().getUserInfoEndpointURI();
    if (endpoint == null) {
      return person;
    }
    try {
      HTTPResponse response =
          new UserInfoRequest(endpoint, new BearerAccessToken(tokens.accessToken))
              .toHTTPRequest()
              .send(sender);
      response.ensureStatusCode(HTTPResponse.SC_OK);
      Map<String, Object> claims =
          new HashMap<>(samePerson(person.identity(), response.getBodyAsJSONObject()).claims());
      claims.putAll(person.claims());
      return new Person(person.identity(), person.session(), claims);
    } catch (IOException | ParseException | RuntimeException e) {
      throw new ProviderException(Kind.OUTAGE, "UserInfo fails: " + problems.quote(e.getMessage()));
    }
  }

  private Tokens exchange(AuthorizationGrant grant) throws ProviderException {
    HTTPResponse response = send(grant);
    int status = response.getStatusCode();
    try {
      if (!response.indicatesSuccess()) {
        String error = errorCode(response);
        problems.checkScopeError(error);
        throw new ProviderException(
            status / 100 == 4 && status != 429 ? verdict(error) : Kind.OUTAGE,
            "the token endpoint answers with status %d %s"
                .formatted(status, problems.quote(error))
                .strip());
      }
      AccessTokenResponse issued = AccessTokenResponse.parse(response);
      problems.clear(Topic.CLIENT);
      return new Tokens(
          Objects.toString(issued.getCustomParameters().get("id_token"), ""),
          issued.getTokens().getAccessToken().getValue(),
          Objects.toString(issued.getTokens().getRefreshToken(), ""));
    } catch (ParseException | RuntimeException e) {
      // The parser's message may quote tokens.
      throw new ProviderException(Kind.OUTAGE, "the token endpoint's response is malformed");
    }
  }

  private static String errorCode(HTTPResponse response) {
    return Strings.nullToEmpty(ErrorObject.parse(response).getCode());
  }

  private static Kind verdict(String error) {
    return switch (error) {
      case "invalid_grant", "admin_policy_enforced" -> Kind.INVALID_GRANT;
      case "interaction_required",
          "consent_required",
          "login_required",
          "not_allowed",
          "invalid_scope" ->
          Kind.NO_OFFLINE_ACCESS;
      default -> Kind.OUTAGE;
    };
  }

  private HTTPResponse send(AuthorizationGrant grant) throws ProviderException {
    OIDCProviderMetadata metadata = discovery.metadata();
    try {
      HTTPResponse response =
          new TokenRequest.Builder(metadata.getTokenEndpointURI(), credentials(metadata), grant)
              .build()
              .toHTTPRequest()
              .send(sender);
      String error = errorCode(response);
      // Keycloak answers a wrong secret with status 401 and unauthorized_client.
      if (response.getStatusCode() == HTTPResponse.SC_UNAUTHORIZED && verdict(error) == Kind.OUTAGE
          || OAuth2Error.INVALID_CLIENT_CODE.equals(error)) {
        throw new ProviderException(
            Kind.INVALID_CLIENT,
            problems.report(
                Topic.CLIENT,
                "the provider refuses oidc.client.secret for oidc.client.id=%s: copy both from the provider"
                    .formatted(settings.clientId())));
      }
      return response;
    } catch (IOException | RuntimeException e) {
      throw new ProviderException(
          Kind.OUTAGE, "the token endpoint fails: " + problems.quote(e.getMessage()));
    }
  }

  private ClientAuthentication credentials(OIDCProviderMetadata metadata) {
    ClientID id = new ClientID(settings.clientId());
    Secret secret = new Secret(settings.clientSecret().text());
    List<ClientAuthenticationMethod> methods = metadata.getTokenEndpointAuthMethods();
    return methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
        ? new ClientSecretBasic(id, secret)
        : new ClientSecretPost(id, secret);
  }
}
