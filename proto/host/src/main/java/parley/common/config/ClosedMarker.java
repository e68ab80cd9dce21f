package parley.common.config;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The empty file that records that a host belongs to a closed community. It is in the configuration
 * folder, because it must outlast the data disk. Any thread may call it.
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
    try (FileChannel names = FileChannel.open(folder)) {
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
