package parley.frontend.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.nimbusds.openid.connect.sdk.Nonce;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeProvider;
import parley.frontend.oidc.ProviderException.Kind;
import parley.log.Identity;

class ProviderTest {
  private static final URI CALLBACK = URI.create("https://talk.example/oidc/callback");
  private static final Nonce NONCE = new Nonce("nonce");
  private static final CodeVerifier VERIFIER = new CodeVerifier("v".repeat(43));

  private FakeProvider fake;
  private Provider provider;
  private long nanos;

  @BeforeEach
  void useKeycloak() {
    use(FakeProvider.ISSUER);
  }

  private void use(String issuer) {
    fake = new FakeProvider(issuer);
    fake.put("ann", Map.of("realm_access", Map.of("roles", List.of("staff"))));
    provider =
        new Provider(
            fake.settings("oidc.members=realm_access.roles=staff"),
            fake,
            () -> nanos,
            () -> FakeProvider.START_MS);
  }

  private URI start() throws ProviderException {
    return provider.authorizationUri(CALLBACK, new State("state"), NONCE, VERIFIER, false, false);
  }

  private static String parameter(URI uri, String name) {
    return Iterables.getFirst(
        URLUtils.parseParameters(uri.getRawQuery()).getOrDefault(name, List.of()), null);
  }

  private Person signIn() throws Exception {
    String code = parameter(URI.create(fake.authorize(start().toString(), "ann")), "code");
    return provider.identify(provider.redeem(code, CALLBACK, VERIFIER), NONCE);
  }

  private static Kind failure(ThrowingCallable call) {
    ProviderException thrown = catchThrowableOfType(ProviderException.class, call);
    assertThat(thrown).hasMessageNotContainingAny(FakeProvider.SECRET, "\n").hasNoCause();
    return thrown.kind();
  }

  @ParameterizedTest
  @CsvSource({
    "https://id.example/realms/school, openid profile offline_access, consent,",
    "https://id.example/application/o/parley/, openid profile offline_access, consent,",
    "https://login.microsoftonline.com/tenant/v2.0, openid profile offline_access,,",
    "https://accounts.google.com, openid profile email, consent, offline",
    "http://127.0.0.9:9000, openid profile offline_access, consent,"
  })
  void eachProviderGetsTheRequestThatItDocuments(
      String issuer, String scope, String prompt, String accessType) throws Exception {
    use(issuer);
    assertThat(parameter(start(), "scope")).isEqualTo(scope);
    assertThat(parameter(start(), "prompt")).isEqualTo(prompt);
    assertThat(parameter(start(), "access_type")).isEqualTo(accessType);
    assertThat(signIn().identity()).isEqualTo(Identity.of(issuer, "ann"));
    assertThat(provider.problem()).isEmpty();
  }

  @Test
  void googleMayOmitTheSchemeOfItsIssuer() throws Exception {
    use("https://accounts.google.com");
    Identity usual = signIn().identity();
    fake.put("ann", Map.of("iss", "accounts.google.com"));
    assertThat(signIn().identity()).isEqualTo(usual);
  }

  @Test
  void onlyAdvertisedFeaturesAreUsed() throws Exception {
    fake.advertise("scopes_supported", List.of("openid"));
    fake.advertise("token_endpoint_auth_methods_supported", List.of("client_secret_post"));
    fake.setIssuesRefreshTokens(false);
    assertThat(parameter(start(), "scope")).isEqualTo("openid profile");
    signIn();
    assertThat(provider.problem()).contains("no refresh token");
  }

  @ParameterizedTest
  @CsvSource({
    "issuer, https://id.example/realms/school/, oidc.issuer=https://id.example/realms/school"
        + " differs",
    "token_endpoint, http://id.example/token, HTTPS",
    "authorization_endpoint, http://id.example/authorize, HTTPS",
    "userinfo_endpoint, http://id.example/userinfo, HTTPS",
    "jwks_uri, http://127.0.0.1:9000/keys, HTTPS"
  })
  void unusableMetadataIsNamed(String field, String value, String problem) {
    fake.advertise(field, value);
    assertThat(failure(this::start)).isEqualTo(Kind.OUTAGE);
    assertThat(provider.problem()).contains(problem, value);
  }

