package parley.timelineservice.backup.saving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.common.config.HostFolder;
import parley.common.host.PictureFolder;
import parley.common.host.RestoreReceipt;
import parley.log.Command;
import parley.log.RecordKind;
import parley.testing.Release;
import parley.timelineservice.backup.file.BackupFile;
import parley.timelineservice.backup.file.FullBackup;
import parley.timelineservice.state.Script;
import parley.timelineservice.testing.CommandRun;

/** From a host's changes to {@code parley restore FOLDER}. */
@Tag("exhaustive")
class IncrementsTest {
  @TempDir Path root;
  @AutoClose private BackedUpHost host;

  @BeforeEach
  void found() throws IOException {
    host = new BackedUpHost(root.resolve("old"), 0xA);
    host.backUpNextDay();
  }

  private void save(String... posts) {
    for (String post : posts) {
      host.post(post);
      host.poll();
    }
  }

  private CommandRun restore(Object... options) throws IOException {
    return BackedUpHost.restore(
        root.resolve("new"), Stream.concat(Stream.of(host.folder()), Stream.of(options)).toArray());
  }

  @Test
  void idleCommunityWritesNoIncrement() throws IOException {
    host.replica.commit(Script.register(0xF2, 2, 0));
    host.replica.commit(new Command.SetRetentionClock(0, 0xA, false, false, 0, 0));
    host.poll();
    assertThat(host.newest().increments()).doesNotExist();

    save("one");
    host.restart();
    host.poll();
    assertThat(host.newest().incrementCount()).isOne();
  }

  @Test
  void incrementsCanBeTurnedOff() throws IOException {
    host.incrementSeconds = 0;
    host.restart();
    save("one");
    host.backUpNextDay();
    assertThat(host.folder().resolve("increments")).doesNotExist();
  }

  @Test
  void restoreRepeatsErasuresAndHasNoSecrets() throws IOException {
    long index = host.post("regretted words");
    host.replica.commitProven(
        RecordKind.REFRESH_TOKEN.put("ann", 0, ByteString.copyFromUtf8("refresh secret"), 0));
    String kept = host.upload("kept");
    String removed = host.upload("removed");
    host.poll();
    host.removeUpload();
    host.replica.commitProven(new Command.RemovePost("ann", index));
    save("lasting words");

    assertThat(restore().out())
        .startsWith("Restoring the state of 2030-01-02 12:04")
        .contains("2 increments", "1 new picture")
        .doesNotContain("Missing");
    HostFolder restored = HostFolder.of(root.resolve("new/data"), 1);
    assertThat(new PictureFolder(restored.pictures()).file(kept)).exists();
    assertThat(new PictureFolder(restored.pictures()).file(removed)).doesNotExist();
    assertThat(restored.timeline().resolve("timeline.entries"))
        .content(StandardCharsets.ISO_8859_1)
        .contains("lasting words")
        .doesNotContain("regretted words", "refresh secret");
    assertThat(RestoreReceipt.read(restored.timeline()).orElseThrow().ancestors())
        .containsExactly(0xAL);
  }

  /** The archive has the backup folder of the test above, in backup format 3. It never changes. */
  @Test
  void frozenIncrementsRestore() throws Exception {
    Path frozen = root.resolve("frozen");
    Release.unpack(Path.of(getClass().getResource("format-3.zip").toURI()), frozen);

    assertThat(BackedUpHost.restore(root.resolve("new"), frozen).out())
        .contains("2 increments", "1 post,", "1 new picture")
        .doesNotContain("Missing");
    assertThat(HostFolder.of(root.resolve("new/data"), 1).timeline().resolve("timeline.entries"))
        .content(StandardCharsets.ISO_8859_1)
        .contains("lasting words")
        .doesNotContain("regretted words");
  }

  @Test
  void incrementsAndTheirPicturesExpireWithTheirBackup() throws IOException {
    FullBackup first = host.newest();
    Path picture = BackupFolder.picturesOf(host.folder()).file(host.upload("brief"));
    host.poll();
    host.removeUpload();
    host.backUpNextDay();
    assertThat(picture).exists();

    host.backUpNextDay();
    assertThat(picture).doesNotExist();
    assertThat(first.increments()).doesNotExist();
  }

  @Test
  void untilStopsAtTheLastIncrementBeforeAMistake() throws IOException {
    save("one", "two", "mistake");
    host.backUpNextDay();

    assertThat(restore("--until=2030-01-02 12:05 UTC").out()).contains("2 posts");
    assertThat(restore("--until=2030-01-02T13:03+01:00").out()).contains("1 post,");
    assertThat(restore("--until=2029-01-01 00:00").err()).contains("has no backup up to");
    assertThat(restore("--until=2999-01-02 13:03").err()).contains("future", "time zone", "+01:00");
    assertThat(restore("--until=noon").exitCode()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"2, missing", "3, missing", "2, cut", "3, cut", "2, swapped"})
  void badIncrementIsNamedAndNeedsConsent(int number, String how) throws IOException {
    save("one", "two", "three");
    Path bad = host.newest().increment(number);
    switch (how) {
      case "missing" -> Files.delete(bad);
      case "cut" ->
          Files.write(bad, Arrays.copyOf(Files.readAllBytes(bad), (int) Files.size(bad) - 9));
      default -> Files.write(bad, Files.readAllBytes(host.newest().increment(1)));
    }

    for (CommandRun refused : List.of(restore(), BackedUpHost.run("verify", host.folder()))) {
      assertThat(refused.exitCode()).isOne();
      assertThat(refused.out()).contains(bad.toString());
    }
    assertThat(root.resolve("new/data/host1/timeline")).doesNotExist();
    assertThat(restore("--partial").out()).contains((number - 1) + " post");
  }

