package parley.timelineservice.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.PostCommands.React;
import parley.log.PostingKind;
import parley.proto.store.HistoryRequest;
import parley.proto.store.LookupRequest;
import parley.timelineservice.store.TestReplica;
import parley.timelineservice.store.faults.LossyDisk;

/**
 * Bounds what common pages read from real storage with empty caches. With the command file, they
 * read only their own commands. In older log formats, each command costs at most one batch. A
 * profile adds one command, for the time of its user's last post.
 */
class StorageCostTest {
  private static final int OLDER_FORMAT = EntryCodec.COMMAND_FILE_FORMAT - 1;
  private static final int SLOTS = 100;
  private static final int POSTS_OF_OTHERS = 20;
  private static final int PAGE = 20;
  private static final int COMMAND_BYTES_MAX = 150;
  private static final String LOG = "timeline.entries";

  @TempDir Path folder;
  private final List<Long> posts = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(ints = {OLDER_FORMAT, EntryCodec.FORMAT})
  void oldPostReadsTwoCommands(int format) throws SQLException {
    assertReads(
        format,
        2,
        queries -> {
          LookupRequest.Builder request = lookup().addIndexes(posts.get(SLOTS / 2));
          assertThat(queries.lookup(request.build()).getCommandsList()).hasSize(1);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {OLDER_FORMAT, EntryCodec.FORMAT})
  void olderHomePageReadsItsPostsAndTheReadersLikes(int format) throws SQLException {
    assertReads(
        format,
        2 * PAGE + 1,
        queries -> {
          HistoryRequest.Builder request =
              HistoryRequest.newBuilder()
                  .setReader("bob")
                  .setViewer("bob")
                  .setWithBoosts(true)
                  .setUpToIndex(posts.get(SLOTS / 2))
                  .setLimit(PAGE)
                  .setDetails(details("bob"));
          assertThat(queries.history(request.build()).getDetailedPostsList()).hasSize(PAGE);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {OLDER_FORMAT, EntryCodec.FORMAT})
  void notificationPageReadsItsLikesAndTheirPosts(int format) throws SQLException {
    assertReads(
        format,
        2 * PAGE + 2,
        queries -> {
          LookupRequest.Builder request =
              lookup()
                  .addKeys(PostingKind.NOTICES.key(0))
                  .setLimit(PAGE)
                  .setWithCommands(true)
                  .setWithPosts(true);
          assertThat(queries.lookup(request.build()).getLists(0).getIndexesList()).hasSize(PAGE);
        });
  }

  private LookupRequest.Builder lookup() {
    return LookupRequest.newBuilder()
        .setOpenEnded(true)
        .setViewer("ann")
        .setDetails(details("ann"));
  }

  private HistoryRequest.Details.Builder details(String viewer) {
    return HistoryRequest.Details.newBuilder()
        .setAppliedIndex(posts.get(SLOTS - 1))
        .setViewer(viewer)
        .setIsOwn(true)
        .setWithProfiles(true)
        .setWithRelated(true);
  }

  private void assertReads(int format, int commandsMax, Consumer<TimelineQueries> page)
      throws SQLException {
    try (LossyDisk disk = LossyDisk.mount(folder, Map.of())) {
      write(disk, format);
      try (TestReplica replica = new TestReplica(disk)) {
        long before = disk.bytesRead(LOG);
        int queries = replica.slotQueries(() -> page.accept(new TimelineQueries(1, replica.reads)));
        long bytes = disk.bytesRead(LOG) - before;
        if (format == OLDER_FORMAT) {
          assertThat(queries).as("batches").isBetween(1, commandsMax);
        } else {
          assertThat(queries).as("batches").isZero();
          assertThat(bytes).isBetween(1L, (long) commandsMax * COMMAND_BYTES_MAX);
        }
      }
    }
  }

  /** Bob follows Ann. Each slot has a post of hers, his like of the one before, and other posts. */
  private void write(LossyDisk disk, int format) {
    try (TestReplica replica = new TestReplica(disk)) {
      replica.raiseFormat(format);
      replica.commit(
          new Command.CreateUser("ann"),
          new Command.CreateUser("bob"),
          new Command.CreateUser("cy"),
          new Command.Follow("bob", "ann"));
      for (int slot = 0; slot < SLOTS; slot++) {
        List<Command> commands = new ArrayList<>(List.of(post("ann")));
        if (slot > 0) {
          long liked = posts.get(slot - 1);
          commands.add(new React("bob", "ann", liked, React.Kind.LIKE, 0, liked, 1));
        }
        commands.addAll(Collections.nCopies(POSTS_OF_OTHERS, post("cy")));
        posts.add(replica.commit(commands.toArray(Command[]::new)).firstIndex());
      }
      replica.store();
    }
  }

  private static Command post(String author) {
    return new Command.Post(author, "x".repeat(100), 1, 0, true);
  }
}
