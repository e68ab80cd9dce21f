package parley.frontend.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.MemoryNetwork;
import parley.frontend.fake.Simulation;
import parley.frontend.loop.FrontendLoop;

/** Host 1 sends its clients away only if another host may do better. Time is simulated. */
class AvailabilityTest {
  private final MemoryNetwork network = new MemoryNetwork();
  private final FakeStore store = network.store();
  private final List<Throwable> errors = new ArrayList<>();
  private final FrontendLoop loop = new FrontendLoop(Simulation.platform(), 100, errors::add);
  private final ReplicaChannels stores = network.channels(store.addresses());
  private final Availability availability = new Availability(Set.of(1, 2, 3));
  private final List<Boolean> changes = new ArrayList<>();
  private final HealthStatusManager secondHealth = new HealthStatusManager();
  private Server secondFrontend;
  private ReplicaChannels frontends;
  private boolean hasPrimary = true;

  @BeforeEach
  void start() throws IOException {
    secondHealth.setStatus("", ServingStatus.NOT_SERVING);
    var second = network.startStore(secondHealth.getHealthService().bindService());
    secondFrontend = second.server();
    frontends = network.channels(Map.of(2, second.address()));
    Replicas replicas = new Replicas(loop, 1, stores.byHost(), 1_000);
    OtherHosts others = new OtherHosts(loop, replicas, frontends, availability);
    availability.onServing();
    availability.onChange(() -> changes.add(availability.isAvailable()));
    replicas.start();
    loop.every(Availability.TICK_MS, () -> others.tick(hasPrimary));
    loop.start();
    Simulation.advance(Duration.ofSeconds(1));
  }

  @AfterEach
  void stop() {
    loop.close();
    frontends.close();
    stores.close();
    secondFrontend.shutdownNow();
    store.close();
    assertThat(errors).isEmpty();
  }

  private void lackPrimaryFor(int ms) {
    hasPrimary = false;
    Simulation.advance(Duration.ofMillis(ms));
  }

  @Test
  void longElectionSendsNobodyAway() {
    secondFrontend.shutdownNow();
    store.stop(3);
    lackPrimaryFor(10_000);
    assertThat(changes).isEmpty();
  }

  @Test
  void frontendWithoutItsReplicaCountsUntilItIsGoneToo() {
    store.stop(2);
    store.stop(3);
    lackPrimaryFor(10_000);
    assertThat(changes).isEmpty();

    secondFrontend.shutdownNow();
    lackPrimaryFor(2_500);
    assertThat(changes).containsExactly(false);
    availability.onServing();
    assertThat(changes).containsExactly(false, true);
  }

  @Test
  void shortPartitionsDoNotAddUp() {
    store.stop(2);
    store.stop(3);
    secondFrontend.shutdownNow();
    for (int i = 0; i < 3; i++) {
      lackPrimaryFor(1_600);
      availability.onServing();
    }
    assertThat(changes).isEmpty();
  }

  @Test
  void clientsAreSentAwayOnlyWhileAnotherHostServes() {
    secondHealth.setStatus("", ServingStatus.SERVING);
    lackPrimaryFor(3_000);
    assertThat(changes).containsExactly(false);

    secondHealth.setStatus("", ServingStatus.NOT_SERVING);
    lackPrimaryFor(3_000);
    assertThat(changes).containsExactly(false, true);
  }

  @Test
  void observersCountInNoMajority() {
    for (int i = 0; i < Availability.TICKS_TO_CHANGE; i++) {
      availability.tickWithoutPrimary(Set.of(1, 4, 5), false);
    }
    assertThat(changes).containsExactly(false);
  }

  @Test
  void onlyASingleHostIsAvailableFromItsStart() {
    assertThat(new Availability(Set.of(1, 2, 3)).isAvailable()).isFalse();
    Availability single = new Availability(Set.of(1));
    for (int i = 0; i <= Availability.TICKS_TO_CHANGE; i++) {
      assertThat(single.isAvailable()).isTrue();
      single.tickWithoutPrimary(Set.of(1), false);
    }
  }
}
