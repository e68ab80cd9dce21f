package parley.timelineservice.backup.destination;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import parley.common.config.DestinationAddress;
import parley.common.host.BackupCopy;
import parley.coordinator.supervision.HelperProcess;

/**
 * A place off the machine with copies of backup folders. Each {@link BackupCopy#name} has one
 * writer. A destination decides nothing: {@link DeletionRule} does. Calls may block for long. For
 * one thread.
 */
interface Destination {
  /** The name of the backup folder in a fetched copy. */
  String BACKUPS = "backups";

  /** A host's backup folder, to which increments may be added while it is copied. */
  interface Source {
    Path folder();

    /** Returns the rule with the folder's state, on branch 0. */
    DeletionRule rule();

    /** Returns the date of the newest full backup. */
    String day();

    /** Returns whether a file of the folder has its checksum, if it has one. */
    boolean isIntact(Path file) throws IOException;

    /**
     * Returns the files that increments after a slot have added, each after those that it needs.
     */
    List<Path> filesAfter(long slot) throws IOException;

    /** Writes the host's configuration and keys to a file, and returns that. */
    Path packConfiguration() throws IOException;

    /** Fails if the folder has gained or lost a full backup, for example with its disk. */
    void requireUnchanged() throws IOException;
  }

  /** Runs restic to its end. */
  interface Runner {
    HelperProcess.Result run(ProcessBuilder program) throws IOException, InterruptedException;
  }

  /**
   * Returns the destination at an address, without contacting it.
   *
   * @param data the data folder, in which all commands remember the keys of SFTP servers
   * @param cache a private folder for this object alone
   */
  static Destination at(
      DestinationAddress address, Path conf, Path data, Path cache, Runner runner) {
    return address.isEncrypted()
        ? new ResticDestination(new Restic(address, conf, data, cache, runner))
        : new FolderDestination(Path.of(address.place()));
  }

  /**
   * Creates the destination unless it exists, and proves that it can be written and read.
   *
   * @return why nothing can be deleted there now
   */
  Optional<String> prepare() throws IOException, InterruptedException;

  /** Lists all states that are there. Changes nothing. */
  List<BackupCopy> copies() throws IOException, InterruptedException;

  /** Returns whether an upload replaces the earlier state of the same name. */
  boolean overwrites();

  void upload(Source source, BackupCopy own) throws IOException, InterruptedException;

  /** Deletes from the state that was just uploaded the files that have left its source. */
  default void trim(Source source, BackupCopy own) throws IOException {}

  /** Deletes states, and fails unless they are gone. */
  void delete(List<BackupCopy> copies) throws IOException, InterruptedException;

  /** Erases the content of deleted states. */
  default void deleteUnusedData() throws IOException, InterruptedException {}

  /**
   * Reads one of some parts back, counted from 0. A file stays in its part.
   *
   * @throws DestinationFailure with the damaged files
   */
  void check(Source source, BackupCopy own, int part, int parts)
      throws IOException, InterruptedException;

  /**
   * Uploads the files of a {@link DestinationFailure} again.
   *
   * @param mayDiscardShared see {@link DeletionRule#mayDiscardSharedData}
   */
  void repair(Source source, BackupCopy own, List<String> files, boolean mayDiscardShared)
      throws IOException, InterruptedException;

  /**
   * Fills an empty folder with {@link #BACKUPS}, and the configuration if there is one. Changes
   * nothing here.
   *
   * @return the files and folders that are too damaged to read
   */
  List<String> fetch(BackupCopy copy, Path target) throws IOException, InterruptedException;
}
