package parley.timelineservice.store.tables;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import parley.log.Command;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.store.ReplicaStorage;
import parley.timelineservice.store.TableRebuild;
import parley.timelineservice.store.TestReplica;
import parley.timelineservice.store.postings.PostingIndex;

/**
 * Measures what replica storage costs: {@code write FOLDER POSTS BATCH} writes posts of 100 bytes
 * by a thousand authors and prints how much each takes, {@code graph FOLDER USERS FOLLOWS} puts
 * users and follows right into the tables, {@code open FOLDER} tells how long a start takes, and
 * {@code repair FOLDER} what checking and rebuilding cost.
 */
final class StorageCosts {

  private static final int AUTHORS = 1_000;
  private static final int TEXT_LENGTH = 100;
  private static final int PORTION = 1_000;

  private StorageCosts() {}

  public static void main(String[] arguments) throws Exception {
    Path folder = Path.of(arguments[1]);
    switch (arguments[0]) {
      case "open" -> open(folder);
      case "repair" -> repair(folder);
      case "graph" ->
          community(folder, Integer.parseInt(arguments[2]), Integer.parseInt(arguments[3]));
      default -> write(folder, Integer.parseInt(arguments[2]), Integer.parseInt(arguments[3]));
    }
  }

  private static void open(Path folder) throws IOException {
    long start = System.nanoTime();
    try (ReplicaStorage storage = ReplicaStorage.open(folder, () -> 1)) {
      double seconds = (System.nanoTime() - start) / 1e9;
      System.gc();
      Runtime jvm = Runtime.getRuntime();
      Community community = storage.reads().community();
      System.out.printf(
          "%,d posts, %,d users in %,d bytes: open after %.2f s; %,d bytes of heap, %,d counted%n",
          community.posts().count(),
          community.users().created(),
          size(folder),
          seconds,
          jvm.totalMemory() - jvm.freeMemory(),
          community.bytes());
    }
  }

  private static void repair(Path folder) throws SQLException {
    DatabaseFile file = new DatabaseFile(folder);
    time("start", () -> ReplicaStorage.open(folder, () -> 1).close());
    try (ReplicaStorage storage = ReplicaStorage.open(folder, () -> 1)) {
      StateCheck check = storage.newCheck();
      time(
          "check",
          () -> {
            while (check.step()) {}
          });
    }
    Connection connection = file.open();
    Sql.update(connection, "DELETE FROM checksums");
    DatabaseFile.shutDown(connection);
    time("first start after an upgrade", () -> ReplicaStorage.open(folder, () -> 1).close());
    time("rebuild", () -> TableRebuild.run(file, OptionalInt.empty()).close());
  }

  private static void time(String what, Runnable work) {
    long start = System.nanoTime();
    long cpu = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    work.run();
    System.out.printf(
        "%s: %.1f s, %.1f s of CPU%n",
        what,
        (System.nanoTime() - start) / 1e9,
        (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - cpu) / 1e9);
  }

  private static void write(Path folder, int posts, int batch) throws IOException {
    Random random = new Random(1);
    try (TestReplica replica = new TestReplica(folder, PostingIndex.Sizes.USUAL)) {
      for (int author = 0; author < AUTHORS; author++) {
        replica.commit(new Command.CreateUser("user" + author));
      }
      for (int post = 0; post < posts; ) {
        List<Command> commands = new ArrayList<>();
        for (int i = 0; i < batch && post < posts; i++, post++) {
          String author = "user" + random.nextInt(AUTHORS);
          commands.add(new Command.Post(author, text(random), post, 0, true));
        }
        replica.commit(commands.toArray(Command[]::new));
      }
    }
    System.out.printf("%,.1f bytes per post%n", (double) size(folder) / posts);
  }

  private static void community(Path folder, int users, int follows) throws SQLException {
    ReplicaStorage.open(folder, () -> 1).close();
    Random random = new Random(1);
    try (Connection connection = new DatabaseFile(folder).open();
        PreparedStatement user =
            connection.prepareStatement("INSERT INTO users VALUES(?, ?, ?, 0)");
        Statement replica = connection.createStatement()) {
      connection.setAutoCommit(false);
      for (int id = 0; id < users; id++) {
        user.setInt(1, id);
        user.setString(2, "some-user-" + id);
        user.setLong(3, id + 1L);
        user.addBatch();
        if (id % PORTION == PORTION - 1) {
          user.executeBatch();
          connection.commit();
        }
      }
      user.executeBatch();
      FolloweesTable followees = new FolloweesTable(connection);
      long index = users;
      for (int follower = 0; follower < users; follower++) {
        for (int i = 0; i < follows / users; i++) {
          followees.add(new Change.Followed(follower, random.nextInt(users), ++index));
        }
        if (follower % PORTION == PORTION - 1) {
          followees.flush();
          connection.commit();
        }
      }
      followees.flush();
      replica.execute(
          "UPDATE replica SET committed_slot = 1, applied_slot = 1, applied_index = %1$d, indexed_index = %1$d"
              .formatted(index));
      connection.commit();
      replica.execute("DELETE FROM checksums");
      connection.commit();
      replica.execute("CHECKPOINT SYNC");
    }
    UpgradeCheck.trustTables(new DatabaseFile(folder));
  }

  /** Of digits and letters: no disk compresses them much. */
  static String text(Random random) {
    StringBuilder text = new StringBuilder();
    while (text.length() < TEXT_LENGTH) {
      text.append(Long.toString(random.nextLong() & Long.MAX_VALUE, 36));
    }
    return text.substring(0, TEXT_LENGTH);
  }

  /** Without the write-ahead log, which does not grow. */
  static long size(Path folder) throws IOException {
    DatabaseFile file = new DatabaseFile(folder);
    return Files.size(file.path()) + Files.size(folder.resolve(BatchFile.NAME));
  }
}
