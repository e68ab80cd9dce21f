package parley.timelineservice.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.log.Command;
import parley.log.More;
import parley.log.Picture;
import parley.timelineservice.state.ClosedCommunity;
import parley.timelineservice.state.Script;
import parley.timelineservice.store.tables.DatabaseFile;

/** What people get to see in SQL: what is applied and took effect, and nothing else (R13). */
class TimelineFunctionsTest {

  @TempDir private static Path posts;
  @TempDir private static Path people;

  @BeforeAll
  static void post() {
    try (TestReplica replica = new TestReplica(posts, 5)) {
      replica.commit(
          new Command.CreateUser("alice"),
          new Command.CreateUser("bob"),
          new Command.Follow("alice", "bob"));
      for (int i = 0; i < 20; i++) {
        Script both = Script.of(TestReplica.PRODUCER, 4 + 2 * i);
        replica.commit(both.post("alice", "a" + i).post("bob", "b" + i).entries());
        replica.commit(both.entries());
      }
      replica.commit(Script.of(TestReplica.PRODUCER, 99).post("alice", "void").entries());
      replica.commit(
          new Command.Post("nobody", "failed", 0, 0, false), new Command.Unfollow("alice", "bob"));
      replica.write();
      replica.commit(new Command.Post("alice", "effects not written yet", 0, 0, false));
    }
  }

  @BeforeAll
  static void fillAccounts() {
    Picture cat = new Picture(0, ByteString.copyFrom(new byte[32]), 640, 480, "a cat", 9);
    Command.Token token = new Command.Token(ByteString.copyFrom(new byte[32]), "phone", 0, 60_000);
    try (TestReplica replica = new TestReplica(people, 5)) {
      replica.commit(
          new Command.CreateUser("ann"),
          new Command.CreateUser("bob"),
          new Command.CreateUser("cy"),
          new Command.Post("bob", "before", 1, 0, true).at(1_797_622_200_123L),
          new Command.Post("cy", "far", Long.MAX_VALUE, Integer.MAX_VALUE, true),
          new Command.Post("cy", "none", 5, 5, false),
          new Command.Post("cy", "early", Long.MIN_VALUE, -1, true),
          new Command.Follow("ann", "cy"),
          new Command.Follow("ann", "bob"),
          new Command.Unfollow("ann", "cy"),
          new Command.Post("bob", "after", 0, 0, false));
      replica.commit(
          new Command.SetProfile("cy", new Command.Profile("Çy", "about cy")),
          new Command.AddToken("cy", token),
          new Command.MarkRead("ann", 2),
          new Command.AddPicture("ann", cat, 0),
          new Command.Post("ann", "", 1, 0, true).with(More.NONE.withPictures(List.of(cat))),
          new Command.SetProfile("ann", new Command.Profile("", "", cat)));
      replica.commit(new Command.RemovePicture("ann", 15), new Command.SetPassword("ann", "hash"));
      replica.write();
    }
  }

  private static List<String> query(Path folder, String sql) throws SQLException {
    try (Connection connection = new DatabaseFile(folder).open();
        ResultSet rows = connection.createStatement().executeQuery(sql)) {
      List<String> lines = new ArrayList<>();
      int columns = rows.getMetaData().getColumnCount();
      while (rows.next()) {
        List<String> line = new ArrayList<>();
        for (int column = 1; column <= columns; column++) {
          line.add(rows.getString(column));
        }
        lines.add(String.join("|", line));
      }
      return lines;
    }
  }

  @Test
  void postsOfAnAuthorOrOfAllInOrder() throws SQLException {
    assertThat(query(posts, "SELECT text FROM posts('alice') ORDER BY idx DESC LIMIT 3"))
        .containsExactly("a19", "a18", "a17");
    assertThat(query(posts, "SELECT COUNT(*), MIN(idx), MAX(idx) FROM posts('alice')"))
        .containsExactly("20|4|42");
    assertThat(query(posts, "SELECT * FROM posts('nobody')")).isEmpty();
    assertThat(query(posts, "SELECT COUNT(*), COUNT(DISTINCT idx), MAX(idx) FROM posts()"))
        .containsExactly("40|40|43");
    assertThat(
            query(posts, "SELECT author, text FROM posts() WHERE idx BETWEEN 4 AND 7 ORDER BY idx"))
        .containsExactly("alice|a0", "bob|b0", "alice|a1", "bob|b1");
    assertThat(query(posts, "SELECT idx, slot, posted_at FROM posts() ORDER BY idx LIMIT 1"))
        .containsExactly("4|3|2023-11-14 22:13:20+00");
    assertThat(
            query(
                posts,
                "SELECT u.name, COUNT(*) FROM users u JOIN posts() p ON p.author = u.name"
                    + " GROUP BY u.name ORDER BY u.name"))
        .containsExactly("alice|20", "bob|20");
  }

