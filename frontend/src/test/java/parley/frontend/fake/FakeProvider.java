package parley.frontend.fake;

import com.google.common.collect.Maps;
import com.google.common.io.MoreFiles;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.opts.AllowWeakRSAKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.http.HTTPRequestSender;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.http.ReadOnlyHTTPRequest;
import com.nimbusds.oauth2.sdk.http.ReadOnlyHTTPResponse;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.claims.LogoutTokenClaimsSet;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.OidcSettings;

/**
 * An OpenID provider for simulated clusters. It checks secret, redirect URI and PKCE, and rotates
 * refresh tokens.
 */
public final class FakeProvider implements HTTPRequestSender, AutoCloseable {
  public static final String ISSUER = "https://id.example/realms/school";
  public static final String CLIENT_ID = "parley";
  public static final String SECRET = "the+secret/of~this=client";

  /** The time at which {@link #cluster} starts. It is years away from this machine's clock. */
  public static final long START_MS = 1_500_000_000_000L;

  private static final RSAKey FIRST_KEY = newKey("first");

  private record Code(String subject, AuthenticationRequest request) {}

  private final String issuer;
  private final Map<String, Object> metadata = new HashMap<>();
  private final Map<String, Map<String, Object>> people = new HashMap<>();
  private final Map<String, Code> codes = new HashMap<>();
  private final Map<String, String> refreshTokens = new HashMap<>();
  private final Map<String, HTTPRequestSender> overrides = new HashMap<>();
  private final List<String> refreshed = new ArrayList<>();
  private LongSupplier nowMs = () -> START_MS;
  private RSAKey key = FIRST_KEY;
  private Function<Map<String, Object>, String> idTokens = this::sign;
  private UnaryOperator<String> refreshTokenFormat = UnaryOperator.identity();
  private String secret = SECRET;
  private String lastSession = "";
  private boolean isDown;
  private boolean rotates = true;
  private boolean issuesRefreshTokens = true;
  private int serial;
  private int closedTransports;

  public FakeProvider() {
    this(ISSUER);
  }

  public FakeProvider(String issuer) {
    this.issuer = issuer;
    metadata.put("issuer", issuer);
    metadata.put("authorization_endpoint", issuer + "/authorize");
    metadata.put("token_endpoint", issuer + "/token");
    metadata.put("userinfo_endpoint", issuer + "/userinfo");
    metadata.put("jwks_uri", issuer + "/keys");
    metadata.put("subject_types_supported", List.of("public"));
    metadata.put("scopes_supported", List.of("openid", "profile", "email", "offline_access"));
  }

  /**
   * Creates a cluster that uses this provider, with further {@code oidc.*} lines of parley.conf.
   */
  public FakeCluster cluster(String... lines) {
    return cluster(FakePushService.inMemory(), lines);
  }

  /** Does the same with a push service. */
  public FakeCluster cluster(FakePushService push, String... lines) {
    return withTime(
        new FakeCluster(
            new MemoryNetwork(push, this),
            Map.of("oidc", settings(lines), "push", true, "pushLocal", Set.of(push.origin()))));
  }

  /** Does the same with a mail server. */
  public FakeCluster cluster(FakeMailServer mail) {
    return withTime(
        mail.cluster(
            new MemoryNetwork(FakePushService.inMemory(), this), Map.of("oidc", settings())));
  }

  private FakeCluster withTime(FakeCluster cluster) {
    cluster.store().setTime(START_MS);
    nowMs = cluster.store()::timeMs;
    return cluster;
  }

  public OidcSettings settings(String... lines) {
    try {
      Path folder = Files.createTempDirectory("parley-oidc");
      try {
        Files.copy(Path.of("../zk-conf/local/zoo.cfg"), folder.resolve("zoo.cfg"));
        Files.writeString(
            folder.resolve("parley.conf"),
            "oidc.issuer=%s\noidc.client.id=%s\noidc.client.secret=%s\n%s\n"
                .formatted(issuer, CLIENT_ID, SECRET, String.join("\n", lines)));
        return ClusterConfig.load(folder).settings().oidc();
      } finally {
        MoreFiles.deleteRecursively(folder);
      }
    } catch (IOException | ConfigException e) {
      throw new AssertionError(e);
    }
  }

  /** Adds or enables a person, or replaces their claims. */
  public void put(String subject, Map<String, Object> claims) {
    people.put(subject, claims);
  }

  public void disable(String subject) {
    people.remove(subject);
  }

  /** Ends a person's refresh tokens, but allows new sign-ins. */
  public void revoke(String subject) {
    refreshTokens.values().removeIf(subject::equals);
  }

  /** Sets how a unique id becomes a refresh token. */
  public void setRefreshTokenFormat(UnaryOperator<String> format) {
    refreshTokenFormat = format;
  }

  public void setDown(boolean down) {
    isDown = down;
  }

  public void setSecret(String other) {
    secret = other;
  }

  /** Sets whether a refresh token ends when it is used. */
  public void setRotates(boolean ends) {
    rotates = ends;
  }

  public void setIssuesRefreshTokens(boolean issues) {
    issuesRefreshTokens = issues;
  }

  /** Sets how claims, which the function may change, become an ID token; null for no token. */
  public void setIdTokens(Function<Map<String, Object>, String> encoder) {
    idTokens = encoder;
  }

  public void setKey(RSAKey other) {
    key = other;
  }

  public void advertise(String field, Object value) {
    metadata.put(field, value);
  }

  /**
   * Replaces {@code openid-configuration}, {@code keys}, {@code token} or {@code userinfo}. Null
   * restores it.
   */
  public void override(String endpoint, HTTPRequestSender answer) {
    overrides.put(endpoint, answer);
  }

