package parley.coordinator.ensemble;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.HostFolder;

/**
 * The peer's data folder. This class decides whether an empty database there may vote.
 *
 * <p>A peer that has lost its data must not vote with an empty database. Example: peers A and B
 * have acknowledged a write, and C lags behind. B's data is deleted. If B could vote now, B and C
 * would be a majority without the write.
 *
 * <p>ZooKeeper trusts an empty database only if there is a file {@code initialize}. This class
 * creates that file if this host has never been part of a majority, or is the only voter. The mark
 * for the former is {@code DATA/hostN/zookeeper.joined}, which stands beside the data, not in it.
 *
 * <ul>
 *   <li>First start: there is no mark. The peer may begin with an empty database, at each start
 *       until it has joined.
 *   <li>{@code zookeeper/} was deleted on one host: the mark is there. The peer copies everything
 *       from a majority of others, and has no vote before.
 *   <li>The data cannot be read, or is older than a new beginning of the others: it is deleted, and
 *       the next start is as above.
 *   <li>{@code zookeeper/} was deleted on so many hosts that no majority is left: nobody could ever
 *       vote. The peer waits until all other peers were reachable for a while. If there is still no
 *       majority, it begins with an empty database. Only hints are lost.
 *   <li>There is only one voter: no other peer has the data, so it begins anew without waiting.
 *   <li>The host's whole folder was deleted: this is a first start again.
 *   <li>zoo.cfg names other voters than before: this is a first start, too. The new ensemble reuses
 *       the old transaction ids, so ZooKeeper would take the old data for a part of its history.
 * </ul>
 */
final class PeerData {
  private static final Logger log = LoggerFactory.getLogger(PeerData.class);

  private final Path folder;
  private final Path joinedMark;

  PeerData(HostFolder host) {
    this.folder = host.zooKeeper();
    this.joinedMark = host.path().resolve("zookeeper.joined");
  }

  /** Prepares the folder for a start of the peer. */
  void prepare(int hostId, SortedSet<Integer> voters) throws IOException {
    Files.createDirectories(folder);
    discardOtherEnsemble(voters.toString());
    Files.writeString(folder.resolve("myid"), hostId + "\n");
    if (voters.size() == 1 || !Files.exists(joinedMark)) {
      trustEmptyDatabase();
    }
  }

  private void discardOtherEnsemble(String voters) throws IOException {
    Path file = folder.resolve("voters");
    // Any bytes are valid in this charset, so a damaged file cannot prevent the start.
    String before = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    if (before.equals(voters)) {
      return;
    }
    if (!before.isEmpty()) {
      log.info(
          "The voters have changed from {} to {}: discarding the ZooKeeper data", before, voters);
      forget();
      Files.deleteIfExists(joinedMark);
    }
    Files.writeString(file, voters);
  }

  /** Lets the next start begin with an empty database, although data was lost. */
  void beginAnew() throws IOException {
    // A peer without data has written epochs that are below every real one. They fit no database.
    Files.deleteIfExists(version().resolve("currentEpoch"));
    Files.deleteIfExists(version().resolve("acceptedEpoch"));
    trustEmptyDatabase();
  }

  /** Deletes data that cannot be read, or does not fit that of the others. Only hints are in it. */
  void forget() {
    if (Files.notExists(version())) {
      return;
    }
    try (DirectoryStream<Path> files = Files.newDirectoryStream(version())) {
      for (Path file : files) {
        Files.delete(file);
      }
    } catch (IOException e) {
      log.error("{} cannot be deleted, and ends each start of the peer", version(), e);
    }
  }

  /** Remembers that this host has been part of a majority. Called often, writes once. */
  void markJoined() throws IOException {
    if (!Files.exists(joinedMark)) {
      Files.writeString(joinedMark, "");
    }
  }

  /**
   * Returns whether this host has been part of a majority, and holds no snapshot. It then cannot
   * vote.
   */
  boolean isMissing() throws IOException {
    if (!Files.exists(joinedMark)) {
      return false;
    }
    if (!Files.isDirectory(version())) {
      return true;
    }
    try (DirectoryStream<Path> snapshots = Files.newDirectoryStream(version(), "snapshot.*")) {
      return !snapshots.iterator().hasNext();
    }
  }

  /** Lets the peer trust an empty database. Has no effect if there is data. */
  private void trustEmptyDatabase() throws IOException {
    Files.writeString(folder.resolve("initialize"), "");
  }

  private Path version() {
    return folder.resolve("version-2");
  }
}
