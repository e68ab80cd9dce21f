package parley.timelineservice.store.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.More;
import parley.testing.Sampled;
import parley.timelineservice.state.reads.TimelineReads.IndexedEntry;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.store.TestReplica;
import parley.timelineservice.store.files.StorageFailure;

/** Deletions and edits survive restarts before, across and after the packing of their tables. */
class HistoryTablesTest {
  @TempDir Path folder;

  private final Random random = new Random(1);
  private final TreeSet<Long> posts = new TreeSet<>();
  private final Map<Long, String> texts = new TreeMap<>();
  private TestReplica replica;

  @BeforeEach
  void open() {
    replica = new TestReplica(folder);
    replica.raiseFormat(EntryCodec.ERASURE_FORMAT - 1);
    replica.commit(new Command.CreateUser("ann", Command.Profile.EMPTY, "hash", 0));
  }

  @AfterEach
  void close() {
    replica.close();
  }

  @Test
  void rowsArePackedOnlyOnceTheFormatRises() throws SQLException {
    changePosts();
    assertThat(rowsAfterRestart("removed_blocks", "replaced_blocks", "edit_buckets")).isZero();

    replica.commitProven(Collections.nCopies(5_000, post()).toArray(Command[]::new));
    changePosts();
    replica.raiseFormat();
    assertThat(rowsAfterRestart("removed_texts")).isZero();

    changePosts();
    assertThat(rowsAfterRestart("removed_texts", "removed_blocks")).isEqualTo(2);
  }

  @Test
  void delayedEditIsRefusedAfterThePacking() throws SQLException {
    long post = replica.commitProven(post()).lastIndex();
    Command edit = new Command.EditPost("ann", post, "edited", More.NONE, post);
    assertThat(replica.commitProven(edit).count()).isOne();
    replica.raiseFormat();

    assertThat(rowsAfterRestart("edit_buckets")).isOne();
    assertThat(replica.commitProven(edit).count()).isZero();
  }

  @Test
  void outdatedRenewalCountsAsRemovedOnlyInOlderFormats() {
    Command.Token given = new Command.Token(ByteString.copyFrom(new byte[32]), "phone", 1, 10);
    long token = replica.commitProven(new Command.AddToken("ann", given)).lastIndex();
    renew(token, 20);
    assertThat(renew(token, 30)).contains(new Change.TextRemoved(token + 1));

    replica.raiseFormat();

    assertThat(renew(token, 40)).isNotEmpty().noneMatch(Change.TextRemoved.class::isInstance);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM replaced_blocks",
        "UPDATE replaced_blocks SET gaps = X'01' || gaps",
        "DELETE FROM removed_blocks",
        "DELETE FROM edit_buckets FETCH FIRST ROW ONLY",
        "UPDATE edit_buckets SET edit_idx = edit_idx + 1000"
      })
  @Sampled
  void checkFindsChangedRows(String change) throws SQLException {
    replica.raiseFormat();
    changePosts();
    Connection connection = stop();
    Sql.update(connection, change);
    DatabaseFile.shutDown(connection);

    assertThatThrownBy(this::startAndCheck)
        .isInstanceOfSatisfying(
            StorageFailure.class,
            failure -> assertThat(failure.damage()).isEqualTo(StorageFailure.Damage.STATE));
  }

  private List<Change> renew(long token, long expiresMs) {
    return replica.commitProven(new Command.RenewToken("ann", token, expiresMs, 2)).changes();
  }

  private static Command post() {
    return new Command.Post("ann", "new", 1, 0, true);
  }

  private void changePosts() {
    for (int round = 0; round < 8; round++) {
      long index = replica.commitProven(post()).lastIndex();
      posts.add(index);
      texts.put(index, "new");
      long edited = anyPost();
      replica.commitProven(new Command.EditPost("ann", edited, "after " + index, More.NONE));
      texts.put(edited, "after " + index);
      if (round % 2 == 0) {
        long deleted = round == 0 ? index : anyPost();
        replica.commitProven(new Command.RemovePost("ann", deleted));
        texts.remove(deleted);
      }
    }
  }

  private long anyPost() {
    return List.copyOf(texts.keySet()).get(random.nextInt(texts.size()));
  }

  private long rowsAfterRestart(String... tables) throws SQLException {
    Connection connection = stop();
    long rows = 0;
    for (String table : tables) {
      rows += Sql.number(connection, "SELECT COUNT(*) FROM " + table);
    }
    DatabaseFile.shutDown(connection);
    startAndCheck();
    Map<Long, String> shown =
        replica.reads.commands(posts).stream()
            .collect(
                Collectors.toMap(
                    IndexedEntry::index, found -> ((Command.Post) found.entry().command()).text()));
    assertThat(shown).isEqualTo(texts);
    return rows;
  }

  private Connection stop() {
    replica.write();
    replica.close();
    return new DatabaseFile(folder).open();
  }

  private void startAndCheck() {
    replica = new TestReplica(folder);
    StateCheck check = replica.storage.newCheck();
    while (check.step()) {}
  }
}
