package parley.timelineservice.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.timelineservice.store.faults.LossyDisk;
import parley.timelineservice.store.h2.H2ChecksumPath;
import parley.timelineservice.store.tables.DatabaseFile;

/**
 * What write returned for is there after a power cut, whatever the disk had kept back until then:
 * and the settings and layers that this rests on are needed, since without each of them a cut soon
 * finds something lost.
 */
class PowerLossTest {

  /**
   * The search ends at the first loss. One in 100 to 400 cuts finds one, depending on how the
   * threads of the storage meet. So this many cuts without a loss never happen by chance.
   */
  private static final int CUTS_TO_FIND_A_LOSS = 20_000;

  @TempDir Path folder;

  @Test
  @Tag("system")
  void everythingThatWriteReturnedForSurvivesPowerCuts() {
    cutThePower(1);
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 3, 4})
  @Tag("simulate")
  void theSameHoldsForFurtherSeeds(long seed) {
    cutThePower(seed);
  }

  private void cutThePower(long seed) {
    int cuts = Integer.getInteger("parley.cuts", 200);
    long first = Long.getLong("parley.seed", 0);
    new PowerLoss(folder, H2ChecksumPath.PREFIX, DatabaseFile.OPTIONS, true, first + seed)
        .run(cuts);
  }

  @Test
  @Tag("system")
  void withoutChecksumsATornChunkIsTakenForWhole() {
    PowerLoss loss = new PowerLoss(folder, "", DatabaseFile.OPTIONS, true, 1);
    assertThatThrownBy(() -> loss.run(CUTS_TO_FIND_A_LOSS)).isInstanceOf(PowerLoss.Loss.class);
  }

  @Test
  @Tag("system")
  void withoutSyncsWriteReturnsTooEarly() {
    PowerLoss loss = new PowerLoss(folder, H2ChecksumPath.PREFIX, DatabaseFile.OPTIONS, false, 1);
    assertThatThrownBy(() -> loss.run(CUTS_TO_FIND_A_LOSS)).isInstanceOf(PowerLoss.Loss.class);
  }

  /** As thousands of random follows do: H2 writes it in parts, before its commit. */
  @Test
  @Tag("system")
  void transactionLargerThanTheDatabasesMemoryIsThereAsAWholeOrNotAtAll() throws Exception {
    Random random = new Random(1);
    try (LossyDisk disk = LossyDisk.mount(folder.resolve("disk"), Map.of())) {
      Connection connection = StorageScript.file(disk).openOrCreate(PowerLossTest::createPages);
      connection.createStatement().execute("CHECKPOINT SYNC");
      int before = disk.moment();
      touchAllPages(connection, 1, random);
      assertThat(disk.moment()).as("written before the commit").isGreaterThan(before);
      connection.commit();
      connection.createStatement().execute("CHECKPOINT SYNC");
      int committed = disk.moment();
      DatabaseFile.shutDown(connection);
      for (int cut = 0; cut < 8; cut++) {
        int at = before + random.nextInt(disk.moment() - before);
        assertThat(roundsFound(disk.leftAt(at, random)))
            .as("cut at operation %d; committed at %d", at, committed)
            .isIn(at < committed ? List.of(List.of(0), List.of(1)) : List.of(List.of(1)));
      }
    }
  }

  private static void createPages(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE pages(id INT PRIMARY KEY, round INT, filler VARBINARY)");
      statement.execute("INSERT INTO pages SELECT x, 0, NULL FROM SYSTEM_RANGE(1, 2500)");
    }
    touchAllPages(connection, 0, new Random(0));
    connection.commit();
  }

  private static void touchAllPages(Connection connection, int round, Random random)
      throws SQLException {
    connection.setAutoCommit(false);
    try (PreparedStatement update =
        connection.prepareStatement("UPDATE pages SET round = ?, filler = ? WHERE id = ?")) {
      byte[] filler = new byte[4_000];
      for (int id = 1; id <= 2_500; id++) {
        random.nextBytes(filler);
        update.setInt(1, round);
        update.setBytes(2, filler);
        update.setInt(3, id);
        update.executeUpdate();
      }
    }
  }

  private List<Integer> roundsFound(Map<String, byte[]> files) throws SQLException {
    try (LossyDisk disk = LossyDisk.mount(folder.resolve("left"), files);
        Connection connection = StorageScript.file(disk).open();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT DISTINCT round FROM pages")) {
      List<Integer> rounds = new ArrayList<>();
      while (rows.next()) {
        rounds.add(rows.getInt(1));
      }
      DatabaseFile.shutDown(connection);
      return rounds;
    }
  }
}
