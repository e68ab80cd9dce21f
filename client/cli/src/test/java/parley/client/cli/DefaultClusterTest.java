package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.client.cli.shared.DefaultCluster;
import parley.client.cli.shared.TlsOption;
import parley.common.config.ConfigException;

/** Without {@code --server}, the environment or the installation names the frontends. */
class DefaultClusterTest {

  private static final String LOCAL = "127.0.0.1:3055,127.0.0.2:3055,127.0.0.3:3055";

  @TempDir private Path folder;

  private void configure(String zooCfg, String parleyConf) throws IOException {
    // As the Debian package has it.
    Path conf = Files.createDirectories(folder.resolve("etc"));
    Files.createSymbolicLink(folder.resolve("zk-conf"), conf);
    Files.writeString(conf.resolve("zoo.cfg"), zooCfg);
    Files.writeString(conf.resolve("parley.conf"), parleyConf);
  }

  private String frontends(String variable) throws ConfigException {
    return new DefaultCluster(variable, folder.toString()).frontends(new TlsOption());
  }

  @Test
  void onAHostItIsTheHostsOwnCluster() throws Exception {
    configure(
        """
        server.1=192.0.2.1:2888:3888
        server.2=127.7.7.7:2888:3888
        server.3=192.0.2.3:2888:3888
        """,
        "frontend.port=4055\n");
    assertThat(frontends("")).isEqualTo("192.0.2.1:4055,127.7.7.7:4055,192.0.2.3:4055");
  }

  @Test
  void anInstallationThatNamesOtherMachinesMeansTheHostsOfMakeRun() throws Exception {
    assertThat(frontends("")).isEqualTo(LOCAL);
    configure(Files.readString(Path.of("../../zk-conf/zoo.cfg")), "frontend.port=4055\n");
    assertThat(frontends("")).isEqualTo(LOCAL);
    assertThat(new DefaultCluster("", "").frontends(new TlsOption())).isEqualTo(LOCAL);
  }

  @Test
  void theVariableComesFirst() throws Exception {
    configure("server.1=127.7.7.7:2888:3888\n", "");
    assertThat(frontends("10.0.0.1,10.0.0.2")).isEqualTo("10.0.0.1,10.0.0.2");
  }

  @Test
  void aConfigurationThatCannotBeUsedIsNotPassedOver() throws IOException {
    configure("server.1=127.7.7.7\n", "");
    assertThatThrownBy(() -> frontends("")).hasMessageContaining("server.1");
  }
}
