package parley.acceptance.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the unexpected exceptions that a frontend has survived, which no client need notice. */
final class LoggedBugs {
  /** An entry of the frontend's class {@code Bugs}, with the beginning of its stack trace. */
  private static final Pattern ENTRY = Pattern.compile(" ERROR Bugs \\[.*(?:\n(?!\\d).*){0,60}");

  private LoggedBugs() {}

  /** Returns the entries in a log and its rotated files. */
  static List<String> in(Path log) {
    List<String> bugs = new ArrayList<>();
    if (Files.isRegularFile(log)) {
      try (DirectoryStream<Path> files =
          Files.newDirectoryStream(log.getParent(), log.getFileName() + "*")) {
        for (Path file : files) {
          // A kill or a full disk may have cut a character.
          String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
          ENTRY.matcher(text).results().forEach(entry -> bugs.add(file + ":" + entry.group()));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return bugs;
  }
}
