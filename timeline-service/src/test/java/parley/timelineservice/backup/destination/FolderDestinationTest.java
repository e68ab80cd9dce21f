package parley.timelineservice.backup.destination;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import parley.common.config.DestinationAddress;

@Tag("exhaustive")
class FolderDestinationTest extends DestinationContract {
  @Override
  Destination at(Path place) {
    return Destination.at(
        new DestinationAddress(place.toString(), Map.of()),
        root,
        root,
        root,
        program -> {
          throw new AssertionError("a folder needs no process");
        });
  }

  @Override
  boolean holds(String picture) throws IOException {
    try (Stream<Path> files = Files.walk(place())) {
      return files.anyMatch(file -> file.endsWith(picture));
    }
  }

  @Override
  boolean isEncrypted() {
    return false;
  }
}
