package parley.timelineservice.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.timelineservice.store.TestReplica.eventually;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.testing.Sampled;
import parley.timelineservice.query.MemoryTimeline;
import parley.timelineservice.state.Graphs;
import parley.timelineservice.state.RandomEntries;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.reads.TimelineReads.Found;
import parley.timelineservice.state.reads.TimelineReads.IndexedPost;
import parley.timelineservice.state.reads.TimelineReads.Run;
import parley.timelineservice.state.reads.TimelineReads.Selection;
import parley.timelineservice.state.reads.TimelineReads.Slot;
import parley.timelineservice.state.values.Followees;

/** What readers get, compared with one list searched from end to end. */
@Tag("exhaustive")
class StoredTimelineTest {

  @TempDir Path folder;

  private final MemoryTimeline model = new MemoryTimeline();

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  @Sampled
  void readersSeeWhatADumbModelSees(long seed) {
    Random random = new Random(seed);
    RandomEntries entries = new RandomEntries(random);
    TestReplica replica = new TestReplica(folder, 20);
    try {
      for (int step = 0; step < 250; step++) {
        List<Entry> batch = entries.batch(replica.timeline);
        replica.commit(batch);
        model.apply(batch);
        if (random.nextInt(60) == 0) {
          replica.close();
          replica = new TestReplica(folder, 20);
        }
        if (random.nextInt(4) == 0) {
          compareHistory(replica, random);
          compareRun(replica, random);
        }
      }
      compareAll(replica);
      replica.close();
      replica = new TestReplica(folder, 7);
      compareHistory(replica, random);
      compareAll(replica);
    } finally {
      replica.close();
    }
  }

  private void compareHistory(TestReplica replica, Random random) {
    long applied = replica.reads.appliedIndex();
    assertThat(applied).isEqualTo(model.reads().appliedIndex());
    Map<String, Long> authors = new LinkedHashMap<>();
    int count = random.nextInt(5);
    for (int i = 0; i < count; i++) {
      String author = "user" + random.nextInt(14);
      if (replica.timeline.community().users().id(author) != Users.UNKNOWN) {
        authors.put(author, (long) random.nextInt((int) applied + 1));
      }
    }
    Followees followees =
        new Followees(
            authors.keySet().stream().mapToInt(replica.timeline.community().users()::id).toArray(),
            authors.values().stream().mapToLong(since -> since).toArray());
    long upTo = applied - random.nextInt((int) applied + 1);
    int limit = random.nextInt(25);
    Optional<Predicate<IndexedPost>> text =
        random.nextBoolean()
            ? Optional.empty()
            : Optional.of(post -> post.post().text().contains("7"));
    boolean withBoosts = random.nextBoolean();
    for (boolean oldest : List.of(false, true)) {
      compare(
          replica, new Selection(Optional.of(followees), 0, upTo, limit, oldest, withBoosts, text));
      long behind = random.nextInt((int) applied + 1);
      compare(
          replica, new Selection(Optional.empty(), behind, upTo, limit, oldest, withBoosts, text));
    }
  }

  private void compare(TestReplica replica, Selection wanted) {
    assertThat(replica.reads.posts(wanted))
        .as(wanted.toString())
        .isEqualTo(model.reads().posts(wanted));
  }

  private void compareRun(TestReplica replica, Random random) {
    long applied = replica.reads.appliedIndex();
    if (applied == 0) {
      return;
    }
    long from = 1 + random.nextInt((int) applied);
    Run run = replica.reads.run(from, random.nextInt(2000));
    assertThat(run.firstIndex()).isEqualTo(from);
    assertThat(run.count()).isPositive();
    assertThat(entries(run)).isEqualTo(modelEntries(from, from + run.count() - 1));
  }

  private static List<Entry> entries(Run run) {
    return EntryCodec.decode(run.entries()).stream().map(StoredTimelineTest::settled).toList();
  }

  private List<Entry> modelEntries(long firstIndex, long lastIndex) {
    return LongStream.rangeClosed(firstIndex, lastIndex)
        .mapToObj(index -> settled(model.entry(index)))
        .toList();
  }

  /** Leaves out the description of an upload, which stays until the replica's disk comes to it. */
  private static Entry settled(Entry entry) {
    return entry.command() instanceof Command.AddPicture
        ? MemoryTimeline.withoutTexts(entry)
        : entry;
  }

  private void compareAll(TestReplica replica) {
    List<Entry> followed = new ArrayList<>();
    while (followed.size() < replica.reads.appliedIndex()) {
      Run run = replica.reads.run(followed.size() + 1, 1 << 20);
      followed.addAll(entries(run));
    }
    assertThat(followed).isEqualTo(modelEntries(1, model.reads().appliedIndex()));
    assertThat(followed)
        .extracting(Entry::command)
        .filteredOn(each -> each instanceof Command.Post || each instanceof Command.RemovedPost)
        .hasSize((int) replica.timeline.posts());
    compareGraph(followed, replica.reads.community());
    compareNewcomer(replica);
  }

  /** Whoever copies the log, without the texts that are gone, comes to the same state. */
  private static void compareNewcomer(TestReplica replica) {
    replica.store();
    StateMachine newcomer = new StateMachine();
    while (newcomer.appliedSlot() < replica.timeline.appliedSlot()) {
      for (Slot slot : replica.reads.slots(newcomer.appliedSlot() + 1, 1 << 20)) {
        newcomer.apply(slot.slot(), EntryCodec.decode(slot.entries()));
      }
    }
    assertThat(newcomer.stateHash()).isEqualTo(replica.timeline.stateHash());
    assertThat(Graphs.accounts(newcomer.community()))
        .isEqualTo(Graphs.accounts(replica.timeline.community()));
    assertThat(Graphs.community(newcomer.community()))
        .isEqualTo(Graphs.community(replica.timeline.community()));
  }

