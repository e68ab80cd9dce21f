package parley.client.cli.shared;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import parley.common.FileProblem;
import parley.common.terminal.Utf8Input;

/**
 * Stores the tokens of the accounts that this machine's user is signed in to. Only this user can
 * read the file. Each line has the frontends of a cluster, separated by commas, and a token. A
 * token is only sent to a cluster if the line names one of its frontends.
 */
public final class TokenFile {

  /** Linux follows as many links. */
  private static final int LINKS_MAX = 40;

  private final Path file;

  private record Line(Set<String> frontends, String token) {
    static Line parse(String line) {
      int space = line.indexOf(' ');
      return new Line(
          Set.copyOf(Arrays.asList(line.substring(0, space).split(","))),
          line.substring(space + 1));
    }

    boolean isOf(String user, Set<String> cluster) {
      return token.substring(0, token.lastIndexOf('.')).equalsIgnoreCase(user) && isOf(cluster);
    }

    boolean isOf(Set<String> cluster) {
      return !Collections.disjoint(frontends, cluster);
    }

    @Override
    public String toString() {
      return String.join(",", frontends) + " " + token;
    }
  }

  TokenFile(Path file) {
    this.file = file;
  }

  /**
   * Returns the file of the user who runs this program. {@code scripts/parley} passes its folder.
   */
  public static TokenFile ofThisUser() {
    String folder = System.getProperty("parley.config");
    return new TokenFile(
        (folder == null
                ? Path.of(System.getProperty("user.home"), ".config", "parley")
                : Path.of(folder))
            .resolve("tokens"));
  }

  /** Finds the token of a user in the cluster with these frontends. */
  public Optional<String> find(String user, Set<String> cluster) throws IOException {
    return lines().stream().filter(line -> line.isOf(user, cluster)).map(Line::token).findFirst();
  }

  /** Finds the tokens of all users in the cluster with these frontends, the newest first. */
  public List<String> findAll(Set<String> cluster) throws IOException {
    return Lists.reverse(lines()).stream()
        .filter(line -> line.isOf(cluster))
        .map(Line::token)
        .toList();
  }

  /** Stores a token, and removes the user's last one. */
  public void keep(String user, Set<String> cluster, String token) throws IOException {
    replace(user, cluster, List.of(new Line(cluster, token)));
  }

  /** Removes a user's token, if there is one. */
  public void forget(String user, Set<String> cluster) throws IOException {
    if (find(user, cluster).isPresent()) {
      replace(user, cluster, List.of());
    }
  }

  /**
   * Checks that a token can be stored. Call this before signing in.
   *
   * @throws IOException if it can't be stored; the message is for people
   */
  public void prepare() throws IOException {
    lock().close();
  }

  private void replace(String user, Set<String> cluster, List<Line> by) throws IOException {
    // Several commands may sign in at the same time. The lock keeps them from losing each other's
    // tokens.
    try (FileChannel lock = lock()) {
      lock.lock(); // until the channel is closed
      List<Line> lines = new ArrayList<>(lines());
      lines.removeIf(line -> line.isOf(user, cluster));
      lines.addAll(by);
      write(lines);
    } catch (FileSystemException e) {
      throw notKept(e);
    }
  }

  private FileChannel lock() throws IOException {
    try {
      Files.createDirectories(file.getParent());
      return FileChannel.open(
          file.resolveSibling("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    } catch (FileSystemException e) {
      throw notKept(e);
    }
  }

  private IOException notKept(FileSystemException why) {
    return new IOException(
        "cannot keep tokens in %s: %s; XDG_CONFIG_HOME can name another folder than ~/.config"
            .formatted(file, FileProblem.words(why)),
        why);
  }

  private List<Line> lines() throws IOException {
    return Files.exists(file)
        ? Utf8Input.text(file)
            .lines()
            .filter(line -> line.matches("[^ ]+ [^ ]+\\.[^ ]+"))
            .map(Line::parse)
            .toList()
        : List.of();
  }

  private void write(List<Line> lines) throws IOException {
    Path target = target();
    // Only its owner can read the file, from before it has any content.
    Path next =
        Files.createTempFile(
            target.toAbsolutePath().getParent(),
            "tokens",
            ".next",
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    try {
      Files.write(next, lines.stream().map(Line::toString).toList(), StandardCharsets.UTF_8);
      if (Files.exists(target)) {
        // Keeps the owner, because root may run this for another user.
        Files.setOwner(next, Files.getOwner(target));
        Files.setPosixFilePermissions(next, Files.getPosixFilePermissions(target));
      }
      Files.move(next, target, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(next);
    }
  }

  /** Resolves links to the file, also to one that does not exist yet. */
  private Path target() throws IOException {
    Path target = file;
    for (int links = 0; Files.isSymbolicLink(target); links++) {
      if (links == LINKS_MAX) {
        throw new FileSystemLoopException(file.toString());
      }
      target = target.resolveSibling(Files.readSymbolicLink(target));
    }
    return target;
  }
}
