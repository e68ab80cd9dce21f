package parley.common.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files in {@code zk-conf/} document the settings, so they must match the code. */
class ShippedConfigurationTest {
  private static final Path ZK_CONF = Path.of("../../zk-conf");

  @Test
  void parleyConfShowsEachKeyWithItsDefault() throws Exception {
    assertThat(ClusterConfig.load(ZK_CONF).settings()).isEqualTo(Settings.defaults());
    // Unknown keys are refused, so as many lines as settings means: every key is there.
    assertThat(KeyValueFile.read(ZK_CONF.resolve("parley.conf")).values())
        .hasSize(keys(Settings.class) - 1); // MailSettings.origin has no key of its own.
  }

  @Test
  void parleyConfStatesEachDefaultAndRange(@TempDir Path folder) throws Exception {
    String comment = "";
    for (String line : Files.readAllLines(ZK_CONF.resolve("parley.conf"))) {
      if (line.isEmpty() || line.startsWith("#")) {
        comment = line;
        continue;
      }
      String[] setting = line.split("=", 2);
      assertThat(comment)
          .as(line)
          .endsWith("Default: %s.".formatted(setting[1].isEmpty() ? "empty" : setting[1]));
      if (setting[1].matches("\\d+")) {
        String range = comment.replaceAll("# Range: (.*)\\. Default.*", "$1");
        Path file = Files.writeString(folder.resolve("parley.conf"), setting[0] + "=-1");
        assertThatThrownBy(() -> Settings.read(KeyValueFile.read(file)))
            .hasMessageEndingWith("from %s.", range);
      }
    }
  }

  private static int keys(Class<?> type) {
    return type.getSimpleName().endsWith("Settings")
        ? Arrays.stream(type.getRecordComponents()).mapToInt(part -> keys(part.getType())).sum()
        : 1;
  }

  @ParameterizedTest
  @ValueSource(strings = {".", "local"})
  void zooCfgShowsTheDefaults(String conf, @TempDir Path bare) throws Exception {
    Map<String, String> shipped = ClusterConfig.load(ZK_CONF.resolve(conf)).zooKeeperProperties();
    Files.writeString(bare.resolve("zoo.cfg"), "server.1=192.0.2.1:2888:3888\n");
    Map<String, String> defaults = ClusterConfig.load(bare).zooKeeperProperties();
    assertThat(defaults.keySet()).contains("tickTime", "syncLimit");
    defaults.forEach((key, value) -> {
      if (!key.startsWith("server.")) {
        assertThat(shipped).containsEntry(key, value);
      }
    });
  }

  @Test
  void localHostsAreThreeLoopbackAddresses() throws Exception {
    List<String> addresses =
        ClusterConfig.load(ZK_CONF.resolve("local")).hosts().values().stream()
            .map(Host::address)
            .collect(Collectors.toList());
    assertThat(addresses).containsExactly("127.0.0.1", "127.0.0.2", "127.0.0.3");
  }
}
