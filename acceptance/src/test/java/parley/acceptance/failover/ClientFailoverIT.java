package parley.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.google.common.collect.Multiset;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.Equipment;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.RealHosts;
import parley.acceptance.failover.Deployment.Setup;
import parley.acceptance.failover.Deployment.Trial;

/** Unmodified clients with one name are served while their host is still cut off. */
@InLaboratory
@Tag("operations")
class ClientFailoverIT {
  // A request that the lost host has already received waits for the client's timeout of up to 60 s.
  private static final Duration LIMIT = Duration.ofMinutes(3);

  @Test
  void clientsAreServedDuringAPartitionAndALostInterface() throws Exception {
    try (LocalCluster hosts =
        LocalCluster.create(RealHosts.home(), Network.ofThisProcess(), Equipment.PLAIN)) {
      assumeThat(Deployment.obstacle(hosts)).isEmpty();
      try (Deployment deployment =
          new Deployment(hosts, Setup.ADDRESS, RealHosts.home().resolve("target/acceptance"))) {
        deployment.start();
        List<Experience> clients = new ArrayList<>();
        for (HostFault fault : List.of(HostFault.PARTITION, HostFault.UNPLUG)) {
          Trial trial = deployment.run(fault, LIMIT);
          assertThat(trial.unserved()).as("clients without service during %s", fault).isEmpty();
          clients.addAll(trial.clients().values());
        }

        Multiset<String> stored = deployment.storedTexts();
        assertThat(clients)
            .hasSize(10)
            .allSatisfy(client -> {
              assertThat(client.posts()).as("acknowledged posts").isPositive();
              assertThat(client.lost(stored)).as("lost posts").isZero();
            });
        // Whether the script exits within its second depends on the machine. make faults checks
        // that.
        assertThat(deployment.processes().violations())
            .filteredOn(violation -> !violation.contains("service_address.sh"))
            .isEmpty();
      }
    }
  }
}