  @Test
  void timelineShowsEverythingThatTookEffectButForTexts() throws SQLException {
    assertThat(query(posts, "SELECT idx, kind, name, other FROM timeline() WHERE kind <> 'post'"))
        .containsExactly(
            "1|create user|alice|null",
            "2|create user|bob|null",
            "3|follow|alice|bob",
            "44|unfollow|alice|bob");
    assertThat(query(posts, "SELECT COUNT(*) FROM timeline()")).containsExactly("44");
    assertThat(query(people, "SELECT kind, name, other, text FROM timeline() WHERE idx > 11"))
        .containsExactly(
            "set profile|cy|null|null",
            "add token|cy|null|null",
            "mark read|ann|2|null",
            "add picture|ann|" + "00".repeat(32) + "|null",
            "post|ann|null|",
            "set profile|ann|null|null",
            "remove picture|ann|15|null",
            "set password|ann|null|null");
  }

  @Test
  void votesAndAnswersShowNoNames(@TempDir Path folder) throws SQLException {
    try (TestReplica replica = new TestReplica(folder)) {
      replica.commitProven(
          new Command.CreateUser("ann", Command.Profile.EMPTY, "hash", 0),
          new Command.Post("ann", "When?", 0, 0, false));
      replica.commitProven(new Command.Vote("ann", "ann", 2, List.of(0), 9, 2, 1));
      replica.commitProven(
          new Command.Answer("ann", "ann", 2, List.of(0), List.of(0), 9, 0, 0, 2, 1));
      replica.write();
    }
    assertThat(
            query(
                folder, "SELECT kind, name, other, text, created_at FROM timeline() WHERE idx > 2"))
        .containsExactly("vote|null|null|null|null", "answer|null|null|null|null");
  }

  @Test
  void deedsTellWhoSentThemAndWhy(@TempDir Path folder) throws SQLException {
    try (TestReplica replica = new TestReplica(folder, 5)) {
      ClosedCommunity.batches().forEach(replica::commit);
      replica.commitProven(new Command.Block("cy", "bob", true));
      replica.commit(
          ClosedCommunity.ANN,
          new Command.CloseReport(15),
          new Command.RemoveLinks(8),
          new Command.AddLinks(List.of(ClosedCommunity.link(3)), "bob", 1, 0, 7));
      replica.write();
    }
    assertThat(query(folder, "SELECT idx, sent_by, rule, kind, name, other FROM deeds()"))
        .containsExactly(
            "6|(host 2)|null|set standing|ann|administrator",
            "7|ann|2|set community|null|closed, approved",
            "8|ann|2|add links|null|null",
            "11|ann|2|set standing|sue|suspended",
            "17|ann|2|close report|null|15",
            "18|ann|2|remove links|null|8",
            "19|ann|2|add links|null|bob");
    assertThat(query(folder, "SELECT DISTINCT created_at FROM deeds()"))
        .containsExactly("1970-01-01 00:00:00.005+00");
    assertThat(
            query(folder, "SELECT kind, name, other FROM timeline() WHERE idx BETWEEN 14 AND 17"))
        .containsExactly("block|cy|bob", "report|cy|bob", "unblock|cy|bob", "close report|null|15");
  }

  /** As people see it who open it now. */
  @Test
  void timelineOfAUserHasAllPostsOfThoseWhoAreFollowed() throws SQLException {
    assertThat(query(people, "SELECT text, created_at FROM timeline('ann') ORDER BY idx"))
        .containsExactly("before|2026-12-18 19:30:00.123+00", "after|null");
    assertThat(query(people, "SELECT * FROM timeline('bob')")).isEmpty();
    assertThat(query(people, "SELECT * FROM timeline('nobody')")).isEmpty();
  }

  @Test
  void accountsAreShownButForPasswordsAndTokens() throws SQLException {
    assertThat(query(people, "SELECT * FROM profiles()"))
        .containsExactly("ann|||TRUE|2", "cy|Çy|about cy|FALSE|0");
    assertThat(query(people, "SELECT * FROM tokens()"))
        .containsExactly("cy|phone|1970-01-01 00:00:00+00|1970-01-01 00:01:00+00");
  }

  @Test
  void ofTimesThatNoCalendarHasTheNearestAreShown() throws SQLException {
    assertThat(query(people, "SELECT text, posted_at FROM posts('cy') ORDER BY idx"))
        .containsExactly(
            "far|9999-12-31 23:59:59.999999999+00", "none|null", "early|0001-01-01 00:00:00+00");
  }
}
