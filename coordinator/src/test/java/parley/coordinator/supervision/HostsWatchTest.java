package parley.coordinator.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.config.ClusterConfig;
import parley.common.config.Host;
import parley.common.tls.HostAddresses;

class HostsWatchTest {
  private static final String THREE =
      "server.1=192.0.2.1:2888:3888 server.2=192.0.2.2:2888:3888 server.3=192.0.2.3:2888:3888";

  @TempDir Path conf;
  private ClusterConfig config;
  private HostsWatch watch;

  @BeforeEach
  void startAsHost1() throws Exception {
    write(THREE);
    config = ClusterConfig.load(conf);
    watch = new HostsWatch(config, 1);
  }

  @Test
  void followsAddressesAndObserversButNoOtherProperty() throws Exception {
    Map<Integer, Host> live = config.liveHosts();
    settle(THREE.replace("2.2:", "2.9:") + " server.4=192.0.2.4:2888:3888:observer tickTime=999");
    assertThat(live.get(2).address()).isEqualTo("192.0.2.9");
    assertThat(config.observers()).containsExactly(4);
    assertThat(config.zooKeeperProperties())
        .containsEntry("server.2", "192.0.2.9:2888:3888")
        .containsEntry("tickTime", "200");

    settle(THREE);
    assertThat(live).containsOnlyKeys(1, 2, 3);
    assertThat(config.zooKeeperProperties()).doesNotContainKey("server.4");
  }

  @Test
  void formerAddressIsRefusedAtOnce() throws Exception {
    try (HostAddresses addresses = new HostAddresses(config)) {
      assertThat(addresses.include(InetAddress.getByName("192.0.2.2"))).isTrue();
      settle(THREE.replace("2.2:", "2.9:"));
      assertThat(addresses.include(InetAddress.getByName("192.0.2.2"))).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "server.1=192.0.2.1:2888:3888 server.2=192.0.2.9:28",
        "server.1=192.0.2.1:2888:3888 server.2=192.0.2.9:2888:3888",
        THREE + " server.4=192.0.2.4:2888:3888",
        "server.1=192.0.2.7:2888:3888 server.2=192.0.2.8:2888:3888 server.3=192.0.2.9:2888:3888"
      })
  void ignoresAnInvalidFileOtherVotersAndAnotherOwnAddress(String lines) throws Exception {
    Map<Integer, Host> before = config.hosts();
    settle(lines);
    assertThat(config.hosts()).isEqualTo(before);
    settle(THREE.replace("2.2:", "2.9:"));
    assertThat(config.host(2).address()).isEqualTo("192.0.2.9");
  }

  @Test
  void followsOnceInvalidSettingsAreRepaired() throws Exception {
    String moved = THREE.replace("2.2:", "2.9:");
    Files.writeString(config.parleyConf(), "web.port=none");
    settle(moved);
    assertThat(config.host(2).address()).isEqualTo("192.0.2.2");
    Files.writeString(config.parleyConf(), "");
    settle(moved);
    assertThat(config.host(2).address()).isEqualTo("192.0.2.9");
  }

  @Test
  void ignoresAFileThatIsStillBeingWritten() throws Exception {
    String whole = THREE + " server.4=192.0.2.4:2888:3888:observer";
    settle(whole);
    write(THREE);
    watch.look();
    Files.delete(config.zooCfg());
    watch.look();
    watch.look();
    assertThat(config.observers()).containsExactly(4);
  }

  private void settle(String lines) throws IOException {
    write(lines);
    watch.look();
    watch.look();
  }

  private void write(String lines) throws IOException {
    Files.writeString(conf.resolve("zoo.cfg"), lines.replace(' ', '\n'));
  }
}