  @Test
  void damagedFullBackupFallsBackToThePreviousChainWithConsent() throws IOException {
    save("one");
    host.backUpNextDay();
    save("two");
    Files.writeString(host.newest().file(), "gone");

    assertThat(restore().err()).contains("--partial");
    assertThat(restore("--partial").out()).contains("1 post,");
  }

  @Test
  void brokenChainGetsANewFullBackup() throws IOException {
    save("one", "two");
    Files.delete(host.newest().increment(1));
    save("three");
    assertThat(host.control.isRequested()).isTrue();

    host.backUp(host.log);
    save("four");
    assertThat(restore().out()).contains("4 posts");
  }

  @Test
  void fileMeansOnlyItselfAndAFolderCanBecomeOne() throws IOException {
    save("one");
    Path other = root.resolve("other");
    assertThat(BackedUpHost.restore(other, host.newest().file()).out()).contains("0 posts");
    assertThat(BackedUpHost.restore(other, host.newest().increment(1)).err())
        .contains("only an increment");

    Path file = root.resolve("state");
    assertThat(restore("--to-file", file).exitCode()).isZero();
    assertThat(new BackupFile(file).header().getFormat()).isOne();
    assertThat(new BackupFile(file).header().getId())
        .isEqualTo(host.backups().tip(0xA).orElseThrow().getId());
    assertThat(BackedUpHost.restore(other, file).out()).contains("1 post,");
  }

  @Test
  void severalHistoriesNeedAChoice() throws IOException {
    save("one");
    try (BackedUpHost empty = new BackedUpHost(root.resolve("empty"), 0xB)) {
      empty.backUpNextDay();
      Files.copy(empty.newest().file(), host.folder().resolve("000002-2030-01-02.backup"));
    }

    assertThat(restore().err()).contains("--history");
    assertThat(restore("--history=000000000000000a").out()).contains("1 post,");
  }

  @Test
  void incrementsContinueAfterTheCommandHasMovedTheBackupAway() throws IOException {
    FullBackup moved = host.newest();
    Files.move(host.folder(), root.resolve("away"));
    save("one");
    assertThat(host.control.isRequested()).isFalse();

    host.backUpNextDay();
    Files.move(host.folder().resolve("increments"), root.resolve("away/increments"));
    assertThat(BackedUpHost.run("verify", root.resolve("away")).out())
        .contains("1 post,", "is whole");
    assertThat(host.newest().number()).isGreaterThan(moved.number());
  }

  @Test
  void lostPictureOnlyDelaysIncrements() throws IOException {
    new PictureFolder(host.arguments.folder().pictures()).delete(host.upload("lost"));
    host.poll();
    assertThat(host.newest().incrementCount()).isZero();

    save("1", "2", "3", "4", "5", "6");
    assertThat(restore().out()).contains("6 posts", "Missing");
    assertThat(BackedUpHost.run("verify", host.folder()).out()).contains("is missing or damaged");
  }

  @Test
  void fullDiskIsReportedUntilAnIncrementSucceeds() throws IOException {
    host.free = 0;
    save("1", "2", "3", "4", "5", "6", "7");
    assertThat(host.report().getWarningsList())
        .singleElement()
        .asString()
        .contains("increments fail: no room");

    host.free = Long.MAX_VALUE;
    host.poll();
    host.poll();
    assertThat(host.report().getWarningsList()).asString().doesNotContain("fail");
    assertThat(restore().out()).contains("7 posts");
  }

  @Test
  void killedBackupResumesAfterItsLastSegmentDespiteTornFiles() throws IOException {
    long first = host.post("erased during the pause");
    for (int bytes = 0; bytes < ResumableBackup.SEGMENT_BYTES * 1.1; bytes += 200_000) {
      host.post("x".repeat(200_000));
    }
    host.stepsBeforeCrash = 1;
    assertThatThrownBy(host::backUpNextDay).isInstanceOf(BackedUpHost.Crash.class);
    for (String name : List.of("backup.unfinished", "checkpoints.unfinished")) {
      Files.writeString(host.folder().resolve(name), "torn", StandardOpenOption.APPEND);
    }
    host.replica.commitProven(new Command.RemovePost("ann", first));

    host.backUp(
        host.logThen(() -> {
          throw new AssertionError("the backup has started over");
        }));
    assertThat(new BackupFile(host.newest().file()).verify().lastSlot())
        .isEqualTo(host.replica.timeline.appliedSlot());
    assertThat(FullBackup.names(host.folder())).noneMatch(name -> name.endsWith("unfinished"));
  }

  @Test
  void replayThatIsAlwaysKilledIsLeftToTheNextBackup() throws IOException {
    host.days = 1;
    host.nowMs += TimeUnit.DAYS.toMillis(1);
    for (int attempt = 0; attempt < 4; attempt++) {
      host.stepsBeforeCrash = 2;
      assertThatThrownBy(() -> host.backUp(host.log)).isInstanceOf(BackedUpHost.Crash.class);
    }
    host.backUp(host.log);
    assertThat(new BackupFile(host.newest().file()).verify().header().getNotReplayed()).isTrue();

    host.backUpNextDay();
    assertThat(new BackupFile(host.newest().file()).header().getNotReplayed()).isFalse();
  }
}
