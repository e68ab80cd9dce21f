package parley.timelineservice.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.config.HostFolder;
import parley.common.config.RepairNotes;
import parley.testing.Release;
import parley.testing.Sampled;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.DurableState;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.store.ReplicaStorage;
import parley.timelineservice.store.StoreDescription;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.postings.PostingIndex;
import parley.timelineservice.store.tables.DatabaseFile;
import parley.timelineservice.store.tables.ReplicaDatabase;
import parley.timelineservice.store.tables.StateCheck;
import parley.timelineservice.store.wal.WriteAheadLog;

/** A changed row in any table is found, at a start or in the background, and repaired. */
@Tag("exhaustive")
class StorageRepairTest {

  private static final long NEW_INCARNATION = 99;

  /** One change for each table that derives from the log. */
  private static final List<String> DERIVED =
      List.of(
          "UPDATE users SET name = 'mallory'",
          "UPDATE accounts SET read_idx = read_idx + 1",
          "UPDATE notifications SET cleared_idx = cleared_idx + 1",
          "DELETE FROM followees",
          "UPDATE clients SET superseded = NOT superseded",
          "DELETE FROM outcomes",
          "INSERT INTO writers SELECT 0, 777, 1, 1 FROM replica",
          "UPDATE post_keys SET sequence = sequence + 1",
          "UPDATE reaction_keys SET writer = writer + 1",
          "DELETE FROM removed_blocks",
          "DELETE FROM replaced_blocks",
          "DELETE FROM edit_buckets",
          "DELETE FROM removed_users",
          "UPDATE removed_users SET posts_below = 5",
          "DELETE FROM mutes",
          "UPDATE mute_ends SET until_ms = until_ms + 1",
          "DELETE FROM community",
          "UPDATE seats SET read_idx = read_idx + 1",
          "UPDATE user_groups SET by_administrator = NOT by_administrator",
          "UPDATE memberships SET idx = idx + 1",
          "UPDATE slots SET digest = 5",
          "DELETE FROM slots",
          "UPDATE edits SET position = position + 1",
          "DELETE FROM edits",
          "INSERT INTO erasures SELECT entries_at, entries_length, NULL, 0 FROM log",
          "UPDATE log SET entry_count = entry_count + 1",
          "UPDATE replica SET digest = 5",
          "UPDATE checksums SET state = 5");

  private static final List<String> ESSENTIAL =
      List.of(
          "UPDATE replica SET promised_number = 0",
          "UPDATE replica SET entries_end = 100",
          "UPDATE replica SET writes = writes + 1",
          "UPDATE founders SET incarnation = 5",
          "DELETE FROM log WHERE slot > (SELECT committed_slot FROM replica)",
          "UPDATE checksums SET acceptor = 5");

  @TempDir Path folder;

  private HostFolder host;
  private OptionalInt onlyVoter = OptionalInt.empty();
  private boolean othersVote;
  private List<Object> whole;

  static List<String> derived() {
    return DERIVED;
  }

  static List<String> essential() {
    return ESSENTIAL;
  }

  @BeforeEach
  void openTheNewestReleasedData() throws IOException {
    Release.all().get(Release.all().size() - 1).unpack(folder);
    host = HostFolder.of(folder, 1);
    whole = contentsAfterStart();
    assertThat(notes().repairs()).isZero();
  }

  @Test
  @Sampled
  void everyTableIsCovered() throws SQLException {
    try (Connection connection = file().open();
        ResultSet tables = connection.createStatement().executeQuery("SHOW TABLES")) {
      while (tables.next()) {
        // Only release 0.1 reads author_index. removed_texts has a test of its own.
        assertThat(" author_index removed_texts " + DERIVED + ESSENTIAL)
            .containsIgnoringCase(" " + tables.getString(1));
      }
    }
  }

  @ParameterizedTest
  @MethodSource("derived")
  @Sampled({1, 15})
  void rowChangedWhileRunningHaltsTheHostAndIsRebuilt(String change) throws Exception {
    // Without the flushing thread, which would rewrite some rows at any moment.
    try (ReplicaDatabase database =
            ReplicaDatabase.open(
                file(),
                (names, uploads) -> {},
                () -> 1,
                PostingIndex.Sizes.USUAL,
                () -> {},
                Assertions::fail);
        Connection connection = file().open()) {
      changeOneRow(connection, change);
      assertThat(halts(database::newCheck)).isTrue();
    }
    assertThat(notes().blocksServing()).isTrue();
    assertRebuilt();
  }

