package parley.client.cli.grow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;

class HostChangeTest {
  private static final String ZOO_CFG =
      """
      # Our hosts.
      server.1=10.0.0.1:2888:3888
      server.2 = 10.0.0.2:2999:3999
      server.21=10.0.0.21:2888:3888
      clientPort=2181
      """;

  @TempDir Path conf;
  private Path file;

  @BeforeEach
  void install() throws Exception {
    file = Files.writeString(conf.resolve("zoo.cfg"), ZOO_CFG);
  }

  @Test
  void replacementChangesOnlyTheAddressAndKeepsTheMode() throws Exception {
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    HostChange change = HostChange.parse(HostChange.replace(config(), 2, "new.example").text());
    assertThat(change.preview(conf).host(2).address()).isEqualTo("new.example");
    assertThat(file).hasContent(ZOO_CFG);

    change.apply(conf);
    assertThat(file).hasContent(ZOO_CFG.replace(" = 10.0.0.2:", "=new.example:"));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-r-----");
    assertThat(conf.toFile().list()).containsExactly("zoo.cfg");
  }

  @Test
  void addingAndRemovingAnObserverCanBeRepeated() throws Exception {
    for (int run = 0; run < 2; run++) {
      HostChange.addObserver(config(), "10.0.0.4").apply(conf);
      assertThat(file).hasContent(ZOO_CFG + "server.22=10.0.0.4:2888:3888:observer");
    }
    assertThat(HostChange.replace(config(), 22, "10.0.0.5").line()).endsWith(":observer");
    for (int run = 0; run < 2; run++) {
      HostChange.removeObserver(config(), 22).apply(conf);
      assertThat(file).hasContent(ZOO_CFG);
    }
  }

  @Test
  void clientPortOfTheReplacedLineStays() throws Exception {
    Files.writeString(file, "server.1=10.0.0.1:2888:3888\nserver.2=10.0.0.2:2888:3888;2999");
    HostChange.replace(config(), 2, "10.0.0.9").apply(conf);
    assertThat(config().zooKeeperClientPort()).isEqualTo(2999);
  }

  @Test
  void impossibleChangesAreRefused() throws Exception {
    assertThatThrownBy(() -> HostChange.replace(config(), 3, "10.0.0.9"))
        .hasMessageContaining("has no host 3");
    assertThatThrownBy(() -> HostChange.removeObserver(config(), 2))
        .hasMessageContaining("backup and restore");
    assertThatThrownBy(() -> HostChange.replace(config(), 2, "10.0.0.1").preview(conf))
        .hasMessageContaining("has the address of server.1");
    assertThatThrownBy(() -> HostChange.addObserver(config(), "10.0.0.4:22").preview(conf))
        .hasMessageContaining("not a host name");
    assertThat(file).hasContent(ZOO_CFG);
  }

  private ClusterConfig config() throws ConfigException {
    return ClusterConfig.load(conf);
  }
}
