package parley.timelineservice.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.HostFolder;
import parley.common.config.RepairNotes;
import parley.coordinator.supervision.StartFailure;
import parley.timelineservice.store.files.LocalFolder;
import parley.timelineservice.store.tables.DatabaseFile;

/**
 * The folder in which a host saves the files that were deleted under it. They are as after a crash,
 * so they hold all that the host has promised or acknowledged. While the folder is not empty, the
 * host starts only to rejoin. One thread at a time calls it.
 */
record RescuedCopy(HostFolder host) {

  private static final Logger log = LoggerFactory.getLogger(RescuedCopy.class);

  /** Exists until all files are durable. It needs no space, so it also marks a failed attempt. */
  private static final String INCOMPLETE = "incomplete";

  Path path() {
    return host.rescued();
  }

  private List<Path> files() {
    return new DatabaseFile(path()).all();
  }

  boolean isComplete() {
    return files().stream().allMatch(Files::exists) && Files.notExists(path().resolve(INCOMPLETE));
  }

  /** Saves the files, which nobody may write meanwhile. */
  void save(OpenFiles files) throws IOException {
    if (!Files.isDirectory(path())) {
      Files.createDirectory(
          path(),
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
    LocalFolder folder = new LocalFolder(path());
    folder.open(INCOMPLETE).close();
    folder.sync();
    new LocalFolder(host.path()).sync();
    files.copyTo(path());
    folder.sync();
    folder.delete(INCOMPLETE);
    folder.sync();
  }

  /** Deletes the copy, and its folder or the link to it. */
  void delete() throws IOException {
    for (Path file : files()) {
      Files.deleteIfExists(file);
    }
    Files.deleteIfExists(path().resolve(INCOMPLETE));
    Files.deleteIfExists(path());
  }

  /** Returns the steps to continue with a complete copy. Root may take them. */
  String wayBack() {
    return "stop the host, run \"mkdir -p %2$s && chown --reference=%3$s %2$s && mv %1$s/* %2$s\", and start it"
        .formatted(path(), host.timeline(), host.path());
  }

  /**
   * Decides whether the host may open its storage. With a rescued copy, it may only begin as a
   * newcomer (R15), and keeps the copy among the damaged files until it votes again.
   *
   * @param othersVote whether the cluster can give this host its data and its vote back
   * @throws StartFailure if the operator must decide
   */
  void admit(BooleanSupplier othersVote) throws IOException, StartFailure {
    if (!host.hasRescuedCopy()) {
      return;
    }
    if (!othersVote.getAsBoolean()) {
      throw new StartFailure(StartFailure.FAILED, refusal());
    }
    if (!Files.isDirectory(host.timeline())) {
      Files.createDirectory(host.timeline());
    }
    new DatabaseFile(host.timeline()).moveAside();
    for (Path file : files()) {
      if (Files.exists(file)) {
        Path kept = host.timeline().resolve(file.getFileName() + ".damaged");
        Files.move(file, kept, StandardCopyOption.REPLACE_EXISTING);
      }
    }
    new RepairNotes(host.timeline()).repaired();
    delete();
    // After a crash, a copy that came back would be mistaken for this host's newest data.
    new LocalFolder(host.path()).sync();
    log.warn("This host has lost its files. It copies the data, and votes again afterwards");
  }

  private String refusal() {
    String lost = "the files in %s were lost while this host ran".formatted(host.timeline());
    return isComplete()
        ? "%s, and it has saved them in %s. To continue with them, %s. To discard them, for example after a restore, delete that folder"
            .formatted(lost, path(), wayBack())
        : "%s, and %s holds only a part of them. Move the files back or use parley restore, and then delete that folder"
            .formatted(lost, path());
  }
}
