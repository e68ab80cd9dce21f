package parley.timelineservice.store;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.timelineservice.store.TestReplica.eventually;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.log.Command;
import parley.log.Deed;
import parley.log.EntryCodec;
import parley.log.More;
import parley.log.Outcome;
import parley.log.PostingKind;
import parley.testing.Sampled;
import parley.timelineservice.query.MemoryTimeline;
import parley.timelineservice.state.Result;
import parley.timelineservice.state.Script;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.TimelineReads.Lists;
import parley.timelineservice.state.reads.TimelineReads.Run;
import parley.timelineservice.state.reads.TimelineReads.Selection;
import parley.timelineservice.state.values.Followees;

/** From an edit on, a replica answers as if the post had always had its new text. */
@Tag("exhaustive")
class EditedPostsTest {

  private static final int POSTINGS = 40;
  private static final long TEA = PostingKind.tag("tea");

  @TempDir Path folder;
  @TempDir Path copyFolder;

  private TestReplica replica;
  private TestReplica copy;

  @BeforeEach
  void start() {
    replica = new TestReplica(folder, POSTINGS);
    copy = new TestReplica(copyFolder, POSTINGS);
    replica.commitProven(RandomTexts.users());
  }

  @AfterEach
  void stop() {
    replica.close();
    copy.close();
  }

  private void restart() {
    replica.close();
    replica = new TestReplica(folder, POSTINGS);
  }

  private void restartCopy() {
    copy.close();
    copy = new TestReplica(copyFolder, POSTINGS);
  }

  private static Command.Post post(String author, String text) {
    return new Command.Post(author, text, 1, 0, true);
  }

  private static Command.EditPost edit(String author, long index, String text) {
    return new Command.EditPost(author, index, text, ByteString.EMPTY, false, 9, 0);
  }

  private static List<Long> list(TimelineReads reads, long key) {
    return reads.lists(new Lists(new long[] {key}, 0, reads.appliedIndex(), 100, true)).get(0);
  }

  private static List<String> texts(TimelineReads reads) {
    Selection wanted = Selection.newest(Followees.only(0), reads.appliedIndex(), 1_000);
    return reads.posts(wanted).posts().stream().map(found -> found.post().text()).toList();
  }

  @Test
  void hostsShowWhatAModelShowsAndKeepNoOtherText() throws IOException {
    Random random = new Random(1);
    MemoryTimeline model = new MemoryTimeline();
    for (int slot = 1; slot <= replica.timeline.appliedSlot(); slot++) {
      model.apply(EntryCodec.decode(replica.reads.slots(slot, 1).get(0).entries()));
    }
    RandomTexts texts = new RandomTexts(random, model);
    for (int step = 1; step <= 120; step++) {
      Script batch =
          Script.of(TestReplica.PRODUCER, replica.timeline.nextSequence(TestReplica.PRODUCER));
      texts.batch().forEach(command -> batch.add(Deed.NONE, command));
      replica.commit(batch.entries());
      model.apply(batch.entries());
      if (step % 15 == 0) {
        comparePages(model.reads(), random);
        copy.copy(replica, random.nextInt(20));
      }
      if (step % 40 == 0) {
        restart();
        restartCopy();
        comparePages(model.reads(), random);
      }
    }
    copy.copy(replica, Integer.MAX_VALUE);
    Set<String> shown = ShownTexts.marks(model.reads());
    for (TestReplica host : List.of(replica, copy)) {
      ShownTexts.assertEqual(host.reads, model.reads());
      host.write();
      eventually()
          .untilAsserted(() -> assertThat(RandomTexts.marks(host.files())).isEqualTo(shown));
    }
    copy.close();
    TestReplica.deletePostingIndex(copyFolder);
    copy = new TestReplica(copyFolder, POSTINGS);
    ShownTexts.assertEqual(copy.reads, model.reads());
  }

