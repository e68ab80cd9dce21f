package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Setup rejects wrong input and existing clusters before it touches a file or the network. */
class SetupCommandTest {
  private static final String SETTINGS = "https.authority=https://127.0.0.1:1/dir\n";

  @TempDir Path conf;
  @TempDir Path data;

  @ParameterizedTest
  @CsvSource({
    "10.0.0.1, talk.test, alice, 1, already describes a cluster",
    "127.0.0.1, talk.test, alice, 1, already describes a cluster",
    "192.0.2.1, talk, alice, 1, the domain talk is no domain name",
    "192.0.2.1, talk.test:8443, alice, 1, without a port",
    "192.0.2.1, bücher.test, alice, 1, xn--bcher-kva.test",
    "192.0.2.1, 'talk.test\npush=no', alice, 2, is not a domain name",
    "192.0.2.1, '', alice, 2, is not a domain name",
    "192.0.2.1, https://Talk.test/, Alice Smith, 2, is not a username"
  })
  void refusalChangesNothing(String host, String domain, String name, int status, String message)
      throws IOException {
    setup(host, domain, name).assertSays(status, message);

    assertThat(conf.resolve("parley.conf")).hasContent(SETTINGS);
    assertThat(conf.resolve("zoo.cfg")).hasContent(server(host));
    assertThat(conf.toFile().list()).hasSize(2);
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void dataOfAPurgedPackageIsNotAdopted() throws IOException {
    Files.createDirectory(data.resolve("host2"));

    setup("192.0.2.1", "talk.test", "alice").assertSays(1, "already holds a cluster's data");
  }

  private static String server(String host) {
    return "server.1=" + host + ":2888:3888\n";
  }

  private CommandRun setup(String host, String domain, String name) throws IOException {
    Files.writeString(conf.resolve("zoo.cfg"), server(host));
    Files.writeString(conf.resolve("parley.conf"), SETTINGS);
    return CommandRun.offline(
        "setup", "--conf=" + conf, "--data=" + data, "--domain", domain, "--administrator", name);
  }
}
