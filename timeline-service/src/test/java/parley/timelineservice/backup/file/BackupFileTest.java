package parley.timelineservice.backup.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.host.PictureFolder;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.Identity;
import parley.log.More;
import parley.log.Picture;
import parley.log.PostingKind;
import parley.log.RecordKind;
import parley.proto.store.BackupHeader;
import parley.proto.store.LogSlot;
import parley.proto.store.LogSlots;
import parley.testing.Sampled;
import parley.timelineservice.backup.restoring.Replay;
import parley.timelineservice.query.GroupLog;
import parley.timelineservice.state.Script;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.TimelineReads.Lists;
import parley.timelineservice.state.reads.TimelineReads.Selection;
import parley.timelineservice.store.TestReplica;
import parley.timelineservice.testing.TalkLog;

/** Which texts a backup has, also if people edit while it is written. */
@Tag("exhaustive")
class BackupFileTest {

  @TempDir Path folder;
  @TempDir Path source;
  @TempDir Path restored;

  /** Writes a backup of the present slots, one at a time. Runs an action after one of them. */
  private BackupFile write(TestReplica from, long slot, Runnable afterSlot) throws IOException {
    from.store();
    long lastSlot = from.timeline.appliedSlot();
    BackupFile backup = new BackupFile(folder.resolve("backup"));
    backup.write(
        BackupHeader.newBuilder().setId(1).build(),
        to -> {
          for (long next = 1; next <= lastSlot; next++) {
            TimelineReads.Slot read = from.reads.slots(next, 1).get(0);
            LogSlot.Builder copied =
                LogSlot.newBuilder()
                    .setSlot(next)
                    .setEpoch(read.epoch())
                    .setCount(read.count())
                    .setEntries(ByteString.copyFrom(read.entries()));
            to.onSlots(LogSlots.newBuilder().addSlots(copied).setUpToSlot(lastSlot).build());
            if (next == slot) {
              afterSlot.run();
            }
          }
        });
    return backup;
  }

  private String unpacked() throws IOException {
    try (InputStream in = new GZIPInputStream(Files.newInputStream(folder.resolve("backup")))) {
      return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
    }
  }

  private TestReplica restore(BackupFile backup) throws IOException {
    try (TestReplica empty = new TestReplica(restored)) {
      Replay replay = new Replay(empty.storage);
      backup.read(replay);
      replay.finish();
    }
    return new TestReplica(restored);
  }

  private static Command post(String text) {
    return new Command.Post("ann", text, 1, 0, true);
  }

  private static Command edit(long post, String text) {
    return new Command.EditPost("ann", post, text, More.NONE);
  }

  @Test
  @Sampled
  void backupThatIsWrittenDuringEditsHasEveryPost() throws IOException {
    BackupFile backup;
    try (TestReplica replica = new TestReplica(source)) {
      replica.commit(new Command.CreateUser("ann"), post("old 2"), post("new 3"));
      replica.commit(post("old 4"), post("old 5"));
      replica.commit(edit(2, "old edit of 2"), edit(4, "old edit of 4"));
      // Slot 2 is in the backup by then, and these edits come after its end.
      backup =
          write(
              replica,
              2,
              () -> {
                replica.commit(edit(2, "new 2 #tea"), edit(3, "too late"));
                replica.commit(edit(4, "new 4"), edit(5, "new 5 #tea"));
                replica.store();
              });
    }
    assertThat(unpacked()).doesNotContain("old 2", "old 4", "old 5", "old edit of 4", "too late");
    try (TestReplica replica = restore(backup)) {
      Selection all = new Selection(Optional.empty(), 0, 7, 9, false, false, Optional.empty());
      assertThat(replica.reads.posts(all).posts())
          .extracting(found -> found.post().text())
          .containsExactly("new 2 #tea", "new 3", "new 4", "new 5 #tea");
      assertThat(replica.reads.lists(new Lists(new long[] {PostingKind.tag("tea")}, 0, 7, 9, true)))
          .containsExactly(List.of(2L, 5L));
      replica.awaitNoFileHas("old ");
    }
  }

