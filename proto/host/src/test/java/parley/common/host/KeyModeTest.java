package parley.common.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.config.ClusterConfig;
import parley.common.config.HostFolder;
import parley.common.tls.ClusterKey;

/** Hosts on several machines are public without a key, and a single host creates its own. */
class KeyModeTest {
  @TempDir Path conf;
  @TempDir Path data;

  @ParameterizedTest
  @CsvSource({
    "192.0.2.1 192.0.2.2 192.0.2.3, PUBLIC",
    "127.0.0.1 192.0.2.2, PUBLIC",
    "127.0.0.1 127.0.0.2 127.0.0.3, LABORATORY",
    "192.0.2.1, LABORATORY"
  })
  void addressesDecideUnlessThereIsAKey(String addresses, KeyMode withoutKey) throws Exception {
    ClusterConfig config = configure(addresses.split(" "));
    assertThat(KeyMode.of(config)).isEqualTo(withoutKey);

    ClusterKey.make(conf);
    assertThat(KeyMode.of(config)).isEqualTo(KeyMode.KEYED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hw2.accounts=own",
        "oidc.issuer=https://id.example\n"
            + "oidc.client.id=a\n"
            + "oidc.client.secret=b\n"
            + "web.address=https://a.example"
      })
  void settingsForSignInsNeedTheKeyOnSeveralMachines(String lines) throws Exception {
    Files.writeString(conf.resolve("parley.conf"), lines);
    KeyMode.requireKeyForSettings(configure("127.0.0.1", "127.0.0.2"));
    ClusterConfig config = configure("192.0.2.1", "192.0.2.2");

    assertThatThrownBy(() -> KeyMode.requireKeyForSettings(config))
        .hasMessageContainingAll(lines.substring(0, lines.indexOf('=')), "parley certs");

    ClusterKey.make(conf);
    KeyMode.requireKeyForSettings(config);
  }

  @Test
  void onlyASingleHostCreatesItsKeyAndKeepsIt() throws Exception {
    HostFolder host = new HostFolder(data);
    ClusterKey.provide(configure("192.0.2.1", "192.0.2.2"), host);
    assertThat(ClusterKey.of(conf)).isEmpty();

    ClusterKey.provide(configure("192.0.2.1"), host);
    ClusterKey first = ClusterKey.of(conf).orElseThrow();
    ClusterKey.provide(configure("192.0.2.1"), host);

    assertThat(ClusterKey.of(ClusterKey.folder(conf, host)).orElseThrow().isSameAs(first)).isTrue();
  }

  @Test
  void keyInTheHostsFolderServesUntilTheConfigurationHasOne() throws Exception {
    HostFolder host = new HostFolder(data);
    ClusterKey.make(host.path());
    ClusterKey.provide(configure("192.0.2.1"), host);
    ClusterKey.make(conf);
    assertThat(ClusterKey.folder(conf, host)).as("until the next start").isEqualTo(data);

    ClusterKey.provide(configure("192.0.2.1"), host);
    assertThat(ClusterKey.folder(conf, host)).isEqualTo(conf);
  }

  private ClusterConfig configure(String... addresses) throws Exception {
    StringBuilder lines = new StringBuilder();
    for (int host = 1; host <= addresses.length; host++) {
      lines.append("server.%d=%s:2888:3888\n".formatted(host, addresses[host - 1]));
    }
    Files.writeString(conf.resolve("zoo.cfg"), lines);
    return ClusterConfig.load(conf);
  }
}
