package parley.frontend.app;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.fake.FakeCluster;

/** The limit of connections is the least of what heap, open files and operator allow. */
class ClientLimitsTest {
  @ParameterizedTest
  @CsvSource({
    "320, 65536, 0, 4096",
    "1280, 65536, 0, 16384",
    "1280, 1024, 0, 816",
    "1280, 256, 0, 128",
    "1280, 65536, 100, 100",
    "1200, 15208, 15000, 15000"
  })
  void theScarcestResourceDecides(long heapMb, int files, int wanted, int expected) {
    ClientLimits limits = new ClientLimits(heapMb << 20, files, wanted);
    assertThat(limits.newMemory().connectionsMax()).isEqualTo(expected);
    assertThat(limits.warning()).isEmpty();
  }

  @Test
  void theSettingReachesMetricsAndStatus() throws Exception {
    try (FakeCluster cluster = FakeCluster.with("frontendConnectionsMax", 100)) {
      assertThat(cluster.browser(1).get("/metrics").body()).contains("parley_clients_limit 100.0");
    }
    try (FakeCluster cluster = FakeCluster.with("frontendConnectionsMax", 10_000_000)) {
      assertThat(cluster.browser(1).get("/v1/cluster").body())
          .contains("frontend.connections.max is 10000000, but");
    }
  }

  @Test
  void warnsOfMoreStreamsThanTheCoresCanTakeBack() {
    assertThat(ClientLimits.streamsWarning(10_000, 2)).isEmpty();
    assertThat(ClientLimits.streamsWarning(10_001, 2)).contains("over 10000 live", "add cores");
  }

  @Test
  void aSettingThatCannotBeMetSaysWhatToRaise() {
    assertThat(new ClientLimits(320 << 20, 65_536, 15_000).warning())
        .isEqualTo(
            "frontend.connections.max is 15000, but the frontend can take only 4096 connections:"
                + " set frontend.memory.mb=1200 in parley.conf");
    assertThat(new ClientLimits(1_200 << 20, 1_024, 15_000).warning())
        .contains("only 816 connections: raise the limit of open files from 1024 to 15208");
    assertThat(new ClientLimits(320 << 20, 1_024, 15_000).warning())
        .contains("frontend.memory.mb=1200", "15208");
  }
}
