package parley.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.Equipment;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.RealHosts;
import parley.acceptance.failover.Deployment.Setup;
import parley.acceptance.failover.Deployment.Trial;

/** A hung frontend's connections are reset before its host loses the service address. */
@InLaboratory
@Tag("operations")
class HungFrontendIT {
  @Test
  void noClientWaitsForItsOwnTimeout() throws Exception {
    try (LocalCluster hosts =
        LocalCluster.create(RealHosts.home(), Network.ofThisProcess(), Equipment.PLAIN)) {
      assumeThat(Deployment.obstacle(hosts)).isEmpty();
      try (Deployment deployment =
          new Deployment(hosts, Setup.ADDRESS, RealHosts.home().resolve("target/acceptance"))) {
        deployment.start();

        Trial trial = deployment.run(HostFault.HANG, Duration.ofSeconds(90));

        assertThat(trial.unserved()).isEmpty();
        assertThat(trial.clients().values())
            .flatMap(Experience::errors)
            .doesNotContain(Client.TIMEOUT);
      }
    }
  }
}