  private static void compareGraph(List<Entry> entries, Community community) {
    Map<String, Map<String, Long>> lists = Graphs.read(entries);
    assertThat(Graphs.users(community)).containsExactlyElementsOf(lists.keySet());
    lists.forEach((user, followees) -> {
      Followees found =
          community.follows().followees(community.users().id(user), 0, Integer.MAX_VALUE);
      assertThat(Graphs.followees(community, user)).containsExactlyElementsOf(followees.keySet());
      assertThat(found.since()).containsExactly(followees.values().toArray(Long[]::new));
    });
  }

  @Test
  void nothingBeyondTheAppliedIndexCanBeRead() {
    try (TestReplica replica = new TestReplica(folder, 100)) {
      replica.commit(new Command.CreateUser("ann"));
      assertThatThrownBy(() -> replica.reads.run(2, 100))
          .hasMessage("index 2 is not applied; the applied index is 1");
      assertThatThrownBy(() -> replica.reads.run(0, 100))
          .isInstanceOf(IllegalArgumentException.class);
      Followees ann = Followees.only(0);
      assertThatThrownBy(() -> replica.reads.posts(Selection.newest(ann, 2, 20)))
          .isInstanceOf(IllegalArgumentException.class);
      assertThat(replica.reads.posts(Selection.newest(ann, 0, 20)).posts()).isEmpty();
    }
  }

  @Test
  void slotsAreAllAppliedOnesWithTheirWholeBatches() {
    try (TestReplica replica = new TestReplica(folder, 100)) {
      replica.commit(new Command.CreateUser("ann"), new Command.CreateUser("ann"));
      replica.commit(List.of());
      // Until the last one is stored they may come from two places, and in two parts.
      eventually().until(() -> replica.reads.slots(1, 1000).size() == 3);
      List<Slot> slots = replica.reads.slots(1, 1000);
      assertThat(slots).extracting(Slot::slot).containsExactly(1L, 2L, 3L);
      assertThat(slots).extracting(Slot::epoch).containsOnly("1@1");
      assertThat(EntryCodec.decode(slots.get(1).entries())).hasSize(2);
      assertThat(replica.reads.slots(1, 1)).hasSize(1);
      assertThat(replica.reads.slots(4, 1000)).isEmpty();
    }
  }

  /** Or a search through many posts would keep others waiting. */
  @Test
  void whatOneSearchCostsIsBoundedAndTheNextOneGoesOn() {
    int posts = 12_000;
    try (TestReplica replica = new TestReplica(folder, 5_000)) {
      Command needle = new Command.Post("ann", "needle", 0, 0, false);
      Command hay = new Command.Post("ann", "hay", 0, 0, false);
      replica.commit(new Command.CreateUser("ann"), needle);
      for (int i = 0; i < posts; i += 500) {
        replica.commit(Collections.nCopies(500, hay).toArray(Command[]::new));
      }
      replica.commit(needle);
      assertThat(search(replica, Optional.empty(), false)).containsExactly(posts + 3L, 2L);
      assertThat(search(replica, Optional.empty(), true)).containsExactly(2L, posts + 3L);
      Optional<Followees> ann = Optional.of(Followees.only(0));
      assertThat(search(replica, ann, false)).containsExactly(posts + 3L, 2L);
    }
  }

  @Test
  void publicTimelineSkipsLongRunsOfOtherCommands() {
    Command post = new Command.Post("ann", "text", 0, 0, false);
    List<Command> pair =
        List.of(new Command.Follow("bob", "ann"), new Command.Unfollow("bob", "ann"));
    Command[] others =
        Collections.nCopies(500, pair).stream().flatMap(List::stream).toArray(Command[]::new);
    try (TestReplica replica = new TestReplica(folder, 1_000)) {
      replica.commit(new Command.CreateUser("ann"), new Command.CreateUser("bob"), post);
      for (int i = 0; i < 11; i++) {
        replica.commit(others);
      }
      replica.commit(post);
      replica.store();
      assertOnePage(replica, 3L, 11_004L);
    }
    try (TestReplica restarted = new TestReplica(folder, 1_000)) {
      assertOnePage(restarted, 3L, 11_004L);
    }
  }

  private static void assertOnePage(TestReplica replica, Long... posts) {
    for (boolean oldest : List.of(false, true)) {
      Found page =
          replica.reads.posts(
              new Selection(
                  Optional.empty(),
                  0,
                  replica.reads.appliedIndex(),
                  9,
                  oldest,
                  false,
                  Optional.empty()));
      assertThat(page.posts()).extracting(IndexedPost::index).containsExactly(posts);
      assertThat(page.goOnAt()).isZero();
    }
  }

  private static List<Long> search(
      TestReplica replica, Optional<Followees> authors, boolean oldest) {
    List<Long> found = new ArrayList<>();
    long behind = 0;
    long upTo = replica.reads.appliedIndex();
    int searches = 0;
    for (long goOnAt = 1; goOnAt > 0; searches++) {
      Found part =
          replica.reads.posts(
              new Selection(
                  authors,
                  behind,
                  upTo,
                  9,
                  oldest,
                  false,
                  Optional.of(post -> post.post().text().equals("needle"))));
      part.posts().forEach(post -> found.add(post.index()));
      goOnAt = part.goOnAt();
      behind = oldest ? goOnAt : behind;
      upTo = oldest ? upTo : goOnAt;
    }
    assertThat(searches).isBetween(2, 15);
    return found;
  }
}
