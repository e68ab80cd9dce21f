package parley.timelineservice.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.HostFolder;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.More;
import parley.testing.Release;
import parley.testing.Sampled;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.DurableState;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.state.StateSource;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.postings.PostingIndex;
import parley.timelineservice.store.tables.DatabaseFile;
import parley.timelineservice.store.tables.ReplicaDatabase;
import parley.timelineservice.store.tables.StateImport;

/** A state copy is whole or absent, and holds only what was applied (R19). */
@Tag("exhaustive")
class StateImportTest {
  private static final long NEWCOMER = 99;

  @TempDir Path source;
  @TempDir Path target;

  @Test
  @Sampled
  void copyOfDataWithRowsInEveryTableAnswersAsTheOriginal() throws Exception {
    Path original = releasedData();
    try (ReplicaStorage from = ReplicaStorage.open(original, () -> 1)) {
      copy(from.newExport());
      try (ReplicaStorage copy = ReplicaStorage.open(target, () -> 1)) {
        assertThat(copy.timeline().stateHash()).isEqualTo(from.timeline().stateHash());
        assertThat(copy.fingerprint().digest()).isEqualTo(from.fingerprint().digest());
        assertThat(StoreDescription.ofTimeline(copy)).isEqualTo(StoreDescription.ofTimeline(from));
      }
    }
    assertThat(StoreDescription.ofSql(target)).isEqualTo(StoreDescription.ofSql(original));
  }

  @Test
  void sourceReusesItsSpaceBeforeAndAfterACopy() throws IOException {
    try (TestReplica from = withUsers()) {
      assertThat(growthByTransactions(from)).isLessThan(200_000);
      copy(from.storage.newExport());
      assertThat(growthByTransactions(from)).isLessThan(200_000);
    }
  }

  /** An open snapshot would keep at least 4 KB of each transaction. */
  private long growthByTransactions(TestReplica replica) throws IOException {
    Path database = new DatabaseFile(source).path();
    long before = Files.size(database);
    for (int transaction = 0; transaction < 100; transaction++) {
      replica.commit(post("ann", "text"));
      replica.store();
    }
    return Files.size(database) - before;
  }

  @Test
  void everyColumnHasATypeThatACopyCanHold() throws SQLException {
    new TestReplica(source).close();
    List<String> types = new ArrayList<>();
    try (Connection connection = new DatabaseFile(source).open();
        ResultSet rows =
            connection
                .createStatement()
                .executeQuery(
                    "SELECT data_type FROM information_schema.columns WHERE table_schema ="
                        + " 'PUBLIC'")) {
      while (rows.next()) {
        types.add(rows.getString(1));
      }
    }
    assertThat(types)
        .isNotEmpty()
        .isSubsetOf("INTEGER", "BIGINT", "BOOLEAN", "CHARACTER VARYING", "BINARY VARYING", "ARRAY");
  }

  @Test
  void copyHasNoVotePromiseIncarnationOrAcceptedBatchOfItsSource() throws IOException {
    try (TestReplica from = withUsers()) {
      long applied = from.commit(post("ann", "chosen")).slot();
      Entry open = new Entry(TestReplica.PRODUCER, 9, post("ann", "only accepted"));
      from.write(
          new Write.Formed(Map.of(1, 11L)),
          new Write.Accepted(
              applied + 1, new Epoch(7, 2, 22), TestReplica.batch(List.of(open)), applied));
      from.store();

      copy(from.storage.newExport());

      assertThat(from.files()).contains("only accepted");
      assertThat(copiedFiles()).contains("chosen").doesNotContain("only accepted");
      assertThat(target.toFile().list()).containsOnly("timeline.mv.db", "timeline.entries");
      try (ReplicaStorage copy = ReplicaStorage.open(target, () -> 1)) {
        assertThat(copy.durableState())
            .isEqualTo(
                new DurableState(
                    NEWCOMER,
                    true,
                    0,
                    false,
                    Map.of(),
                    TestReplica.EPOCH,
                    applied,
                    applied,
                    List.of()));
      }
    }
  }

  @Test
  void textsThatAreErasedBeforeTheSnapshotAreGoneAndLaterOnesFollowByTheLog() throws IOException {
    try (TestReplica from = withUsers()) {
      long deleted = from.commit(post("ann", "deleted early")).lastIndex();
      long edited = from.commit(post("ann", "edited early")).lastIndex();
      long late = from.commit(post("ann", "deleted late")).lastIndex();
      for (int slot = 0; slot < 60; slot++) {
        from.commit(posts("bob", "x".repeat(1_000), 100));
      }
      from.store();

      // The second piece has the three texts. The snapshot opens once 4 MB are left.
      copy(
          beforeEachPiece(
              from.storage.newExport(),
              piece -> {
                if (piece == 3) {
                  from.commit(
                      new Command.RemovePost("ann", deleted),
                      new Command.EditPost("ann", edited, "its new text", More.NONE));
                } else if (piece == 20) {
                  from.commit(new Command.RemovePost("ann", late));
                }
                from.store();
              }));

      assertThat(List.of("deleted early", "edited early", "its new text", "deleted late"))
          .filteredOn(copiedFiles()::contains)
          .containsExactly("its new text", "deleted late");
      try (TestReplica copy = new TestReplica(target)) {
        copy.copy(from, Integer.MAX_VALUE);
        copy.awaitNoFileHas("deleted late");
        assertThat(copy.timeline.stateHash()).isEqualTo(from.timeline.stateHash());
      }
    }
  }