  /** Each page of a list is a part of the whole list, whichever end it begins at. */
  private void comparePages(TimelineReads model, Random random) {
    ShownTexts.assertEqual(replica.reads, model);
    int last = (int) model.appliedIndex();
    for (boolean oldest : List.of(false, true)) {
      Selection home =
          new Selection(
              Optional.of(Followees.only(0)),
              0,
              last,
              12,
              oldest,
              false,
              Optional.empty(),
              Optional.empty(),
              Set.of("tag0", "tag1"),
              TimelineReads.Sources.PUBLIC);
      assertThat(replica.reads.posts(home).posts()).isEqualTo(model.posts(home).posts());
    }
    for (long key : RandomTexts.keys().toArray()) {
      long behind = random.nextInt(last / 2);
      long upTo = last - random.nextInt(last / 2);
      for (boolean oldest : List.of(false, true)) {
        long[] keys = {key};
        List<List<Long>> listed = replica.reads.lists(new Lists(keys, behind, upTo, 3, oldest));
        List<Long> page = present(listed);
        List<Long> whole = present(model.lists(new Lists(keys, behind, upTo, 1_000, oldest)));
        assertThat(page)
            .isEqualTo(listed.get(0).size() < 3 ? whole : whole.subList(0, page.size()));
      }
    }
  }

  private List<Long> present(List<List<Long>> lists) {
    return lists.get(0).stream()
        .filter(index -> !replica.reads.commands(new TreeSet<>(Set.of(index))).isEmpty())
        .toList();
  }

