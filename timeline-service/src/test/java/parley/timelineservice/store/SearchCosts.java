package parley.timelineservice.store;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import parley.log.Command;
import parley.log.SearchQuery;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.store.search.Machine;
import parley.timelineservice.store.search.SearchIndexer;

/**
 * Measures search on one replica's storage. {@code write FOLDER CORPUS POSTS} writes posts of about
 * 100 characters, each joined from random passages of a text file. {@code build FOLDER} builds the
 * index, {@code query FOLDER} times searches, and {@code purge FOLDER USER} removes a user who has
 * posts in every segment.
 */
final class SearchCosts {
  private static final int AUTHORS = 1_000;
  private static final int BATCH = 200;
  private static final int TEXT_CHARS = 97;
  private static final int PASSAGE_WORDS = 4;
  private static final int PAGE = 21;

  private SearchCosts() {}

  public static void main(String[] arguments) throws IOException {
    Path folder = Path.of(arguments[1]);
    if (arguments[0].equals("write")) {
      write(folder, Path.of(arguments[2]), Integer.parseInt(arguments[3]));
      return;
    }
    try (TestReplica replica = new TestReplica(folder.resolve("timeline"));
        SearchIndexer indexer = replica.reads.indexIn(folder.resolve("search"), Machine.LOCAL)) {
      replica.raiseFormat();
      if (arguments[0].equals("purge")) {
        replica.commit(new Command.RemoveUser(arguments[2]));
      } else {
        replica.commit(new Command.Post("user0", "last", 0, 0, true));
      }
      replica.store();
      work(indexer);
      if (arguments[0].equals("query")) {
        query(replica.reads);
      }
    }
  }

  private static void work(SearchIndexer indexer) {
    long before = liveHeap();
    long most = before;
    long start = System.nanoTime();
    long cpu = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    for (int steps = 1; indexer.step(); steps++) {
      most = steps % 200 == 0 ? Math.max(most, liveHeap()) : most;
    }
    System.out.printf(
        "%.1f s, %.1f s of processor time; live heap +%d MB at most, +%d MB at rest; %s%n",
        (System.nanoTime() - start) / 1e9,
        (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - cpu) / 1e9,
        (most - before) >> 20,
        (liveHeap() - before) >> 20,
        indexer.status());
  }

  private static long liveHeap() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  /** Takes the queries from 200 posts of random age. */
  private static void query(TimelineReads reads) {
    SortedSet<Long> indexes =
        new TreeSet<>(new Random(2).longs(200, 2 * AUTHORS, reads.appliedIndex()).boxed().toList());
    List<List<String>> posts =
        reads.commands(indexes).stream()
            .map(one ->
                List.of(
                    ((Command.Post) one.entry().command())
                        .text()
                        .replace("\"", " ")
                        .split(" +", 0)))
            .filter(words -> words.size() > 6)
            .toList();
    time("warm-up", reads, posts, words -> words.get(0));
    time("rare word", reads, posts, words -> words.get(words.size() - 1));
    time("phrase of 2", reads, posts, words -> '"' + String.join(" ", words.subList(3, 5)) + '"');
    time("phrase of 4", reads, posts, words -> '"' + String.join(" ", words.subList(2, 6)) + '"');
    time("any word", reads, posts, words -> words.get(1));
    time("the + rare word", reads, posts, words -> "the " + words.get(words.size() - 1));
    time("one letter", reads, posts, words -> words.get(1).substring(0, 1));
  }

  private static void time(
      String kind,
      TimelineReads reads,
      List<List<String>> posts,
      Function<List<String>, String> text) {
    double[] ms = new double[posts.size()];
    int exhausted = 0;
    for (int i = 0; i < ms.length; i++) {
      long start = System.nanoTime();
      SearchQuery query = SearchQuery.parse(text.apply(posts.get(i)), false);
      int missing = PAGE;
      for (long upTo = reads.appliedIndex(); upTo != 0; ) {
        TimelineReads.Found found =
            reads.posts(
                new TimelineReads.Selection(
                    Optional.empty(),
                    0,
                    upTo,
                    missing,
                    false,
                    false,
                    Optional.of(post -> query.matches(post.post())),
                    Optional.of(query)));
        missing -= found.posts().size();
        upTo = found.goOnAt();
      }
      ms[i] = (System.nanoTime() - start) / 1e6;
      exhausted += missing > 0 ? 1 : 0;
    }
    Arrays.sort(ms);
    System.out.printf(
        "%s: median %.1f, 95th percentile %.1f, most %.1f ms; %d of %d searched all posts%n",
        kind, ms[ms.length / 2], ms[ms.length * 95 / 100], ms[ms.length - 1], exhausted, ms.length);
  }

  private static void write(Path folder, Path corpus, int posts) throws IOException {
    String[] words =
        new String(Files.readAllBytes(corpus), StandardCharsets.UTF_8).split("[\\s%]+", -1);
    Random random = new Random(1);
    try (TestReplica replica = new TestReplica(folder.resolve("timeline"))) {
      for (int author = 0; author < AUTHORS; author++) {
        replica.commit(new Command.CreateUser("user" + author));
      }
      for (int post = 0; post < posts; ) {
        Command[] batch = new Command[BATCH];
        for (int i = 0; i < BATCH; i++, post++) {
          String author = "user" + random.nextInt(AUTHORS);
          batch[i] = new Command.Post(author, text(words, random), post, 0, true);
        }
        replica.commit(batch);
      }
      replica.store();
    }
  }

  /** Ends with two words joined into one, which is rare although its 5-grams are common. */
  private static String text(String[] words, Random random) {
    StringBuilder text = new StringBuilder();
    for (int count = 0, next = 0; text.length() < TEXT_CHARS - 10; count++) {
      next = count % PASSAGE_WORDS == 0 ? random.nextInt(words.length) : (next + 1) % words.length;
      text.append(words[next]).append(' ');
    }
    return text + words[random.nextInt(words.length)] + words[random.nextInt(words.length)];
  }
}
