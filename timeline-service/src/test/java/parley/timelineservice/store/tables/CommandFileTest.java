package parley.timelineservice.store.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.timelineservice.store.TestReplica.eventually;

import com.google.common.primitives.Longs;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.More;
import parley.testing.Sampled;
import parley.timelineservice.state.StateSource;
import parley.timelineservice.store.TableRebuild;
import parley.timelineservice.store.TestReplica;
import parley.timelineservice.store.faults.LossyDisk;

/** Commands are found without SQL, whatever happens to the file, and erasure leaves no checksum. */
@Tag("exhaustive")
class CommandFileTest {
  private static final int HEADER_BYTES = 20;
  private static final int RECORD_BYTES = 12;
  private static final int SLOTS = 4;

  // The first slot creates two users, and each further one has a post of both.
  private static final long FIRST_OF_ANN = 3;
  private static final long SECOND_OF_ANN = 5;

  @TempDir Path folder;
  @TempDir Path other;

  /** The posts that readers must find, by index. */
  private final SortedMap<Long, String> texts = new TreeMap<>();

  private enum Loss {
    EMPTY,
    TORN_HEADER,
    TORN_RECORD,
    DAMAGED_HEADER,
    TORN_TAIL;

    byte[] of(byte[] bytes) {
      return switch (this) {
        case EMPTY -> new byte[0];
        case TORN_HEADER -> Arrays.copyOf(bytes, HEADER_BYTES - 1);
        case TORN_RECORD -> Arrays.copyOf(bytes, bytes.length - 1);
        case DAMAGED_HEADER -> flipped(bytes, HEADER_BYTES - 5);
        case TORN_TAIL -> Arrays.copyOf(bytes, bytes.length + 100);
      };
    }
  }

  @Test
  @Sampled
  void commandsAreReadWithoutSqlAlsoBesideEntriesWithoutEffect() throws Exception {
    write(new TestReplica(folder), EntryCodec.FORMAT);
    assertThat(queriesAfterRestart()).isZero();
  }

  @Test
  void fileBeginsWithItsLogFormat() throws Exception {
    write(new TestReplica(folder), EntryCodec.COMMAND_FILE_FORMAT - 1);
    assertThat(file()).doesNotExist();
    Files.writeString(file(), "left by other data");
    assertThat(queriesAfterRestart()).isEqualTo(SLOTS);
    assertThat(file()).doesNotExist();

    try (TestReplica replica = new TestReplica(folder)) {
      replica.raiseFormat(EntryCodec.COMMAND_FILE_FORMAT);
      replica.store();
    }
    assertThat(queriesAfterRestart()).isZero();
  }

  @Test
  void missingFileIsRebuiltInSeveralStepsWithoutAnyWrite() throws Exception {
    try (TestReplica replica = new TestReplica(folder)) {
      fill(replica, EntryCodec.FORMAT);
      for (int slot = 0; slot < 45; slot++) {
        replica.commit(post("ann", "x".repeat(200_000)));
      }
      replica.store();
    }
    byte[] whole = Files.readAllBytes(file());
    Files.delete(file());
    assertRebuiltAs(whole);
  }

  @ParameterizedTest
  @EnumSource
  @Sampled
  void tornFileIsRebuilt(Loss loss) throws Exception {
    write(new TestReplica(folder), EntryCodec.FORMAT);
    byte[] whole = Files.readAllBytes(file());
    Files.write(file(), loss.of(whole));
    assertRebuiltAs(whole);
  }

  @Test
  void damagedOrMisplacedRecordCostsOneQuery() throws Exception {
    write(new TestReplica(folder), EntryCodec.FORMAT);
    byte[] whole = Files.readAllBytes(file());
    for (int at = 0; at < RECORD_BYTES; at++) {
      Files.write(file(), flipped(whole, position(SECOND_OF_ANN) + at));
      assertThat(queriesAfterRestart()).as("byte %d", at).isOne();
    }
    System.arraycopy(whole, position(FIRST_OF_ANN), whole, position(SECOND_OF_ANN), RECORD_BYTES);
    Files.write(file(), whole);
    assertThat(queriesAfterRestart()).isOne();
  }

