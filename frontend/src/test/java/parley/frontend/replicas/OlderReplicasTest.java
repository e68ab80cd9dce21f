package parley.frontend.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.ListenableFuture;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.log.EntryCodec;
import parley.proto.v1.ListUsersResponse;
import parley.proto.v1.ParleyGrpc;

/**
 * A frontend asks no replica that may be older than release 1.2, and is not ready without another.
 */
class OlderReplicasTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();

  @BeforeEach
  void useTheLogFormatOfRelease11() {
    store.setFormat(EntryCodec.SECOND_FACTOR_FORMAT);
    store.createUsers("ann");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void frontendIsReadyOnlyOnceAReplicaIsKnownToBeNewer(boolean byFormat) throws Exception {
    store.useRelease11(true);
    cluster.frontend(1);
    Simulation.advance(Duration.ofSeconds(5));
    assertThat(readiness()).isEqualTo(503);
    assertThat(store.roundTrips()).as("only the settings, which the tail needs to start").isOne();

    if (byFormat) {
      store.setFormat(EntryCodec.SECOND_FACTOR_FORMAT + 1);
    } else {
      store.useRelease11(false);
    }
    Simulation.runUntil(() -> readiness() == 200);
  }

  @Test
  void readWaitsWhileOnlyOlderReplicasRun() throws Exception {
    cluster.frontend(1);
    Simulation.runUntil(() -> readiness() == 200);
    store.useRelease11(true);
    Simulation.runUntil(() -> readiness() == 503);
    int before = store.roundTrips();

    ListenableFuture<ListUsersResponse> users =
        cluster.parleyClient(1).begin(ParleyGrpc.getListUsersMethod(), "");
    Simulation.advance(Duration.ofSeconds(1));
    assertThat(users).isNotDone();
    assertThat(store.roundTrips()).isEqualTo(before);

    store.useRelease11(false);
    assertThat(Simulation.finished(users).get().getUsersCount()).isEqualTo(1);
  }

  private int readiness() throws Exception {
    return cluster.browser(1).get("/readyz").statusCode();
  }
}
