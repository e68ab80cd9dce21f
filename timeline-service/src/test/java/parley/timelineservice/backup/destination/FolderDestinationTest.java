package parley.timelineservice.backup.destination;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.common.config.DestinationAddress;
import parley.common.host.BackupCopy;
import parley.common.host.FileTrees;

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
  void dropHashes() throws Exception {
    Path file = place().resolve(newest().get(0).name()).resolve(BackupCopy.FILE);
    Files.writeString(file, Files.readString(file).replaceAll("(branch|hash|origin)=.*\n", ""));
  }

  @Override
  int partOf(Path file) {
    String name = file.subpath(place().getNameCount() + 1, file.getNameCount()).toString();
    return Math.floorMod(name.hashCode(), CopyKeeper.PARTS);
  }

  @Test
  void failedDrillMakesTheHostCheckAllParts() throws Exception {
    uploadLargePicture();
    FileTrees.delete(place().resolve(newest().get(0).name()).resolve("pictures"));
    host.control.setDrillFailed(true);
    // The hourly review takes one turn.
    for (int turn = 0; turn < CopyKeeper.PARTS + 1; turn++) {
      copy(host);
    }
    assertThat(host.progress.get().getPartsDue()).isZero();
    assertThat(host.report().getWarningsList()).isEmpty();
    assertThat(verify(0xA)).contains("is whole, with 2 files");
  }

  @Test
  void damagedFileOfTheHostDoesNotReplaceTheGoodCopy() throws Exception {
    String picture = uploadLargePicture();
    Path name = Path.of("pictures", picture.substring(0, 2), picture);
    Files.writeString(host.folder().resolve(name), "rotten");
    checkFrom(place().resolve(newest().get(0).name()).resolve(name));
    assertThat(verify(0xA)).contains("is whole, with 2 files");
  }

  @Override
  boolean isEncrypted() {
    return false;
  }
}
