package parley.timelineservice.store.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.Term;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.NIOFSDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.concurrent.Cancellation;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.Picture;
import parley.log.Poll;
import parley.log.SearchQuery;
import parley.testing.Sampled;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.store.TestReplica;

@Tag("exhaustive")
class SearchIndexerTest {
  private static final List<String> WORDS =
      List.of("the", "a", "white", "rabbit", "café", "Hausaufgaben", "東京都", "😀", "#tea");
  private static final List<String> QUERIES =
      List.of(
          "rabbit",
          "a",
          "the a",
          "cafe white",
          "\"white rabbit\"",
          "aufgaben",
          "京",
          "😀",
          "#tea",
          "is:reply",
          "-is:reply -has:media rabbit",
          "has:media the",
          "during:1970-01-02",
          "nothing");

  @TempDir Path folder;
  private TestReplica replica;
  private SearchIndexer indexer;
  private long nanos;
  private long freeBytes = Long.MAX_VALUE;
  private double idleProcessors = 1;
  private long purgeableBytes = Machine.LOCAL.purgeableBytes();
  private int checked;

  @BeforeEach
  void create() {
    open("timeline");
    replica.raiseFormat();
    replica.commit(new Command.CreateUser("ann"), new Command.CreateUser("bob"));
  }

  private void open(String data) {
    replica = new TestReplica(folder.resolve(data));
    indexer =
        replica.reads.indexIn(
            folder.resolve("search"),
            new Machine() {
              @Override
              public long nanoTime() {
                return nanos;
              }

              @Override
              public long freeBytes(Path any) {
                return freeBytes;
              }

              @Override
              public double idleProcessors() {
                return idleProcessors;
              }

              @Override
              public long purgeableBytes() {
                return purgeableBytes;
              }
            });
  }

  @AfterEach
  void close() throws IOException {
    indexer.close();
    replica.close();
  }

  private void crash() throws IOException {
    close();
    open("timeline");
  }

  private void pass(int seconds) {
    replica.store();
    for (int second = 0; second < seconds; second += 10) {
      nanos += TimeUnit.SECONDS.toNanos(10);
      do {
        indexer.enforceDeadline();
      } while (indexer.step());
    }
  }

  private long post(String author, String text) {
    return replica.commit(new Command.Post(author, text, 0, 0, false)).lastIndex();
  }

  private void postMany(int count) {
    replica.commit(
        Collections.nCopies(count, new Command.Post("ann", "filler", 0, 0, false))
            .toArray(Command[]::new));
  }

  private List<Long> find(String words) {
    return find(words, true, false, 20);
  }

