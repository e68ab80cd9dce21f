package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.tls.ClusterKey;

/** An operator makes the key for the hosts of a cluster once. */
class CertsCommandTest {
  @TempDir Path conf;

  @Test
  void makesAKeyOnceAndSaysWhereItIs() throws Exception {
    Files.writeString(conf.resolve("zoo.cfg"), "server.1=192.0.2.1:2888:3888\n");
    CommandRun first = CommandRun.offline("certs", "--conf", conf.toString());
    assertThat(first.exitCode()).isZero();
    assertThat(first.out().strip()).isEqualTo(conf.resolve("cluster.p12").toString());
    assertThat(ClusterKey.of(conf)).isPresent();

    CommandRun second = CommandRun.offline("certs", "--conf", conf.toString());
    assertThat(second.exitCode()).isEqualTo(1);
    assertThat(second.complaint()).contains("already exists").hasLineCount(1);
  }

  @Test
  void optionsThatDoNotFitTogetherChangeNothing() {
    String folder = conf.toString();
    assertThat(CommandRun.offline("certs", "--conf", folder, "--renew", "--switch").exitCode())
        .isEqualTo(2);
    assertThat(CommandRun.offline("certs", "--conf", folder, "--without", "2").exitCode())
        .isEqualTo(2);
    assertThat(conf).isEmptyDirectory();
  }

  @Test
  void aFolderWithoutHostsGetsNone() {
    CommandRun run = CommandRun.offline("certs", "--conf", conf.toString());
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.complaint()).contains("has no zoo.cfg").hasLineCount(1);
    assertThat(conf).isEmptyDirectory();
  }
}
