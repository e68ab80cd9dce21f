package parley.acceptance.scenarios;

import static parley.client.v1.ParleyClient.await;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import parley.acceptance.cluster.Laboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.SecondFactors;

/**
 * A user of real hosts, whose authenticator app is {@link Oathtool}.
 *
 * @param token from the sign-in before the app was set up
 */
record CodeUser(
    LocalCluster hosts, String name, String token, String secret, List<String> recoveryCodes) {
  static final String PASSWORD = "a good password";
  static final String SIGNED_IN = "signed in";

  /** Creates a user with only a password, and returns a token. */
  static String signUp(LocalCluster hosts, int host, String name) throws Exception {
    try (ParleyClient client =
        ParleyClient.connect(hosts.frontend(host).toString(), Laboratory.PLAINTEXT_CLIENT)) {
      await(client.accounts().create(name, PASSWORD));
      return await(client.accounts().signIn(name, PASSWORD, "test"));
    }
  }

  static CodeUser create(LocalCluster hosts, int host, String name) throws Exception {
    return new CodeUser(hosts, name, signUp(hosts, host, name), "", List.of()).withNewApp(host);
  }

  /** Sets up an app with a new secret, which uses up its present code. */
  CodeUser withNewApp(int host) throws Exception {
    try (ParleyClient client = connect(host)) {
      SecondFactors factors = client.accounts().secondFactors(name);
      String fresh = await(factors.createSecret()).secret();
      List<String> codes =
          await(factors.setAuthenticator(fresh, Oathtool.code(fresh, 0), false)).recoveryCodes();
      return new CodeUser(hosts, name, token, fresh, codes.isEmpty() ? recoveryCodes : codes);
    }
  }

  ParleyClient connect(int host) {
    return ParleyClient.connect(
        hosts.frontend(host).toString(), Laboratory.PLAINTEXT_CLIENT.withToken(token));
  }

  String nextCode() throws Exception {
    return Oathtool.code(secret, 1);
  }

  /** Signs in without the token, and returns the {@link #outcome}. */
  String signIn(int host, String code) throws InterruptedException {
    try (ParleyClient client =
        ParleyClient.connect(hosts.frontend(host).toString(), Laboratory.PLAINTEXT_CLIENT)) {
      return outcome(client.accounts().signIn(name, PASSWORD, "test", code));
    }
  }

  /** Returns {@link #SIGNED_IN}, or else the reason or the kind of the failure. */
  static String outcome(CompletableFuture<?> signIn) throws InterruptedException {
    try {
      await(signIn);
      return SIGNED_IN;
    } catch (ParleyException e) {
      return e.reason().orElse(e.kind().name());
    }
  }
}
