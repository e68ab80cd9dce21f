package parley.timelineservice.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.More;
import parley.log.PostingKind;
import parley.proto.store.IndexedEntry;
import parley.proto.store.LookupReply;
import parley.proto.store.LookupRequest;
import parley.timelineservice.store.TestReplica;

/** Threads cross deleted replies, also on a host that copies the log after the texts are erased. */
class ThreadQueryTest {
  @TempDir Path folder;
  private TestReplica replica;
  private long root;

  @BeforeEach
  void start() {
    replica = new TestReplica(folder.resolve("first"));
    replica.commit(new Command.CreateUser("ann"), new Command.CreateUser("bob"));
    root = commit(new Command.Post("ann", "root", 0, 0, false));
  }

  @AfterEach
  void stop() {
    replica.close();
  }

  private long commit(Command command) {
    return replica.commit(command).lastIndex();
  }

  private static Command.Post oldReply(String author, long parent) {
    return new Command.Post(author, "text of " + author, 0, 0, false)
        .with(More.NONE.withReplyTo(parent, "ann"));
  }

  private long reply(String author, long parent) {
    return commit(oldReply(author, parent).withParent(parent));
  }

  private static LookupReply thread(TestReplica of, long post, int limit) {
    long applied = of.reads.appliedIndex();
    return new TimelineQueries(1, of.reads)
        .lookup(
            LookupRequest.newBuilder()
                .setAppliedIndex(applied)
                .setUpToIndex(applied)
                .addIndexes(post)
                .addKeys(PostingKind.REPLIES.key(post))
                .setOldest(true)
                .setLimit(limit)
                .setWithThreads(true)
                .build());
  }

  private static List<Long> below(LookupReply thread) {
    return thread.getLists(0).getIndexesList();
  }

  /** Returns a thread, after checking that a copy of the erased log has the same one. */
  private LookupReply threadEverywhere(long post) {
    LookupReply thread = thread(replica, post, 100);
    replica.awaitNoFileHas("text of bob");
    assertThat(thread(replica, post, 100)).isEqualTo(thread);
    try (TestReplica copy = new TestReplica(folder.resolve("copy" + post))) {
      copy.copy(replica, 1_000);
      assertThat(thread(copy, post, 100)).isEqualTo(thread);
    }
    return thread;
  }

  @ParameterizedTest
  @ValueSource(strings = {"post", "edited post", "account", "post of an older format"})
  void repliesToADeletedReplyStayInTheThread(String deleted) {
    Command.Post middle = oldReply("bob", root).withParent(deleted.endsWith("format") ? 0 : root);
    long gap = commit(middle);
    long later = reply("ann", root);
    long leaf = reply("ann", gap);
    if (deleted.startsWith("edited")) {
      commit(new Command.EditPost("bob", gap, "new text of bob", More.decode(middle.more())));
    }
    commit(
        deleted.equals("account")
            ? new Command.RemoveUser("bob")
            : Command.RemovePost.of(middle, gap, false, EntryCodec.SAFEGUARD_FORMAT));

    LookupReply down = threadEverywhere(root);
    assertThat(below(down)).containsExactly(gap, leaf, later);
    assertThat(down.getGapsMap()).isEqualTo(Map.of(gap, root));
    LookupReply up = threadEverywhere(leaf);
    assertThat(up.getCommandsList()).extracting(IndexedEntry::getIndex).containsExactly(root, leaf);
    assertThat(up.getGapsMap()).isEqualTo(Map.of(gap, root));
  }

  @Test
  void threadThatAnOlderFormatHasCutStaysCut() {
    Command.Post middle = oldReply("bob", root);
    long cut = commit(middle);
    long leaf = reply("ann", cut);
    commit(Command.RemovePost.of(middle, cut, false, EntryCodec.TALK_FORMAT));

    assertThat(below(threadEverywhere(root))).isEmpty();
    assertThat(threadEverywhere(leaf).getCommandsList())
        .extracting(IndexedEntry::getIndex)
        .containsExactly(leaf);
  }

  @Test
  void onlyGapsAboveRemainingRepliesAreListedAndCountTowardsTheLimit() {
    reply("bob", reply("bob", root));
    long upper = reply("bob", root);
    long lower = reply("bob", upper);
    long first = reply("ann", lower);
    long second = reply("ann", upper);
    commit(new Command.RemoveUser("bob"));

    assertThat(below(threadEverywhere(root))).containsExactly(upper, lower, first, second);
    assertThat(below(thread(replica, root, 3))).containsExactly(upper, lower, first);
    assertThat(threadEverywhere(first).getGapsMap()).isEqualTo(Map.of(lower, upper, upper, root));
  }
}
