package parley.frontend.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.FakeStore.PASSWORD;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeAuthenticator;
import parley.proto.v1.ParleyGrpc;

/** Ann has entered the password of her account with one-time codes, to link it to the provider. */
class LinkingWithSecondFactorTest extends SignOnFixture {
  private FakeAuthenticator authenticator;
  private String oldToken;
  private Visitor ann;

  @BeforeEach
  void enterThePassword() throws Exception {
    start();
    pass(HOUR);
    oldToken = store.signUp("ann");
    authenticator = FakeAuthenticator.setUp(store, client(oldToken), "ann");
    setGroups("ann");
    ann = new Visitor(cluster, provider, "ann").signOn().submit("@Ann", PASSWORD);
  }

  @Test
  void linkNeedsTheCodeAndEndsTheSecondFactors() throws Exception {
    assertThat(ann.page.body())
        .contains("decides how you sign in", "One-time code")
        .doesNotContain(PASSWORD, "parley-token");
    assertThat(ann.submitCode(authenticator.wrongCode()).page.body()).contains("Wrong code.");
    assertThat(works(oldToken)).isTrue();

    assertThat(ann.at(2).submitCode(authenticator.code()).user()).isEqualTo("ann");
    assertThat(works(oldToken)).isFalse();
    var factors = client(ann.token()).call(ParleyGrpc.getGetSecondFactorsMethod(), "user: 'ann'");
    assertThat(factors.getEnabled()).isFalse();
    assertThat(works(signIn("ann"))).isTrue();
  }

  @Test
  void recoveryCodeLinksToo() throws Exception {
    assertThat(ann.submitCode(authenticator.recoveryCodes().get(0)).user()).isEqualTo("ann");
  }

  @Test
  void newPasswordLeadsBackToTheFirstForm() throws Exception {
    client(oldToken)
        .call(
            ParleyGrpc.getSetPasswordMethod(),
            "name: 'ann' old_password: '%s' new_password: 'another long one'".formatted(PASSWORD));

    assertThat(ann.submitCode(authenticator.code()).page.body())
        .contains("Start again with your password", "name=\"password\"");
  }
}
