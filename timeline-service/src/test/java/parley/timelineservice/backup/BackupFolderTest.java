package parley.timelineservice.backup;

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
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.PictureFolder;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.Picture;
import parley.proto.store.BackupHeader;
import parley.proto.store.LogSlots;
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
  private final StringWriter out = new StringWriter();

  @BeforeEach
  void storePictures() throws IOException {
    path = root.resolve("host1");
    saved = new PictureFolder(path.resolve("pictures"));
    host = new PictureFolder(root.resolve("own"));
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
  void neitherRetriesNorAJumpingClockExpireOlderBackups() throws IOException {
    for (String day :
        List.of(
            "2030-01-01", "2099-01-01", "2099-01-01", "1970-01-01", "2099-01-01", "1970-01-01")) {
      add(day);
    }
    assertThat(names())
        .containsExactly(
            "000001-2030-01-01.backup", "000005-2099-01-01.backup", "000006-1970-01-01.backup");
  }

  @Test
  void restoredClusterKeepsItsPredecessorsBackupOfTheSameDay() throws IOException {
    add("2030-01-01");
    cluster++;
    add("2030-01-01");
    assertThat(names()).hasSize(2);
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
    Files.write(saved.path().resolve(name(CAT).substring(0, 2)).resolve(name(CAT)), DOG);
    add("2030-01-03", CAT);
    assertThat(names()).containsExactly("000001-2030-01-01.backup", "000002-2030-01-03.backup");
    assertThat(saved.read(name(CAT))).contains(CAT);
  }

  @Test
  void unreadableBackupKeepsAllPictures() throws IOException {
    add("2030-01-01", CAT);
    Files.write(path.resolve(names().get(0)), DOG);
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
    Script uploads = Script.of(7, 4);
    for (byte[] picture : pictures) {
      uploads.add(
          new Command.AddPicture(
              "ann", new Picture(0, ByteString.fromHex(name(picture)), 1, 1, "", 1), 0));
    }
    List<List<Entry>> batches = new ArrayList<>(TestLog.BATCHES);
    batches.add(uploads.entries());
    LogSlots.Builder log = LogSlots.newBuilder().setUpToSlot(batches.size());
    for (int i = 0; i < batches.size(); i++) {
      log.addSlotsBuilder()
          .setSlot(i + 1)
          .setEntries(ByteString.copyFrom(EntryCodec.encode(batches.get(i))));
    }
    BackupHeader header =
        BackupHeader.newBuilder()
            .setCluster(cluster)
            .setTimeMs(Instant.parse(day + "T12:00:00Z").toEpochMilli())
            .build();
    return new BackupFolder(path, RESERVE, () -> free, new PrintWriter(out, true))
        .add(header, to -> to.onSlots(log.build()), host, 3);
  }

  private List<String> names() {
    return Stream.of(path.toFile().list())
        .filter(name -> !name.equals("pictures"))
        .sorted()
        .toList();
  }

  private static String name(byte[] picture) {
    return PictureFolder.nameOf(picture);
  }
}
