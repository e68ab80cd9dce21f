package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** On a host, commands need no {@code --server}. */
class CommandsOnAHostTest extends ClusterCommandTest {
  private static final String HOME = "parley.home";

  private final String homeBefore = System.getProperty(HOME);

  @AfterEach
  void restoreHome() {
    if (homeBefore == null) {
      System.clearProperty(HOME);
    } else {
      System.setProperty(HOME, homeBefore);
    }
  }

  @Test
  void allCommandsSpeakWithTheHostsOwnCluster() throws IOException {
    Path conf = Files.createDirectories(folder.resolve("zk-conf"));
    Files.writeString(
        conf.resolve("zoo.cfg"), "server.1=%s:2888:3888\n".formatted(frontend.address().host()));
    Files.writeString(
        conf.resolve("parley.conf"), "frontend.port=%d\n".formatted(frontend.address().port()));
    System.setProperty(HOME, folder.toString());
    assertThat(CommandRun.of("post", "--create", "ann", "hello").exitCode()).isZero();
    assertThat(cluster.texts("ann")).containsExactly("hello");
    assertThat(CommandRun.of("users").out()).isEqualTo("ann\n");
    assertThat(CommandRun.of("wait").exitCode()).isZero();
    assertThat(CommandRun.of("check").out()).startsWith("PARLEY").contains("of 1 hosts");
    assertThat(CommandRun.of("status").out()).contains(frontend.address().host());
  }
}