  @Test
  void scanReadsSlotsOnlyForDamagedRecords() throws Exception {
    Random random = new Random(1);
    try (TestReplica replica = new TestReplica(folder)) {
      fill(replica, EntryCodec.FORMAT);
      for (int slot = 0; slot < 40; slot++) {
        List<String> some =
            random.ints(20, 1, slot < 5 ? 9_000 : 50).mapToObj("x"::repeat).toList();
        long index =
            replica
                .commit(some.stream().map(text -> post("ann", text)).toArray(Command[]::new))
                .firstIndex();
        for (String text : some) {
          texts.put(index++, text);
        }
      }
      replica.store();
    }
    texts.keySet().removeIf(index -> index > SECOND_OF_ANN && random.nextBoolean());
    Files.write(file(), flipped(Files.readAllBytes(file()), position(SECOND_OF_ANN)));

    DatabaseFile database = new DatabaseFile(folder);
    Connection connection = database.open();
    try (BatchFile entries = BatchFile.openForReading(database.files());
        CommandFile commands =
            new CommandFile(
                database.files(), entries, connection, new ReplicaTable(connection).read())) {
      List<Long> bySql = new ArrayList<>();
      LogScan.Slots slots =
          index -> {
            bySql.add(index);
            return SlotsTable.read(connection, entries, index, true, 0).get(0);
          };
      List<Entry> found = new ArrayList<>();
      new LogScan(slots, commands::read)
          .read(Longs.toArray(texts.keySet()), (entry, position) -> found.add(entry));
      assertThat(found)
          .map(entry -> ((Command.Post) entry.command()).text())
          .containsExactlyElementsOf(texts.values());
      assertThat(bySql).containsExactly(SECOND_OF_ANN);
    } finally {
      DatabaseFile.shutDown(connection);
    }
  }

  @Test
  void fileThatIsAheadOfTheTablesIsRebuilt() throws Exception {
    try (TestReplica longer = new TestReplica(other)) {
      fill(longer, EntryCodec.FORMAT);
      longer.commit(post("ann", "only in the longer log"));
      longer.store();
    }
    write(new TestReplica(folder), EntryCodec.FORMAT);
    byte[] whole = Files.readAllBytes(file());
    Files.write(file(), Files.readAllBytes(other.resolve(CommandFile.NAME)));
    assertRebuiltAs(whole);
  }

  @Test
  void stateCopyReplacesTheFileOfTheFormerReplica() throws Exception {
    write(new TestReplica(folder), EntryCodec.FORMAT);
    String checksum = checksum(Files.readAllBytes(file()), FIRST_OF_ANN);
    new DatabaseFile(folder).moveAside();
    try (TestReplica source = new TestReplica(other)) {
      fill(source, EntryCodec.FORMAT);
      source.commit(new Command.RemovePost("ann", FIRST_OF_ANN));
      texts.remove(FIRST_OF_ANN);
      source.store();
      try (StateSource export = source.storage.newExport()) {
        StateImport.run(new DatabaseFile(folder), 99, export, (done, total) -> {});
      }
    }
    awaitRebuild();
    assertThat(queriesAfterRestart()).isZero();
    assertThat(text(Files.readAllBytes(file()))).doesNotContain(checksum);
  }

  @Test
  void repairOfTheTablesRebuildsTheFile() throws Exception {
    write(new TestReplica(folder), EntryCodec.FORMAT);
    Files.write(file(), flipped(Files.readAllBytes(file()), position(FIRST_OF_ANN)));
    TableRebuild.run(new DatabaseFile(folder), OptionalInt.empty()).close();
    assertThat(queriesAfterRestart()).isZero();
  }

  @Test
  void damagedBatchIsNeverServedAndDoesNotStopARebuild() throws Exception {
    write(new TestReplica(folder), EntryCodec.COMMAND_FILE_FORMAT - 1);
    try (TestReplica replica = new TestReplica(folder)) {
      Path entries = folder.resolve(BatchFile.NAME);
      byte[] bytes = Files.readAllBytes(entries);
      Files.write(entries, flipped(bytes, text(bytes).indexOf(texts.get(FIRST_OF_ANN))));
      replica.raiseFormat();
      replica.commit(post("ann", "is still stored"));
      replica.store();

      assertThatThrownBy(() -> read(replica)).hasMessageContaining("is damaged");
      texts.headMap(SECOND_OF_ANN).clear();
      assertThat(replica.slotQueries(() -> assertThat(read(replica)).isEqualTo(texts))).isZero();
    }
  }

  @Test
  void erasureLeavesNoChecksumOfARemovedOrEditedPostOrOfARemovedUser() throws Exception {
    write(new TestReplica(folder), EntryCodec.FORMAT);
    byte[] before = Files.readAllBytes(file());
    Map<Long, String> erased = new TreeMap<>(texts);
    try (TestReplica replica = new TestReplica(folder)) {
      erase(replica);
      erased.entrySet().removeAll(texts.entrySet());
      replica.awaitNoFileHas(erased.values().toArray(String[]::new));
    }
    assertThat(erased).hasSize(SLOTS + 2);
    assertThat(text(Files.readAllBytes(file())))
        .doesNotContain(erased.keySet().stream().map(index -> checksum(before, index)).toList())
        .contains(checksum(before, texts.lastKey()));
    assertThat(queriesAfterRestart()).as("only for the text of the edit").isOne();
  }

