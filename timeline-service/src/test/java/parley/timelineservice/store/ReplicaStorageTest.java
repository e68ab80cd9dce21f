package parley.timelineservice.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.testing.Sampled;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.DurableState;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.Script;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.tables.DatabaseFile;

/**
 * Single writes are durable or refused as the core expects. {@link StorageScript} compares whole
 * disks after many writes.
 */
@Tag("exhaustive")
class ReplicaStorageTest {

  private static final Epoch E1 = new Epoch(1, 1, 11);
  private static final Epoch E2 = new Epoch(2, 2, -22);
  private static final long F1 = 0xF1;

  @TempDir Path folder;

  private ReplicaStorage open() {
    return ReplicaStorage.open(folder.resolve("timeline"), () -> 11);
  }

  private DurableState after(Write... writes) {
    try (ReplicaStorage storage = open()) {
      for (Write write : writes) {
        storage.write(List.of(write), List.of());
      }
    }
    try (ReplicaStorage storage = open()) {
      return storage.durableState();
    }
  }

  private static Batch batch(String text) {
    return TestReplica.batch(Script.of(F1, 1).create(text).entries());
  }

  @Test
  @Sampled
  void newFolderIsEmptyAndKeepsTheIncarnationDrawnForIt() {
    assertThat(after())
        .isEqualTo(new DurableState(11, false, 0, false, Map.of(), Epoch.NONE, 0, 0, List.of()));
    try (ReplicaStorage storage = ReplicaStorage.open(folder.resolve("timeline"), () -> 99)) {
      assertThat(storage.durableState().incarnation()).isEqualTo(11);
    }
  }

  @Test
  void acceptedNeverLowersPromiseOrCommittedSlot() {
    DurableState state =
        after(
            new Write.Accepted(1, E1, batch("a"), 0),
            new Write.Accepted(2, E1, batch("b"), 0),
            new Write.Committed(2),
            new Write.Promised(E2),
            new Write.Accepted(3, E1, batch("c"), 1));
    assertThat(state.promised()).isEqualTo(E2);
    assertThat(state.committedSlot()).isEqualTo(2);
  }

  @Test
  void whatNoReplicaMayWriteIsRefusedWithAllThatComesWithIt() {
    refuses("slot 7 copied behind the committed slot 0", new Write.Copied(7, E1, batch("gap")));
    refuses("promise of 1@1 after one of 2@2", new Write.Promised(E2), new Write.Promised(E1));
    refuses(
        "committed slot 0 after the committed slot 1",
        new Write.Copied(1, E1, batch("a")),
        new Write.Committed(0));
  }

  private void refuses(String why, Write... writes) {
    try (ReplicaStorage storage = open()) {
      assertThatThrownBy(() -> storage.write(List.of(writes), List.of()))
          .isInstanceOf(StorageFailure.class)
          .hasMessageContaining(why);
      assertThatThrownBy(() -> storage.write(List.of(new Write.Promised(E2)), List.of()))
          .as("after a failure nothing more is written")
          .isInstanceOf(StorageFailure.class);
    }
    assertThat(after().promised()).isEqualTo(Epoch.NONE);
    assertThat(after().committedSlot()).isZero();
  }

  @Test
  void effectsOfUncommittedSlotsAreRefused() {
    try (ReplicaStorage storage = open()) {
      AppliedSlot applied = new StateMachine().apply(1, Script.register(F1, 1, 0));
      assertThatThrownBy(() -> storage.write(List.of(), List.of(applied)))
          .hasMessageContaining("slot 1 is applied, but only 0 is committed");
    }
  }

  // R16: "Catch-up copies committed slots in bounded chunks"

  @Test
  void committedSlotsAreReadInBoundedChunks() {
    try (ReplicaStorage storage = open()) {
      for (int slot = 1; slot <= 50; slot++) {
        storage.write(
            List.of(new Write.Accepted(slot, E1, batch("text " + slot), slot - 1)), List.of());
        assertThat(storage.committed(Math.max(1, slot - 1), 1)).hasSize(slot == 1 ? 0 : 1);
      }
    }
    try (ReplicaStorage storage = open()) {
      assertThat(storage.committed(1, 1_000_000)).hasSize(49);
      assertThat(storage.committed(40, 1_000_000))
          .extracting(AcceptedBatch::slot)
          .containsExactly(40L, 41L, 42L, 43L, 44L, 45L, 46L, 47L, 48L, 49L);
      assertThat(storage.committed(1, 1)).hasSize(1);
      int size = batch("text 10").bytes().length;
      assertThat(storage.committed(10, 20 * size)).hasSize(20);
      assertThat(storage.committed(50, 1_000_000)).isEmpty();
    }
  }

  // Files that cannot be used: one line for people

  @Test
  void fileOfAnOlderFormatIsNoDamageAndIsNotTouched() throws Exception {
    after(new Write.Promised(E1));
    try (Connection connection = new DatabaseFile(folder.resolve("timeline")).open();
        Statement statement = connection.createStatement()) {
      statement.execute("UPDATE replica SET format = 3");
      statement.execute("ALTER TABLE replica DROP COLUMN digest");
      statement.execute("CHECKPOINT SYNC");
    }
    for (int start = 0; start < 2; start++) {
      assertThatThrownBy(this::open)
          .isInstanceOf(StorageFailure.class)
          .hasMessageContaining("its format is 3, and this release reads format 9")
          .hasMessageContaining("nothing was changed")
          .hasMessageNotContaining("away");
    }
    try (Connection connection = new DatabaseFile(folder.resolve("timeline")).open();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT promised_number FROM replica")) {
      assertThat(row.next()).isTrue();
      assertThat(row.getLong(1)).isEqualTo(E1.number());
    }
  }

  @Test
  void folderThatCannotBeCreatedIsOneClearLine() throws IOException {
    Path notAFolder = Files.writeString(folder.resolve("file"), "");
    assertThatThrownBy(() -> ReplicaStorage.open(notAFolder.resolve("timeline"), () -> 1))
        .isInstanceOf(StorageFailure.class)
        .hasMessageContaining("cannot be created");
  }

  @Test
  void missingCommittedSlotIsNoticedAtOpening() {
    assertThatThrownBy(() -> after(new Write.Committed(3)))
        .isInstanceOf(StorageFailure.class)
        .hasMessageContaining("the committed slot 1 is missing");
  }

  @Test
  void interruptedThreadIsKeptAwayFromTheDatabase() {
    try (ReplicaStorage storage = open()) {
      Thread.currentThread().interrupt();
      try {
        assertThatThrownBy(() -> storage.committed(1, 1)).isInstanceOf(IllegalStateException.class);
      } finally {
        assertThat(Thread.interrupted()).isTrue();
      }
      assertThat(storage.committed(1, 1)).isEmpty();
    }
  }
}
