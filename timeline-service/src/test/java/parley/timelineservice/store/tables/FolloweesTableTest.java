package parley.timelineservice.store.tables;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.store.ReplicaStorage;

/** The table holds exactly the present follows, after any order of follows and unfollows. */
class FolloweesTableTest {

  private static final int USERS = 3;

  @TempDir private Path folder;

  @Test
  @Tag("exhaustive")
  void holdsWhoIsFollowedWhateverWasFollowedAndUnfollowedBefore() throws Exception {
    ReplicaStorage.open(folder, () -> 1).close();
    List<TreeMap<Long, Integer>> expected = new ArrayList<>();
    for (int user = 0; user < USERS; user++) {
      expected.add(new TreeMap<>());
    }
    Random random = new Random(1);
    try (Connection connection = new DatabaseFile(folder).open()) {
      FolloweesTable table = new FolloweesTable(connection);
      for (long index = 1; index <= 6_000; index++) {
        int user = random.nextInt(USERS);
        TreeMap<Long, Integer> follows = expected.get(user);
        if (random.nextInt(3) == 0 && !follows.isEmpty()) {
          long since = List.copyOf(follows.keySet()).get(random.nextInt(follows.size()));
          table.remove(new Change.Unfollowed(user, follows.remove(since), since));
        } else {
          int followee = random.nextInt(100_000);
          follows.put(index, followee);
          table.add(new Change.Followed(user, followee, index));
        }
        if (random.nextInt(100) == 0) {
          table.flush();
        }
      }
      table.flush();
      assertThat(read(connection)).isEqualTo(expected);
      DatabaseFile.shutDown(connection);
    }
  }

  @Test
  void theRowsOfADeletedUsersFollowersDoNotPileUpInMemory() throws SQLException {
    ReplicaStorage.open(folder, () -> 1).close();
    int followers = 2 * FolloweesTable.UNWRITTEN_REMOVALS_MAX + 7;
    try (Connection connection = new DatabaseFile(folder).open()) {
      connection.setAutoCommit(false);
      FolloweesTable table = new FolloweesTable(connection);
      for (int user = 1; user <= followers; user++) {
        table.add(new Change.Followed(user, 0, user));
      }
      table.flush();
      for (int user = 1; user <= followers; user++) {
        table.remove(new Change.Unfollowed(user, 0, user));
      }
      assertThat(Sql.number(connection, "SELECT COUNT(*) FROM followees")).isEqualTo(7);
      table.flush();
      assertThat(read(connection)).isEmpty();
      DatabaseFile.shutDown(connection);
    }
  }

  private static List<TreeMap<Long, Integer>> read(Connection connection) throws SQLException {
    List<TreeMap<Long, Integer>> found = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery("SELECT id, followees FROM followees ORDER BY id")) {
      while (rows.next()) {
        int follower = FolloweesTable.follower(rows.getLong(1));
        while (found.size() <= follower) {
          found.add(new TreeMap<>());
        }
        FolloweesTable.forEach(rows.getBytes(2), found.get(follower)::put);
      }
    }
    return found;
  }
}
