package parley.timelineservice.backup.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.common.config.DestinationAddress;
import parley.common.host.BackupCopy;
import parley.common.host.ConfigurationArchive;
import parley.common.host.FileTrees;
import parley.common.host.PictureFolder;
import parley.coordinator.supervision.HelperProcess;
import parley.timelineservice.backup.saving.BackedUpHost;
import parley.timelineservice.testing.CommandRun;

@Tag("system")
class ResticDestinationTest extends DestinationContract {
  /**
   * An empty repository whose key has the scrypt cost N=128. {@code restic init} chooses a cost of
   * half a second, which each of the many commands here would pay.
   */
  private static final Path CHEAP_REPOSITORY = Path.of("src/test/resources/restic");

  /** Linux gives this file a length of 4,096, and answers each read with an I/O error. */
  private static final Path BAD_BLOCK =
      Path.of("/sys/devices/system/cpu/power/autosuspend_delay_ms");

  private DestinationAddress address;
  private HelperProcess.Limit limit = HelperProcess.Limit.BY_PROGRESS;
  private UnaryOperator<ProcessBuilder> faults = program -> program;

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
        address,
        root,
        root,
        root.resolve("cache"),
        program ->
            new HelperProcess(root, new CompletableFuture<>()).run(faults.apply(program), limit));
  }

  /** Restic names a small file's blob by its SHA-256, as Parley does. */
  @Override
  boolean holds(String picture) throws Exception {
    ProcessBuilder cat =
        new ProcessBuilder("restic", "--no-cache", "cat", "blob", picture)
            .redirectErrorStream(true);
    cat.environment().putAll(address.environment());
    return BackupCopier.atOnce(root).run(cat).outcome() == HelperProcess.Outcome.SUCCEEDED;
  }

  private Restic restic() {
    return new Restic(address, root, root, root.resolve("other"), BackupCopier.atOnce(root));
  }

  @Override
  void dropHashes() throws Exception {
    String tags = "branch=0,origin=0,hash=" + newest().get(0).hash();
    restic().require(restic().run(List.of("tag", "--remove", tags)));
  }

  @Override
  int partOf(Path file) {
    return Integer.parseInt(file.getFileName().toString().substring(0, 2), 16) % CopyKeeper.PARTS;
  }

  /** Replaces a command of restic by one that prints a line, and exits with 0. */
  private void pretend(String command, String line) {
    faults =
        program -> program.command().contains(command) ? program.command("echo", line) : program;
  }

  @Test
  void pruningThatMeetsDamageIsAProblemUntilTheCheckHasCuredIt() throws Exception {
    uploadLargePicture();
    Path damaged = damageLargestFile();
    host.removeUpload();
    nextDay(host);
    nextDay(host);
    assertThat(host.report().getWarningsList()).asString().contains("old copies stay", "damaged");
    assertThat(host.report().getBackups().getCopyFaulty()).isTrue();
    assertThat(host.progress.get().getPartsDue()).isEqualTo(CopyKeeper.PARTS);

    checkFrom(damaged);
    assertThat(host.report().getWarningsList()).isEmpty();
    assertThat(verify(0xA)).contains("is whole, with 1 file");
  }

  @Test
  void appendOnlyStorageIsReportedAndCopiesGoOn() throws Exception {
    pretend(
        "forget", "unable to remove snapshot: blob not removed, server response: 403 Forbidden");
    assertThat(destination.prepare()).get().asString().contains("does not delete");
    nextDay(host);
    host.post("second");
    copy(host);
    assertThat(host.report().getWarningsList())
        .singleElement()
        .asString()
        .contains("deleted content stays longer than members are told");
    assertThat(verify(0xA)).contains("2 posts");
  }

  @Test
  void failedListingIsNoEmptyRepository() {
    pretend("snapshots", "could not load snapshots: open snapshots: permission denied");
    assertThatThrownBy(destination::copies).hasMessageContaining("chown -R");
  }

  @Test
  void damagedSnapshotIsNamedAndReplaced() throws Exception {
    host.post("second");
    copy(host);
    Path snapshot;
    try (Stream<Path> files = Files.list(place().resolve("snapshots"))) {
      snapshot =
          files.max(Comparator.comparingLong(it -> it.toFile().lastModified())).orElseThrow();
    }
    byte[] bytes = Files.readAllBytes(snapshot);
    bytes[0] ^= 1;
    Files.delete(snapshot);
    Files.write(snapshot, bytes);
    FileTrees.delete(root.resolve("cache"));
    assertThat(destination.fetch(newest().get(0), Files.createDirectory(root.resolve("older"))))
        .singleElement()
        .asString()
        .startsWith("snapshots/");

    checkFrom(snapshot);
    assertThat(host.report().getWarningsList()).isEmpty();
    assertThat(verify(0xA)).contains("2 posts");
  }

  /** Stores pictures in a pack of their own, to which later uploads refer. */
  private Path packWith(String... pictures) throws Exception {
    Path files = Files.createTempDirectory(root, "pack");
    for (String picture : pictures) {
      Files.writeString(files.resolve(picture), picture);
    }
    restic().require(restic().run(List.of("backup", files.toString())));
    Restic.Result found =
        restic().run(List.of("find", "--show-pack-id", "--blob", nameOf(pictures[0])));
    restic().require(restic().run(List.of("forget", "latest")));
    String id = found.matches(Pattern.compile("belongs to pack (\\w{64})")).getFirst();
    return place().resolve("data/%.2s/%<s".formatted(id));
  }

  private static String nameOf(String picture) {
    return PictureFolder.nameOf(picture.getBytes(StandardCharsets.UTF_8));
  }

  /** Requires that a fetch changes nothing, and lacks only some pictures. */
  private void requireLossOf(BackedUpHost writer, String... pictures) throws Exception {
    BackupCopy copy =
        newest().stream()
            .filter(it -> it.history().equals(BackupCopy.historyName(writer.cluster)))
            .findAny()
            .orElseThrow();
    Path target = Files.createTempDirectory(root, "partial");
    var before = modificationTimes();
    assertThat(destination.fetch(copy, target))
        .map(file -> Path.of(file).getFileName().toString())
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(pictures).map(ResticDestinationTest::nameOf).toList());
    assertThat(modificationTimes()).isEqualTo(before);
    CommandRun verified = BackedUpHost.run("verify", target.resolve(Destination.BACKUPS));
    assertThat(verified.out()).contains("1 post,");
    assertThat(verified.err()).contains(pictures.length + " missing or damaged file");
    assertThat(target.resolve(ConfigurationArchive.NAME)).isRegularFile();
  }

  @Test
  void missingPackCostsOnlyItsFilesAfterTheIndexIsRebuilt() throws Exception {
    Path pack = packWith("one", "two");
    for (String picture : List.of("one", "two", "intact")) {
      host.upload(picture);
    }
    copy(host);
    Files.delete(pack);
    Path index = filesIn("index").getFirst();
    Files.delete(index);
    Files.writeString(index, "damaged".repeat(20));
    FileTrees.delete(root.resolve("other"));
    restic().require(restic().run(List.of("rebuild-index")));

    requireLossOf(host, "one", "two");
  }

  @Test
  @Tag("operations")
  void repairCostsAnotherHostOnlyTheLostFileUntilItsNextUpload() throws Exception {
    Path pack = packWith("theirs");
    try (BackedUpHost other = new BackedUpHost(root.resolve("new"), 0xB)) {
      other.post("first");
      other.upload("theirs");
      other.upload("intact");
      nextDay(other);
      Files.delete(pack);
      // Any part finds a missing pack, but restic 0.14 would retry to read it in its own part.
      host.progress.update(
          next -> next.setNextPart((partOf(pack) + 1) % CopyKeeper.PARTS).setPartsDue(1));
      copy(host);

      assertThat(verify(0xA)).contains("is whole");
      requireLossOf(other, "theirs");
      other.post("second");
      copy(other);
      assertThat(verify(0xB)).contains("is whole, with 2 files");
    }
  }

  @Test
  @Tag("operations")
  void packWithAnInputOutputErrorCostsOnlyItsFiles() throws Exception {
    assumeTrue(Files.exists(BAD_BLOCK), "needs " + BAD_BLOCK);
    Path pack = packWith("one", "two");
    for (String picture : List.of("one", "two", "intact")) {
      host.upload(picture);
    }
    copy(host);
    Files.delete(pack);
    Files.createSymbolicLink(pack, BAD_BLOCK);
    // As in a drill, the limit ends before restic's retries do.
    limit = new HelperProcess.Limit(Duration.ofSeconds(20), true);

    requireLossOf(host, "one", "two");
  }

  private List<Path> filesIn(String part) throws IOException {
    try (Stream<Path> files = Files.list(place().resolve(part))) {
      return files.toList();
    }
  }

  private void damageALock() throws IOException {
    Files.writeString(place().resolve("locks").resolve("ab".repeat(32)), "noise".repeat(30));
  }

  /** Starts a restic that holds a shared lock until it is killed. */
  private Process holdLock() throws Exception {
    ProcessBuilder backup =
        new ProcessBuilder("restic", "--no-cache", "backup", "--stdin", "--verbose")
            .redirectErrorStream(true);
    backup.environment().putAll(address.environment());
    Process holder = backup.start();
    assertThat(holder.inputReader().lines().anyMatch("read data from stdin"::equals)).isTrue();
    return holder;
  }

  @Test
  @Tag("operations")
  void damagedLockStopsNoUploadAndCostsNoValidLock() throws Exception {
    Process holder = holdLock();
    try {
      Path valid = filesIn("locks").getFirst();
      damageALock();
      List<String> words = new ArrayList<>();
      faults =
          program -> {
            words.addAll(program.command());
            return program;
          };
      host.post("second");
      copy(host);

      assertThat(verify(0xA)).contains("2 posts");
      assertThat(valid).exists();
      assertThat(words).as("the copy needs no repair").doesNotContain("rebuild-index");
    } finally {
      holder.destroyForcibly().waitFor();
    }
  }

  @Test
  @Tag("operations")
  void damagedLockStopsNoRepair() throws Exception {
    uploadLargePicture();
    Path damaged = damageLargestFile();
    damageALock();

    checkFrom(damaged);
    assertThat(host.report().getWarningsList()).isEmpty();
    assertThat(verify(0xA)).contains("is whole, with 2 files");
  }

  @Test
  void repairThatGetsNoLockDiscardsNothing() throws Exception {
    uploadLargePicture();
    Path damaged = damageLargestFile();
    faults =
        program ->
            program.command().contains("repair")
                ? program.command("sh", "-c", "echo repository is already locked; exit 11")
                : program;

    checkFrom(damaged);
    assertThat(damaged).exists();
    assertThat(host.report().getWarningsList()).asString().contains("the repository is locked");
  }

  @Override
  boolean isEncrypted() {
    return true;
  }
}