  /** Returns the subject of each successful refresh. */
  public List<String> refreshed() {
    return List.copyOf(refreshed);
  }

  /** Returns the {@code sid} of the latest sign-in. */
  public String lastSession() {
    return lastSession;
  }

  /** Signs a person in, and returns the path and query to which the browser returns. */
  public String authorize(String address, String subject) throws ParseException {
    AuthenticationRequest request = AuthenticationRequest.parse(URI.create(address));
    String code = "code-" + ++serial;
    codes.put(code, new Code(subject, request));
    return "%s?code=%s&state=%s"
        .formatted(request.getRedirectionURI().getPath(), code, request.getState());
  }

  public String newRefreshToken(String subject) {
    String token = refreshTokenFormat.apply("refresh-" + ++serial);
    refreshTokens.put(token, subject);
    return token;
  }

  /** Creates a logout token with {@code sub}, {@code sid} or any other claims. */
  public String logoutToken(Map<String, Object> own) {
    Map<String, Object> claims = commonClaims();
    claims.put("jti", "logout-" + ++serial);
    claims.put("events", Map.of(LogoutTokenClaimsSet.EVENT_TYPE, Map.of()));
    claims.putAll(own);
    return sign(claims);
  }

  public String sign(Map<String, Object> claims) {
    try {
      JWSObject token =
          new JWSObject(
              new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(),
              new Payload(claims));
      token.sign(new RSASSASigner(key.toPrivateKey(), Set.of(AllowWeakRSAKey.getInstance())));
      return token.serialize();
    } catch (JOSEException e) {
      throw new AssertionError(e);
    }
  }

  /** Returns a short key, which signs several times faster. {@code SignOnIT} has a real one. */
  public static RSAKey newKey(String id) {
    try {
      return new RSAKeyGenerator(1_024, true).keyID(id).generate();
    } catch (JOSEException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public ReadOnlyHTTPResponse send(ReadOnlyHTTPRequest request) throws IOException {
    if (isDown) {
      throw new ConnectException("Connection refused");
    }
    HTTPRequestSender override = overrides.get(endpoint(request));
    return override == null ? answer(request) : override.send(request);
  }

  private static String endpoint(ReadOnlyHTTPRequest request) {
    return request.getURI().getPath().replaceFirst(".*/", "");
  }

  /** Answers without regard to {@link #override}. */
  public HTTPResponse answer(ReadOnlyHTTPRequest request) {
    String authorization = request.getHeaderMap().getOrDefault("Authorization", List.of("")).get(0);
    return switch (endpoint(request)) {
      case "openid-configuration" -> json(200, metadata);
      case "keys" -> json(200, new JWKSet(key).toJSONObject());
      case "userinfo" -> json(200, claimsOf(authorization.substring("Bearer access-".length())));
      case "token" ->
          token(
              authorization,
              Maps.transformValues(URLUtils.parseParameters(request.getBody()), all -> all.get(0)));
      default -> json(404, Map.of());
    };
  }

  private HTTPResponse token(String authorization, Map<String, String> form) {
    if (!hasSecret(authorization, form)) {
      return json(401, Map.of("error", "invalid_client"));
    }
    Code code = codes.remove(form.get("code"));
    if (code != null
        && people.containsKey(code.subject)
        && code.request.getRedirectionURI().toString().equals(form.get("redirect_uri"))
        && CodeChallenge.compute(
                CodeChallengeMethod.S256, new CodeVerifier(form.get("code_verifier")))
            .equals(code.request.getCodeChallenge())) {
      lastSession = "session-" + ++serial;
      return issue(
          code.subject, Map.of("nonce", code.request.getNonce().getValue(), "sid", lastSession));
    }
    String used = form.get("refresh_token");
    String subject = rotates ? refreshTokens.remove(used) : refreshTokens.get(used);
    if (!people.containsKey(subject)) {
      return json(400, Map.of("error", "invalid_grant"));
    }
    refreshed.add(subject);
    return issue(subject, Map.of());
  }

  private boolean hasSecret(String authorization, Map<String, String> form) {
    if (List.of("client_secret_post")
        .equals(metadata.get("token_endpoint_auth_methods_supported"))) {
      return secret.equals(form.get("client_secret"));
    }
    try {
      return ClientSecretBasic.parse(authorization).getClientSecret().getValue().equals(secret);
    } catch (ParseException e) {
      return false;
    }
  }

  private HTTPResponse issue(String subject, Map<String, Object> more) {
    Map<String, Object> claims = commonClaims();
    claims.putAll(more);
    claims.putAll(claimsOf(subject));
    Map<String, Object> tokens =
        new HashMap<>(Map.of("token_type", "Bearer", "access_token", "access-" + subject));
    tokens.computeIfAbsent("id_token", name -> idTokens.apply(claims));
    if (issuesRefreshTokens) {
      tokens.put("refresh_token", newRefreshToken(subject));
    }
    return json(200, tokens);
  }

  private Map<String, Object> commonClaims() {
    long nowS = nowMs.getAsLong() / 1_000;
    return new HashMap<>(Map.of("iss", issuer, "aud", CLIENT_ID, "iat", nowS, "exp", nowS + 300));
  }

  private Map<String, Object> claimsOf(String subject) {
    Map<String, Object> claims = new HashMap<>(people.get(subject));
    claims.put("sub", subject);
    return claims;
  }

  public static HTTPResponse json(int status, Map<String, ?> body) {
    HTTPResponse response = new HTTPResponse(status);
    response.setHeader("Content-Type", "application/json");
    response.setBody(JSONObjectUtils.toJSONString(body));
    return response;
  }

  /** Only counts, because all frontends share this object. */
  @Override
  public void close() {
    closedTransports++;
  }

  public int closedTransports() {
    return closedTransports;
  }
}
