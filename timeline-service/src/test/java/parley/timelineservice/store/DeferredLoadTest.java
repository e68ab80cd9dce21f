package parley.timelineservice.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.log.Command;
import parley.log.Identity;
import parley.log.SearchQuery;
import parley.timelineservice.state.collections.IdSet;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.postings.PostingIndex;
import parley.timelineservice.store.postings.PostingIndexTest;
import parley.timelineservice.store.tables.DatabaseFile;

/** What a start leaves for later is right at its first use. */
class DeferredLoadTest {
  @TempDir Path folder;

  @Test
  void firstSearchFindsRestoredAndChangedNames() {
    Identity identity = Identity.of("https://school.example", "1");
    try (TestReplica replica = new TestReplica(folder)) {
      replica.raiseFormat();
      replica.commitProven(
          new Command.CreateUser(
              "ann", new Command.Profile("Quixote", ""), Identity.LOCKED_PASSWORD, identity),
          new Command.CreateUser("bob"));
      replica.store();
    }
    try (TestReplica replica = new TestReplica(folder)) {
      replica.commit(new Command.SetProfile("bob", new Command.Profile("Sancho", "")));
      Community community = replica.reads.community();

      assertThat(firstCandidate(community, "quix")).isZero();
      assertThat(firstCandidate(community, "ann")).isZero();
      assertThat(firstCandidate(community, "sancho")).isOne();
      assertThat(firstCandidate(community, "dulcinea")).isEqualTo(IdSet.END);
      assertThat(community.accounts().linkedTo(identity)).isZero();
    }
  }

  private static int firstCandidate(Community community, String text) {
    return community.candidates(SearchQuery.forNames(text)).ceiling(0);
  }

  @Test
  void firstCountOfPostsIsExact() {
    PostingIndex.Sizes countedLater = new PostingIndex.Sizes(100, 0, Integer.MAX_VALUE);
    try (TestReplica replica = new TestReplica(folder, countedLater)) {
      replica.commit(new Command.CreateUser("ann"));
      Command post = new Command.Post("ann", "text", 1, 0, true);
      replica.commit(Collections.nCopies(1_000, post).toArray(Command[]::new));
      replica.store();
      TestReplica.eventually().until(() -> Files.exists(folder.resolve("index.1-1001")));
    }
    try (TestReplica replica = new TestReplica(folder, countedLater)) {
      replica.commit(new Command.RemovePost("ann", 2));

      assertThat(PostingIndexTest.whenComplete(() -> replica.reads.postCount(0))).isEqualTo(999);
    }
  }

  @Test
  void oldChunkIsVerifiedWhenItIsRead() throws SQLException, IOException {
    DatabaseFile file = new DatabaseFile(folder);
    DatabaseFile.shutDown(file.openOrCreate(DeferredLoadTest::fillManyChunks));
    String bytes = Files.readString(file.path(), StandardCharsets.ISO_8859_1);
    Files.writeString(
        file.path(), bytes.replace("row 1050.", "bad 1050."), StandardCharsets.ISO_8859_1);

    Connection connection = file.open();
    try (Statement query = connection.createStatement()) {
      assertThat(query.executeQuery("SELECT * FROM old WHERE id = 1999").next()).isTrue();
      assertThatThrownBy(() -> query.executeQuery("SELECT * FROM old WHERE id = 1050"))
          .satisfies(e ->
              assertThat(file.writeFailure(e).damage()).isEqualTo(StorageFailure.Damage.STATE));
    }
    DatabaseFile.shutDown(connection);
  }

  private static void fillManyChunks(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE old(id INT PRIMARY KEY, text VARCHAR)");
      for (int first = 0; first < 2_000; first += 100) {
        statement.execute(
            "INSERT INTO old SELECT x, 'row ' || x || '.' FROM SYSTEM_RANGE(%d, %d)"
                .formatted(first, first + 99));
      }
    }
  }
}
