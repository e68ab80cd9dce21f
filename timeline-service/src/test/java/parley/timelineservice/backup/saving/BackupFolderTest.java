package parley.timelineservice.backup.saving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.common.config.HostFolder;
import parley.common.host.PictureFolder;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.Picture;
import parley.proto.store.BackupHeader;
import parley.proto.store.Clip;
import parley.proto.store.LogSlots;
import parley.testing.Sampled;
import parley.timelineservice.backup.file.BackupDisk;
import parley.timelineservice.backup.file.BackupFile;
import parley.timelineservice.backup.file.FileList;
import parley.timelineservice.backup.file.SlotReceiver;
import parley.timelineservice.state.Script;
import parley.timelineservice.testing.TestLog;

class BackupFolderTest {
  private static final long RESERVE = 10_000_000;
  private static final byte[] CAT = {1};
  private static final byte[] DOG = {2};

  @TempDir Path root;
  private Path path;
  private PictureFolder host;
  private PictureFolder saved;
  private long free = 2 * RESERVE;
  private long cluster = 1;
  private int logFormat = 24;
  private int days = 3;
  private List<Long> ancestors = List.of();
  private boolean replayable = true;
  private final StringWriter out = new StringWriter();

  @BeforeEach
  void storePictures() throws IOException {
    path = root.resolve("host1");
    saved = new PictureFolder(path.resolve("pictures"));
    host = new PictureFolder(root.resolve("own/pictures"));
    host.write(name(CAT), CAT);
    host.write(name(DOG), DOG);
  }

  @Test
  void fileIsDeletedWithTheLastBackupThatReferencesIt() throws IOException {
    add("2030-01-01", CAT, DOG);
    Files.writeString(path.resolve("notes"), "mine");
    add("2030-01-02", DOG);
    add("2030-01-03", DOG);
    assertThat(saved.read(name(CAT))).contains(CAT);

    add("2030-01-04", DOG);
    assertThat(names())
        .containsExactly(
            "000002-2030-01-02.backup",
            "000003-2030-01-03.backup",
            "000004-2030-01-04.backup",
            "notes");
    assertThat(saved.read(name(CAT))).isEmpty();
    assertThat(saved.read(name(DOG))).contains(DOG);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
        .isEqualTo("rwx------");
  }

  @Test
  void onlyTheOwnerReadsAnythingEvenInAFolderThatWasOpen() throws IOException {
    Files.createDirectory(path);
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
    add("2030-01-01", CAT, DOG);

    try (Stream<Path> all = Files.walk(path)) {
      assertThat(all)
          .contains(saved.file(name(CAT)))
          .allSatisfy(file ->
              assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                  .endsWith("------"));
    }
  }

  @Test
  void backupKeepsAllFilesOfAClip() throws IOException {
    byte[] chunk = {3};
    host.write(name(chunk), chunk);
    Clip clip = Clip.newBuilder().setPoster(hash(DOG)).addChunks(hash(chunk)).build();
    add("2030-01-01", List.of(Picture.ofClip(hash(CAT), 1, 1, 1, "", clip)));
    add("2030-01-02");

    for (byte[] file : List.of(CAT, DOG, chunk)) {
      assertThat(saved.read(name(file))).contains(file);
    }
  }

  @Test
  void backupDuringAConversionLacksNothingAndTheNextOneAddsTheResult() throws IOException {
    byte[] chunk = {3};
    host.write(name(chunk), chunk);
    Picture pending = Picture.ofPendingClip(hash(CAT), "", 1);
    assertThat(add("2030-01-01", List.of(pending))).isZero();
    assertThat(saved.read(name(CAT))).contains(CAT);
    assertThat(saved.read(name(chunk))).isEmpty();

    Clip clip = Clip.newBuilder().setPoster(hash(DOG)).addChunks(hash(chunk)).build();
    Picture ready = Picture.ofClip(hash(CAT), 1, 1, 1, "", clip);
    assertThat(add("2030-01-02", List.of(pending, ready))).isZero();
    assertThat(replayed()).containsExactly(true, false);
    assertThat(saved.read(name(DOG))).contains(DOG);
    assertThat(saved.read(name(chunk))).contains(chunk);
  }

  @Test
  void neitherRetriesNorAJumpingClockExpireOlderBackups() throws IOException {
    for (String day :
        List.of(
            "2030-01-01", "2099-01-01", "2099-01-01", "1970-01-01", "2099-01-01", "1970-01-01")) {
      add(day);
    }
    assertThat(names())
        .containsExactly(
            "000001-2030-01-01.backup",
            "000002-2099-01-01.backup",
            "000004-1970-01-01.backup",
            "000005-2099-01-01.backup",
            "000006-1970-01-01.backup");
  }