  @Test
  @Sampled
  void listOfOnlyEditedPostsHasFullPages() {
    List<Long> posts = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      posts.add(replica.commitProven(post("user0", "#tea")).lastIndex());
      replica.commitProven(edit("user0", posts.get(i), "green #tea"));
    }
    replica.commitProven(edit("user0", posts.get(0), "black #tea"));
    restart();
    for (int end : List.of(99, 50, 2)) {
      assertThat(replica.reads.lists(new Lists(new long[] {TEA}, 0, posts.get(end), 3, false)))
          .containsExactly(List.of(posts.get(end), posts.get(end - 1), posts.get(end - 2)));
    }
  }

  @Test
  void hostThatCopiesHasThePostAtEachSlotAndAfterEachRestart() {
    Command.Post first = post("user0", "first");
    long post = replica.commitProven(first).lastIndex();
    replica.commitProven(edit("user0", post, "second"));
    Command.EditPost third = edit("user0", post, "third #tea");
    replica.commitProven(third);
    replica.store();
    copy.copy(replica, 2);
    for (int slot = 0; slot < 3; slot++) {
      copy.copy(replica, 1);
      for (int start = 0; start < 2; start++) {
        assertThat(texts(copy.reads)).containsExactly("third #tea");
        assertThat(list(copy.reads, TEA)).containsExactly(post);
        assertThat(EntryCodec.decodeAt(copy.reads.run(post, 1).entries(), 0).command())
            .isEqualTo(first.after(third));
        restartCopy();
      }
    }
    eventually().untilAsserted(() -> assertThat(copy.files()).containsOnlyOnce("third"));
  }

  /** The host has copied the first text. The post is edited and removed before it goes on. */
  @Test
  void editThatHasLostItsTextInACopyStillEndsTheOldText() {
    long post = replica.commitProven(post("user0", "first")).lastIndex();
    copy.copy(replica, 3);
    replica.commitProven(edit("user0", post, "second"));
    replica.commitProven(new Command.RemovePost("user0", post));
    replica.store();
    copy.copy(replica, 1);
    assertThat(texts(copy.reads)).isEmpty();
    copy.awaitNoFileHas("first", "second");
  }

  @Test
  void editsNeverMakeABatchOrARunTooLongForAMessage() {
    int posts = 50;
    String text = "x".repeat(100_000);
    long first =
        replica
            .commitProven(
                Collections.nCopies(posts, post("user0", "short")).toArray(Command[]::new))
            .firstIndex();
    LongStream.range(first, first + posts)
        .forEach(post -> replica.commitProven(edit("user0", post, text)));
    replica.store();

    Run run = replica.reads.run(first, 1);
    assertThat(run.entries().length).isBetween(3 << 20, 5 << 20);
    assertThat(EntryCodec.decode(run.entries())).hasSize(run.count()).hasSizeLessThan(posts);
    assertThat(replica.reads.run(first + run.count(), 1).count()).isEqualTo(posts - run.count());
    assertThat(replica.storage.committed(3, 1).get(0).batch().bytes().length)
        .isBetween(3 << 20, 4 << 20);
    copy.copy(replica, Integer.MAX_VALUE);
    assertThat(texts(copy.reads).stream().filter(text::equals).count()).isEqualTo(posts);
  }

  /** The host has copied long texts for the last posts. Then the first posts get long ones. */
  @Test
  void copyOfACopyDoesNotGrowAgain() {
    int half = 20;
    String text = "x".repeat(200_000);
    Command[] posts = Collections.nCopies(2 * half, post("user0", "short")).toArray(Command[]::new);
    long first = replica.commitProven(posts).firstIndex();
    for (long from : List.of(first + half, first)) {
      LongStream.range(from, from + half)
          .forEach(post -> replica.commitProven(edit("user0", post, text)));
      replica.store();
      copy.copy(replica, Integer.MAX_VALUE);
    }
    copy.store();
    assertThat(copy.storage.committed(3, 1).get(0).batch().bytes().length)
        .isBetween(3 << 20, 4 << 20);
  }

  @Test
  @Tag("system")
  void readersAndCopiesAlwaysFindATextWhileEditsAreStored() {
    long post = replica.commitProven(post("user0", "text")).lastIndex();
    AtomicBoolean isEditing = new AtomicBoolean(true);
    CompletableFuture<Void> reading =
        CompletableFuture.runAsync(() -> {
          do {
            assertThat(texts(replica.reads)).containsExactly("text");
            byte[] copied = replica.storage.committed(3, 1).get(0).batch().bytes();
            assertThat(EntryCodec.decodeAt(copied, 0).command()).isInstanceOf(Command.Post.class);
          } while (isEditing.get());
        });
    try {
      for (int i = 0; i < 50; i++) {
        replica.commitProven(edit("user0", post, "text"));
      }
    } finally {
      isEditing.set(false);
    }
    reading.join();
  }

  @ParameterizedTest
  @ValueSource(strings = {"edit", "post", "user"})
  @Sampled
  void postingIndexForgetsTheTagsOfAnEditThatEndsWith(String end) {
    long post = replica.commitProven(post("user0", "#coffee")).lastIndex();
    replica.commitProven(edit("user0", post, "#tea"));
    long kept = replica.commitProven(post("user1", "text")).lastIndex();
    replica.commitProven(edit("user1", kept, "#tea"));
    replica.commitProven(Collections.nCopies(POSTINGS, post("user1", "")).toArray(Command[]::new));
    replica.store();
    eventually().until(() -> postings(PostingKind.tag("coffee")) == 0);
    assertThat(postings(PostingKind.edits(TEA))).isEqualTo(2);

    replica.commitProven(
        switch (end) {
          case "edit" -> edit("user0", post, "water");
          case "post" -> new Command.RemovePost("user0", post);
          default -> new Command.RemoveUser("user0");
        });
    restart();
    eventually().until(() -> postings(PostingKind.edits(TEA)) == 1);
    assertThat(list(replica.reads, TEA)).containsExactly(kept);
  }

  private int postings(long key) {
    return replica.reads.lengths(new long[] {key}, replica.reads.appliedIndex())[0];
  }

  @Test
  void editCountsAsARemovalForCaches() {
    long post = replica.commitProven(post("user0", "first")).lastIndex();
    long before = replica.reads.removals();
    replica.commitProven(edit("user0", post, "second"));
    assertThat(replica.reads.removals()).isGreaterThan(before);
  }

  @Test
  void editThatWasOvertakenHasNoEffectAlsoAfterARestart(@TempDir Path data) {
    long post;
    long overtaking;
    try (TestReplica first = new TestReplica(data)) {
      post =
          first
              .commit(new Command.CreateUser("ann"), new Command.Post("ann", "one", 0, 0, false))
              .lastIndex();
      overtaking = first.commit(new Command.EditPost("ann", post, "three", More.NONE)).lastIndex();
      first.store();
    }
    try (TestReplica restarted = new TestReplica(data)) {
      assertThat(
              restarted.commit(new Command.EditPost("ann", post, "two", More.NONE, post)).results())
          .containsExactly(new Result.Executed(Outcome.OUT_OF_SEQUENCE, 0));
      assertThat(
              restarted
                  .commit(new Command.EditPost("ann", post, "four", More.NONE, overtaking))
                  .count())
          .isOne();
    }
  }
}
