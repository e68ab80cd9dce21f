package parley.timelineservice.store.tables;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.SignUpPart;
import parley.testing.Sampled;
import parley.timelineservice.state.Graphs;
import parley.timelineservice.store.TableRebuild;
import parley.timelineservice.store.TestReplica;

/** The profile and the password of a sign-up share an entry, and each is erased by itself. */
@Tag("exhaustive")
class SignUpErasureTest {
  @TempDir Path folder;
  @AutoClose private TestReplica replica;

  @BeforeEach
  void signUpUnderTheOlderFormat() {
    replica = new TestReplica(folder);
    replica.raiseFormat(EntryCodec.POLICY_FORMAT);
    replica.commit(signUp("ann"), signUp("bob"), signUp("cy"));
    replica.store();
  }

  @ParameterizedTest
  @CsvSource({"new", "''"})
  @Sampled
  void replacedPartIsErasedAndTheOtherStays(String replacement) throws IOException {
    replica.raiseFormat();
    replica.commitProven(password("ann", replacement), profile("bob", replacement));
    replica.store();

    String tail = new String(replica.reads.run(1, 1 << 20).entries(), ISO_8859_1);
    for (String log : List.of(log(), tail)) {
      assertThat(log)
          .doesNotContain("ann's hash", "bob's name", "bob's bio")
          .contains("ann's name", "ann's bio", "bob's hash", "cy's bio", "cy's hash");
    }
    replica.awaitNoFileHas("ann's hash", "bob's name", "bob's bio");
    List<Object> state = stateOf(replica);
    replica.close();
    replica = new TestReplica(folder);
    assertThat(stateOf(replica)).isEqualTo(state);

    replica.commitProven(profile("ann", replacement), password("bob", replacement));
    replica.store();
    assertThat(log()).doesNotContain("ann's", "bob's");
  }

  @Test
  void olderFormatErasesBothPartsOrNone() throws IOException {
    replica.commitProven(password("ann", "new"), password("bob", "new"), profile("bob", "new"));
    replica.store();

    assertThat(log()).contains("ann's hash").doesNotContain("bob's");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void catchUpAndStateCopyGiveTheSameState(boolean copiesState, @TempDir Path other)
      throws IOException {
    replica.raiseFormat();
    replica.commitProven(password("ann", "new"), profile("bob", "new"));
    replica.store();

    if (copiesState) {
      try (var export = replica.storage.newExport()) {
        StateImport.run(new DatabaseFile(other), 99, export, (done, total) -> {});
      }
    }
    try (TestReplica copy = new TestReplica(other)) {
      copy.copy(replica, Integer.MAX_VALUE);
      copy.store();
      assertThat(stateOf(copy)).isEqualTo(stateOf(replica));
      StateCheck check = copy.storage.newCheck();
      while (check.step()) {}
    }
  }

  @Test
  void rebuildRepeatsTheErasureInABatchFromABackup() throws IOException {
    String saved = log();
    replica.raiseFormat();
    replica.commitProven(password("ann", "new"), profile("bob", "new"));
    replica.store();
    replica.close();
    String erased = log();
    writeLog(saved + erased.substring(saved.length()));

    DatabaseFile database = new DatabaseFile(folder);
    replica = new TestReplica(database, TableRebuild.run(database, OptionalInt.empty()));

    assertThat(log()).isEqualTo(erased).doesNotContain("ann's hash", "bob's bio");
  }

  @Test
  void startFinishesATornErasureOfParts() throws IOException, SQLException {
    long slot = replica.timeline.appliedSlot();
    replica.close();
    DatabaseFile database = new DatabaseFile(folder);
    try (Connection connection = database.open();
        BatchFile file = BatchFile.open(database.files(), BatchFile.size(database.files()))) {
      LogTable crashed = new LogTable(connection, file);
      crashed.erase(
          slot,
          Set.of(
              LogTable.target(0, SignUpPart.PASSWORD), LogTable.target(1, SignUpPart.PROFILE), 2));
      crashed.beforeCommit();
      writeLog(log().replace("bob's name", "bob's na\0\0"));

      new LogTable(connection, file);

      assertThat(LogTable.committedPage(connection, file, slot, slot).get(0).batch().bytes())
          .asString(ISO_8859_1)
          .contains("ann's name", "ann's bio", "bob's hash")
          .doesNotContain("ann's hash", "bob's na", "bob's bio", "cy's");
      DatabaseFile.shutDown(connection);
    }
  }

  private void writeLog(String bytes) throws IOException {
    Files.writeString(folder.resolve(BatchFile.NAME), bytes, ISO_8859_1);
  }

  private static List<Object> stateOf(TestReplica replica) {
    return List.of(replica.timeline.stateHash(), Graphs.accounts(replica.reads.community()));
  }

  private String log() throws IOException {
    return Files.readString(folder.resolve(BatchFile.NAME), ISO_8859_1);
  }

  private static Command signUp(String name) {
    return new Command.CreateUser(
        name, new Command.Profile(name + "'s name", name + "'s bio"), name + "'s hash", 1);
  }

  private static Command password(String name, String hash) {
    return new Command.SetPassword(name, hash);
  }

  private static Command profile(String name, String bio) {
    return new Command.SetProfile(name, new Command.Profile("", bio));
  }
}