  @Test
  void lastBackupBeforeAnUpgradeOutlastsLaterOnesOfItsDay() throws IOException {
    for (int format : List.of(24, 24, 24, 25, 25)) {
      logFormat = format;
      add("2030-01-01");
    }
    assertThat(names()).map(name -> name.substring(5, 6)).containsExactly("1", "3", "5");
  }

  @Test
  void extraBackupKeepsTheDaysFirstOneAndExpiresWithIt() throws IOException {
    days = 1;
    add("2030-01-01", CAT);
    add("2030-01-01");
    assertThat(names()).containsExactly("000001-2030-01-01.backup", "000002-2030-01-01.backup");
    assertThat(saved.read(name(CAT))).contains(CAT);

    add("2030-01-02");
    assertThat(path.toFile().list())
        .containsExactlyInAnyOrder(
            "000003-2030-01-02.backup", "000003-2030-01-02.backup.files", "pictures");
    assertThat(saved.read(name(CAT))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "3, 3", "7, 7", "10, 7"})
  @Sampled
  void oneBackupAWeekIsReplayedAndOneAlwaysRemainsWithoutOutlivingItsDays(int kept, int interval)
      throws IOException {
    days = kept;
    for (int day = 0; day < 16; day++) {
      add(LocalDate.of(2030, 1, 1).plusDays(day).toString());
      List<Boolean> replayed = replayed();
      assertThat(replayed).hasSize(Math.min(day + 1, kept)).contains(true);
      assertThat(replayed.get(replayed.size() - 1)).isEqualTo(day % interval == 0);
    }
  }

  @Test
  @Tag("exhaustive")
  void replayedBackupRemainsWhateverTheClockSays() throws IOException {
    Random random = new Random(1);
    for (int i = 0; i < 60; i++) {
      add("203%d-01-01".formatted(random.nextInt(5)));
      assertThat(replayed()).contains(true).hasSizeLessThanOrEqualTo(2 * days);
    }
  }

  @Test
  void failedReplayKeepsTheLastReplayedBackup() throws IOException {
    days = 2;
    add("2030-01-01");
    replayable = false;
    add("2030-01-02");
    assertThatThrownBy(() -> add("2030-01-03")).hasMessageContaining("is damaged");
    assertThat(replayed()).containsExactly(true, false);
  }

  @Test
  void listsSpareReadingOlderBackupsAndAreRebuilt() throws IOException {
    days = 4;
    add("2030-01-01", CAT);
    add("2030-01-02", DOG);
    Path first = path.resolve("000001-2030-01-01.backup.files");
    Path second = path.resolve("000002-2030-01-02.backup.files");
    Files.delete(first);
    Files.write(second, Arrays.copyOf(Files.readAllBytes(second), 20));
    add("2030-01-03");
    assertThat(FileList.read(first)).containsExactly(name(CAT));
    assertThat(FileList.read(second)).containsExactly(name(DOG));

    Files.write(path.resolve("000003-2030-01-03.backup"), DOG);
    add("2030-01-04");
    add("2030-01-05");
    assertThat(saved.read(name(CAT))).isEmpty();
    assertThat(saved.read(name(DOG))).contains(DOG);
  }

