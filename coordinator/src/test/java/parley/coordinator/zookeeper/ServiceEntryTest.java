package parley.coordinator.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.curator.x.discovery.ServiceType;
import org.apache.curator.x.discovery.details.JsonInstanceSerializer;
import org.junit.jupiter.api.Test;
import parley.common.config.Host;
import parley.common.config.ProcessKind;

/** Curator's service discovery can read our entries. */
class ServiceEntryTest {
  private static final ServiceEntry FRONTEND =
      new ServiceEntry(ProcessKind.FRONTEND, new Host(2, "192.0.2.2"), 3055, 8055);

  @Test
  void curatorsServiceDiscoveryReadsIt() throws Exception {
    ServiceInstance<?> read = new JsonInstanceSerializer<>(Map.class).deserialize(FRONTEND.json());

    assertThat(read.getName()).isEqualTo("frontend");
    assertThat(read.getId()).isEqualTo("host2");
    assertThat(read.getAddress()).isEqualTo("192.0.2.2");
    assertThat(read.getPort()).isEqualTo(3055);
    assertThat(read.getServiceType()).isEqualTo(ServiceType.DYNAMIC);
    assertThat(read.getPayload()).isEqualTo(Map.of("host", 2, "webPort", 8055));
    assertThat(FRONTEND.path()).isEqualTo("/parley/services/frontend/host2");
  }
}
