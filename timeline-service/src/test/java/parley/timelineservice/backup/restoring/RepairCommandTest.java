package parley.timelineservice.backup.restoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.HostFolder;
import parley.common.config.RepairNotes;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.proto.store.BackupHeader;
import parley.proto.store.LogSlot;
import parley.proto.store.LogSlots;
import parley.timelineservice.backup.BackupMain;
import parley.timelineservice.backup.file.BackupFile;
import parley.timelineservice.state.Script;
import parley.timelineservice.store.TestReplica;
import parley.timelineservice.testing.CommandRun;
import parley.timelineservice.testing.TestLog;

/** {@code parley repair} takes batches only from a backup of the host's own history. */
@Tag("exhaustive")
class RepairCommandTest {
  private static final List<Entry> FIRST = Script.register(7, 1, 0);
  private static final List<Entry> DAMAGED =
      Script.of(7, 1).create("ann").post("ann", "fragile").entries();
  private static final List<Entry> LATER = Script.of(7, 3).post("ann", "later").entries();

  @TempDir Path folder;
  private Path timeline;

  @BeforeEach
  void damageAHost() throws IOException {
    Files.writeString(folder.resolve("zoo.cfg"), "server.1=127.30.0.1:2888:3888\n");
    timeline = HostFolder.of(folder, 1).timeline();
    try (TestReplica replica = new TestReplica(timeline)) {
      List.of(FIRST, DAMAGED, LATER).forEach(replica::commit);
      replica.write();
    }
    TestLog.damage(timeline, "fragile");
  }

  @Test
  void earlierBackupRepairsTheBatchAndKeepsLaterWrites() throws IOException {
    assertThat(repair(List.of(FIRST, DAMAGED)).out()).contains("slot 2", "start host 1");
    assertThat(repair(List.of(FIRST, DAMAGED)).out()).contains("no damaged batch");

    assertThat(new RepairNotes(timeline).blocksServing()).as("until the rebuild").isTrue();
    try (TestReplica replica = new TestReplica(timeline)) {
      assertThat(replica.storage.committed(1, Integer.MAX_VALUE))
          .map(row -> EntryCodec.decode(row.batch().bytes()))
          .isEqualTo(List.of(FIRST, DAMAGED, LATER));
    }
  }

  @Test
  void backupThatIsTooOldOrOfAnotherHistoryChangesNothing() throws IOException {
    byte[] before = Files.readAllBytes(timeline.resolve("timeline.entries"));
    List<Entry> other = Script.of(7, 1).create("ann").create("bob").entries();
    List<Entry> fork = Script.register(8, 1, 7);

    assertThat(repair(List.of(FIRST)).err()).contains("slot 2 is damaged", "ends at slot 1");
    assertThat(repair(List.of(FIRST, other)).err()).contains("another timeline");
    assertThat(repair(List.of(FIRST, DAMAGED, fork)).err()).contains("slot 3 has other commands");
    assertThat(repair(List.of(FIRST, DAMAGED, LATER, fork)).err()).contains("before its slot 4");

    assertThat(timeline.resolve("timeline.entries")).hasBinaryContent(before);
    assertThat(new RepairNotes(timeline).damage()).isEmpty();
  }

  private CommandRun repair(List<List<Entry>> batches) throws IOException {
    LogSlots.Builder slots = LogSlots.newBuilder().setUpToSlot(batches.size());
    for (List<Entry> batch : batches) {
      slots.addSlots(
          LogSlot.newBuilder()
              .setSlot(slots.getSlotsCount() + 1L)
              .setEpoch("1@1")
              .setCount(batch.size())
              .setEntries(ByteString.copyFrom(EntryCodec.encode(batch))));
    }
    Path backup = folder.resolve("backup");
    new BackupFile(backup)
        .write(BackupHeader.newBuilder().setId(1).build(), to -> to.onSlots(slots.build()));
    return CommandRun.of(
        BackupMain.commandLine(),
        "repair",
        backup.toString(),
        "--conf=" + folder,
        "--data=" + folder,
        "--host=1");
  }
}
