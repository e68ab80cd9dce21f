package parley.timelineservice.backup.destination;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.timelineservice.backup.destination.DestinationFailure.Reason;

/**
 * Restores the intact files of a snapshot, and changes nothing in the repository. Restic skips a
 * file with wrong content by itself, but it needs help in two cases:
 *
 * <ul>
 *   <li>It restores nothing if its index lacks one blob, as after any repair that has dropped a
 *       pack. So the files that need such blobs are left out.
 *   <li>From 0.17 on, it retries each unreadable pack for 15 minutes. So a repository on a failing
 *       disk is read through a {@link SalvagedRepository}.
 * </ul>
 */
final class ResticRestore {
  private static final Pattern NOT_RESTORED = Pattern.compile("(?m)^ignoring error for (/.*?): ");
  private static final Pattern UNKNOWN_BLOB = Pattern.compile("Unknown blob (\\w{64})");
  private static final Pattern UNINDEXED_BLOB =
      Pattern.compile("blob (\\w{64}) not found in index");
  private static final Pattern FILE_WITH_BLOB = Pattern.compile("(?m)^ \\.\\.\\. in file (/.*)$");
  private static final Pattern LISTED_PATH = Pattern.compile("(?m)^(/.*)$");

  private final Restic restic;
  private final String snapshot;
  private final Path tree;
  private final Set<String> lost = new LinkedHashSet<>();
  private Optional<Path> salvaged = Optional.empty();

  private ResticRestore(Restic restic, String snapshot, Path tree) {
    this.restic = restic;
    this.snapshot = snapshot;
    this.tree = tree;
  }

  /**
   * Restores some of a snapshot's files and folders below {@code tree}.
   *
   * @return the paths that damage has kept restic from restoring
   */
  static List<String> run(Restic restic, String snapshot, List<String> paths, Path tree)
      throws IOException, InterruptedException {
    return new ResticRestore(restic, snapshot, tree).run(paths);
  }

  private List<String> run(List<String> paths) throws IOException, InterruptedException {
    Restic.Result whole = restore(paths);
    if (whole.matches(UNKNOWN_BLOB).isEmpty()) {
      requireFinished(whole);
    } else {
      lost.addAll(filesWithUnknownBlobs(whole, paths));
      for (List<String> some : Lists.partition(intactParts(paths), Restic.ARGUMENTS_MAX)) {
        requireFinished(restore(some));
      }
    }
    for (String path : lost) {
      if (Files.isRegularFile(inTree(tree, path))) {
        Files.delete(inTree(tree, path)); // It has holes.
      }
    }
    return List.copyOf(lost);
  }

  /** Returns where a path of a snapshot is restored. */
  static Path inTree(Path tree, String path) {
    return Path.of(tree.toString(), Path.of("/", path).normalize().toString());
  }

  private Restic.Result restore(List<String> paths) throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(List.of("--target=" + tree, snapshot));
    paths.forEach(path -> arguments.add("--include=" + path.replaceAll("[*?\\[\\\\]", "\\\\$0")));
    Restic.Result result = read("restore", arguments);
    lost.addAll(result.matches(NOT_RESTORED));
    return result;
  }

  private void requireFinished(Restic.Result restore) throws DestinationFailure {
    if (restore.reason() != Reason.DAMAGED || !restore.output().contains("Fatal: There were")) {
      restic.require(restore);
    }
  }

  /** A restore names only the first unknown blob. A check names all of them, and then fails. */
  private List<String> filesWithUnknownBlobs(Restic.Result restore, List<String> paths)
      throws IOException, InterruptedException {
    Set<String> blobs = new HashSet<>(restore.matches(UNKNOWN_BLOB));
    blobs.addAll(read("check", List.of()).matches(UNINDEXED_BLOB));
    List<String> files = new ArrayList<>();
    for (List<String> some : Lists.partition(List.copyOf(blobs), Restic.ARGUMENTS_MAX)) {
      files.addAll(find(Stream.concat(Stream.of("--blob"), some.stream()), FILE_WITH_BLOB));
    }
    return files.stream().filter(file -> isInside(file, paths)).toList();
  }

  /**
   * Returns the largest files and folders that contain nothing lost. Excluding the lost files
   * instead would need one command that names them all.
   */
  private List<String> intactParts(List<String> paths) throws IOException, InterruptedException {
    Set<Path> incomplete = new HashSet<>();
    for (String file : lost) {
      Stream.iterate(Path.of(file), it -> it != null, Path::getParent).forEach(incomplete::add);
    }
    return find(Stream.of("*"), LISTED_PATH).stream()
        .filter(path -> isInside(path, paths) && !incomplete.contains(Path.of(path)))
        .filter(path -> paths.contains(path) || incomplete.contains(Path.of(path).getParent()))
        .toList();
  }

  private static boolean isInside(String path, List<String> roots) {
    return roots.stream().anyMatch(Path.of(path)::startsWith);
  }

  /** Unlike {@code ls}, {@code find} skips a folder that it cannot read. */
  private List<String> find(Stream<String> what, Pattern answer)
      throws IOException, InterruptedException {
    Restic.Result result =
        read("find", Stream.concat(Stream.of("--snapshot=" + snapshot), what).toList());
    restic.require(result);
    return result.matches(answer);
  }

  private Restic.Result read(String command, List<String> arguments)
      throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of(command, "--no-lock"));
    salvaged.ifPresent(folder -> all.add("--repo=" + folder));
    all.addAll(arguments);
    Restic.Result result = restic.run(all);
    if (salvaged.isEmpty()
        && restic.localPath().isPresent()
        && !result.hasSucceeded()
        && result.output().contains("input/output error")) {
      Path folder = restic.folder().resolve("salvaged").toAbsolutePath();
      SalvagedRepository.create(restic.localPath().get(), folder);
      salvaged = Optional.of(folder);
      return read(command, arguments);
    }
    return result;
  }
}