  @Test
  void copyFinishesTheErasureOfADeletedAccount() throws Exception {
    try (TestReplica from = withUsers()) {
      from.commit(posts("bob", "of a deleted account", 2_500));
      from.commitProven(new Command.RemoveUser("bob"));
    }
    // One transaction erases only some of the posts, and no thread continues here.
    try (ReplicaDatabase from =
        ReplicaDatabase.open(
            new DatabaseFile(source),
            (names, uploads) -> {},
            () -> 1,
            PostingIndex.Sizes.USUAL,
            () -> {},
            Assertions::fail)) {
      StateMachine state = from.timeline();
      AcceptedBatch removal = from.slots(state.appliedSlot() + 1, Long.MAX_VALUE, 1).get(0);
      from.write(
          List.of(),
          List.of(state.apply(removal.slot(), EntryCodec.decode(removal.batch().bytes()))),
          from.stored().flushedRecord());
      assertThat(from.hasBackgroundWork()).isTrue();
      copy(from.newExport());
    }

    assertThat(copiedFiles()).contains("of a deleted account");
    try (TestReplica copy = new TestReplica(target)) {
      copy.awaitNoFileHas("of a deleted account");
    }
  }

  @Test
  void copyThatEndsEarlyOrLacksOrChangesAPieceLeavesNothing() throws IOException {
    List<byte[]> pieces = new ArrayList<>();
    try (TestReplica from = withUsers()) {
      from.store();
      try (StateSource export = from.storage.newExport()) {
        for (Optional<byte[]> next = export.next(); next.isPresent(); next = export.next()) {
          pieces.add(next.get());
        }
      }
    }
    byte[] users = pieces.stream().filter(piece -> has(piece, "\0\5users")).findAny().orElseThrow();
    byte[] changed = users.clone();
    changed[changed.length / 2]++;

    assertRefused(pieces.stream().limit(pieces.size() - 1), "lost its end");
    assertRefused(pieces.stream().map(piece -> piece == users ? changed : piece), "checksum");
    assertRefused(pieces.stream().filter(piece -> piece != users), "differ from the log");
    assertRefused(pieces.stream().filter(piece -> !has(piece, "\0\5slots")), "table slots");
    copy(replay(pieces.stream()));
    assertThat(new DatabaseFile(target).isVacant()).isFalse();
  }

  @Test
  void folderIsVacantAgainAfterACrashAtAnyPiece(@TempDir Path crashes) throws IOException {
    List<Path> images = new ArrayList<>();
    try (TestReplica from = withUsers()) {
      from.store();
      copy(
          beforeEachPiece(
              from.storage.newExport(), piece -> images.add(image(crashes.resolve("at" + piece)))));
    }

    Path last = images.remove(images.size() - 1);
    assertThat(last.resolve("timeline.entries")).isNotEmptyFile();
    try (ReplicaStorage empty = ReplicaStorage.open(last, () -> 1)) {
      assertThat(empty.durableState().committedSlot()).isZero();
    }
    for (Path image : images) {
      assertThat(new DatabaseFile(image).isVacant()).isTrue();
      assertThat(image).isEmptyDirectory();
    }
  }

  private Path image(Path copy) {
    try (Stream<Path> files = Files.list(target)) {
      Files.createDirectory(copy);
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(file.getFileName()));
      }
      return copy;
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private void assertRefused(Stream<byte[]> pieces, String why) {
    assertThatThrownBy(() -> copy(replay(pieces)))
        .isInstanceOf(StorageFailure.class)
        .hasMessageContaining(why);
    assertThat(target).isEmptyDirectory();
  }

  private Path releasedData() throws IOException {
    Release.all().get(Release.all().size() - 1).unpack(source);
    return HostFolder.of(source, 1).timeline();
  }

  private TestReplica withUsers() {
    TestReplica replica = new TestReplica(source);
    replica.raiseFormat();
    replica.commit(new Command.CreateUser("ann"), new Command.CreateUser("bob"));
    return replica;
  }

  private static Command post(String author, String text) {
    return new Command.Post(author, text, 1, 0, true);
  }

  private static Command[] posts(String author, String text, int count) {
    return IntStream.range(0, count).mapToObj(n -> post(author, text)).toArray(Command[]::new);
  }

  private void copy(StateSource pieces) throws IOException {
    try (pieces) {
      StateImport.run(new DatabaseFile(target), NEWCOMER, pieces, (done, total) -> {});
    }
  }

  private String copiedFiles() throws IOException {
    return Files.readString(target.resolve("timeline.entries"), StandardCharsets.ISO_8859_1)
        + Files.readString(target.resolve("timeline.mv.db"), StandardCharsets.ISO_8859_1);
  }

  private static boolean has(byte[] piece, String text) {
    return new String(piece, StandardCharsets.ISO_8859_1).contains(text);
  }

  private static StateSource replay(Stream<byte[]> pieces) {
    Iterator<byte[]> rest = pieces.iterator();
    return new StateSource() {
      @Override
      public Optional<byte[]> next() {
        return rest.hasNext() ? Optional.of(rest.next()) : Optional.empty();
      }

      @Override
      public void close() {}
    };
  }

  /** Passes the number of each piece, from 1 on. */
  private static StateSource beforeEachPiece(StateSource export, IntConsumer action) {
    return new StateSource() {
      private int piece;

      @Override
      public Optional<byte[]> next() {
        action.accept(++piece);
        return export.next();
      }

      @Override
      public void close() {
        export.close();
      }
    };
  }
}
