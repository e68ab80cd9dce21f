package parley.timelineservice.backup.destination;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import parley.common.config.DestinationAddress;
import parley.common.host.AtomicFiles;
import parley.common.host.BackupCopy;
import parley.common.host.FileTrees;
import parley.common.host.PictureFolder;
import parley.timelineservice.backup.destination.DestinationFailure.Reason;

/** A mounted folder, in which each copy is an ordinary backup folder. It never gets keys. */
record FolderDestination(Path root) implements Destination {
  /** Covers a backup's header, whose random id tells two files of one name and size apart. */
  private static final int HEADER_BYTES = 128;

  @Override
  public Optional<String> prepare() throws IOException {
    refuseRepository();
    byte[] text =
        "Parley copies backups to this folder only while this file exists.\n"
            .getBytes(StandardCharsets.UTF_8);
    Path marker = root.resolve(DestinationAddress.MARKER_FILE);
    AtomicFiles.write(marker, text);
    if (!Arrays.equals(text, Files.readAllBytes(marker))) {
      throw new IOException(root + " does not return what was written; check its disk");
    }
    return Optional.empty();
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
  public boolean overwrites() {
    return true;
  }

  @Override
  public void upload(Source source, BackupCopy own) throws IOException {
    Path target = mounted().resolve(own.name());
    Optional<BackupCopy> previous =
        BackupCopy.read(target).filter(copy -> copy.generation().equals(own.generation()));
    if (previous.isPresent()) {
      for (Path file : source.filesAfter(previous.get().slot())) {
        mirror(file, target.resolve(source.folder().relativize(file)));
      }
    } else {
      mirror(source.folder(), target);
    }
    own.write(target);
  }

  /**
   * Copies in the order of names, so that pictures are listed after the increments that need them.
   */
  private void mirror(Path from, Path to) throws IOException {
    walk(
        from,
        to,
        (file, copy) -> {
          if (!isSame(file, copy)) {
            copy(file, copy);
          }
        });
  }

  private interface Visitor {
    void visit(Path file, Path copy) throws IOException;
  }

  private static void walk(Path from, Path to, Visitor visitor) throws IOException {
    if (from.toString().endsWith(AtomicFiles.UNFINISHED) || from.endsWith(BackupCopy.FILE)) {
      return;
    }
    if (Files.isDirectory(from)) {
      for (Path child : children(from)) {
        walk(child, to.resolve(child.getFileName()), visitor);
      }
    } else if (Files.isRegularFile(from)) {
      visitor.visit(from, to);
    }
  }

  private void copy(Path from, Path to) throws IOException {
    mounted();
    FileTrees.createPrivate(to.getParent());
    try (InputStream content = Files.newInputStream(from)) {
      AtomicFiles.write(to, content);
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
  public void trim(Source source, BackupCopy own) throws IOException {
    trim(source, source.folder(), mounted().resolve(own.name()));
  }

  private static void trim(Source source, Path from, Path to) throws IOException {
    if (Files.notExists(from) && !to.endsWith(BackupCopy.FILE)) {
      source.requireUnchanged();
      FileTrees.delete(to);
    } else if (Files.isDirectory(to, LinkOption.NOFOLLOW_LINKS)) {
      for (Path child : children(to)) {
        trim(source, from.resolve(child.getFileName()), child);
      }
    }
  }

  @Override
  public void check(Source source, BackupCopy own, int part, int parts) throws IOException {
    List<String> damaged = new ArrayList<>();
    walk(
        source.folder(),
        mounted().resolve(own.name()),
        (file, copy) -> {
          String name = source.folder().relativize(file).toString();
          // If the host's file is the damaged one, the copy may be the last good one.
          if (Math.floorMod(name.hashCode(), parts) == part
              && !(isReadable(copy) && Files.mismatch(file, copy) < 0)
              && !source.filesAfter(own.slot()).contains(file)
              && source.isIntact(file)) {
            damaged.add(name);
          }
        });
    if (!damaged.isEmpty()) {
      throw new DestinationFailure(root + ": " + damaged.get(0), Reason.DAMAGED, damaged);
    }
  }

  static boolean isReadable(Path file) throws AccessDeniedException {
    try (InputStream in = Files.newInputStream(file)) {
      in.transferTo(OutputStream.nullOutputStream());
      return true;
    } catch (AccessDeniedException e) {
      throw e;
    } catch (IOException missingOrDamaged) {
      return false;
    }
  }

  @Override
  public void repair(Source source, BackupCopy own, List<String> files, boolean mayDiscardShared)
      throws IOException {
    for (String name : files) {
      copy(source.folder().resolve(name), mounted().resolve(own.name()).resolve(name));
    }
  }

  @Override
  public List<String> fetch(BackupCopy copy, Path target) throws IOException {
    List<String> lost = new ArrayList<>();
    walk(
        mounted().resolve(copy.name()),
        target.resolve(BACKUPS),
        (file, fetched) -> {
          if (isReadable(file)) {
            copy(file, fetched);
          } else {
            lost.add(target.relativize(fetched).toString());
          }
        });
    return lost;
  }

  /** Deletes each description last, so that an interrupted deletion is still listed. */
  @Override
  public void delete(List<BackupCopy> copies) throws IOException {
    for (BackupCopy copy : copies) {
      Path folder = mounted().resolve(copy.name());
      for (Path child : children(folder)) {
        if (!child.endsWith(BackupCopy.FILE)) {
          FileTrees.delete(child);
        }
      }
      FileTrees.delete(folder);
    }
  }
}
