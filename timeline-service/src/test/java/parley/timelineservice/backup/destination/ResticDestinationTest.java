package parley.timelineservice.backup.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.common.config.DestinationAddress;
import parley.common.host.FileTrees;
import parley.coordinator.supervision.HelperProcess;

@Tag("system")
class ResticDestinationTest extends DestinationContract {
  /**
   * An empty repository whose key has the scrypt cost N=128. {@code restic init} chooses a cost of
   * half a second, which each of the many commands here would pay.
   */
  private static final Path CHEAP_REPOSITORY = Path.of("src/test/resources/restic");

  private DestinationAddress address;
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
        program -> BackupCopier.atOnce(root).run(faults.apply(program)));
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

  @Override
  boolean isEncrypted() {
    return true;
  }
}
