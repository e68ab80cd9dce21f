package parley.common.host;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import parley.common.config.HostFolder;

/**
 * A zip file with a host's configuration, keys and certificates, for an encrypted destination. An
 * entry's comment holds its mode, and whether the host's user owns it. For one thread.
 */
public record ConfigurationArchive(Path file) {
  /** The name of the file, in a host's folder and in a fetched copy. */
  public static final String NAME = "configuration.zip";

  /** The part that holds the configuration folder. */
  public static final String CONF = "conf/";

  /** The part that holds {@link HostFolder#https}. */
  public static final String HTTPS = "https/";

  private static final int FILE_BYTES_MAX = 1 << 20;
  private static final int DEPTH_MAX = 3;
  private static final String OF_HOST = " host";

  /** Writes the archive. It leaves out files that this user cannot read, or that exceed 1 MiB. */
  public void pack(Path conf, HostFolder host) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      add(zip, CONF, conf, host, DEPTH_MAX);
      add(zip, HTTPS, host.https(), host, DEPTH_MAX);
    }
    AtomicFiles.write(file, bytes.toByteArray());
  }

  private static void add(ZipOutputStream zip, String name, Path path, HostFolder host, int depth)
      throws IOException {
    boolean isFolder = Files.isDirectory(path);
    // The data folder may be inside the configuration folder.
    boolean isWanted =
        isFolder
            ? depth > 0 && !path.endsWith(host.path().getFileName())
            : Files.isRegularFile(path) && Files.size(path) <= FILE_BYTES_MAX;
    if (!isWanted || !Files.isReadable(path)) {
      return;
    }
    ZipEntry entry = new ZipEntry(name);
    entry.setTime(Files.getLastModifiedTime(path).toMillis());
    entry.setComment(
        PosixFilePermissions.toString(Files.getPosixFilePermissions(path))
            + (Files.getOwner(path).equals(Files.getOwner(host.path())) ? OF_HOST : ""));
    zip.putNextEntry(entry);
    if (!isFolder) {
      Files.copy(path, zip);
      return;
    }
    try (Stream<Path> children = Files.list(path)) {
      for (Path child : children.sorted().toList()) {
        add(
            zip,
            name + child.getFileName() + (Files.isDirectory(child) ? "/" : ""),
            child,
            host,
            depth - 1);
      }
    }
  }

  /** Returns the text of a file of the configuration folder; empty if the archive lacks it. */
  public String text(String name) throws IOException {
    try (ZipFile zip = new ZipFile(file.toFile())) {
      ZipEntry entry = zip.getEntry(CONF + name);
      return entry == null
          ? ""
          : new String(
              zip.getInputStream(entry).readNBytes(FILE_BYTES_MAX), StandardCharsets.UTF_8);
    }
  }

  /**
   * Unpacks one part into a folder.
   *
   * @param data the data folder, whose owner is the host's user
   * @param skipped names within the part
   */
  public void unpack(String part, Path folder, Path data, Set<String> skipped) throws IOException {
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : zip.stream().filter(each -> each.getName().startsWith(part)).toList()) {
        String name = entry.getName().substring(part.length());
        Path path = folder.resolve(name).normalize();
        if (!path.startsWith(folder.normalize()) || entry.getComment() == null) {
          throw new IOException(
              "%s has the invalid entry %s; use another copy".formatted(file, name));
        } else if (skipped.contains(name) || Files.isDirectory(path)) {
          continue;
        } else if (entry.isDirectory()) {
          Files.createDirectory(path);
        } else {
          AtomicFiles.write(path, zip.getInputStream(entry));
        }
        Files.setAttribute(path, "unix:gid", Files.getAttribute(data, "unix:gid"));
        if (entry.getComment().endsWith(OF_HOST)) {
          Files.setOwner(path, Files.getOwner(data));
        }
        Files.setPosixFilePermissions(
            path, PosixFilePermissions.fromString(entry.getComment().replace(OF_HOST, "")));
      }
    }
  }
}
