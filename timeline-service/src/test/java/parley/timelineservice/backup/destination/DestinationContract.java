package parley.timelineservice.backup.destination;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.host.BackupCopy;
import parley.common.host.ConfigurationArchive;
import parley.common.host.FileTrees;
import parley.log.Command;
import parley.timelineservice.backup.saving.BackedUpHost;
import parley.timelineservice.testing.CommandRun;

/** What holds for both kinds of destination. */
abstract class DestinationContract {
  @TempDir Path root;
  @AutoClose BackedUpHost host;
  Destination destination;

  /** Empty makes the folder count as another machine's. */
  private Optional<Path> localMarker = Optional.empty();

  private final Map<BackedUpHost, BackupCopier> copiers = new HashMap<>();

  /** Returns the destination in this folder. */
  abstract Destination at(Path place) throws Exception;

  /** Returns whether anybody with full access could still get a picture. */
  abstract boolean holds(String picture) throws Exception;

  abstract boolean isEncrypted();

  /** Rewrites what is there as release 1.4 would have uploaded it. */
  abstract void dropHashes() throws Exception;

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

  void copy(BackedUpHost from) throws InterruptedException {
    from.poll();
    copiers
        .computeIfAbsent(
            from,
            any ->
                new BackupCopier(
                    from.arguments,
                    from.log,
                    from.backups(),
                    Optional.of(
                        new CopyKeeper(destination, from.progress, () -> from.nowMs, false)),
                    localMarker,
                    from.progress))
        .poll(from.cluster, from.nowMs);
  }

  void nextDay(BackedUpHost on) throws Exception {
    on.backUpNextDay();
    copy(on);
  }

  List<BackupCopy> newest() throws Exception {
    return BackupCopy.newestByName(destination.copies());
  }

  private Path fetch(long cluster) throws Exception {
    return fetch(BackupCopy.historyName(cluster) + "-host1");
  }

  private Path fetch(String name) throws Exception {
    Path target = Files.createTempDirectory(root, "fetched");
    BackupCopy copy =
        newest().stream().filter(it -> it.name().equals(name)).findAny().orElseThrow();
    assertThat(destination.fetch(copy, target)).isEmpty();
    return target.resolve(Destination.BACKUPS);
  }

  /** Flips a bit in the largest file, which holds the largest picture. */
  Path damageLargestFile() throws IOException {
    try (Stream<Path> files = Files.walk(place())) {
      Path file = files.max(Comparator.comparingLong(it -> it.toFile().length())).orElseThrow();
      byte[] bytes = Files.readAllBytes(file);
      bytes[bytes.length / 2] ^= 1;
      Files.delete(file);
      return Files.write(file, bytes);
    }
  }

  String uploadLargePicture() throws Exception {
    byte[] noise = new byte[60_000];
    new Random(1).nextBytes(noise);
    String picture = host.upload(HexFormat.of().formatHex(noise));
    host.upload("small");
    copy(host);
    return picture;
  }

  /** Runs the checks that are due, from the part of a damaged file on. */
  void checkFrom(Path file) throws Exception {
    host.progress.update(next -> next.setNextPart(partOf(file)).setPartsDue(1));
    copy(host);
  }

  abstract int partOf(Path file);

  private void copyTree(Path from, Path to) throws IOException {
    FileTrees.delete(to);
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }

  /**
   * Copies a folder while the host is stopped. Each start has another producer, as in production.
   */
  private void whileStopped(String from, String to) throws Exception {
    long nowMs = host.nowMs;
    host.close();
    copyTree(root.resolve(from), root.resolve(to));
    host = new BackedUpHost(root.resolve("old"), 0xA);
    host.nowMs = nowMs;
    host.replica.commitProven(new Command.CreateUser("at" + nowMs));
  }

  @ParameterizedTest
  @ValueSource(strings = {"old", "old/data/host1/timeline"})
  void revertedMachineKeepsTheLostChangesUntilTheyExpire(String reverted) throws Exception {
    whileStopped(reverted, "snapshot");
    IntStream.range(0, 5).forEach(i -> host.post("lost"));
    copy(host);
    Files.deleteIfExists(host.arguments.folder().acknowledged());
    whileStopped("snapshot", reverted);
    IntStream.range(0, 15).forEach(i -> host.post("later"));
    copy(host);

    nextDay(host);
    nextDay(host);
    assertThat(host.report().getWarningsList())
        .singleElement()
        .asString()
        .contains("000000000000000a-host1 for");
    assertThat(verify(0xA)).contains("6 posts");
    assertThat(BackedUpHost.run("verify", fetch("000000000000000a-host1-1")).out())
        .contains("16 posts");
    nextDay(host);
    nextDay(host);
    assertThat(newest()).map(BackupCopy::branch).containsExactly(1);
    assertThat(host.report().getWarningsList()).isEmpty();
  }

