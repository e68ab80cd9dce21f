package parley.frontend.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.fake.ParleyClient.assertRefused;

import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.Status.Code;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.log.CommunitySettings.Joiners;
import parley.log.EntryCodec;
import parley.proto.v1.ListUsersResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.User;

/**
 * A frontend serves nobody below the floor, and above it refuses only what needs a newer format.
 */
class UpgradeTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();

  @ParameterizedTest
  @ValueSource(ints = {0, EntryCodec.COMMUNITY_FORMAT - 1, EntryCodec.FLOOR_FORMAT - 1})
  void nobodyIsServedUntilTheLogHasTheFloor(int format) throws Exception {
    store.setFormat(format);
    store.createUsers("ann");
    ListenableFuture<ListUsersResponse> users =
        cluster.parleyClient(1).begin(ParleyGrpc.getListUsersMethod(), "");
    Simulation.advance(Duration.ofSeconds(2));
    assertThat(users).isNotDone();
    assertThat(readiness()).isEqualTo(503);
    assertThat(cluster.operator(1).call(ParleyGrpc.getGetClusterMethod(), "").getLogFormat())
        .isEqualTo(format);

    store.setFormat(EntryCodec.FLOOR_FORMAT);
    assertThat(Simulation.finished(users).get().getUsersCount()).isOne();
    Simulation.runUntil(() -> readiness() == 200);
  }

  @Test
  void aClosedCommunityStaysClosedWhileItsLogRises() {
    store.setFormat(EntryCodec.COMMUNITY_FORMAT);
    store.signUp("ann");
    store.setCommunity(true, Joiners.INVITED);
    ListenableFuture<ListUsersResponse> users =
        cluster.parleyClient(1).begin(ParleyGrpc.getListUsersMethod(), "");
    Simulation.advance(Duration.ofSeconds(2));
    store.setFormat(EntryCodec.FLOOR_FORMAT);

    assertThatThrownBy(() -> Simulation.finished(users).get()).hasMessageContaining("only members");
  }

  @Test
  void aCommandWithANewerFieldWaitsForItsFormatAndOthersGoOn() {
    store.setFormat(EntryCodec.FLOOR_FORMAT);
    store.limitFormatInStatus(EntryCodec.FLOOR_FORMAT);
    store.signUp("eve");
    store.setCommunity(true, Joiners.INVITED);
    assertRefused(
        Code.FAILED_PRECONDITION, "not all hosts run this release yet", () -> set("WAITING"));
    assertThat(set("ADMINISTRATOR").getWasMember()).isFalse();
    set("MEMBER");

    // No status update reports this format.
    store.setFormat(EntryCodec.SAFE_DEFAULTS_FORMAT);
    assertThat(set("WAITING").getWasMember()).isTrue();
  }

  private User set(String standing) {
    return cluster
        .operator(1)
        .call(ParleyGrpc.getSetStandingMethod(), "name: 'eve' standing: " + standing);
  }

  private int readiness() throws Exception {
    return cluster.browser(1).get("/readyz").statusCode();
  }
}
