package parley.timelineservice.store.postings;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.timelineservice.store.TestReplica.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.log.Command;
import parley.log.More;
import parley.log.PostingKind;
import parley.testing.Sampled;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.Script;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.TimelineReads.Lists;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.store.TestReplica;

/** The lists of the posting index, compared with those that a map has of the same commands. */
public class PostingIndexTest {

  private static final long F1 = 0xF1;
  private static final int USERS = 6;
  private static final int POSTINGS = 25;

  /** Nothing is missing at a start, or everything that is missing is read later. */
  private static final List<PostingIndex.Sizes> SIZES =
      List.of(
          new PostingIndex.Sizes(POSTINGS, Integer.MAX_VALUE, 20),
          new PostingIndex.Sizes(POSTINGS, 0, 20));

  @TempDir Path folder;

  private final Map<Long, List<Long>> lists = new TreeMap<>();
  private final TreeSet<Long> removed = new TreeSet<>();
  private final TreeSet<Long> removedWithAuthor = new TreeSet<>();
  private TestReplica replica;
  private long number = 1;

  private void open(PostingIndex.Sizes sizes) {
    replica = new TestReplica(folder, sizes);
  }

  private void createUsers() {
    replica.commit(Script.register(F1, 1, 0));
    commit(IntStream.range(0, USERS).mapToObj(i -> new Command.CreateUser("user" + i)).toList());
  }

  private void commit(List<? extends Command> commands) {
    Script script = Script.of(F1, number);
    commands.forEach(script::add);
    number += commands.size();
    AppliedSlot applied = replica.commit(script.entries());
    for (int i = 0; i < applied.count(); i++) {
      for (long key : applied.keys().get(i)) {
        lists.computeIfAbsent(key, k -> new ArrayList<>()).add(applied.firstIndex() + i);
      }
    }
    for (Change change : applied.changes()) {
      if (change instanceof Change.TextRemoved text) {
        removed.add(text.index());
      } else if (change instanceof Change.UserRemoved user) {
        removedWithAuthor.addAll(all(PostingKind.POSTS.key(user.id())));
      }
    }
  }

  /** A post that may have tags, mention users, and answer another post. */
  private Command command(Random random) {
    int user = random.nextInt(USERS);
    String author = "user" + user;
    long applied = replica.reads.appliedIndex();
    List<Long> posts = all(PostingKind.POSTS.key(user));
    if (random.nextInt(12) == 0 && !posts.isEmpty()) {
      return new Command.RemovePost(author, posts.get(random.nextInt(posts.size())));
    }
    if (applied > 800 && random.nextInt(200) == 0 && user > 2) {
      return new Command.RemoveUser(author);
    }
    String text = random.nextInt(3) == 0 ? "a #tag" + random.nextInt(4) + " and #more" : "a text";
    Command.Post post = new Command.Post(author, text, 1, 0, true);
    return random.nextInt(3) > 0
        ? post
        : post.with(
            new More(
                1 + random.nextInt((int) applied),
                "user" + random.nextInt(USERS),
                List.of("user" + random.nextInt(USERS)),
                ""));
  }

  /** Asks again while the index is being made anew. */
  public static <T> T whenComplete(Callable<T> question) {
    return eventually()
        .ignoreExceptionsMatching(TimelineReads.Incomplete.class::isInstance)
        .until(question, answer -> true);
  }

  private void compare(Random random) {
    long applied = replica.reads.appliedIndex();
    long upTo = random.nextBoolean() ? applied : 1 + random.nextInt((int) applied);
    long behind = random.nextBoolean() ? 0 : random.nextInt((int) applied);
    int limit = random.nextInt(12);
    List<Long> some = new ArrayList<>(lists.keySet());
    // All others lose the posts of removed users some time later.
    some.removeIf(key ->
        !removedWithAuthor.isEmpty()
            && !PostingKind.POSTS.has(key)
            && !PostingKind.REPLIES.has(key));
    some.addAll(List.of(PostingKind.POSTS.key(99), PostingKind.LIKES.key(3)));
    Collections.shuffle(some, random);
    long[] keys = some.stream().mapToLong(key -> key).limit(20).toArray();
    for (boolean oldest : List.of(false, true)) {
      Lists wanted = new Lists(keys, behind, upTo, limit, oldest);
      assertThat(whenComplete(() -> replica.reads.lists(wanted)))
          .as("behind %d, up to %d, %d of them", behind, upTo, limit)
          .isEqualTo(Arrays.stream(keys).mapToObj(key -> list(key, wanted)).toList());
    }
    long[] posts = IntStream.range(0, USERS).mapToLong(PostingKind.POSTS::key).toArray();
    assertThat(whenComplete(() -> replica.reads.lengths(posts, upTo)))
        .containsExactly(
            Arrays.stream(posts)
                .mapToInt(key -> (int) all(key).stream().filter(i -> i <= upTo).count())
                .toArray());
  }

  private List<Long> all(long key) {
    return lists.getOrDefault(key, List.of());
  }

  private List<Long> list(long key, Lists wanted) {
    List<Long> found = new ArrayList<>(all(key));
    found.removeIf(i -> i <= wanted.behindIndex() || i > wanted.upToIndex() || removed.contains(i));
    if (PostingKind.REPLIES.has(key)) {
      found.removeAll(removedWithAuthor);
    }
    if (!wanted.oldest()) {
      Collections.reverse(found);
    }
    return found.subList(0, Math.min(found.size(), wanted.limit()));
  }

