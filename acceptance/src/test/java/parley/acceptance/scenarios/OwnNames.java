package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.ActiveFault;
import parley.acceptance.cluster.Fault.Kind;
import parley.acceptance.cluster.Laboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.client.v1.Accounts.SignIn;
import parley.client.v1.ClientOptions;
import parley.client.v1.PageRequest;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;

/** A name with a password belongs to its owner at every host, whatever happens to them. */
interface OwnNames extends Scenario {
  String OWNER = "owner";
  String PASSWORD = "correct horse";

  @Test
  default void accountsAndTokensOutliveAllHostsAndWhatIsRevokedStaysSo() throws Exception {
    String kept;
    String revoked;
    try (ParleyClient anybody = connect(1, "")) {
      assertThat(ParleyClient.await(anybody.accounts().create(OWNER, PASSWORD))).isTrue();
      kept = ParleyClient.await(anybody.accounts().signIn(OWNER, PASSWORD, "kept"));
      revoked = ParleyClient.await(anybody.accounts().signIn(OWNER, PASSWORD, "revoked"));
    }
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      post(host, revoked);
    }
    try (ParleyClient owner = connect(2, kept)) {
      List<SignIn> signIns = ParleyClient.await(owner.accounts().signIns(OWNER));
      assertThat(signIns).extracting(SignIn::device).containsExactly("revoked", "kept");
      ParleyClient.await(owner.accounts().signOut(OWNER, signIns.get(0).id()));
    }
    assertOwnedEverywhere(kept, revoked);

    ActiveFault everything = inject(Kind.KILL_ALL.of(0));
    everything.heal();
    PATIENCE.await("all hosts serve again", hosts()::serving);

    assertOwnedEverywhere(kept, revoked);
    try (ParleyClient anybody = connect(3, "")) {
      ParleyClient.await(anybody.accounts().signIn(OWNER, PASSWORD, "after"));
      assertThat(ParleyClient.await(anybody.posts(OWNER, PageRequest.first(100))).items())
          .hasSize(3 * LocalCluster.COUNT);
    }
  }

  private void assertOwnedEverywhere(String token, String revoked) throws Exception {
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      int here = host;
      post(here, token);
      // A frontend learns of it with the next posts, not at once.
      PATIENCE.await("host " + here + " knows the token's end", () -> !isSignedIn(here, revoked));
      for (String other : List.of(revoked, "")) {
        assertThatExceptionOfType(ParleyException.class)
            .isThrownBy(() -> post(here, other))
            .returns(ParleyException.Kind.NOT_SIGNED_IN, ParleyException::kind);
      }
      assertClosedToExistingClients(here);
    }
  }

  private boolean isSignedIn(int host, String token) throws InterruptedException {
    try (ParleyClient client = connect(host, token)) {
      ParleyClient.await(client.accounts().signIns(OWNER));
      return true;
    } catch (ParleyException refused) {
      assertThat(refused.kind()).isEqualTo(ParleyException.Kind.NOT_SIGNED_IN);
      return false;
    }
  }

  private void assertClosedToExistingClients(int host) {
    try (PlainClient client = new PlainClient(hosts().frontend(host))) {
      client.login("neighbour" + host);
      assertThat(client.login(OWNER)).isEqualTo("Invalid Username");
      List<ThrowingCallable> others =
          List.of(
              () -> client.list(OWNER),
              () -> client.join(OWNER, "neighbour" + host),
              () -> client.leave(OWNER, "neighbour" + host));
      for (ThrowingCallable call : others) {
        assertThatExceptionOfType(StatusRuntimeException.class)
            .isThrownBy(call)
            .returns(Status.Code.PERMISSION_DENIED, e -> e.getStatus().getCode());
      }
      assertThat(client.chat(OWNER).awaitEnd(PATIENCE).getCode())
          .isEqualTo(Status.Code.PERMISSION_DENIED);
    }
  }

  private void post(int host, String token) throws Exception {
    try (ParleyClient client = connect(host, token)) {
      ParleyClient.await(client.outbox(OWNER).post("from host " + host).committed());
    }
  }

  private ParleyClient connect(int host, String token) {
    ClientOptions options = Laboratory.PLAINTEXT_CLIENT;
    return ParleyClient.connect(
        hosts().frontend(host).toString(), token.isEmpty() ? options : options.withToken(token));
  }
}
