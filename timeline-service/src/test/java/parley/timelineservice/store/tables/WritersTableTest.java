package parley.timelineservice.store.tables;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.timelineservice.store.TestReplica;

/** Resent posts are recognized after restarts before, across and after the change of tables. */
class WritersTableTest {
  private static final int KEPT = 128 * 1024;

  @TempDir Path folder;
  private TestReplica replica;

  @BeforeEach
  void postInTheOlderFormat() {
    replica = new TestReplica(folder);
    replica.raiseFormat(EntryCodec.POST_KEYS_FORMAT - 1);
    replica.commit(new Command.CreateUser("ann"), post(-1, 1), post(-2, 1));
  }

  @AfterEach
  void close() {
    replica.close();
  }

  @Test
  void aWriterMovesWithItsFirstPostInTheNewFormat() throws SQLException {
    assertThat(oldAndNewRowsAfterRestart()).containsExactly(2L, 0L);
    replica.commit(post(-1, 2));
    assertThat(oldAndNewRowsAfterRestart()).containsExactly(2L, 0L);

    replica.raiseFormat();
    replica.commit(post(-1, 3), post(-3, 1));
    replica.commit(post(-1, 4));
    assertThat(oldAndNewRowsAfterRestart()).containsExactly(1L, 2L);
    replica.commit(post(-3, 2));
    assertThat(oldAndNewRowsAfterRestart()).containsExactly(1L, 2L);

    assertThat(replica.commit(post(-1, 4), post(-2, 1), post(-3, 2)).count()).isZero();
    assertThat(replica.commit(post(-1, 5), post(-2, 2), post(-3, 3)).count()).isEqualTo(3);
  }

  @Test
  @Tag("exhaustive")
  void theOldestWritersOfBothTablesAreForgottenFirst() throws SQLException {
    assertThat(oldAndNewRowsAfterRestart()).containsExactly(2L, 0L);
    replica.raiseFormat();
    replica.commit(
        LongStream.range(1, KEPT).mapToObj(writer -> post(writer, 1)).toArray(Command[]::new));
    assertThat(oldAndNewRowsAfterRestart()).containsExactly(1L, KEPT - 1L);

    replica.commit(post(-3, 1), post(-4, 1));
    assertThat(oldAndNewRowsAfterRestart()).containsExactly(0L, (long) KEPT);
    assertThat(replica.commit(post(2, 1)).count()).isZero();
    assertThat(replica.commit(post(1, 1)).count()).isOne();
  }

  private static Command post(long writer, long sequence) {
    return new Command.Post("ann", "x", 0, 0, false, new Command.PostKey(writer, sequence));
  }

  /** The start compares the tables with the state's hash. */
  private List<Long> oldAndNewRowsAfterRestart() throws SQLException {
    replica.write();
    replica.close();
    Connection connection = new DatabaseFile(folder).open();
    List<Long> rows =
        List.of(
            Sql.number(connection, "SELECT COUNT(*) FROM writers"),
            Sql.number(connection, "SELECT COUNT(*) FROM post_keys"));
    DatabaseFile.shutDown(connection);
    replica = new TestReplica(folder);
    return rows;
  }
}