  /** Counted at a start, from the files or from the log. */
  private void comparePostCounts() {
    for (int user = 0; user < USERS; user++) {
      int id = user;
      List<Long> posts = new ArrayList<>(all(PostingKind.POSTS.key(id)));
      posts.removeAll(removed);
      posts.removeAll(removedWithAuthor);
      eventually().until(() -> replica.reads.community().posts().countOf(id) == posts.size());
    }
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.getFileName().toString().startsWith("index.")).toList();
    }
  }

  private void damageOneFile(Random random) throws IOException {
    List<Path> files = files();
    if (files.isEmpty()) {
      return;
    }
    Path victim = files.get(random.nextInt(files.size()));
    byte[] bytes = Files.readAllBytes(victim);
    int at = random.nextInt(bytes.length);
    switch (random.nextInt(4)) {
      case 0 -> Files.delete(victim);
      case 1 -> Files.write(victim, Arrays.copyOf(bytes, at));
      case 2 -> {
        bytes[at] ^= 4;
        Files.write(victim, bytes);
      }
      default -> Files.copy(victim, folder.resolve("index.3-unfinished"));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  @Sampled
  void listsAreRightWhateverWasMergedRemovedAndDamaged(long seed) throws IOException {
    Random random = new Random(seed);
    open(SIZES.get(0));
    createUsers();
    for (int step = 0; step < 300; step++) {
      commit(Stream.generate(() -> command(random)).limit(random.nextInt(12)).toList());
      if (random.nextInt(40) == 0) {
        replica.close();
        damageOneFile(random);
        open(SIZES.get(random.nextInt(2)));
        compare(random);
        comparePostCounts();
      }
      if (random.nextInt(5) == 0) {
        compare(random);
      }
    }
    replica.close();
  }

  @Test
  @Tag("exhaustive")
  void longListsGoThroughManyBlocks() {
    Random random = new Random(1);
    open(new PostingIndex.Sizes(15_000, Integer.MAX_VALUE, 20));
    createUsers();
    for (int i = 0; i < 40; i++) {
      commit(
          IntStream.range(0, 1_000)
              .mapToObj(j -> {
                String author = "user" + (j % 50 == 0 ? 1 + random.nextInt(USERS - 1) : 0);
                return new Command.Post(author, "text", 1, 0, true);
              })
              .toList());
    }
    for (int start = 0; start < 2; start++) {
      for (int i = 0; i < 50; i++) {
        compare(random);
      }
      replica.write();
      replica.close();
      open(new PostingIndex.Sizes(15_000, Integer.MAX_VALUE, 20));
    }
    replica.close();
  }

  /** Or somebody with the disk could find out the tags of a removed post. */
  @Test
  void filesForgetTheTagsAndRepliesOfWhatWasRemoved() throws IOException {
    open(SIZES.get(0));
    createUsers();
    long tag = PostingKind.tag("secret");
    for (int i = 0; i < 100; i++) {
      String author = "user" + i % 3;
      commit(List.of(new Command.Post(author, "a #secret", 1, 0, true)));
    }
    long kept =
        all(tag).stream().filter(index -> all(PostingKind.POSTS.key(0)).contains(index)).count();
    commit(List.of(new Command.RemoveUser("user1")));
    commit(
        all(PostingKind.POSTS.key(2)).stream()
            .map(index -> new Command.RemovePost("user2", index))
            .toList());
    commit(Collections.nCopies(POSTINGS, new Command.Post("user0", "a text", 1, 0, true)));
    replica.write();
    long upTo = replica.reads.appliedIndex();
    eventually().until(() -> replica.reads.lengths(new long[] {tag}, upTo)[0] == kept);
    replica.close();
  }

  /** Commits enough posts of one user to fill a file. */
  private long fillFile(String author, String text) {
    commit(Collections.nCopies(POSTINGS, new Command.Post(author, text, 1, 0, true)));
    return replica.reads.appliedIndex();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void deletingAUserRewritesOnlyTheFilesWithHerPostsAndEdits(boolean withRestart)
      throws IOException {
    open(
        withRestart
            ? new PostingIndex.Sizes(POSTINGS, Integer.MAX_VALUE, Integer.MAX_VALUE)
            : SIZES.get(0));
    replica.raiseFormat();
    createUsers();
    Path unrelated = folder.resolve("index.1-" + fillFile("user0", "a text"));
    long post = fillFile("user1", "a #secret");
    commit(List.of(new Command.EditPost("user1", post, "another #secret", More.NONE)));
    long upTo = fillFile("user0", "a text");
    replica.store();
    eventually().until(() -> Files.exists(folder.resolve("index." + (post + 1) + "-" + upTo)));
    FileTime marker = FileTime.fromMillis(0);
    Files.setLastModifiedTime(unrelated, marker);
    long[] keys = {PostingKind.tag("secret"), PostingKind.edits(PostingKind.tag("secret"))};
    assertThat(replica.reads.lengths(keys, upTo)).doesNotContain(0);

    commit(List.of(new Command.RemoveUser("user1")));
    replica.store();
    if (withRestart) {
      replica.close();
      open(SIZES.get(0));
    }

    eventually().until(() -> Arrays.stream(replica.reads.lengths(keys, upTo)).sum() == 0);
    replica.close();
    assertThat(Files.getLastModifiedTime(unrelated)).isEqualTo(marker);
  }
}
