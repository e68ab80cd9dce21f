package parley.timelineservice.backup.file;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import parley.log.MalformedEntries;
import parley.proto.store.BackupHeader;
import parley.timelineservice.state.ApplyFailure;

/** A stored log: one file, or a full backup with its increments. */
public sealed interface Backup permits BackupFile, BackupChain {
  /** Returns the name for people. */
  Path name();

  /** Returns the header that describes the log's end. Only reading all shows that it is whole. */
  BackupHeader header() throws IOException;

  /**
   * Passes on all slots.
   *
   * @return the header
   * @throws IOException as {@link #verify}; the slots passed on are then worth nothing
   */
  BackupHeader read(SlotReceiver to) throws IOException;

  /**
   * Reads the whole log once and verifies its checksum, without applying the log.
   *
   * @return the file names of the log's pictures and documents
   * @throws IOException as {@link #verify}
   */
  default Set<String> scan() throws IOException {
    FileList files = new FileList();
    read(files);
    return files.names();
  }

  /**
   * Does what {@link #replay} does, and also fails if the backup is less consistent than promised.
   */
  default LogSummary verify() throws IOException {
    return requireConsistent(replay());
  }

  default LogSummary requireConsistent(LogSummary summary) throws IOException {
    if (summary.header().getConsistent() && summary.lost().isTorn()) {
      throw damaged("values in force are erased in it (%s)".formatted(summary.lost().examples()));
    }
    return summary;
  }

  /**
   * Reads the whole log once, and applies its log in memory.
   *
   * @return a summary of the log
   * @throws IOException in one line for people, if the file is damaged, cut off or no backup
   */
  default LogSummary replay() throws IOException {
    LogSummary.Builder summary = new LogSummary.Builder();
    try {
      return summary.build(read(summary));
    } catch (RuntimeException e) {
      throw unusable(e);
    }
  }

  /** Explains why a replay has failed. */
  default IOException unusable(RuntimeException e) {
    if (e instanceof ApplyFailure failure) {
      return failure.getCause() instanceof MalformedEntries
          ? damaged(failure.problem())
          : new IOException("%s cannot be replayed: %s".formatted(name(), e.getMessage()), e);
    }
    return damaged(String.valueOf(e.getMessage()));
  }

  default IOException damaged(String why) {
    return new IOException("%s is damaged: %s; take another backup".formatted(name(), why));
  }
}