  /** Reads all pages. */
  private List<Long> find(String words, boolean withIndex, boolean oldest, int limit) {
    SearchQuery query = SearchQuery.parse(words, true);
    List<Long> all = new ArrayList<>();
    long after = 0;
    long upTo = replica.reads.appliedIndex();
    checked = 0;
    while (true) {
      TimelineReads.Found page =
          replica.reads.posts(
              new TimelineReads.Selection(
                  Optional.empty(),
                  after,
                  upTo,
                  limit,
                  oldest,
                  false,
                  Optional.of(post -> {
                    checked++;
                    return query.matches(post.post());
                  }),
                  Optional.of(query).filter(any -> withIndex)));
      List<Long> found = page.posts().stream().map(TimelineReads.IndexedPost::index).toList();
      all.addAll(oldest ? all.size() : 0, found);
      long next =
          found.size() < limit ? page.goOnAt() : oldest ? found.get(limit - 1) : found.get(0) - 1;
      if (next == 0) {
        return all;
      }
      after = oldest ? next : after;
      upTo = oldest ? upTo : next;
    }
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("search"))) {
      return files.sorted().toList();
    }
  }

  /** Counts deleted documents, too, and checks that the folder holds nothing but the commit. */
  private int onDisk(String gram) throws IOException {
    try (Directory directory = new NIOFSDirectory(folder.resolve("search"));
        DirectoryReader reader = DirectoryReader.open(directory)) {
      assertThat(directory.listAll())
          .filteredOn(name -> !name.equals("write.lock"))
          .hasSameElementsAs(reader.getIndexCommit().getFileNames());
      return reader.docFreq(new Term("text", gram));
    }
  }

  private void assertIndexed(String words, long post) {
    assertThat(find(words)).containsExactly(post);
    assertThat(checked).isOne();
    assertThat(indexer.status()).isEqualTo(new TimelineReads.SearchStatus(0, ""));
  }

  @ParameterizedTest
  @CsvSource({"1, 20", "1, 150", "2, 150"})
  @Sampled
  void findsWhatAScanFinds(int seed, int steps) throws IOException {
    Random random = new Random(seed);
    Supplier<String> text =
        () -> random.ints(3, 0, WORDS.size()).mapToObj(WORDS::get).collect(Collectors.joining(" "));
    List<Long> posts = new ArrayList<>(List.of(post("ann", "first")));
    for (int step = 0; step < steps; step++) {
      long some = posts.get(random.nextInt(posts.size()));
      More more =
          switch (random.nextInt(4)) {
            case 0 -> new More(some, "ann", List.of(), text.get());
            case 1 ->
                More.NONE.withPictures(
                    List.of(
                        new Picture(1, ByteString.copyFrom(new byte[32]), 1, 1, text.get(), 1)));
            default -> More.NONE;
          };
      switch (random.nextInt(12)) {
        case 0 -> replica.commit(new Command.RemovePost("ann", some));
        case 1, 2, 3 -> replica.commit(new Command.EditPost("ann", some, text.get(), More.NONE));
        case 4 -> pass(10 + 120 * random.nextInt(2));
        case 5 -> indexer.step();
        case 6 -> post("bob", text.get());
        default ->
            posts.add(
                replica
                    .commit(
                        new Command.Post("ann", text.get(), 0, 0, false)
                            .with(more)
                            .at(random.nextInt(3) * 86_400_000L))
                    .lastIndex());
      }
      if (step == 100) {
        replica.commit(new Command.RemoveUser("bob"));
      }
      if (step % 40 == 39) {
        crash();
      }
      for (String query : QUERIES) {
        assertThat(find(query, true, random.nextBoolean(), 5 + random.nextInt(20)))
            .as("%s at step %d", query, step)
            .isEqualTo(find(query, false, false, 1_000));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void removedTextsLeaveTheDisk(boolean withCrash) throws IOException {
    long removed = post("ann", "apple");
    long edited = post("ann", "lemon");
    post("bob", "mango");
    long kept = post("ann", "peach");
    pass(10);
    assertThat(onDisk("APPLE") + onDisk("LEMON") + onDisk("MANGO")).isEqualTo(3);

    replica.commit(
        new Command.RemovePost("ann", removed),
        new Command.EditPost("ann", edited, "melon", More.NONE),
        new Command.RemoveUser("bob"));
    assertThat(find("melon")).containsExactly(edited);
    assertThat(Stream.of("apple", "lemon", "mango").map(this::find)).allMatch(List::isEmpty);
    if (withCrash) {
      replica.store();
      crash();
    }
    pass(withCrash ? 10 : 130);

    assertThat(onDisk("APPLE") + onDisk("LEMON") + onDisk("MANGO")).isZero();
    assertIndexed("melon", edited);
    assertIndexed("peach", kept);
  }

  @Test
  void watchdogDeletesTheIndexOfAStalledIndexer() throws IOException {
    long removed = post("ann", "apple");
    long kept = post("ann", "peach");
    pass(10);
    replica.commit(new Command.RemovePost("ann", removed));
    nanos += TimeUnit.MINUTES.toNanos(8) + 1;
    indexer.enforceDeadline();

    assertThat(files()).isEmpty();
    assertThat(find("peach")).containsExactly(kept);
    assertThat(indexer.status().notice()).contains("within 8 minutes");
    pass(10);
    assertThat(onDisk("APPLE")).isZero();
    assertIndexed("peach", kept);
  }

  @ParameterizedTest
  @ValueSource(strings = {"flipped", "flipped while down", "truncated", "deleted"})
  void damagedIndexIsRebuilt(String damage) throws IOException {
    long kept = post("ann", "peach");
    postMany(5);
    pass(40);
    if (damage.endsWith("down")) {
      crash();
    }
    Path segment =
        files().stream().filter(file -> file.toString().endsWith(".cfs")).findAny().orElseThrow();
    byte[] bytes = Files.readAllBytes(segment);
    bytes[bytes.length / 2] ^= 1;
    Files.write(segment, damage.equals("truncated") ? new byte[0] : bytes);
    if (damage.equals("deleted")) {
      MoreFiles.deleteRecursively(segment.getParent(), RecursiveDeleteOption.ALLOW_INSECURE);
    }
    if (damage.equals("truncated")) {
      assertThat(find("peach")).containsExactly(kept);
    } else {
      pass(10);
    }

    assertThat(indexer.status().notice()).contains("unavailable");
    assertThat(find("peach")).containsExactly(kept);
    pass(10);
    assertIndexed("peach", kept);
  }

  @Test
  void indexOfOtherDataIsRebuilt() throws IOException {
    postMany(5);
    pass(10);
    close();
    open("restored");
    replica.raiseFormat();
    replica.commit(new Command.CreateUser("ann"));
    long kept = post("ann", "peach");
    pass(20);

    assertThat(onDisk("FILLE")).isZero();
    assertIndexed("peach", kept);
    assertThatThrownBy(() -> new LuceneIndex(folder.resolve("search"), 12, kept))
        .hasMessageContaining("other data");
  }

  @Test
  void olderFormatHasNoIndex() throws IOException {
    pass(10);
    close();
    open("older");
    replica.commit(new Command.CreateUser("ann"));
    long kept = post("ann", "peach");
    pass(20);

    assertThat(files()).isEmpty();
    assertThat(find("peach")).containsExactly(kept);
  }

  @Test
  void indexLeavesAFullDiskToTheLog() throws IOException {
    long kept = post("ann", "peach");
    pass(10);
    freeBytes = 200_000_000;
    pass(20);
    assertThat(files()).isEmpty();
    freeBytes = 400_000_000;
    pass(60);
    assertThat(indexer.status().notice()).contains("512 MB of free disk space");
    freeBytes = 600_000_000;
    pass(40);
    assertIndexed("peach", kept);
  }

  @Test
  void burstOnABusyMachinePausesPostsButNotRemovals() throws IOException {
    long removed = post("ann", "apple");
    pass(10);
    idleProcessors = 0.9;
    long kept = post("ann", "peach");
    replica.commit(new Command.RemovePost("ann", removed));
    postMany(11_000);
    pass(10);

    assertThat(onDisk("APPLE") + onDisk("PEACH")).isZero();
    assertThat(indexer.status().notice()).contains("being built");
    assertThat(find("peach")).containsExactly(kept);
    pass(10);
    assertIndexed("peach", kept);
  }

  /** Builds four segments with posts of both users, and treats them as an index of about 6 GB. */
  private void buildLargeIndex() throws IOException {
    for (int segment = 0; segment < 4; segment++) {
      post("bob", "mango");
      postMany(3);
      pass(10);
    }
    long bytes = 0;
    for (Path file : files()) {
      bytes += Files.size(file);
    }
    purgeableBytes = bytes / 6;
  }

  @Test
  void largeIndexServesSearchesThroughoutALongPurge() throws IOException {
    long kept = post("ann", "peach");
    buildLargeIndex();
    replica.commit(new Command.RemoveUser("bob"));
    replica.store();

    int minutes = 0;
    for (; onDisk("MANGO") > 0 && minutes < 60; minutes += 3) {
      nanos += TimeUnit.MINUTES.toNanos(3);
      indexer.enforceDeadline();
      indexer.step();
      assertIndexed("peach", kept);
    }
    assertThat(minutes).as("the delay, and one step for each segment").isEqualTo(12 + 4 * 3);
  }

  @Test
  void watchdogKeepsTheLongerDeadlineOfALargeIndex() throws IOException {
    buildLargeIndex();
    replica.commit(new Command.RemoveUser("bob"));
    nanos += TimeUnit.MINUTES.toNanos(40);
    indexer.enforceDeadline();
    assertThat(files()).isNotEmpty();

    nanos += TimeUnit.MINUTES.toNanos(8);
    indexer.enforceDeadline();
    assertThat(files()).isEmpty();
  }

  @Test
  void verificationTakesBoundedStepsThatCoverAllFiles() throws IOException {
    try (LuceneIndex index = new LuceneIndex(folder.resolve("search"), 1, 1)) {
      index.add(
          PostSchema.document(1, 0, new Command.Post("ann", "peach", 0, 0, false), GroupRef.NONE));
      index.commit(new LuceneIndex.Cursors(1, 1));
      List<Long> sizes = new ArrayList<>();
      List<Long> steps = new ArrayList<>();
      for (Path file : files()) {
        if (!file.endsWith("write.lock")) {
          sizes.add(Files.size(file));
          steps.add(index.verify(1));
        }
      }
      assertThat(steps).hasSizeGreaterThan(2).containsExactlyInAnyOrderElementsOf(sizes);
    }
  }

  @Test
  void cancelledSearchStopsAndLeavesTheIndexIntact() {
    long kept = post("ann", "peach");
    pass(10);
    Iterator<Boolean> isCancelled = List.of(false, true).iterator();

    assertThatThrownBy(() -> Cancellation.run(isCancelled::next, () -> find("apple")))
        .isInstanceOf(CancellationException.class);
    assertIndexed("peach", kept);
  }

  @Test
  void slowPurgeWarns() {
    postMany(5);
    pass(10);
    replica.commit(new Command.RemovePost("ann", 3));
    pass(110);
    nanos += TimeUnit.SECONDS.toNanos(10);
    assertThat(indexer.step()).isTrue();
    nanos += TimeUnit.MINUTES.toNanos(4);
    indexer.step();

    assertThat(indexer.status().notice()).contains("cannot be purged in 10 minutes");
  }

  @Test
  void indexesFileNamesAndPollOptions() {
    More more =
        More.NONE
            .withPoll(new Poll(List.of("Planetarium", "مدرسة"), false, false, 1))
            .withDocuments(
                List.of(
                    Picture.ofDocument(
                        ByteString.copyFrom(new byte[32]), "Timetable autumn.pdf", 100)));
    long post = replica.commit(new Command.Post("ann", "Look", 0, 0, false).with(more)).lastIndex();
    postMany(3);
    pass(20);

    List.of("timetable", "planetarium", "مدرسه").forEach(word -> assertIndexed(word, post));
  }

  private void passSecond() {
    nanos += TimeUnit.SECONDS.toNanos(1);
    do {
      indexer.enforceDeadline();
    } while (indexer.step());
  }

  @Test
  void aMachineThatIsBusyWithReadsGetsOneStepASecond() throws IOException {
    idleProcessors = 0.5;
    postMany(8_000);
    pass(10);
    // The first four seconds still belong to the burst.
    for (int second = 0; second < 10; second++) {
      passSecond();
    }
    assertThat(onDisk("FILLE")).isEqualTo(6 * 256);

    idleProcessors = 0.9;
    passSecond();
    assertThat(onDisk("FILLE")).isEqualTo(8_000);
  }

  @Test
  void anEndlessBurstDoesNotStarveTheIndexer() throws IOException {
    idleProcessors = 0;
    for (int second = 0; second < 60; second += 10) {
      postMany(1_100);
      pass(10);
    }
    assertThat(onDisk("FILLE")).isEqualTo(2 * 256);
  }

  @Test
  void aLullDoesNotEndABurst() throws IOException {
    idleProcessors = 0;
    postMany(3_000);
    pass(10);
    idleProcessors = 2;
    passSecond();
    assertThat(onDisk("FILLE")).isZero();
    pass(10);
    assertThat(onDisk("FILLE")).isEqualTo(3_000);
  }
}
