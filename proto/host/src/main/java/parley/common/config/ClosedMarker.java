package parley.common.config;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * The file that records that a host belongs to a closed community, and how it is restricted. It is
 * in the configuration folder, because it must outlast the data disk. Any thread may call it.
 */
public record ClosedMarker(Path path) {

  /** Returns the marker of a host. Creates nothing. */
  public static ClosedMarker of(ClusterConfig config, int hostId) {
    return of(config.folder(), hostId);
  }

  /** Returns the marker of a host in a configuration folder, which may still be empty. */
  public static ClosedMarker of(Path conf, int hostId) {
    return new ClosedMarker(conf.resolve("state").resolve("host" + hostId + ".closed"));
  }

  /**
   * Returns whether the host must not found an empty cluster. {@link SetupHost#requireData} guards
   * the host of {@code parley setup} instead, so that setup can start over.
   */
  public boolean forbidsFounding(ClusterConfig config) throws IOException {
    return Files.exists(path) && !SetupHost.matches(config);
  }

  /** Returns the file's line, which may be empty. The file must exist. */
  public String text() throws IOException {
    return Files.readString(path, StandardCharsets.ISO_8859_1).strip();
  }

  /** Creates the file durably with this line, unless it has it. */
  public void write(String line) throws IOException {
    create();
    if (!text().equals(line)) {
      // Replaced, not overwritten, because the file may belong to root.
      Path next = path.resolveSibling(path.getFileName() + ".new");
      Files.deleteIfExists(next);
      Files.writeString(next, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.SYNC);
      Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
      syncFolder();
    }
  }

  /** Creates the file durably, unless it exists. */
  public void create() throws IOException {
    if (Files.exists(path)) {
      return;
    }
    Path folder = path.getParent();
    if (!Files.isDirectory(folder)) {
      Files.createDirectories(folder);
    }
    Files.createFile(path);
    syncFolder();
  }

  private void syncFolder() throws IOException {
    try (FileChannel names = FileChannel.open(path.getParent())) {
      names.force(true);
    }
  }

  /** Returns the advice for the operator of a marked host that has no data. */
  public String advice(ClusterConfig config, HostFolder folder) {
    if (config.hosts().size() == 1) {
      return "%s: the closed community's data is missing. This host founds no new cluster, which would be open to everybody. If a disk is not mounted, stop the host and mount it. If the data is lost, use parley restore. To start over, stop the host, move %s away, and delete %s."
          .formatted(folder.timeline(), folder.path(), path);
    }
    return "%s: the closed community's data is missing. This host copies it if the other hosts have it, and founds no new cluster, which would be open to everybody. If a disk is not mounted, stop the host and mount it. If all copies are lost, use parley restore. To start over, stop all hosts, move %s away, delete %s, and do the same on the other hosts."
        .formatted(folder.timeline(), folder.path(), path);
  }
}