  @Test
  void secondMachineLeavesTheCopiesOfTheRunningOne() throws Exception {
    Path fetched = fetch(0xA);
    assertThat(BackedUpHost.restore(root.resolve("new"), fetched).err()).isEmpty();
    try (BackedUpHost second = new BackedUpHost(root.resolve("new"), 0xB)) {
      Files.move(fetched, second.folder());
      second.nowMs = host.nowMs + TimeUnit.DAYS.toMillis(400);
      nextDay(second);
      assertThat(verify(0xA)).contains("1 post,");
      assertThat(second.report().getBackups().getNotice()).contains("000000000000000a-host1 for");
    }
  }

  @Test
  void copyOfRelease14IsContinuedAndRestored() throws Exception {
    dropHashes();
    assertThat(newest()).singleElement().returns(0L, BackupCopy::hash);
    assertThat(verify(0xA)).contains("1 post,");
    host.post("second");
    nextDay(host);
    assertThat(destination.copies()).singleElement().returns(0, BackupCopy::branch);
    assertThat(host.report().getWarningsList()).isEmpty();
  }

  @Test
  void damagedPictureCostsOneFileAndIsUploadedAgain() throws Exception {
    String picture = uploadLargePicture();
    Path damaged = damageLargestFile();

    Path target = Files.createDirectory(root.resolve("partial"));
    List<String> lost = destination.fetch(newest().get(0), target);
    CommandRun verified = BackedUpHost.run("verify", target.resolve(Destination.BACKUPS));
    assertThat(verified.out()).contains("1 post,", picture + " is missing or damaged");
    assertThat(verified.err()).contains("1 missing or damaged file");
    assertThat(lost).hasSize(isEncrypted() ? 1 : 0).allMatch(name -> name.endsWith(picture));

    host.control.setDrillFailed(true);
    assertThat(host.report().getBackups().getCopyFaulty()).isTrue();
    assertThat(host.control.takeCheckRequest()).isTrue();
    checkFrom(damaged);
    assertThat(host.report().getWarningsList()).isEmpty();
    assertThat(verify(0xA)).contains("is whole, with 2 files");
  }

  String verify(long cluster) throws Exception {
    CommandRun run = BackedUpHost.run("verify", fetch(cluster));
    assertThat(run.err()).isEmpty();
    return run.out();
  }

  Map<Path, Long> modificationTimes() throws IOException {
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

  @Test
  void restoredHostLetsItsPredecessorsCopyExpire() throws Exception {
    assertThat(BackedUpHost.restore(root.resolve("new"), fetch(0xA)).err()).isEmpty();
    try (BackedUpHost restored = new BackedUpHost(root.resolve("new"), 0xB)) {
      restored.nowMs = host.nowMs + TimeUnit.DAYS.toMillis(30);
      for (int day = 0; day <= host.days; day++) {
        nextDay(restored);
      }
      assertThat(newest()).hasSize(2).last().returns(newest().get(0).id(), BackupCopy::origin);
      assertThat(restored.report().getWarningsList()).isEmpty();

      nextDay(restored);
      assertThat(destination.copies()).hasSize(1);
      assertThat(restored.report().getBackups().getNotice()).isEmpty();
    }
  }

  @Test
  void allChangesHaveLeftOnlyWhenTheLastAcknowledgedOneHas() throws Exception {
    assertThat(host.report().getBackups().hasUncopiedSeconds()).isTrue();
    assertThat(host.report().getBackups().getUncopiedSeconds()).isZero();
    host.replica.commit(new Command.SetRetentionClock(0, 0xA, false, false, 0, 0));
    assertThat(host.report().getBackups().getUncopiedSeconds()).as("a tick").isZero();

    host.post("just acknowledged");
    assertThat(host.report().getBackups().getUncopiedSeconds()).as("not seen yet").isOne();
    host.poll();
    assertThat(host.report().getBackups().getUncopiedSeconds()).as("only saved").isOne();
    copy(host);
    assertThat(host.report().getBackups().getUncopiedSeconds()).isZero();
  }

  @Test
  void nothingLeavesForADestinationOnTheOwnDisk() throws Exception {
    localMarker = Optional.of(place());
    copiers.clear();
    copy(host);
    host.restart();

    assertThat(host.report().getBackups().hasUncopiedSeconds()).isFalse();
    assertThat(host.report().getWarningsList())
        .singleElement()
        .asString()
        .contains("backup.destination is on this machine's own disk", "--none");
    host.control.setOneCopyConfirmed(true);
    assertThat(host.report().getWarningsList()).isEmpty();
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
