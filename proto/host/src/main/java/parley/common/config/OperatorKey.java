package parley.common.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import parley.common.terminal.Utf8Input;

/**
 * Proves that a caller operates a host. The key is a random text in the host's data folder, which
 * only its owner can read. A caller that sends it as {@code authorization: Operator KEY} may act
 * for all users. Each frontend draws a new key when it starts.
 *
 * @param frontend the address of the frontend that knows the key, as ADDRESS:PORT
 * @param key the secret text
 */
public record OperatorKey(String frontend, String key) {
  private static final int BYTES = 32;
  private static final String FILE = "operator.key";

  /** Replaces the host's key. A reader finds the old key or the new one. */
  public static OperatorKey renew(HostFolder folder, String frontend) throws IOException {
    byte[] random = new byte[BYTES];
    new SecureRandom().nextBytes(random);
    OperatorKey key =
        new OperatorKey(frontend, Base64.getUrlEncoder().withoutPadding().encodeToString(random));
    key.write(folder);
    return key;
  }

  /** Writes this key again if the host's file was deleted. */
  public void writeIfMissing(HostFolder folder) throws IOException {
    if (Files.notExists(folder.run().resolve(FILE))) {
      write(folder);
    }
  }

  private void write(HostFolder folder) throws IOException {
    Path next = folder.run().resolve(FILE + ".next");
    Files.deleteIfExists(next);
    Files.createFile(
        next, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(next, frontend + " " + key + "\n", StandardCharsets.UTF_8);
    Files.move(next, folder.run().resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
  }

  /**
   * Reads a host's key.
   *
   * @throws IOException if there is none, or if this user may not read it
   */
  public static OperatorKey read(HostFolder folder) throws IOException {
    Path file = folder.run().resolve(FILE);
    return parse(file).orElseThrow(() -> new IOException(file + " holds no key"));
  }

  private static Optional<OperatorKey> parse(Path file) throws IOException {
    String[] words = Utf8Input.text(file).strip().split(" ");
    return words.length == 2 ? Optional.of(new OperatorKey(words[0], words[1])) : Optional.empty();
  }

  /**
   * Tells whether a text is a host's key. False if the host has none. Takes the same time for any
   * text.
   */
  public static boolean isThatOf(HostFolder folder, String text) {
    try {
      return MessageDigest.isEqual(
          read(folder).key().getBytes(StandardCharsets.UTF_8),
          text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      return false;
    }
  }

  /** Reads the keys of all hosts in a data folder, as far as this user may read them. */
  public static List<OperatorKey> readable(Path data) throws IOException {
    List<OperatorKey> keys = new ArrayList<>();
    if (Files.isDirectory(data) && Files.isReadable(data)) {
      try (DirectoryStream<Path> hosts = Files.newDirectoryStream(data, "host*")) {
        for (Path host : hosts) {
          Path file = new HostFolder(host).run().resolve(FILE);
          if (Files.isReadable(file)) {
            parse(file).ifPresent(keys::add);
          }
        }
      }
    }
    return keys;
  }

  /** Leaves out the key, because it is a secret. */
  @Override
  public String toString() {
    return "the operator's key of " + frontend;
  }
}
