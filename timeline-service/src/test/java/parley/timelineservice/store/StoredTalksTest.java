package parley.timelineservice.store;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.log.AccountCommands.SetPushKey;
import parley.log.Command;
import parley.timelineservice.testing.TalkLog;

/** A start finds seats, subscriptions, the key and the mark as they were. */
class StoredTalksTest {

  @TempDir Path folder;

  @Test
  void aReplacedPushKeyLeavesAllFilesAndTheNewOneOutlastsADeletedAccount() {
    SetPushKey first = new SetPushKey(copyFromUtf8("first secret"), copyFromUtf8("one"));
    SetPushKey second =
        new SetPushKey(copyFromUtf8("second secret"), copyFromUtf8("two"), first.publicKey());
    try (TestReplica replica = new TestReplica(folder)) {
      replica.raiseFormat();
      replica.commit(first, new SetPushKey(copyFromUtf8("late secret"), copyFromUtf8("late")));
      replica.store();
      replica.commit(second);
      replica.commitProven(
          new Command.CreateUser("ann", Command.Profile.EMPTY, "hash", 1),
          new Command.RemoveUser("ann"));
      replica.awaitNoFileHas("first secret", "late secret");
    }
    try (TestReplica replica = new TestReplica(folder)) {
      assertThat(replica.reads.community().phones().key()).contains(second);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void talksAndPhonesAreTheSameAfterAStart(boolean effectsAreStored) {
    long stateHash;
    try (TestReplica replica = new TestReplica(folder)) {
      TalkLog.batches().forEach(replica::commit);
      TalkLog.assertIsIn(replica.reads.community(), TalkLog.ACCESS_TOKEN);
      stateHash = replica.timeline.stateHash();
      if (effectsAreStored) {
        replica.store();
      }
    }
    try (TestReplica replica = new TestReplica(folder)) {
      TalkLog.assertIsIn(replica.reads.community(), TalkLog.ACCESS_TOKEN);
      assertThat(replica.timeline.stateHash()).isEqualTo(stateHash);
    }
  }
}
