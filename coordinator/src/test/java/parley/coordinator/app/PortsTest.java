package parley.coordinator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.ClusterConfig;
import parley.common.config.ProcessKind;
import parley.common.terminal.PortProblem;
import parley.coordinator.supervision.StartFailure;

/** A start checks the configured ports, and names each port or address that it cannot use. */
@Tag("system")
class PortsTest {
  private static final int STARTS = 4;

  /** Drawn, because another run of this test may open the same ports. */
  private final String network =
      "127.%d.%d."
          .formatted(
              ThreadLocalRandom.current().nextInt(1, 255),
              ThreadLocalRandom.current().nextInt(256));

  private final String own = network + 1;

  @TempDir Path conf;
  private ClusterConfig config;

  @BeforeEach
  void configuration() throws Exception {
    config = withSecondHostAt(network + 2);
  }

  private ClusterConfig withSecondHostAt(String address) throws Exception {
    Files.writeString(
        conf.resolve("zoo.cfg"),
        "clientPort=2281\nserver.1=%s:2998:3998\nserver.2=%s:2888:3888\n".formatted(own, address));
    return ClusterConfig.load(conf);
  }

  @Test
  void portsComeFromTheConfiguration() throws Exception {
    Ports ports = new Ports(config, config.host(1));
    assertThat(ports.of(ProcessKind.COORDINATOR)).containsExactly(2281, 2998, 3998);
    assertThat(ports.of(ProcessKind.TIMELINE_SERVICE)).containsExactly(3056);
    assertThat(ports.of(ProcessKind.FRONTEND)).containsExactly(3055, 8055);

    Files.writeString(conf.resolve("parley.conf"), "https.name=talk.parley.net\n");
    config = ClusterConfig.load(conf);
    assertThat(new Ports(config, config.host(1)).of(ProcessKind.FRONTEND))
        .as("a frontend also starts without ports 443 and 80")
        .containsExactly(3055, 8055, 3057);
  }

  @Test
  void portOfAnotherProgramIsNamed() throws Exception {
    Ports ports = new Ports(config, config.host(1));
    ports.refuseUnusable(ProcessKind.FRONTEND);
    try (ServerSocket other = new ServerSocket(3055, 1, InetAddress.getByName(own))) {
      assertThatThrownBy(() -> ports.refuseUnusable(ProcessKind.FRONTEND))
          .isInstanceOf(StartFailure.class)
          .hasMessageContaining(
              "port %d of %s, which the frontend needs, cannot be opened: another program"
                  + " listens there; end it (ss -ltnp), or change the port.",
              other.getLocalPort(), own);
    }
  }

  @Test
  void portThatOnlyRootMayOpenIsToldOfWithTheRemedy() {
    for (String answer :
        List.of("Permission denied", "bind(..) failed with error(-13): Permission denied")) {
      assertThat(PortProblem.words(answer))
          .startsWith("permission denied; type sysctl net.ipv4.ip_unprivileged_port_start=80, or ");
    }
  }

  @Test
  void startsThatLookAtTheSamePortsAtTheSameTimeDoNotRefuseThem() throws Exception {
    ExecutorService starts = Executors.newFixedThreadPool(STARTS);
    try {
      for (int round = 0; round < 100; round++) {
        List<Callable<Void>> looks =
            Collections.nCopies(
                STARTS,
                () -> {
                  new Ports(config, config.host(1)).refuseUnusable(ProcessKind.TIMELINE_SERVICE);
                  return null;
                });
        for (Future<Void> look : starts.invokeAll(looks)) {
          look.get(20, TimeUnit.SECONDS);
        }
      }
    } finally {
      starts.shutdownNow();
    }
  }

  @Test
  void addressOfAnotherMachineIsNamed() throws Exception {
    config = withSecondHostAt("203.0.113.9");
    Ports ports = new Ports(config, config.host(2));
    assertThatThrownBy(() -> ports.refuseUnusable(ProcessKind.FRONTEND))
        .isInstanceOf(StartFailure.class)
        .hasMessageContaining("host 2 is not this machine, which has no address 203.0.113.9");
  }

  @Test
  void addressThatOnlyThisMachineReachesIsNamed() throws Exception {
    Ports ports = new Ports(withSecondHostAt("203.0.113.9"), config.host(1));
    assertThatThrownBy(() -> ports.refuseUnusable(ProcessKind.FRONTEND))
        .isInstanceOf(StartFailure.class)
        .hasMessageStartingWith("host 1 is %s here, where the other hosts cannot reach it", own);
  }
}
