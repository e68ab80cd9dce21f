package parley.timelineservice.store.postings;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.timelineservice.store.TestReplica.eventually;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.log.Command;
import parley.log.PostingKeys;
import parley.log.PostingKind;
import parley.timelineservice.state.Script;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.store.TestReplica;

/** After an upgrade or a rollback, a replica finds posting files with other keys. */
class KeyVersionTest {
  private static final PostingIndex.Sizes ONE_POSTING_A_FILE = new PostingIndex.Sizes(1, 0, 60_000);

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(ints = {PostingKeys.VERSION - 1, PostingKeys.VERSION + 1})
  void filesOfAnotherVersionAreRebuiltFromTheLog(int version) throws IOException {
    long follow;
    long hash;
    Path file;
    try (TestReplica replica = new TestReplica(folder, ONE_POSTING_A_FILE)) {
      replica.commit(Script.register(1, 1, 0));
      Script script = Script.of(1, 1);
      List.of(
              new Command.CreateUser("ann"),
              new Command.CreateUser("bob"),
              new Command.Follow("bob", "ann", 5))
          .forEach(script::add);
      follow = replica.commit(script.entries()).lastIndex();
      hash = replica.timeline.stateHash();
      replica.store();
      file = folder.resolve(PostingFile.NAME + "1-" + follow);
      eventually().until(() -> Files.exists(file));
    }
    byte[] original = Files.readAllBytes(file);
    Files.write(file, withVersion(original, version));

    try (TestReplica replica = new TestReplica(folder, new PostingIndex.Sizes(100, 0, 60_000))) {
      long[] keys = {PostingKind.FOLLOW_NOTICES.key(0), PostingKind.NOTICES.key(0)};
      TimelineReads.Lists lists = new TimelineReads.Lists(keys, 0, follow, 10, false);
      assertThat(PostingIndexTest.whenComplete(() -> replica.reads.lists(lists)))
          .containsExactly(List.of(follow), List.of());
      assertThat(replica.timeline.stateHash()).isEqualTo(hash);
      eventually().untilAsserted(() -> assertThat(file).hasBinaryContent(original));
    }
  }

  private static byte[] withVersion(byte[] file, int version) {
    int lastBlock = file.length - PostingFile.BLOCK;
    ByteBuffer changed =
        ByteBuffer.wrap(file.clone()).putInt(lastBlock + PostingFile.CHECKSUM, version);
    return changed.putInt(lastBlock, PostingFile.sum(changed.array(), lastBlock)).array();
  }
}
