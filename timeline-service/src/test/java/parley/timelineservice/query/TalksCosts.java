package parley.timelineservice.query;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import parley.log.Command;
import parley.log.More;
import parley.proto.store.LookupRequest;
import parley.timelineservice.state.ClosedCommunity;
import parley.timelineservice.state.reads.Visibility;
import parley.timelineservice.store.TestReplica;
import parley.timelineservice.store.postings.PostingIndex;
import parley.timelineservice.store.tables.TextCosts;

/**
 * Measures the list of a user's 1,000 talks, in an empty folder that is its argument. Their
 * messages are all in memory, or spread evenly over sixteen files of the posting index.
 */
final class TalksCosts {

  private static final int TALKS = 1_000;
  private static final int POSTINGS = 4_096;

  /** Merges leave 2 files of 64 parts, 7 of 8 parts, and 7 single ones. */
  private static final int PARTS = 191;

  private static final int FILES = 16;

  private TalksCosts() {}

  public static void main(String[] arguments) throws IOException {
    Path many = Files.createDirectories(Path.of(arguments[0], "files"));
    Path none = Files.createDirectories(Path.of(arguments[0], "memory"));
    PostingIndex.Sizes sizes = new PostingIndex.Sizes(POSTINGS, 0, Integer.MAX_VALUE);
    try (TestReplica inFiles = new TestReplica(many, sizes);
        TestReplica inMemory = new TestReplica(none, sizes)) {
      fill(inFiles, POSTINGS);
      fill(inMemory, 0);
      Awaitility.await().atMost(Duration.ofMinutes(5)).until(() -> isMerged(many));
      Map<String, Runnable> reads = new LinkedHashMap<>();
      for (String user : List.of("ann", "bob")) {
        String talks = user.equals("ann") ? "all read" : "all unread";
        reads.put(talks + ", in memory", () -> list(inMemory, user));
        reads.put(talks + ", in 16 files", () -> list(inFiles, user));
      }
      TextCosts.print(reads);
    }
  }

  private static void fill(TestReplica replica, int postsOfPart) {
    replica.commitProven(ClosedCommunity.signUp("ann", 0), ClosedCommunity.signUp("bob", 0));
    Command message =
        new Command.TalkMessage("ann", 0, List.of("bob"), "hi", More.NONE, Command.PostKey.NONE);
    Command post = new Command.Post("ann", "", 0, 0, false);
    for (int part = 0; part < PARTS; part++) {
      int talks = TALKS * (part + 1) / PARTS - TALKS * part / PARTS;
      replica.commitProven(Collections.nCopies(talks, message).toArray(Command[]::new));
      for (int i = 0; i < postsOfPart; i += 512) {
        replica.commitProven(Collections.nCopies(512, post).toArray(Command[]::new));
      }
    }
    replica.store();
  }

  private static boolean isMerged(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.getFileName().toString().startsWith("index.")).count()
          == FILES;
    }
  }

  /** Reads the first page of 20 talks, and counts the unread ones. */
  private static void list(TestReplica replica, String user) {
    LookupRequest request =
        LookupRequest.newBuilder()
            .setCaller(user)
            .setWithMessages(true)
            .setWithCommands(true)
            .setTalks(LookupRequest.Talks.getDefaultInstance())
            .setLimit(20)
            .setUpToIndex(replica.reads.appliedIndex())
            .build();
    Visibility visibility = Visibility.of(replica.reads.community(), user, user, 0);
    int talks =
        new LookupQuery(request, replica.reads, visibility, Optional.empty())
            .answer()
            .getTalksCount();
    if (talks != 20) {
      throw new IllegalStateException(talks + " talks are listed");
    }
  }
}
