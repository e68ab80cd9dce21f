package parley.timelineservice.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import com.google.common.graph.Traverser;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.concurrent.Cancellation;
import parley.log.Command;
import parley.log.More;
import parley.log.PostingKind;
import parley.proto.store.IndexedEntry;
import parley.proto.store.LookupReply;
import parley.proto.store.LookupRequest;
import parley.proto.store.ThreadCursor;
import parley.testing.Sampled;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.store.TestReplica;

/** Threads cross deleted replies, also on a host that copies the log after the texts are erased. */
@Tag("exhaustive")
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
  @Sampled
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
            : Command.RemovePost.of(middle, gap, false));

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
    commit(new Command.RemovePost(middle.author(), cut));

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

  private LookupReply slice(TimelineReads reads, ThreadCursor cursor, int size) {
    long applied = reads.appliedIndex();
    return new TimelineQueries(1, reads)
        .lookup(
            LookupRequest.newBuilder()
                .setAppliedIndex(applied)
                .setUpToIndex(applied)
                .addKeys(PostingKind.REPLIES.key(root))
                .setOldest(true)
                .setWithThreads(true)
                .setThreadEnd(size)
                .setThreadCursor(cursor)
                .build());
  }

  private List<List<Long>> slices(int size) {
    List<List<Long>> slices = new ArrayList<>();
    ThreadCursor cursor = ThreadCursor.getDefaultInstance();
    do {
      LookupReply slice = slice(replica.reads, cursor, size);
      slices.add(below(slice).stream().filter(index -> !slice.containsGaps(index)).toList());
      cursor = slice.getThreadNext();
    } while (cursor.getIndex() != 0);
    return slices;
  }

  /** Commits replies, and returns the last index. Both functions take the index of a reply. */
  private long replies(int count, LongFunction<String> author, LongUnaryOperator parent) {
    List<Command> replies = new ArrayList<>();
    for (long index = replica.reads.appliedIndex() + 1; replies.size() < count; index++) {
      long answered = parent.applyAsLong(index);
      replies.add(oldReply(author.apply(index), answered).withParent(answered));
    }
    Lists.partition(replies, 100).forEach(some -> replica.commit(some.toArray(Command[]::new)));
    return replica.reads.appliedIndex();
  }

  @Test
  void slicesOfAnySizeHaveEachReplyOnceInReadingOrder() {
    Random random = new Random(1);
    ListMultimap<Long, Long> children = ArrayListMultimap.create();
    replies(
        900,
        index -> index % 2 == 0 ? "ann" : "bob",
        index -> {
          long parent = random.nextBoolean() ? root : random.nextLong(root, index);
          children.put(parent, index);
          return parent;
        });
    commit(new Command.RemoveUser("bob"));
    List<Long> expected =
        Streams.stream(Traverser.<Long>forTree(children::get).depthFirstPreOrder(root))
            .filter(index -> index != root && index % 2 == 0)
            .toList();

    for (int size : List.of(1, 7, 200, 1_000)) {
      assertThat(slices(size).stream().flatMap(List::stream).toList())
          .as("slices of %d", size)
          .isEqualTo(expected);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLateSliceCostsNoMoreThanAnEarlyOne(boolean isChain) {
    replies(1_000, index -> "ann", index -> isChain ? index - 1 : root);
    CountedReads early = new CountedReads(replica.reads);
    CountedReads late = new CountedReads(replica.reads);

    slice(early.reads, ThreadCursor.newBuilder().setIndex(root + 1).build(), 2);
    assertThat(below(slice(late.reads, ThreadCursor.newBuilder().setIndex(root + 800).build(), 2)))
        .containsExactly(root + 801, root + 802);
    assertThat(late.work).isEqualTo(early.work).isLessThan(250);
  }

  @Test
  void theWalkContinuesAfterMoreDeletedRepliesThanOneSliceVisits() {
    long leaf = reply("ann", replies(10_050, index -> "bob", index -> root));
    commit(new Command.RemoveUser("bob"));

    assertThat(slices(10)).containsExactly(List.of(), List.of(leaf));
  }

  @Test
  void theWalkContinuesAfterAReplyThatWasDeletedMeanwhile() {
    long first = reply("bob", root);
    long nested = reply("ann", first);
    long second = reply("ann", root);
    ThreadCursor cursor =
        slice(replica.reads, ThreadCursor.getDefaultInstance(), 1).getThreadNext();
    commit(new Command.RemoveUser("bob"));

    LookupReply rest = slice(replica.reads, cursor, 10);
    assertThat(below(rest)).containsExactly(nested, second);
    assertThat(rest.getGapsMap()).isEqualTo(Map.of(first, root));
  }

  @Test
  void theWalkStopsWhenItsCallerHasGone() {
    replies(500, index -> "ann", index -> root);
    CountedReads counted = new CountedReads(replica.reads);

    assertThatThrownBy(() ->
            Cancellation.run(
                () -> counted.work > 200,
                () -> slice(counted.reads, ThreadCursor.getDefaultInstance(), 500)))
        .isInstanceOf(CancellationException.class);
    assertThat(counted.work).isLessThan(250);
  }
}
