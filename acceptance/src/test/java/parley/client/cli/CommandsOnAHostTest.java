package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import parley.client.FrontendProxy;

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

  /** Writes a configuration with one host into a folder, and returns its path. */
  private String configure(String name, FrontendProxy host) throws IOException {
    Path conf = Files.createDirectories(folder.resolve(name));
    Files.writeString(
        conf.resolve("zoo.cfg"), "server.1=%s:2888:3888\n".formatted(host.address().host()));
    Files.writeString(
        conf.resolve("parley.conf"), "frontend.port=%d\n".formatted(host.address().port()));
    return conf.toString();
  }

  /** Makes an installation whose own data folder is not the one of {@link #operate}. */
  private Path install(FrontendProxy host) throws IOException {
    configure("home/zk-conf", host);
    System.setProperty(HOME, folder.resolve("home").toString());
    return folder.resolve("home");
  }

  @Test
  void commandWithoutAKeySaysWhereItLookedAndNamesData() throws IOException {
    store.signUp("anna");
    store.createUsers("bob");
    String data = operate();
    Path home = install(frontend);
    String looked = "no readable operator key in %1$s/data or %1$s/data/local".formatted(home);

    CommandRun.of("member", "anna", "--administrator").assertSays(1, looked, "--data DIR");
    CommandRun.of("account", "bob").assertSays(1, looked, "--data DIR");
    assertThat(CommandRun.of("member", "anna", "--administrator", "--data", data).out())
        .isEqualTo("anna is now an administrator\n");
  }

  @Test
  void confNamesTheClusterAndHintsRepeatIt() throws Exception {
    store.signUp("anna");
    install(other);
    other.kill();
    String conf = configure("elsewhere", frontend);

    CommandRun.of("member", "anna", "--administrator", "--conf", conf)
        .assertSays(1, "--data DIR", "parley account NAME --conf " + conf);
    CommandRun.of("post", "--conf", conf, "anna", "hello")
        .assertSays(1, "parley account anna --conf " + conf);
    assertThat(
            CommandRun.of("member", "anna", "--administrator", "--conf", conf, "--data", operate())
                .out())
        .isEqualTo("anna is now an administrator\n");
    assertThat(CommandRun.of("wait", "--conf", conf).exitCode()).isZero();
  }

  @Test
  void dataAloneFindsAHostOfAnotherConfiguration() throws Exception {
    store.signUp("anna");
    String data = operate();
    install(other);
    other.kill();

    assertThat(CommandRun.of("member", "anna", "--administrator", "--data", data).out())
        .isEqualTo("anna is now an administrator\n");
    assertThat(CommandRun.of("post", "--data", data, "--create", "bob", "hi").exitCode()).isZero();
    assertThat(CommandRun.of("wait", "--data", data).exitCode()).isZero();
  }

  @Test
  void keyOfAnotherFrontendIsNamedAndNotUsed() throws IOException {
    CommandRun.of("member", "--server", other.address().toString(), "--data", operate())
        .assertSays(
            1,
            "are for %s, but this command talks to %s"
                .formatted(frontend.address(), other.address()));
  }

  @Test
  void allCommandsSpeakWithTheHostsOwnCluster() throws IOException {
    configure("zk-conf", frontend);
    System.setProperty(HOME, folder.toString());
    assertThat(CommandRun.of("post", "--create", "ann", "hello").exitCode()).isZero();
    assertThat(cluster.texts("ann")).containsExactly("hello");
    assertThat(CommandRun.of("users").out()).isEqualTo("ann\n");
    assertThat(CommandRun.of("wait").exitCode()).isZero();
    assertThat(CommandRun.of("check").out()).startsWith("PARLEY").contains("of 1 hosts");
    assertThat(CommandRun.of("status").out()).contains(frontend.address().host());
  }
}
