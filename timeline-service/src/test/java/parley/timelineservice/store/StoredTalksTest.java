package parley.timelineservice.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.timelineservice.testing.TalkLog;

/** A start finds seats, subscriptions, the key and the mark as they were. */
class StoredTalksTest {

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void talksAndPhonesAreTheSameAfterAStart(boolean effectsAreStored) {
    long stateHash;
    try (TestReplica replica = new TestReplica(folder)) {
      TalkLog.batches().forEach(replica::commit);
      TalkLog.assertIsIn(replica.reads.graph(), TalkLog.ACCESS_TOKEN);
      stateHash = replica.timeline.stateHash();
      if (effectsAreStored) {
        replica.store();
      }
    }
    try (TestReplica replica = new TestReplica(folder)) {
      TalkLog.assertIsIn(replica.reads.graph(), TalkLog.ACCESS_TOKEN);
      assertThat(replica.timeline.stateHash()).isEqualTo(stateHash);
    }
  }
}