  @Test
  void theProbeFindsProblemsBeforeAnybodySignsIn() throws Exception {
    fake.setDown(true);
    failure(provider::probe);
    assertThat(provider.problem())
        .contains("discovery fails at oidc.issuer=", "Connection refused");
    fake.setDown(false);
    fake.setSecret("another");
    failure(provider::probe);
    assertThat(provider.problem()).contains("refuses oidc.client.secret");
    fake.setSecret(FakeProvider.SECRET);
    provider.probe();
    assertThat(provider.problem()).isEmpty();
    fake.advertise("id_token_signing_alg_values_supported", List.of("HS256"));
    failure(provider::probe);
    assertThat(provider.problem()).contains("select a signing key");
  }

  @Test
  void aMissingClaimIsAProblemUntilSomebodyHasIt() throws Exception {
    fake.put("ann", Map.of());
    signIn();
    assertThat(provider.problem()).contains("'realm_access.roles' of oidc.members is missing");
    fake.put("ann", Map.of("realm_access.roles", "guest"));
    signIn();
    fake.put("ann", Map.of());
    signIn();
    assertThat(provider.problem()).isEmpty();
  }

  private void moveClaimsToUserInfo() {
    fake.setIdTokens(
        claims -> fake.sign(Maps.filterKeys(claims, name -> !name.equals("realm_access"))));
  }

  @Test
  void userInfoCountsOnlyForTheSameSubject() throws Exception {
    moveClaimsToUserInfo();
    assertThat(signIn().isMember(provider.settings())).isTrue();
    fake.override("userinfo", request -> FakeProvider.json(200, Map.of("sub", "bob")));
    assertThat(failure(this::signIn)).isEqualTo(Kind.INVALID_TOKEN);
  }

  @Test
  void anUnknownKeyIsFetchedAtMostOnceASecond() throws Exception {
    Identity ann = signIn().identity();
    fake.setKey(FakeProvider.newKey("second"));
    String logout = fake.logoutToken(Map.of("sub", "ann"));
    assertThat(failure(() -> provider.logout(logout))).isEqualTo(Kind.INVALID_TOKEN);
    nanos += Duration.ofSeconds(1).toNanos();
    assertThat(provider.logout(logout).identity()).isEqualTo(ann);
  }

  @ParameterizedTest
  @CsvSource({
    "400,invalid_grant,INVALID_GRANT",
    "400,admin_policy_enforced,INVALID_GRANT",
    "429,invalid_grant,OUTAGE",
    "500,invalid_grant,OUTAGE",
    "400,invalid_client,INVALID_CLIENT",
    "401,unauthorized_client,INVALID_CLIENT",
    "400," + FakeProvider.SECRET + ",OUTAGE"
  })
  void onlyAVerdictRefusesAPerson(int status, String error, Kind kind) {
    fake.override("token", request -> FakeProvider.json(status, Map.of("error", error)));
    assertThat(failure(() -> provider.refresh("token"))).isEqualTo(kind);
  }

  @ParameterizedTest
  @ValueSource(strings = {"openid-configuration", "keys", "token", "userinfo"})
  void aMalformedResponseIsOnlyAFailedRequest(String endpoint) {
    moveClaimsToUserInfo();
    for (String body :
        List.of(
            "",
            "null",
            "[]",
            "{}",
            "<html>\n" + FakeProvider.SECRET,
            "{\"a\":".repeat(50_000),
            "{\"keys\":[null],\"issuer\":7,\"sub\":{},\"error\":[]}")) {
      for (int status : List.of(200, 302, 400)) {
        HTTPResponse response = FakeProvider.json(status, Map.of());
        response.setBody(body);
        fake.override(endpoint, request -> response);
        assertThat(failure(this::signIn)).isIn(Kind.OUTAGE, Kind.INVALID_TOKEN);
      }
    }
  }

  @Test
  void omittedClaimStaysAProblemWhileAnybodyIsAffected() throws Exception {
    Identity bob = Identity.of(FakeProvider.ISSUER, "bob");
    fake.put("bob", Map.of("_claim_names", Map.of("realm_access", Map.of("roles", "src1"))));
    provider.describe(provider.refresh(fake.newRefreshToken("bob")), bob);
    signIn();
    assertThat(provider.problem()).contains("many groups");
    fake.put("bob", Map.of());
    provider.describe(provider.refresh(fake.newRefreshToken("bob")), bob);
    assertThat(provider.problem()).isEmpty();
  }

  @Test
  void mismatchNamesTheValuesOnOneLine() throws Exception {
    fake.put("ann", Map.of("realm_access.roles", List.of("/pupils/7c", "a\nb")));
    assertThat(provider.problems().mismatch(signIn())).contains("[/pupils/7c, a b]", "[staff]");
  }
}
