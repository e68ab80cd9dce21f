package parley.timelineservice.store.tables;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import parley.log.Command;
import parley.log.More;
import parley.log.PostingKind;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.TimelineReads.Lists;
import parley.timelineservice.state.reads.TimelineReads.Selection;
import parley.timelineservice.store.TestReplica;

/**
 * Measures what edits and messages cost beside posts, in an empty folder that is its argument. All
 * times are processor times of threads, so other programs hardly change them.
 */
public final class TextCosts {

  private static final int USERS = 100;
  private static final int TEXTS = 20_000;
  private static final int BATCH = 50;
  private static final int ROUNDS = 15;
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final Random random = new Random(1);
  private final Path folder;

  private TextCosts(Path folder) {
    this.folder = folder;
  }

  public static void main(String[] arguments) throws IOException {
    new TextCosts(Path.of(arguments[0])).run();
  }

  private void run() throws IOException {
    write("to warm up", this::post, this::edit);
    write("posts", this::post, this::post);
    write("edits", this::post, this::edit);
    write("talks", i -> message(i, 0), i -> message(i, USERS + 1 + i % USERS));
    try (TestReplica plain = new TestReplica(folder.resolve("posts"));
        TestReplica edited = new TestReplica(folder.resolve("edits"))) {
      Map<String, Runnable> reads = new LinkedHashMap<>();
      addReads(reads, "not edited", plain.reads);
      addReads(reads, "all edited", edited.reads);
      print(reads);
    }
  }

  private static String user(int number) {
    return "user" + number % USERS;
  }

  private String text() {
    return StorageCosts.text(random).substring(5) + " #tea";
  }

  private Command post(int number) {
    return new Command.Post(user(number), text(), number, 0, true);
  }

  private Command edit(int number) {
    return new Command.EditPost(user(number), USERS + 1 + number, text(), More.NONE);
  }

  private Command message(int number, long talk) {
    return new Command.TalkMessage(
        user(number), talk, List.of(user(number + 1)), text(), More.NONE, Command.PostKey.NONE);
  }

  private void write(String name, IntFunction<Command> first, IntFunction<Command> second)
      throws IOException {
    Path own = Files.createDirectories(folder.resolve(name));
    try (TestReplica replica = new TestReplica(own)) {
      replica.commitProven(
          IntStream.range(0, USERS)
              .mapToObj(i -> new Command.CreateUser(user(i), Command.Profile.EMPTY, "hash", 1))
              .toArray(Command[]::new));
    }
    write(own, first);
    write(own, second);
  }

  private static void write(Path own, IntFunction<Command> commands) throws IOException {
    long size = StorageCosts.size(own);
    long nanos;
    long memory;
    try (TestReplica replica = new TestReplica(own)) {
      nanos = -writingNanos();
      memory = -replica.reads.community().bytes();
      for (int i = 0; i < TEXTS; i += BATCH) {
        replica.commitProven(
            IntStream.range(i, i + BATCH).mapToObj(commands).toArray(Command[]::new));
      }
      replica.store();
      nanos += writingNanos();
      memory += replica.reads.community().bytes();
    }
    System.out.printf(
        "%s, each %s: %d µs, %d bytes of the state; files grow by %d bytes%n",
        own.getFileName(),
        commands.apply(0).getClass().getSimpleName(),
        nanos / TEXTS / 1_000,
        memory / TEXTS,
        (StorageCosts.size(own) - size) / TEXTS);
  }

  private static long writingNanos() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> Set.of("main", "tables", "postings").contains(thread.getName()))
        .mapToLong(thread -> THREADS.getThreadCpuTime(thread.threadId()))
        .sum();
  }

  private void addReads(Map<String, Runnable> into, String name, TimelineReads reads) {
    long[] tea = {PostingKind.tag("tea")};
    into.put(name + ", one post", () -> reads.commands(new TreeSet<>(Set.of(anyPost()))));
    into.put(
        name + ", page of 20",
        () ->
            reads.posts(
                new Selection(Optional.empty(), 0, anyPost(), 20, false, false, Optional.empty())));
    into.put(name + ", run of one slot", () -> reads.run(anyPost(), 1));
    into.put(name + ", copy of one slot", () -> reads.slots(3 + random.nextInt(TEXTS / BATCH), 1));
    into.put(
        name + ", 20 of a tag", () -> reads.lists(new Lists(tea, 0, USERS + TEXTS, 20, false)));
  }

  private long anyPost() {
    return USERS + 21 + random.nextInt(TEXTS - 20);
  }

  /** Runs the reads in turns, and prints the median of each. */
  public static void print(Map<String, Runnable> reads) {
    Map<String, List<Long>> nanos = new LinkedHashMap<>();
    for (int round = 0; round < ROUNDS; round++) {
      reads.forEach(
          (name, read) -> nanos.computeIfAbsent(name, n -> new ArrayList<>()).add(time(read)));
    }
    nanos.forEach((name, times) ->
        System.out.printf(
            "%s: %.1f µs%n", name, times.stream().sorted().toList().get(ROUNDS / 2) / 1e3));
  }

  private static long time(Runnable read) {
    long start = THREADS.getCurrentThreadCpuTime();
    int times = 0;
    long spent;
    do {
      read.run();
      times++;
      spent = THREADS.getCurrentThreadCpuTime() - start;
    } while (spent < 50_000_000);
    return spent / times;
  }
}
