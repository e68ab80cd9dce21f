package parley.frontend.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.fake.FakeMailServer;
import parley.frontend.fake.Simulation;
import parley.proto.v1.Email;
import parley.proto.v1.ParleyGrpc;

/** Sign-in takes a member's email address from the provider. */
class ProviderAddressTest extends SignOnFixture {
  private static final String SCHOOL = "uma@school.example";
  private static final String OTHER = "uma@other.example";

  private final FakeMailServer server = new FakeMailServer();
  private String token;

  @BeforeEach
  void startWithMail() throws Exception {
    cluster = provider.cluster(server);
    store = cluster.store();
    cluster.frontend(1);
    cluster.frontend(2);
    pass(Duration.ZERO);
    token = join("uma");
  }

  private Email signInWith(Map<String, Object> claims) throws Exception {
    provider.put("uma", claims);
    return client(signIn("uma")).call(ParleyGrpc.getGetEmailMethod(), "user: 'uma'");
  }

  private String signInAt(String address) throws Exception {
    return signInWith(Map.of("email", address, "email_verified", true)).getAddress();
  }

  private String awaitMail(String address) {
    Simulation.runUntil(() -> !server.mailsTo(address).isEmpty());
    return server.mailsTo(address).get(0).text();
  }

  @Test
  void signInRequestsTheScopeIfTheProviderHasIt() throws Exception {
    assertThat(cluster.browser(2).get("/oidc/start").headers().firstValue("location").orElseThrow())
        .containsPattern("scope=[^&]*email");
  }

  @ParameterizedTest
  @CsvSource({"true,,true", ",true,true", "false,true,false", ",false,false", ",,false"})
  void unverifiedClaimOnlyPrefillsTheForm(Boolean verified, Boolean edov, boolean isAdopted)
      throws Exception {
    Map<String, Object> claims = new HashMap<>(Map.of("email", SCHOOL));
    claims.computeIfAbsent("email_verified", name -> verified);
    claims.computeIfAbsent("xms_edov", name -> edov);

    Email email = signInWith(claims);

    assertThat(email.getAddress()).isEqualTo(isAdopted ? SCHOOL : "");
    assertThat(email.getSuggestedAddress()).isEqualTo(isAdopted ? "" : SCHOOL);
  }

  @Test
  void addressFollowsTheProviderUntilTheMemberRemovesIt() throws Exception {
    assertThat(signInAt("no address")).isEmpty();
    assertThat(signInAt(SCHOOL)).isEqualTo(SCHOOL);
    assertThat(signInAt(OTHER)).isEqualTo(OTHER);
    assertThat(awaitMail(SCHOOL)).contains("no longer uses");

    client(token).call(ParleyGrpc.getDeleteEmailMethod(), "user: 'uma'");
    assertThat(signInAt(SCHOOL)).isEmpty();
  }

  @Test
  void ownAddressNeedsNoPasswordAndWins() throws Exception {
    signInAt(SCHOOL);
    client(token)
        .call(ParleyGrpc.getSendEmailCodeMethod(), "user: 'uma' address: '%s'".formatted(OTHER));
    String code = awaitMail(OTHER).replaceAll("\\D", "");
    client(token).call(ParleyGrpc.getVerifyEmailMethod(), "user: 'uma' code: '%s'".formatted(code));

    assertThat(signInAt(SCHOOL)).isEqualTo(OTHER);
  }

  @Test
  void linkedAccountGetsAnExplanationInsteadOfALink() throws Exception {
    signInAt(SCHOOL);
    cluster.parleyClient(2).call(ParleyGrpc.getRequestPasswordResetMethod(), "account: 'uma'");

    assertThat(awaitMail(SCHOOL)).contains("single sign-on").doesNotContain("/invite/");
    assertThat(
            cluster
                .operator(2)
                .call(ParleyGrpc.getListInvitationsMethod(), "")
                .getInvitationsList())
        .isEmpty();
  }
}
