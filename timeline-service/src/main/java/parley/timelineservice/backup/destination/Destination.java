package parley.timelineservice.backup.destination;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import parley.common.BackupCopy;
import parley.common.config.DestinationAddress;
import parley.coordinator.supervision.HelperProcess;

/**
 * A place off the machine with copies of backup folders. Each host of each history has its own
 * copy, so a new host never overwrites or hides another's. Calls may block for long. For one
 * thread.
 */
public sealed interface Destination permits FolderDestination, ResticDestination {
  /** The name of the backup folder in a fetched copy. */
  String BACKUPS = "backups";

  /** A host's backup folder, to which increments may be added while it is copied. */
  interface Source {
    Path folder();

    BackupCopy copy();

    /**
     * Returns the files that increments after a slot have added, each after those that it needs.
     */
    List<Path> filesAfter(long slot) throws IOException;

    /** Writes the host's configuration and keys to a file, and returns that. */
    Path packConfiguration() throws IOException;

    /** Fails if the folder has lost its newest full backup, for example with its disk. */
    void requirePresent() throws IOException;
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
        ? new ResticDestination(address, conf, data, cache, runner)
        : new FolderDestination(Path.of(address.place()));
  }

  /** Creates the destination unless it exists, and proves that it can be written and read. */
  void prepare() throws IOException, InterruptedException;

  /** Lists the newest state of each copy. Changes nothing. */
  List<BackupCopy> copies() throws IOException, InterruptedException;

  /** Brings a host's copy up to date. Deletes no backup. */
  void upload(Source source) throws IOException, InterruptedException;

  /** Deletes from the copy that was just uploaded what has left its source. */
  void prune(Source source) throws IOException, InterruptedException;

  /**
   * Fills an empty folder with {@link #BACKUPS}, and the configuration if there is one. Changes
   * nothing here.
   */
  void fetch(BackupCopy copy, Path target) throws IOException, InterruptedException;

  /** Deletes a whole copy. */
  void remove(BackupCopy copy) throws IOException, InterruptedException;
}
