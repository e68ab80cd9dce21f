package parley.timelineservice.backup.destination;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import parley.common.AtomicFiles;
import parley.common.BackupCopy;
import parley.common.FileTrees;
import parley.common.PictureFolder;
import parley.common.config.DestinationAddress;

/** A mounted folder, in which each copy is an ordinary backup folder. It never gets keys. */
record FolderDestination(Path root) implements Destination {
  /** Covers a backup's header, whose random id tells two files of one name and size apart. */
  private static final int HEADER_BYTES = 128;

  @Override
  public void prepare() throws IOException {
    refuseRepository();
    byte[] text =
        "Parley copies backups to this folder only while this file exists.\n"
            .getBytes(StandardCharsets.UTF_8);
    Path marker = root.resolve(DestinationAddress.MARKER_FILE);
    AtomicFiles.write(marker, text);
    if (!Arrays.equals(text, Files.readAllBytes(marker))) {
      throw new IOException(root + " does not return what was written; check its disk");
    }
  }

  private void refuseRepository() throws IOException {
    if (Files.exists(root.resolve("snapshots")) && Files.exists(root.resolve("keys"))) {
      throw new IOException("%s is a restic repository; write local:%<s".formatted(root));
    }
  }

  private Path mounted() throws IOException {
    if (Files.notExists(root.resolve(DestinationAddress.MARKER_FILE))) {
      refuseRepository();
      throw new IOException(
          "%s is not mounted, or is no destination: it lacks %s"
              .formatted(root, DestinationAddress.MARKER_FILE));
    }
    return root;
  }

  @Override
  public List<BackupCopy> copies() throws IOException {
    List<BackupCopy> copies = new ArrayList<>();
    try (var folders = Files.newDirectoryStream(mounted(), "[0-9a-f]".repeat(16) + "-host*")) {
      for (Path folder : folders) {
        BackupCopy.read(folder).filter(copy -> folder.endsWith(copy.name())).ifPresent(copies::add);
      }
    }
    return copies;
  }

  @Override
  public void upload(Source source) throws IOException {
    Path target = mounted().resolve(source.copy().name());
    Optional<BackupCopy> previous =
        BackupCopy.read(target)
            .filter(copy -> copy.generation().equals(source.copy().generation()));
    if (previous.isPresent()) {
      for (Path file : source.filesAfter(previous.get().slot())) {
        mirror(file, target.resolve(source.folder().relativize(file)));
      }
    } else {
      mirror(source.folder(), target);
    }
    source.copy().write(target);
  }

  /**
   * Copies in the order of names, so that pictures are listed after the increments that need them.
   */
  private void mirror(Path from, Path to) throws IOException {
    if (from.toString().endsWith(AtomicFiles.UNFINISHED) || from.endsWith(BackupCopy.FILE)) {
      return;
    }
    if (Files.isDirectory(from)) {
      for (Path child : children(from)) {
        mirror(child, to.resolve(child.getFileName()));
      }
    } else if (Files.isRegularFile(from) && !isSame(from, to)) {
      mounted();
      FileTrees.createPrivate(to.getParent());
      try (InputStream content = Files.newInputStream(from)) {
        AtomicFiles.write(to, content);
      }
    }
  }

  private static boolean isSame(Path from, Path to) throws IOException {
    return Files.exists(to)
        && Files.size(from) == Files.size(to)
        && (PictureFolder.isName(from.getFileName().toString())
            || Arrays.equals(header(from), header(to)));
  }

  private static byte[] header(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(HEADER_BYTES);
    }
  }

  private static List<Path> children(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.sorted().toList();
    }
  }

  @Override
  public void prune(Source source) throws IOException {
    prune(source, source.folder(), mounted().resolve(source.copy().name()));
  }

  private static void prune(Source source, Path from, Path to) throws IOException {
    if (Files.notExists(from) && !to.endsWith(BackupCopy.FILE)) {
      source.requirePresent();
      FileTrees.delete(to);
    } else if (Files.isDirectory(to, LinkOption.NOFOLLOW_LINKS)) {
      for (Path child : children(to)) {
        prune(source, from.resolve(child.getFileName()), child);
      }
    }
  }

  @Override
  public void fetch(BackupCopy copy, Path target) throws IOException {
    mirror(mounted().resolve(copy.name()), target.resolve(BACKUPS));
  }

  /** Deletes the description last, so that an interrupted removal is still listed. */
  @Override
  public void remove(BackupCopy copy) throws IOException {
    Path folder = mounted().resolve(copy.name());
    for (Path child : children(folder)) {
      if (!child.endsWith(BackupCopy.FILE)) {
        FileTrees.delete(child);
      }
    }
    FileTrees.delete(folder);
  }
}
