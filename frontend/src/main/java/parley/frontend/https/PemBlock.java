package parley.frontend.https;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UnsupportedEncodingException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import parley.common.terminal.Utf8Input;

/**
 * A certificate or key in a text file. A line before and a line after it name its kind.
 *
 * @param kind such as {@code CERTIFICATE}
 * @param text the lines between these two
 */
record PemBlock(String kind, String text) {
  static final String CERTIFICATE = "CERTIFICATE";
  static final String PRIVATE_KEY = "PRIVATE KEY";
  static final String PUBLIC_KEY = "PUBLIC KEY";

  /** The address of the authority from which a certificate is. Other programs ignore this kind. */
  static final String AUTHORITY = "AUTHORITY";

  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([^-]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);

  PemBlock(String kind, byte[] content) {
    this(kind, Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content));
  }

  /** Creates a block for a text, which other programs ignore. */
  static PemBlock note(String kind, String text) {
    return new PemBlock(kind, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Reads the first text of this kind. */
  static Optional<String> readNote(Path file, String kind) throws IOException {
    return read(file, kind).stream()
        .findFirst()
        .map(block -> new String(block.content(), StandardCharsets.UTF_8));
  }

  /** Reads all blocks whose kind ends with this one. Ignores other text. */
  static List<PemBlock> read(Path file, String kind) throws IOException {
    try {
      return BLOCK
          .matcher(Utf8Input.text(file))
          .results()
          .map(block -> new PemBlock(block.group(1), block.group(2)))
          .filter(block -> block.kind().endsWith(kind))
          .toList();
    } catch (UnsupportedEncodingException e) {
      return List.of(); // The file is no text.
    }
  }

  /**
   * Replaces a file at once, so that a reader finds either the old or the new one. Only its owner
   * may read it.
   */
  static void write(Path file, List<PemBlock> blocks) throws IOException {
    Path next = Files.createTempFile(file.getParent(), "next", "");
    try {
      try (FileChannel channel = FileChannel.open(next, StandardOpenOption.WRITE);
          OutputStream out = Channels.newOutputStream(channel)) {
        for (PemBlock block : blocks) {
          out.write(
              "-----BEGIN %1$s-----%n%2$s%n-----END %1$s-----%n"
                  .formatted(block.kind(), block.text())
                  .getBytes(StandardCharsets.US_ASCII));
        }
        channel.force(true);
      }
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(next);
    }
  }

  /** Returns whether the key is encrypted. The older form has a header for this. */
  boolean isEncrypted() {
    return kind.startsWith("ENCRYPTED") || text.contains("ENCRYPTED");
  }

  byte[] content() {
    return Base64.getMimeDecoder().decode(text);
  }
}
