package parley.common.host;

import static java.nio.file.attribute.PosixFilePermission.OTHERS_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.common.config.ClusterConfig;
import parley.common.config.HostFolder;
import parley.common.config.Secret;
import parley.common.config.Settings;

/**
 * Keeps the machine's other users out of a host's files, also those of an earlier release.
 *
 * <p>It closes folders, so the modes of the files inside do not matter. A umask would not help
 * existing files, and would hide the class archives that all users share.
 */
public final class PrivateFiles {
  private static final String MODE = "unix:mode";
  private static final int GROUP_AND_OTHERS = 0077;
  private static final int PERMISSIONS = 07777;

  /** Marks folders that all users share, such as /tmp. */
  private static final int STICKY = 01000;

  /** Matches what Parley itself puts into the folder that {@code --data} names. */
  private static final Pattern OWN_NAME =
      Pattern.compile(
          "host\\d.*|backups.*|growing\\..*|local|run_local\\.lock|parley-report-.*|lost\\+found");

  private PrivateFiles() {}

  /**
   * Creates a host's folder if it is missing, and closes it and each folder to which it has a link.
   * Also closes the data folder around it, unless that has other uses.
   *
   * @throws IOException in one line for people, if other users could still enter
   */
  public static void closeData(HostFolder host) throws IOException {
    closeFolder(FileTrees.createPrivate(host.path()));
    for (Path link : list(host.path())) {
      if (Files.isSymbolicLink(link) && Files.isDirectory(link)) {
        closeFolder(link.toRealPath());
      }
    }
    if (Files.isSymbolicLink(host.timeline()) && Files.isDirectory(host.timeline())) {
      closeEarlierCopies(host.timeline().toRealPath());
    }
    Path data = host.path().getParent();
    if (isOwn(data)
        && !isShared(data)
        && list(data).stream().allMatch(it -> OWN_NAME.matcher(name(it)).matches())) {
      close(data);
    }
  }

  /** Closes the data that restores and repairs have moved aside, outside the host's folder. */
  private static void closeEarlierCopies(Path timeline) throws IOException {
    Path parent = timeline.getParent();
    if (parent == null || !Files.isReadable(parent)) {
      return;
    }
    for (Path copy : list(parent)) {
      if (name(copy).startsWith(name(timeline) + ".")
          && Files.exists(copy.resolve(HostFolder.DATABASE))
          && isOwn(copy)) {
        closeFolder(copy);
      }
    }
  }

  /**
   * Closes {@code parley.conf} if it has a secret, and the key of {@code tls.key}. A file of
   * another owner may be readable by a group, because the host itself reads it that way.
   *
   * @throws IOException in one line for people, if every user could still read one
   */
  public static void closeSecrets(ClusterConfig config) throws IOException {
    Settings settings = config.settings();
    if (!secrets(settings).allMatch(Secret::isEmpty)) {
      closeSecret(config.parleyConf());
    }
    if (!settings.tlsKey().isEmpty()) {
      closeSecret(config.folder().resolve(settings.tlsKey()));
    }
  }

  private static Stream<Secret> secrets(Settings settings) {
    return Stream.of(
        settings.httpsAccountSecret(),
        settings.oidc().clientSecret(),
        settings.mail().password(),
        settings.backup().command(),
        settings.backup().destination(),
        settings.service().command());
  }

  private static void closeSecret(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return;
    }
    boolean isClosed = isOwn(file) && close(file);
    if (!isClosed && isPublic(file.toRealPath())) {
      throw new IOException(
          "%s has a secret, and every user of this machine can read it; as root, type: chown %s %1$s && chmod 600 %1$s"
              .formatted(file, user()));
    }
  }

  private static void closeFolder(Path folder) throws IOException {
    if (isShared(folder)) {
      throw new IOException(
          "%s is shared by all users of this machine, so it cannot hold a host's data; use a folder inside it"
              .formatted(folder));
    } else if (!close(folder)) {
      throw new IOException(
          "other users of this machine can enter %s, and %s cannot change that; as root, type: chown %2$s %1$s && chmod 700 %1$s"
              .formatted(folder, user()));
    }
  }

  /** Returns whether only the owner has access now. */
  private static boolean close(Path path) throws IOException {
    if ((mode(path) & GROUP_AND_OTHERS) != 0) {
      try {
        Files.setAttribute(path, MODE, mode(path) & PERMISSIONS & ~GROUP_AND_OTHERS);
      } catch (FileSystemException notPermitted) {
        return false;
      }
    }
    // Some file systems ignore modes.
    return (mode(path) & GROUP_AND_OTHERS) == 0;
  }

  private static boolean isPublic(Path file) throws IOException {
    for (Path folder = file.getParent(); folder != null; folder = folder.getParent()) {
      if (!Files.getPosixFilePermissions(folder).contains(OTHERS_EXECUTE)) {
        return false;
      }
    }
    return Files.getPosixFilePermissions(file).contains(OTHERS_READ);
  }

  private static boolean isShared(Path folder) throws IOException {
    return (mode(folder) & STICKY) != 0;
  }

  private static boolean isOwn(Path path) throws IOException {
    return Files.getOwner(path).getName().equals(user());
  }

  private static String user() throws IOException {
    return Files.getOwner(Path.of("/proc/self")).getName();
  }

  private static int mode(Path path) throws IOException {
    return (Integer) Files.getAttribute(path, MODE);
  }

  private static String name(Path path) {
    return path.getFileName().toString();
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }
}
