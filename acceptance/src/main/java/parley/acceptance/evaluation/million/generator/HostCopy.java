package parley.acceptance.evaluation.million.generator;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.NIOFSDirectory;
import parley.common.config.HostFolder;
import parley.timelineservice.store.tables.DatabaseFile;
import parley.timelineservice.store.tables.UpgradeCheck;

/**
 * Copies a restored host under a new incarnation, which saves replaying and indexing the log again.
 * This is safe only for a host that has never started, and so has promised nothing (R17). {@link
 * PostingsMain} supplies the posting index.
 */
final class HostCopy {
  private HostCopy() {}

  static void create(HostFolder from, HostFolder to, long incarnation)
      throws IOException, SQLException {
    copy(from.timeline(), to.timeline());
    copy(from.search(), to.search());
    relabelSearch(to.search(), incarnation);
    relabelTables(new DatabaseFile(to.timeline(), to.acknowledged()), incarnation);
  }

  static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(from)) {
      for (Path file : files) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    }
  }

  private static void relabelSearch(Path folder, long incarnation) throws IOException {
    try (Directory directory = new NIOFSDirectory(folder)) {
      SegmentInfos commit = SegmentInfos.readLatestCommit(directory);
      Map<String, String> data = new HashMap<>(commit.getUserData());
      data.put(
          "identity", data.get("identity").replaceFirst("[^/]+$", Long.toHexString(incarnation)));
      commit.setUserData(data, true);
      commit.commit(directory);
    }
  }

  private static void relabelTables(DatabaseFile file, long incarnation) throws SQLException {
    Connection connection = file.open();
    try (Statement statement = connection.createStatement()) {
      statement.execute("UPDATE replica SET incarnation = " + incarnation);
      statement.execute("DELETE FROM checksums");
      statement.execute("CHECKPOINT SYNC");
    } finally {
      DatabaseFile.shutDown(connection);
    }
    UpgradeCheck.trustTables(file);
  }
}
