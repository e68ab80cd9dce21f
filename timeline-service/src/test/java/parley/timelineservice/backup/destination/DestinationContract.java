package parley.timelineservice.backup.destination;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.BackupCopy;
import parley.common.ConfigurationArchive;
import parley.common.FileTrees;
import parley.timelineservice.backup.saving.BackedUpHost;
import parley.timelineservice.testing.CommandRun;

/** What holds for both kinds of destination. */
abstract class DestinationContract {
  @TempDir Path root;
  @AutoClose private BackedUpHost host;
  private Destination destination;
  private final Map<BackedUpHost, BackupCopier> copiers = new HashMap<>();

  /** Returns the destination in this folder. */
  abstract Destination at(Path place) throws Exception;

  /** Returns whether anybody with full access could still get a picture. */
  abstract boolean holds(String picture) throws Exception;

  abstract boolean isEncrypted();

  Path place() {
    return root.resolve("place");
  }

  @BeforeEach
  void found() throws Exception {
    destination = at(Files.createDirectory(place()));
    destination.prepare();
    host = new BackedUpHost(root.resolve("old"), 0xA);
    host.post("first");
    host.backUpNextDay();
    copy(host);
  }

  private void copy(BackedUpHost from) throws InterruptedException {
    from.poll();
    copiers
        .computeIfAbsent(
            from,
            any ->
                new BackupCopier(
                    from.arguments, from.backups(), Optional.of(destination), from.progress))
        .poll(from.cluster, from.nowMs);
  }

  private Path fetch(long cluster) throws Exception {
    Path target = Files.createTempDirectory(root, "fetched");
    destination.fetch(
        destination.copies().stream()
            .filter(copy -> copy.history().equals(BackupCopy.historyName(cluster)))
            .findFirst()
            .orElseThrow(),
        target);
    return target.resolve(Destination.BACKUPS);
  }

  private String verify(long cluster) throws Exception {
    CommandRun run = BackedUpHost.run("verify", fetch(cluster));
    assertThat(run.err()).isEmpty();
    return run.out();
  }

  private Map<Path, Long> modificationTimes() throws IOException {
    try (Stream<Path> files = Files.walk(place())) {
      return files.collect(Collectors.toMap(file -> file, file -> file.toFile().lastModified()));
    }
  }

  @Test
  void changesArriveAndDeletedContentLeavesWithItsBackup() throws Exception {
    host.post("second");
    String picture = host.upload("brief");
    copy(host);
    var before = modificationTimes();
    copy(host);
    assertThat(verify(0xA)).contains("2 posts", "1 file");
    assertThat(Files.exists(fetch(0xA).resolveSibling(ConfigurationArchive.NAME)))
        .isEqualTo(isEncrypted());
    assertThat(modificationTimes()).as("neither an idle host nor a fetch writes").isEqualTo(before);

    host.removeUpload();
    for (boolean isKept : List.of(true, false)) {
      host.backUpNextDay();
      copy(host);
      assertThat(holds(picture)).isEqualTo(isKept);
    }
    assertThat(verify(0xA)).contains("2 posts", "0 files");
  }

  @Test
  void newlyFoundedHostNeitherPrunesNorHidesTheOldCopy() throws Exception {
    try (BackedUpHost empty = new BackedUpHost(root.resolve("new"), 0xB)) {
      destination.prepare();
      empty.days = 1;
      empty.nowMs += TimeUnit.DAYS.toMillis(400);
      empty.backUpNextDay();
      copy(empty);

      assertThat(verify(0xA)).contains("1 post,");
      assertThat(empty.report().getWarningsList())
          .singleElement()
          .asString()
          .contains("000000000000000a", "--remove");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void restoredHostLetsItsPredecessorsBackupsExpire(boolean adoptsFolder) throws Exception {
    Path fetched = fetch(0xA);
    assertThat(BackedUpHost.restore(root.resolve("new"), fetched).err()).isEmpty();
    try (BackedUpHost restored = new BackedUpHost(root.resolve("new"), 0xB)) {
      restored.nowMs = host.nowMs + TimeUnit.DAYS.toMillis(30);
      if (adoptsFolder) {
        Files.move(fetched, restored.folder());
      }
      restored.backUpNextDay();
      copy(restored);
      assertThat(verify(adoptsFolder ? 0xB : 0xA)).contains("History 000000000000000a");
      assertThat(restored.report().getWarningsList()).isEmpty();

      restored.backUpNextDay();
      copy(restored);
      assertThat(destination.copies()).hasSize(1);
      assertThat(verify(0xB)).doesNotContain("History 000000000000000a");
    }
  }

  @Test
  void unmountedDestinationIsAFailureWithTheAgeOfTheOldestChange() throws Exception {
    Files.move(place(), root.resolve("unmounted"));
    Files.createDirectory(place());
    for (int i = 0; i < 9; i++) {
      host.post("waiting");
      copy(host);
    }
    assertThat(place()).isEmptyDirectory();
    assertThat(host.report().getBackups().getUncopiedSeconds()).isEqualTo(16 * 60);
    assertThat(host.report().getWarningsList())
        .asString()
        .contains("mounted", "16 minutes")
        .doesNotContain(place().toString());

    Files.move(root.resolve("unmounted"), place(), StandardCopyOption.REPLACE_EXISTING);
    copy(host);
    assertThat(host.report().getWarningsList()).isEmpty();
    assertThat(host.report().getBackups().getUncopiedSeconds()).isZero();
    assertThat(verify(0xA)).contains("10 posts");
  }

  @Test
  void lostBackupFolderEmptiesNoCopy() throws Exception {
    FileTrees.delete(host.folder());
    host.post("second");
    copiers.clear();
    copy(host);
    assertThat(verify(0xA)).contains("1 post,");
  }
}
