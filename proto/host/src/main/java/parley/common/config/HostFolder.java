package parley.common.config;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Returns the paths of all files in a host's data folder, {@code DATA/hostN/}. Several hosts of one
 * machine may share the folder {@code DATA}.
 */
public record HostFolder(Path path) {
  /** The name of the database's file in {@link #timeline}. */
  public static final String DATABASE = "timeline.mv.db";

  /** Returns the folder of a host in a data folder. Creates nothing. */
  public static HostFolder of(Path data, int hostId) {
    return new HostFolder(data.toAbsolutePath().normalize().resolve("host" + hostId));
  }

  /**
   * Returns the ids of the hosts that have a folder in a data folder. The data folder may be
   * missing.
   */
  public static SortedSet<Integer> hosts(Path data) throws IOException {
    SortedSet<Integer> hosts = new TreeSet<>();
    if (Files.isDirectory(data)) {
      try (DirectoryStream<Path> folders = Files.newDirectoryStream(data, "host[0-9]*")) {
        for (Path folder : folders) {
          String id = folder.getFileName().toString().substring("host".length());
          if (id.matches("\\d{1,3}")) {
            hosts.add(Integer.parseInt(id));
          }
        }
      }
    }
    return hosts;
  }

  /** Returns the folder with the snapshots and transaction logs of ZooKeeper. */
  public Path zooKeeper() {
    return path.resolve("zookeeper");
  }

  /** Returns the folder with the database and WAL of the timeline service. */
  public Path timeline() {
    return path.resolve("timeline");
  }

  /**
   * Returns whether the timeline service would create a new database; false if this user cannot
   * tell.
   */
  public boolean lacksDatabase() {
    return Files.notExists(timeline().resolve(DATABASE));
  }

  /** Returns the folder in which the timeline service saves files that were deleted under it. */
  public Path rescued() {
    return path.resolve("timeline.rescued");
  }

  /** Returns whether {@link #rescued()} holds any file; false if this user cannot tell. */
  public boolean hasRescuedCopy() {
    String[] names = rescued().toFile().list();
    return names != null && names.length > 0;
  }

  /**
   * Returns the file with the number of records that each host has ever acknowledged. It is outside
   * the timeline service's folder, so that a restored old copy of the folder does not restore this
   * file.
   */
  public Path acknowledged() {
    return path.resolve("timeline.acknowledged");
  }

  /** Returns the folder with the search index, which the host rebuilds if it is missing. */
  public Path search() {
    return path.resolve("search");
  }

  /** Returns the folder with the files of pictures. */
  public Path pictures() {
    return path.resolve("pictures");
  }

  /**
   * Returns the folder with the originals of clips, until they are converted. No backup has them.
   */
  public Path uploads() {
    return path.resolve("uploads");
  }

  /** Returns the file in which the frontend keeps hw2 posts until they are committed. */
  public Path postJournal() {
    return path.resolve("posts.journal");
  }

  /**
   * Returns the folder with the host's certificate, its key, and the answers for certificate
   * authorities at port 80. It is outside the timeline service's folder, because people move that
   * away. People pass this path to {@code certbot --webroot}.
   */
  public Path https() {
    return path.resolve("https");
  }

  /** Returns the file with the certificate that the host has obtained for a domain, and its key. */
  public Path certificate(String domain) {
    return https().resolve(domain + ".pem");
  }

  /**
   * Returns the folder with the locks, information files and session files of running processes.
   */
  public Path run() {
    return path.resolve("run");
  }

  /** Returns the empty file that exists while the frontend has, or just had, many streams. */
  public Path crowd() {
    return run().resolve("crowd");
  }

  /** Returns the folder with the log files. */
  public Path log() {
    return path.resolve("log");
  }

  /**
   * Creates {@link #run()} and {@link #log()} if they are missing. Only the owner may read {@code
   * run} (mode 0700), because any reader of a session file can end that session.
   */
  public void create() throws IOException {
    Files.createDirectories(log());
    if (!Files.isDirectory(run())) {
      Files.createDirectories(
          run(),
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
  }
}
