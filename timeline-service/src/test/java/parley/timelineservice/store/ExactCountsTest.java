package parley.timelineservice.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.host.QueryLane;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.More;
import parley.log.PostingKind;
import parley.timelineservice.query.MemoryTimeline;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.reads.TagWeek;
import parley.timelineservice.state.reads.TimelineReads.Lists;
import parley.timelineservice.store.files.LocalFolder;
import parley.timelineservice.store.postings.ChangeJournal;
import parley.timelineservice.store.postings.PostingIndex;
import parley.timelineservice.store.postings.ReplacedTexts;

/** Counts of replies and hashtags equal the model's, and cost only what has changed. */
class ExactCountsTest {
  private static final int USERS = 12;
  private static final List<String> TAGS = List.of("tea", "coffee");
  private static final int POSTINGS_PER_FILE = 1_000;

  @TempDir Path folder;
  @TempDir Path unused;
  private final MemoryTimeline model = new MemoryTimeline();
  private final Random random = new Random(1);
  private TestReplica replica;

  /** A second index, in memory, for the tests that count work. */
  private PostingIndex postings;

  private long root;
  private int today = 100;
  private int work;

  @BeforeEach
  void create() throws IOException {
    postings =
        new PostingIndex(
            new LocalFolder(unused),
            1,
            PostingIndex.Sizes.USUAL,
            model.state(),
            new ReplacedTexts(),
            any -> Stream.empty(),
            () -> {},
            Assertions::fail);
    replica = new TestReplica(folder, POSTINGS_PER_FILE);
    replica.raiseFormat();
    postings.add(
        model.apply(List.of(new Entry(0, 0, new Command.RaiseFormat(EntryCodec.FORMAT)))).keys());
    commit(IntStream.range(0, USERS).mapToObj(i -> new Command.CreateUser("user" + i)).toList());
    root = commit(List.of(new Command.Post("user0", "root", 0, 0, false)));
  }

  @AfterEach
  void close() throws IOException {
    replica.close();
    postings.close();
  }

  private long commit(List<? extends Command> commands) {
    Command[] batch = commands.toArray(Command[]::new);
    replica.commitProven(batch);
    AppliedSlot slot = model.commit(batch);
    postings.add(slot.keys());
    return slot.lastIndex();
  }

  private Command reply(int user, String text) {
    return new Command.Post("user" + user, text, 0, 0, false)
        .with(answer())
        .withParent(root)
        .at(TimeUnit.DAYS.toMillis(today));
  }

  private More answer() {
    return new More(root, "user0", List.of(), "");
  }

  private long replyOften(int user, int hundreds) {
    for (int i = 0; i < hundreds; i++) {
      commit(Collections.nCopies(100, reply(user, "#tea")));
    }
    return replica.reads.appliedIndex();
  }

  private Command randomCommand() {
    long index = random.nextLong(root + 1, replica.reads.appliedIndex() + 1);
    String text = List.of("#tea", "#Coffee", "#tea #coffee", "water").get(random.nextInt(4));
    if (random.nextInt(3) == 0 && model.entry(index).command() instanceof Command.Post post) {
      return random.nextBoolean()
          ? new Command.RemovePost(post.author(), index)
          : new Command.EditPost(post.author(), index, text, answer());
    }
    return reply(random.nextInt(USERS), text);
  }

  private void compareReplies(long upTo) {
    long[] present = {PostingKind.REPLIES.key(root)};
    assertThat(replica.reads.lengths(present, upTo))
        .isEqualTo(model.reads().lengths(present, upTo));
    long[] keys = {present[0], PostingKind.POSTS.key(0), PostingKind.DELETED_REPLIES.key(root)};
    Lists page =
        new Lists(keys, random.nextLong(upTo), upTo, random.nextInt(50), random.nextBoolean());
    assertThat(replica.reads.lists(page)).isEqualTo(model.reads().lists(page));
  }

  private void compare() {
    compareReplies(replica.reads.appliedIndex());
    compareReplies(random.nextLong(1, replica.reads.appliedIndex()));
    int firstDay = today - 6 - random.nextInt(2);
    Set<Integer> hidden = Set.of(random.nextInt(3, USERS));
    assertThat(
            Stream.generate(() -> replica.reads.tagWeeks(TAGS, firstDay, hidden))
                .limit(100)
                .filter(weeks ->
                    weeks.stream().allMatch(week -> week.progress() == TagWeek.Progress.COMPLETE))
                .findFirst())
        .contains(model.reads().tagWeeks(TAGS, firstDay, hidden));
  }

  @Test
  void quotesOutlastEditsAndMergesButNotTheirDeletion() {
    More more = More.NONE.withQuoteOf(root, "user0");
    Command.Post quote = new Command.Post("user1", "No", 0, 0, false).with(more);
    long last = commit(Collections.nCopies(50, quote));
    commit(
        List.of(
            new Command.RemovePost("user1", last),
            Command.EditPost.amending(last - 1, quote, more.withQuoteDetached(), last),
            new Command.EditPost("user1", last - 2, "Yes", more)));
    long upTo = replyOften(2, 30);
    long[] keys = {PostingKind.QUOTES.key(root), PostingKind.QUOTE_NOTICES.key(0)};

    assertThat(replica.reads.lengths(keys, upTo)[0]).isEqualTo(49);
    assertThat(replica.reads.lists(new Lists(keys, 0, upTo, 2, false)))
        .containsExactly(List.of(last - 1, last - 2), List.of(last - 2, last - 3));
    assertThat(replica.reads.commands(new TreeSet<>(List.of(last - 1))))
        .map(found -> More.decode(((Command.Post) found.entry().command()).more()))
        .containsExactly(More.NONE.withQuoteDetached());
  }

