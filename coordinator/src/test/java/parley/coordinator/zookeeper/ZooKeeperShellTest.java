package parley.coordinator.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shell never chooses the example addresses of the shipped zoo.cfg. */
class ZooKeeperShellTest {
  @TempDir private Path home;
  private Path conf;

  @BeforeEach
  void install() throws IOException {
    conf = Files.createDirectory(home.resolve("zk-conf"));
    Files.copy(Path.of("../zk-conf/zoo.cfg"), conf.resolve("zoo.cfg"));
  }

  private void addHostsOfMakeRun() throws IOException {
    Path local = Files.createDirectory(conf.resolve("local"));
    Files.writeString(local.resolve("zoo.cfg"), "server.1=127.0.0.1:2888:3888\n");
  }

  @Test
  void theDefaultIsTheHostsOfMakeRunUntilTheFileIsEdited() throws Exception {
    addHostsOfMakeRun();
    assertThat(ZooKeeperShell.defaultConfig(home).zooKeeperConnectString())
        .isEqualTo("127.0.0.1:2181");

    Files.writeString(conf.resolve("zoo.cfg"), "server.1=127.7.7.7:2888:3888\n");
    assertThat(ZooKeeperShell.defaultConfig(home).zooKeeperConnectString())
        .isEqualTo("127.7.7.7:2181");
  }

  @Test
  void anUneditedFileIsRefusedIfThereIsNoOther() {
    assertThatThrownBy(() -> ZooKeeperShell.defaultConfig(home))
        .hasMessageContaining(conf.resolve("zoo.cfg") + " has only example addresses");
  }

  @Test
  void anUneditedFileIsRefusedIfItIsNamed() throws IOException {
    addHostsOfMakeRun();
    assertThatThrownBy(() -> ZooKeeperShell.config(conf))
        .hasMessageContaining("only example addresses");
  }
}
