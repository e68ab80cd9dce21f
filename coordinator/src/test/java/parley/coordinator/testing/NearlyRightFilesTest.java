package parley.coordinator.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.HostFolder;
import parley.common.config.OperatorKey;
import parley.testing.Sampled;

/** Whatever a file holds, it is understood, or one line says what is wrong with it. */
class NearlyRightFilesTest {
  private static final int VARIANTS = 1_500;

  @TempDir private Path folder;
  private int seed = 1;

  @ParameterizedTest
  @ValueSource(strings = {"zoo.cfg", "parley.conf"})
  @Sampled
  void settingsAreReadOrRefusedInOneLine(String victim) throws IOException {
    Path shipped = Path.of("../zk-conf");
    for (String file : new String[] {"zoo.cfg", "parley.conf"}) {
      Files.copy(shipped.resolve(file), folder.resolve(file), StandardCopyOption.REPLACE_EXISTING);
    }
    // Without comments: most changes would hit them.
    String settings =
        String.join(
            "\n",
            Files.readAllLines(shipped.resolve(victim)).stream()
                .filter(line -> !line.startsWith("#") && !line.isBlank())
                .toList());
    NearlyRight.of(settings, VARIANTS, seed)
        .forEach(variant -> {
          try {
            Files.write(folder.resolve(victim), variant);
            assertThat(ClusterConfig.load(folder).hosts()).isNotEmpty();
          } catch (ConfigException refused) {
            assertThat(refused.getMessage()).contains(victim).doesNotContain("\n", "\0");
          } catch (IOException e) {
            throw new AssertionError(e);
          }
        });
  }

  @Test
  void aDamagedOperatorsKeyIsNobodys() throws IOException {
    HostFolder host = HostFolder.of(folder, 1);
    host.create();
    OperatorKey.renew(host, "host1:3055");
    Path file;
    try (Stream<Path> files = Files.walk(folder)) {
      file = files.filter(Files::isRegularFile).findFirst().orElseThrow();
    }
    String right = Files.readString(file);
    NearlyRight.of(right, VARIANTS, seed)
        .forEach(variant -> {
          try {
            Files.write(file, variant);
            OperatorKey.read(host);
          } catch (IOException refused) {
            assertThat(refused.getMessage()).isNotBlank();
          }
        });
  }

  @Test
  @Tag("operations")
  void damageFromAFreshSeedIsHandledToo() throws Exception {
    seed = NearlyRight.freshSeed();
    aDamagedOperatorsKeyIsNobodys();
    settingsAreReadOrRefusedInOneLine("zoo.cfg");
    settingsAreReadOrRefusedInOneLine("parley.conf");
  }
}