  @Test
  @Tag("exhaustive")
  void aTagListsItsOldEditedPostsAfterManyNewerEdits() {
    List<Long> posts = new ArrayList<>();
    while (posts.size() <= EditedPosts.NEWEST_MAX) {
      long last = replyOften(1, 5);
      List<Long> some = LongStream.rangeClosed(last - 499, last).boxed().toList();
      commit(
          some.stream()
              .map(post -> new Command.EditPost("user1", post, "#coffee", answer()))
              .toList());
      posts.addAll(some);
    }
    long[] tag = {PostingKind.tag("coffee")};

    assertThat(replica.reads.lists(new Lists(tag, 0, replica.reads.appliedIndex(), 2, true)))
        .containsExactly(posts.subList(0, 2));
    for (int newest : List.of(1, 500)) {
      assertThat(replica.reads.lists(new Lists(tag, 0, posts.get(newest), 2, false)).get(0))
          .containsExactly(posts.get(newest), posts.get(newest - 1));
    }
  }

  @Test
  @Tag("exhaustive")
  void countsFollowEditsDeletionsDaysAndRestarts() {
    commit(List.of(reply(1, "#tea")));
    for (int step = 1; step <= 60; step++) {
      commit(Stream.generate(this::randomCommand).limit(step).toList());
      if (step % 13 == 0) {
        commit(List.of(new Command.RemoveUser("user" + step / 13)));
      }
      if (step % 25 == 0) {
        replica.close();
        replica = new TestReplica(folder, POSTINGS_PER_FILE);
      }
      today += step % 5 == 0 ? 1 : 0;
      compare();
    }
  }

  @Test
  @Tag("exhaustive")
  void countsStayExactWhenADeletedAuthorOverflowsTheJournal() {
    long last = replyOften(1, 12);
    replyOften(2, ChangeJournal.CAPACITY / 100 + 1);
    compare();

    long upTo =
        commit(
            List.of(
                new Command.RemovePost("user1", last),
                new Command.EditPost("user1", last - 1, "water", answer()),
                new Command.RemoveUser("user2")));

    compare();
    assertThat(replica.reads.lengths(new long[] {PostingKind.REPLIES.key(root)}, upTo))
        .containsExactly(1_199);
    assertThat(replica.reads.tagWeeks(TAGS, today - 6, Set.of()).get(0).days())
        .endsWith(new TagWeek.Day(1_198, 1));
  }

  private boolean isDeleted(long index) {
    return model.state().removals().hasText(index);
  }

  /** Deletes one reply, and adds two. */
  private long changeThree(long deleted) {
    work = 0;
    long upTo =
        commit(
            List.of(new Command.RemovePost("user1", deleted), reply(2, "#tea"), reply(2, "#tea")));
    postings.journal().add(deleted);
    return upTo;
  }

  @Test
  void aReplyCountChecksOnlyWhatHasChanged() {
    ReplyLists replies =
        new ReplyLists(
            postings,
            index -> {
              work++;
              return isDeleted(index);
            });
    long key = PostingKind.REPLIES.key(root);
    long last = replyOften(1, 11);
    assertThat(replies.count(key, 1_100, last)).isEqualTo(1_100);

    assertThat(replies.count(key, 1_102, changeThree(last))).isEqualTo(1_101);
    assertThat(work).isEqualTo(3);
  }

  private TagCounts newTagCounts(long cacheBytes) {
    return new TagCounts(
        postings,
        model.state().community(),
        index -> {
          work++;
          return model.entry(index);
        },
        this::isDeleted,
        cacheBytes);
  }

  private TagWeek tea(TagCounts counts) {
    return counts.weeks(TAGS, today - 6, Set.of(), model.state().appliedIndex()).get(0);
  }

  @Test
  void aTagCountReadsEachPostOfTheWeekOnceInBoundedSteps() {
    TagCounts counts = newTagCounts(1 << 20);
    replyOften(1, 1);
    today += 7;
    long last = replyOften(1, 4);

    assertThat(tea(counts).progress()).isEqualTo(TagWeek.Progress.COUNTING);
    assertThat(work).isEqualTo(QueryLane.PAGE_MAX);
    assertThat(tea(counts).progress()).isEqualTo(TagWeek.Progress.COMPLETE);
    assertThat(work).isEqualTo(401);

    changeThree(last);
    assertThat(tea(counts).days()).endsWith(new TagWeek.Day(401, 2));
    assertThat(work).isEqualTo(2);
  }

  @Test
  void aTagThatExceedsItsMemoryIsReported() {
    replyOften(1, 4);

    assertThat(tea(newTagCounts(400L * DailyPosts.POST_BYTES)).progress())
        .isEqualTo(TagWeek.Progress.TRUNCATED);
  }
}