  @Test
  void lostRemovalIsRebuiltInDataThatIsNotPackedYet(@TempDir Path older) throws Exception {
    Release.of("1.2").unpack(older);
    host = HostFolder.of(older, 1);
    whole = contentsAfterStart();
    rowChangedWhileRunningHaltsTheHostAndIsRebuilt("DELETE FROM removed_texts");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM followees",
        "INSERT INTO erasures SELECT entries_at, entries_length, NULL, 0 FROM log"
      })
  void rowChangedWhileStoppedIsRebuiltBeforeServing(String change) throws Exception {
    change(change);
    assertRebuilt();
  }

  @ParameterizedTest
  @ValueSource(strings = {"DELETE FROM followees", "DELETE FROM edits", "DELETE FROM slots"})
  @Sampled
  void rowThatAnOlderReleaseLostIsRebuiltBeforeServing(String change) throws Exception {
    change("DELETE FROM checksums", change);
    assertRebuilt();
  }

  @Test
  void acceptedSlotThatAnOlderReleaseLostComesBackFromTheWal() throws Exception {
    try (ReplicaStorage storage = repair().open()) {
      DurableState state = storage.durableState();
      storage.write(
          List.of(new Write.Accepted(state.committedSlot() + 2, state.promised(), Batch.EMPTY, 0)),
          List.of());
    }
    change("DELETE FROM checksums", "DELETE FROM log WHERE slot = (SELECT MAX(slot) FROM log)");

    try (ReplicaStorage storage = repair().open()) {
      assertThat(storage.durableState().tail()).hasSize(2);
    }
  }

  @ParameterizedTest
  @MethodSource("essential")
  @Sampled
  void hostInDoubtNeverVotesAndRejoinsOnlyWhileTheOthersDo(String change) throws Exception {
    change(change);

    assertThatThrownBy(() -> repair().open())
        .hasMessageContaining("as soon as all other hosts vote");
    assertThat(notes().damage()).isPresent();

    othersVote = true;
    try (ReplicaStorage storage = repair().open()) {
      assertThat(storage.durableState().voter()).isFalse();
      assertThat(storage.durableState().lostData()).isTrue();
      assertThat(storage.durableState().incarnation()).isEqualTo(NEW_INCARNATION);
      new BackgroundCheck(storage::newCheck, repair(), () -> true, Assertions::fail).step();
      assertThat(file().files().names())
          .contains("timeline.mv.db.damaged", "timeline.entries.damaged");
      assertThat(halts(storage::newCheck)).isFalse();
      assertThat(file().files().names()).noneMatch(name -> name.endsWith(".damaged"));
    }
  }

  @Test
  void folderThatTheExitHookToreServesAllThatItHadBefore() throws Exception {
    useSingleHost("before");
    whole = contentsAfterStart();
    useSingleHost("after");
    assertRebuilt();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UPDATE replica SET promised_number = 0", "DELETE FROM founders"})
  @Sampled
  void singleHostDerivesItsHardState(String change) throws Exception {
    useSingleHost("before");
    whole = contentsAfterStart();
    change(change);
    assertRebuilt();
  }

  @Test
  void singleHostBeyondRepairIsToldToRestoreAndKeepsItsLog() throws Exception {
    useSingleHost("before");
    Path entries = host.timeline().resolve("timeline.entries");
    byte[] log = Files.readAllBytes(entries);
    Files.delete(file().path());

    assertThatThrownBy(() -> repair().open())
        .hasMessageContainingAll("timeline.mv.db is missing", "parley restore")
        .hasMessageNotContaining("other hosts");
    assertThat(entries).hasBinaryContent(log);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void oneUnreadableBatchDoesNotStopTheOnlyCopy(boolean upgraded) throws Exception {
    useSingleHost("before");
    if (upgraded) {
      contentsAfterStart();
    }
    damageFirstBatch();

    for (int start = 0; start < 2; start++) {
      try (ReplicaStorage storage = repair().open()) {
        assertThat(halts(storage::newCheck)).isFalse();
      }
      assertThat(notes().damage().orElseThrow()).contains("damaged at byte 0", "parley repair");
    }
  }

  @Test
  void unreadableBatchIsCopiedOnceTheOthersVote() throws Exception {
    damageFirstBatch();
    try (ReplicaStorage storage = repair().open()) {
      assertThat(halts(storage::newCheck)).isFalse();
      othersVote = true;
      assertThat(halts(storage::newCheck)).isTrue();
    }
    try (ReplicaStorage storage = repair().open()) {
      assertThat(storage.durableState().voter()).isFalse();
    }
  }

  @Test
  void haltForDamagedTablesLeadsToARepair() throws IOException {
    List<String> halts = new ArrayList<>();
    var halt = repair().notingDamage((why, cause) -> halts.add(why));
    halt.halt("full", new StorageFailure("no space is left"));
    assertThat(notes().damage()).isEmpty();

    halt.halt("damaged", StorageFailure.damagedState("a chunk differs from its checksum"));

    assertThat(halts).containsExactly("full", "damaged");
    assertRebuilt();
  }

  @Test
  void hostThatRefusesToStartDoesNotClaimToServe() throws Exception {
    useSingleHost("before");
    damageFirstBatch();
    repair().open().close();
    change("DELETE FROM followees");

    assertThatThrownBy(() -> repair().open()).hasMessageContaining("parley repair");
    assertThat(notes().damage().orElseThrow()).contains("tables differ").doesNotContain("serves");
  }

  @Test
  void crashAtTheBeginningOfARejoinKeepsTheOldLog() throws Exception {
    change("UPDATE replica SET promised_number = 0");
    othersVote = true;
    repair().open().close();
    notes().damaged("the crash came before this note was deleted", true);

    repair().open().close();

    assertThat(file().files().names())
        .contains("timeline.mv.db.damaged", "timeline.entries.damaged");
  }

  private void damageFirstBatch() throws IOException {
    try (FileChannel entries = file().files().open("timeline.entries")) {
      entries.write(ByteBuffer.allocate(4), 0);
    }
    for (String wal : WriteAheadLog.FILES) {
      Files.write(host.timeline().resolve(wal), new byte[0]);
    }
  }

  /** Takes a folder of release 0.4, from before or after H2's exit hook tore it. */
  private void useSingleHost(String name) throws IOException {
    onlyVoter = OptionalInt.of(1);
    host = HostFolder.of(folder.resolve(name), 1);
    Files.createDirectories(host.timeline());
    try (ZipInputStream zip =
        new ZipInputStream(getClass().getResourceAsStream("/torn/" + name + ".zip"))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Files.copy(zip, host.timeline().resolve(entry.getName()));
      }
    }
  }

  private void assertRebuilt() throws IOException {
    assertThat(contentsAfterStart()).isEqualTo(whole);
    assertThat(notes().repairs()).isOne();
    assertThat(notes().damage()).isEmpty();
  }

  private List<Object> contentsAfterStart() throws IOException {
    try (ReplicaStorage storage = repair().open()) {
      assertThat(file().files().names()).noneMatch(name -> name.endsWith(".damaged"));
      assertThat(halts(storage::newCheck)).isFalse();
      return List.of(
          storage.durableState(),
          storage.timeline().stateHash(),
          StoreDescription.ofTimeline(storage));
    }
  }

  private boolean halts(Supplier<StateCheck> passes) throws IOException {
    List<String> halts = new ArrayList<>();
    BackgroundCheck check =
        new BackgroundCheck(passes, repair(), () -> false, (why, cause) -> halts.add(why));
    while (check.step().isZero()) {}
    return !halts.isEmpty();
  }

  private void change(String... changes) throws SQLException {
    Connection connection = file().open();
    for (String change : changes) {
      changeOneRow(connection, change);
    }
    DatabaseFile.shutDown(connection);
  }

  private static void changeOneRow(Connection connection, String change) throws SQLException {
    assertThat(connection.createStatement().executeUpdate(change + " FETCH FIRST ROW ONLY"))
        .as(change)
        .isOne();
  }

  private StorageRepair repair() {
    return new StorageRepair(
        host, onlyVoter, () -> othersVote, () -> NEW_INCARNATION, vacant -> {});
  }

  private DatabaseFile file() {
    return new DatabaseFile(host.timeline());
  }

  private RepairNotes notes() {
    return new RepairNotes(host.timeline());
  }
}