  @Test
  void backupWithoutReplayListsTheSameFilesAndHasNoSecrets() throws IOException {
    List<Entry> entries =
        Script.of(7, 1)
            .add(new Command.AddPicture("ann", picture(1), 0))
            .add(new Command.AddPicture("ann", picture(2), 0))
            .add(
                RecordKind.REFRESH_TOKEN.put(
                    "ann", 0, ByteString.copyFromUtf8("refresh secret"), Command.RecordWrite.NEW))
            .entries();
    byte[] batch = EntryCodec.withoutTexts(EntryCodec.encode(entries), (at, user) -> at == 0);
    LogSlots.Builder log = LogSlots.newBuilder().setUpToSlot(1);
    log.addSlotsBuilder().setSlot(1).setEntries(ByteString.copyFrom(batch));
    BackupFile backup = new BackupFile(folder.resolve("backup"));

    assertThat(
            backup.writeAndCheck(
                BackupHeader.getDefaultInstance(), to -> to.onSlots(log.build()), BackupFile::scan))
        .containsExactly(picture(2).name())
        .isEqualTo(backup.verify().files());
    assertThat(unpacked()).doesNotContain("refresh secret");
  }

  @Test
  void backupWithoutReplayIsReadBackBeforeItGetsItsName() throws IOException {
    BackupFile backup = new BackupFile(folder.resolve("backup"));
    BackupFile.Log corruptedOnDisk =
        to -> {
          Path file = folder.resolve("backup.unfinished");
          Files.write(file, new byte[(int) Files.size(file)], StandardOpenOption.WRITE);
          to.onSlots(LogSlots.newBuilder().addSlots(LogSlot.getDefaultInstance()).build());
        };
    assertThatThrownBy(() ->
            backup.writeAndCheck(
                BackupHeader.getDefaultInstance(), corruptedOnDisk, BackupFile::scan))
        .hasMessageContaining("damaged");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void failedWriteToADeviceNamesIt() throws IOException {
    BackupFile full = new BackupFile(Path.of("/dev/full"));
    assertThatThrownBy(() -> full.write(BackupHeader.getDefaultInstance(), to -> {}))
        .hasMessageStartingWith("the backup in /dev/full is incomplete: ");
  }

  private static Picture picture(int number) {
    String name = PictureFolder.nameOf(new byte[] {(byte) number});
    return new Picture(0, ByteString.fromHex(name), 1, 1, "a cat", 1);
  }

  @Test
  void restoreKeepsSeatsAndSubscriptionsButNoAccessToken() throws IOException {
    BackupFile backup;
    try (TestReplica replica = new TestReplica(source)) {
      TalkLog.batches().forEach(replica::commit);
      backup = write(replica, 0, () -> {});
    }
    assertThat(unpacked())
        .doesNotContain(TalkLog.ACCESS_TOKEN, "old phone", "mistyped")
        .contains("secret phone", "corrected");
    try (TestReplica replica = restore(backup)) {
      TalkLog.assertIsIn(replica.reads.community(), "\0".repeat(TalkLog.ACCESS_TOKEN.length()));
    }
  }

  @Test
  void restoredGroupHasTheSameStateAndStaysSecret() throws IOException {
    BackupFile backup;
    try (TestReplica replica = new TestReplica(source)) {
      GroupLog.batches().forEach(replica::commit);
      replica.awaitNoFileHas("erased ");
      backup = write(replica, 0, () -> {});
    }
    assertThat(unpacked()).doesNotContain("erased");
    try (TestReplica replica = restore(backup)) {
      GroupLog.assertIsIn(replica);
    }
  }

  @Test
  void restoreKeepsIdentitiesButNoRefreshToken() throws IOException {
    Identity identity = Identity.of("https://id.example.org", "1");
    BackupFile backup;
    try (TestReplica replica = new TestReplica(source)) {
      replica.commitProven(
          Command.CreateUser.linked("ann", Command.Profile.EMPTY, identity),
          RecordKind.REFRESH_TOKEN.put(
              "ann", 0, ByteString.copyFromUtf8("refresh secret"), Command.RecordWrite.NEW));
      backup = write(replica, 0, () -> {});
      assertThat(replica.files()).contains("refresh secret");
    }
    assertThat(unpacked()).doesNotContain("refresh secret");
    try (TestReplica replica = restore(backup)) {
      Community community = replica.reads.community();
      assertThat(community.users().name(community.accounts().linkedTo(identity))).isEqualTo("ann");
      assertThat(community.records().find("ann", RecordKind.REFRESH_TOKEN, 0))
          .map(stored -> stored.put().content())
          .contains(ByteString.EMPTY);
    }
  }
}
