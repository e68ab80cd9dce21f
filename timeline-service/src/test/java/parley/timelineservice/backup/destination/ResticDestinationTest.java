package parley.timelineservice.backup.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.common.config.DestinationAddress;
import parley.coordinator.supervision.HelperProcess;
import parley.timelineservice.backup.ContinuousBackups;

@Tag("system")
class ResticDestinationTest extends DestinationContract {
  /**
   * An empty repository whose key has the scrypt cost N=128. {@code restic init} chooses a cost of
   * half a second, which each of the many commands here would pay.
   */
  private static final Path CHEAP_REPOSITORY = Path.of("src/test/resources/restic");

  private DestinationAddress address;

  @Override
  Destination at(Path place) throws IOException {
    assumeTrue(
        System.getenv("CI") != null || Files.exists(Path.of("/usr/bin/restic")), "needs restic");
    for (String folder : List.of("data", "index", "keys", "locks", "snapshots")) {
      Files.createDirectory(place.resolve(folder));
    }
    try (Stream<Path> files = Files.walk(CHEAP_REPOSITORY)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.copy(file, place.resolve(CHEAP_REPOSITORY.relativize(file)));
      }
    }
    return connect(place);
  }

  @Test
  void anEmptyFolderBecomesARepository() throws Exception {
    Path empty = Files.createDirectory(root.resolve("empty"));
    Destination destination = connect(empty);
    destination.prepare();
    assertThat(empty.resolve("config")).isRegularFile();
    assertThat(destination.copies()).isEmpty();
  }

  private Destination connect(Path place) {
    address =
        new DestinationAddress(
            "local:" + place, Map.of(DestinationAddress.PASSWORD, "only for this test"));
    return Destination.at(
        address, root, root, root.resolve("cache"), ContinuousBackups.atOnce(root));
  }

  /** Restic names a small file's blob by its SHA-256, as Parley does. */
  @Override
  boolean holds(String picture) throws Exception {
    ProcessBuilder cat =
        new ProcessBuilder("restic", "--no-cache", "cat", "blob", picture)
            .redirectErrorStream(true);
    cat.environment().putAll(address.environment());
    return ContinuousBackups.atOnce(root).run(cat).outcome() == HelperProcess.Outcome.SUCCEEDED;
  }

  @Override
  boolean isEncrypted() {
    return true;
  }
}
