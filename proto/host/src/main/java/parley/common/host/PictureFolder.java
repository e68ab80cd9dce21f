package parley.common.host;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Stores the files of pictures on one host's disk. The name of a file is the SHA-256 of its
 * content, in 64 hexadecimal digits, so a file never changes. Only the host's timeline service
 * writes here. Other processes read, and report missing files. Thread-safe.
 *
 * @param path need not exist yet
 */
public record PictureFolder(Path path) {
  /** The longest file. */
  public static final int FILE_BYTES_MAX = 8 << 20;

  /** See {@link #files}. */
  public static final int PARTS = 256;

  private static final Pattern NAME = Pattern.compile("[0-9a-f]{64}");

  /** The name of a file while it is written. After a crash, the next write replaces it. */
  private static final String UNFINISHED = "unfinished";

  /** An empty file of this name is a report of {@link #reportMissing}. */
  private static final String REPORT = "missing";

  public PictureFolder {
    path = path.toAbsolutePath();
  }

  /** Returns the name of a file with these bytes. */
  public static String nameOf(byte[] bytes) {
    return HexFormat.of().formatHex(sha256().digest(bytes));
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM has SHA-256", e);
    }
  }

  /** Returns the length of a file, damaged or not; 0 if it is missing. */
  public long length(String name) {
    return isName(name) ? file(name).toFile().length() : 0;
  }

  /**
   * Lists a part of the files, so that no caller needs the memory for all names. All {@link #PARTS}
   * parts together have each file once.
   *
   * @param part from 0 on
   * @return the length of each file, by its name
   */
  public SortedMap<String, Long> files(int part) throws IOException {
    SortedMap<String, Long> files = new TreeMap<>();
    try (DirectoryStream<Path> found =
        Files.newDirectoryStream(path.resolve("%02x".formatted(part)))) {
      for (Path file : found) {
        String name = file.getFileName().toString();
        if (isName(name)) {
          files.put(name, file.toFile().length());
        }
      }
    } catch (NoSuchFileException e) {
      return files;
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
    return files;
  }

  /**
   * Reads a file. Empty if it is missing, or if the name is not valid. Deletes a damaged file, so
   * that the timeline service fetches it again.
   */
  public Optional<byte[]> read(String name) throws IOException {
    return read(name, true);
  }

  /** Does the same, but leaves a damaged file in place. */
  public Optional<byte[]> peek(String name) throws IOException {
    return read(name, false);
  }

  private Optional<byte[]> read(String name, boolean deletesDamaged) throws IOException {
    if (!isName(name)) {
      return Optional.empty();
    }
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file(name))) {
      bytes = in.readNBytes(FILE_BYTES_MAX + 1);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
    if (!nameOf(bytes).equals(name)) {
      if (deletesDamaged) {
        delete(name);
      }
      return Optional.empty();
    }
    return Optional.of(bytes);
  }

  /** Reads part of a file, without verifying it. Throws if the file is missing or too short. */
  public byte[] read(String name, int offset, int length) throws IOException {
    try (RandomAccessFile in = new RandomAccessFile(file(name).toFile(), "r")) {
      byte[] bytes = new byte[length];
      in.seek(offset);
      in.readFully(bytes);
      return bytes;
    }
  }

  /**
   * Returns whether a file exists and matches its name, in constant memory. Deletes a damaged file.
   */
  public boolean verify(String name) throws IOException {
    MessageDigest digest = sha256();
    try (InputStream in = new DigestInputStream(Files.newInputStream(file(name)), digest)) {
      in.transferTo(OutputStream.nullOutputStream());
    } catch (NoSuchFileException e) {
      return false;
    }
    boolean isIntact = HexFormat.of().formatHex(digest.digest()).equals(name);
    if (!isIntact) {
      delete(name);
    }
    return isIntact;
  }

  /**
   * Stores a file. The file is durable when this method returns. A crash leaves the whole file or
   * nothing.
   *
   * @throws IllegalArgumentException if the bytes don't have this name, or are too many
   */
  public void write(String name, byte[] bytes) throws IOException {
    write(name, bytes, UNFINISHED);
  }

  /** Does the same under another temporary name, so that two processes can write to one folder. */
  public synchronized void write(String name, byte[] bytes, String temporaryName)
      throws IOException {
    if (bytes.length > FILE_BYTES_MAX || !nameOf(bytes).equals(name)) {
      throw new IllegalArgumentException(
          "%d bytes are not the picture %s".formatted(bytes.length, name));
    }
    Path file = file(name);
    createFolder(file.getParent());
    Path unfinished = path.resolve(temporaryName);
    try (FileChannel channel =
        FileChannel.open(
            unfinished,
            Set.of(
                StandardOpenOption.WRITE,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
      ByteBuffer rest = ByteBuffer.wrap(bytes);
      while (rest.hasRemaining()) {
        channel.write(rest);
      }
      channel.force(true);
    }
    Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    sync(file.getParent());
  }

  /** Deletes a file, if it exists. */
  public void delete(String name) throws IOException {
    if (isName(name)) {
      Files.deleteIfExists(file(name));
    }
  }

  /**
   * Reports that files are missing. The timeline service then looks for them at once. Otherwise it
   * does so once an hour.
   */
  public void reportMissing() throws IOException {
    createFolder(path);
    Files.write(path.resolve(REPORT), new byte[0]);
  }

  /** Returns whether a process has reported missing files since the last call. */
  public boolean takeReport() throws IOException {
    return Files.deleteIfExists(path.resolve(REPORT));
  }

  /** Tells whether a name is valid. */
  public static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  /** Returns the path for a valid name. */
  public Path file(String name) {
    return path.resolve(name.substring(0, 2)).resolve(name);
  }

  /** Creates a folder, and makes its name as durable as the files in it. */
  private static void createFolder(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      createFolder(folder.getParent());
      FileTrees.createPrivate(folder);
      sync(folder.getParent());
    }
  }

  /** Makes the names of the files in a folder durable. */
  private static void sync(Path folder) throws IOException {
    try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
