package parley.testing;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A row in the table of releases in design/operators/releases.md, with the files that were frozen
 * from it.
 *
 * @param format the newest log format that the release knows
 */
public record Release(String number, String commit, int format) {
  /** Names {@link #all} for {@code MethodSource}. */
  public static final String ALL = "parley.testing.Release#all";

  /** The root of the repository. Tests run in the folder of their module. */
  public static final Path REPOSITORY = Path.of(Files.exists(Path.of("../.mvn")) ? ".." : "../..");

  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| *([\\d.]+) *\\| *`(\\p{XDigit}{7,})` *\\| *(\\d+) *\\|");

  /** Returns all releases, oldest first. */
  public static List<Release> all() throws IOException {
    return ROW.matcher(Files.readString(REPOSITORY.resolve("design/operators/releases.md")))
        .results()
        .map(row -> new Release(row.group(1), row.group(2), Integer.parseInt(row.group(3))))
        .toList();
  }

  /** Returns the release with a number such as 0.3. */
  public static Release of(String number) throws IOException {
    return all().stream().filter(release -> release.number.equals(number)).findAny().orElseThrow();
  }

  /** Returns the newest release. */
  public static Release last() throws IOException {
    List<Release> all = all();
    return all.get(all.size() - 1);
  }

  /** Reads a frozen text file. */
  public List<String> lines(String name) throws IOException {
    return new String(bytes(name), StandardCharsets.UTF_8).lines().toList();
  }

  /** Copies a frozen file into a folder, and returns the copy. */
  public Path copy(String name, Path folder) throws IOException {
    return Files.write(folder.resolve(name), bytes(name));
  }

  /** Unpacks what the release has written. */
  public void unpack(Path folder) throws IOException {
    unpack(copy("data.zip", folder), folder);
  }

  /** Unpacks a ZIP archive. */
  public static void unpack(Path archive, Path folder) throws IOException {
    try (FileSystem files = FileSystems.newFileSystem(archive);
        Stream<Path> paths = Files.walk(files.getPath("/"))) {
      for (Path path : paths.filter(Files::isRegularFile).toList()) {
        Path copy = folder.resolve(path.toString().substring(1));
        Files.createDirectories(copy.getParent());
        Files.copy(path, copy);
      }
    }
  }

  private byte[] bytes(String name) throws IOException {
    try (InputStream file = Release.class.getResourceAsStream("/released/" + number + "/" + name)) {
      if (file == null) {
        throw new FileNotFoundException(
            "%s has no %s; run acceptance/freeze_release.sh".formatted(this, name));
      }
      return file.readAllBytes();
    }
  }

  @Override
  public String toString() {
    return "release " + number;
  }
}
