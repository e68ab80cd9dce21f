package parley.timelineservice.backup;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import parley.common.config.DestinationAddress;
import parley.coordinator.supervision.HelperProcess;
import parley.timelineservice.backup.destination.Destination;

@Tag("system")
class ResticDestinationTest extends DestinationContract {
  private DestinationAddress address;

  @Override
  Destination at(Path place) {
    assumeTrue(
        System.getenv("CI") != null || Files.exists(Path.of("/usr/bin/restic")), "needs restic");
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