  @Test
  void checksumNeverOutlivesItsTextAfterAPowerCut() {
    Map<String, byte[]> files;
    try (LossyDisk disk = LossyDisk.mount(folder.resolve("first"), Map.of())) {
      write(new TestReplica(disk), EntryCodec.FORMAT);
      files = disk.files();
    }
    Map<Long, String> before = new TreeMap<>(texts);
    try (LossyDisk disk = LossyDisk.mount(folder.resolve("second"), files)) {
      try (TestReplica replica = new TestReplica(disk)) {
        erase(replica);
      }
      Map<Long, String> after = new TreeMap<>(texts);
      Random random = new Random(1);
      for (int moment = 0; moment <= disk.moment(); moment++) {
        try (LossyDisk left =
            LossyDisk.mount(folder.resolve("cut" + moment), disk.leftAt(moment, random))) {
          assertChecksumsHaveTexts(left.files(), files, before);
          try (TestReplica replica = new TestReplica(left)) {
            texts.putAll(before);
            assertThat(read(replica)).as("cut at %d", moment).isIn(before, after);
          }
          assertChecksumsHaveTexts(left.files(), files, before);
        }
      }
    }
  }

  @Test
  void recordsThatAPowerCutHasLostAreDerivedAgain() throws Exception {
    try (LossyDisk disk = LossyDisk.mount(folder.resolve("disk"), Map.of())) {
      int stored;
      try (TestReplica replica = new TestReplica(disk)) {
        fill(replica, EntryCodec.FORMAT);
        stored = disk.moment();
      }
      byte[] whole = disk.files().get(CommandFile.NAME);
      for (int seed = 0; seed < 5; seed++) {
        try (LossyDisk left =
            LossyDisk.mount(folder.resolve("cut" + seed), disk.leftAt(stored, new Random(seed)))) {
          try (TestReplica replica = new TestReplica(left)) {
            assertThat(read(replica)).isEqualTo(texts);
            // A flush derives the missing records, and closing waits for it.
            replica.raiseFormat();
          }
          assertThat(left.files().get(CommandFile.NAME)).isEqualTo(whole);
        }
      }
    }
  }

  private static void assertChecksumsHaveTexts(
      Map<String, byte[]> left, Map<String, byte[]> original, Map<Long, String> posts) {
    posts.forEach((index, post) -> {
      if (!text(left.get(BatchFile.NAME)).contains(post)) {
        assertThat(text(left.get(CommandFile.NAME)))
            .doesNotContain(checksum(original.get(CommandFile.NAME), index));
      }
    });
  }

  private void write(TestReplica replica, int format) {
    try (replica) {
      fill(replica, format);
    }
  }

  private void fill(TestReplica replica, int format) {
    replica.raiseFormat(format);
    replica.commit(new Command.CreateUser("ann"), new Command.CreateUser("bob"));
    for (int slot = 0; slot < SLOTS; slot++) {
      String ann = "post %d of ann".formatted(slot);
      String bob = "post %d of bob".formatted(slot);
      long first =
          replica
              .commit(post("ann", ann), post("nobody", "refused"), post("bob", bob))
              .firstIndex();
      texts.putAll(Map.of(first, ann, first + 1, bob));
    }
    replica.store();
  }

  private void erase(TestReplica replica) {
    replica.commitProven(
        new Command.RemovePost("ann", FIRST_OF_ANN),
        new Command.EditPost("ann", SECOND_OF_ANN, "edited", More.NONE),
        new Command.RemoveUser("bob"));
    replica.store();
    texts.remove(FIRST_OF_ANN);
    texts.put(SECOND_OF_ANN, "edited");
    texts.values().removeIf(text -> text.endsWith("bob"));
  }

  private Map<Long, String> read(TestReplica replica) {
    Map<Long, String> found = new TreeMap<>();
    replica
        .reads
        .commands(new TreeSet<>(texts.keySet()))
        .forEach(one -> found.put(one.index(), ((Command.Post) one.entry().command()).text()));
    return found;
  }

  /** Reads all posts from the disk, because a restart has emptied all caches. */
  private int queriesAfterRestart() throws SQLException {
    try (TestReplica replica = new TestReplica(folder)) {
      return replica.slotQueries(() -> assertThat(read(replica)).isEqualTo(texts));
    }
  }

  private void awaitRebuild() {
    try (TestReplica replica = new TestReplica(folder)) {
      long size = position(replica.reads.appliedIndex() + 1);
      eventually().until(() -> Files.size(file()) == size);
    }
  }

  private void assertRebuiltAs(byte[] whole) throws SQLException {
    awaitRebuild();
    assertThat(file()).hasBinaryContent(whole);
    assertThat(queriesAfterRestart()).isZero();
  }

  private Path file() {
    return folder.resolve(CommandFile.NAME);
  }

  private static int position(long index) {
    return HEADER_BYTES + RECORD_BYTES * Math.toIntExact(index - 1);
  }

  private static String checksum(byte[] file, long index) {
    return text(file).substring(position(index) + Long.BYTES, position(index + 1));
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  private static byte[] flipped(byte[] bytes, int at) {
    byte[] changed = bytes.clone();
    changed[at] ^= 1;
    return changed;
  }

  private static Command post(String author, String text) {
    return new Command.Post(author, text, 1, 0, true);
  }
}