  @Test
  void restoredClusterKeepsItsPredecessorsBackupOfTheSameDay() throws IOException {
    add("2030-01-01");
    ancestors = List.of(cluster++);
    add("2030-01-01");
    add("2030-01-01");
    assertThat(replayed()).containsExactly(true, true, false);
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void onlyARestoredHostExpiresTheBackupsOfAnotherHistory(boolean isRestored) throws IOException {
    days = 1;
    add("2030-01-01", CAT);
    ancestors = isRestored ? List.of(9L, cluster) : List.of();
    cluster++;
    add("2030-01-02");
    add("2030-01-03");

    assertThat(names()).hasSize(isRestored ? 1 : 2).endsWith("000003-2030-01-03.backup");
    assertThat(saved.read(name(CAT)).isEmpty()).isEqualTo(isRestored);
  }

  @Test
  void picturesStopAtTheReserveAndTheLogAtHalfOfIt() throws IOException {
    free = RESERVE;
    assertThatThrownBy(() -> add("2030-01-01", CAT)).hasMessageContaining("10 MB must stay free");
    free = RESERVE / 2;
    assertThatThrownBy(() -> add("2030-01-02", CAT)).hasMessageContaining("5 MB must stay free");
    assertThat(names()).containsExactly("000001-2030-01-01.backup");
    assertThat(saved.read(name(CAT))).isEmpty();
  }

  @Test
  void leftoversOfAKilledBackupGoAndCorruptPicturesAreReplaced() throws IOException {
    add("2030-01-01", CAT);
    Files.write(path.resolve("000002-2030-01-02.backup.unfinished"), CAT);
    Path orphan = Files.write(path.resolve("000009-2029-01-01.backup.files"), CAT);
    Files.write(saved.path().resolve(name(CAT).substring(0, 2)).resolve(name(CAT)), DOG);
    add("2030-01-03", CAT);
    assertThat(names()).containsExactly("000001-2030-01-01.backup", "000002-2030-01-03.backup");
    assertThat(orphan).doesNotExist();
    assertThat(saved.read(name(CAT))).contains(CAT);
  }

  @Test
  void unreadableBackupKeepsAllPictures() throws IOException {
    add("2030-01-01", CAT);
    Files.write(path.resolve(names().get(0)), DOG);
    Files.delete(path.resolve(names().get(0) + ".files"));
    add("2030-01-02");
    assertThat(saved.read(name(CAT))).contains(CAT);
    assertThat(out.toString()).contains("No pictures are deleted");
  }

  @Test
  void fileThatTheHostHasLostStaysOrIsCounted() throws IOException {
    add("2030-01-01", CAT);
    host.delete(name(CAT));
    host.delete(name(DOG));
    assertThat(add("2030-01-01", CAT, DOG)).isEqualTo(1);
    assertThat(saved.read(name(CAT))).contains(CAT);
  }

  @Test
  void folderOnAnUnmountedDiskIsNotCreated() {
    path = root.resolve("disk/host1");
    assertThatThrownBy(() -> add("2030-01-01")).hasMessageContaining("mount its disk");
    assertThat(path.getParent()).doesNotExist();
  }

  private long add(String day, byte[]... pictures) throws IOException {
    return add(
        day, Stream.of(pictures).map(file -> new Picture(0, hash(file), 1, 1, "", 1)).toList());
  }

  private static ByteString hash(byte[] file) {
    return ByteString.fromHex(name(file));
  }

  private long add(String day, List<Picture> pictures) throws IOException {
    Script uploads = Script.of(7, 4);
    pictures.forEach(picture -> uploads.add(new Command.AddPicture("ann", picture, 0)));
    List<List<Entry>> batches = new ArrayList<>(TestLog.BATCHES);
    batches.add(uploads.entries());
    LogSlots.Builder log = LogSlots.newBuilder().setUpToSlot(batches.size());
    for (int i = 0; i < batches.size(); i++) {
      log.addSlotsBuilder()
          .setSlot(i + 1)
          .setEntries(ByteString.copyFrom(EntryCodec.encode(batches.get(i))));
    }
    if (!replayable) {
      log.getSlotsBuilder(1).setSlot(9);
    }
    BackupHeader header =
        BackupHeader.newBuilder()
            .setCluster(cluster)
            .addAllAncestors(ancestors)
            .setLogFormat(logFormat)
            .setTimeMs(Instant.parse(day + "T12:00:00Z").toEpochMilli())
            .build();
    LiveLog live =
        new LiveLog() {
          @Override
          public BackupHeader header() {
            return header;
          }

          @Override
          public void copy(long fromSlot, long upToSlot, SlotReceiver to) throws IOException {
            to.onSlots(log.build());
          }
        };
    return new BackupFolder(new Disk(path, free, RESERVE), new HostFolder(root.resolve("own")))
        .add(live, days, new PrintWriter(out, true));
  }

  private record Disk(Path folder, long freeBytes, long reserveBytes) implements BackupDisk {}

  /** Returns for each backup, oldest first, whether it was replayed. */
  private List<Boolean> replayed() throws IOException {
    List<Boolean> replayed = new ArrayList<>();
    for (String name : names()) {
      replayed.add(!new BackupFile(path.resolve(name)).header().getNotReplayed());
    }
    return replayed;
  }

  private List<String> names() {
    return Stream.of(path.toFile().list())
        .filter(name -> !name.equals("pictures") && !name.endsWith(".files"))
        .sorted()
        .toList();
  }

  private static String name(byte[] picture) {
    return PictureFolder.nameOf(picture);
  }
}
