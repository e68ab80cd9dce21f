package parley.timelineservice.backup.file;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import parley.common.FileProblem;
import parley.common.host.RestoreReceipt;
import parley.proto.store.BackupHeader;

/**
 * A full backup and its increments, as far as they are intact and follow each other.
 *
 * @param header that of the last part
 * @param gap why the next increment cannot be used
 */
public record BackupChain(
    FullBackup full, int increments, BackupHeader header, Optional<String> gap) implements Backup {
  /**
   * Verifies the increments up to a moment. It reads only the header of the full backup.
   *
   * @throws IOException if that header is unreadable
   */
  public static BackupChain of(FullBackup full, long untilMs) throws IOException {
    BackupHeader tip = new BackupFile(full.file()).header();
    int count = full.incrementCount();
    for (int intact = 0; intact < count; intact++) {
      try {
        BackupFile next = BackupFile.increment(full.increment(intact + 1));
        BackupHeader header = next.header();
        if (header.getPreviousId() != tip.getId()
            || header.getPreviousSlot() != tip.getLastSlot()) {
          throw new IOException(next.name() + " belongs to another backup");
        }
        // Before the time is used, which only the checksum protects.
        next.scan();
        if (RestoreReceipt.momentMs(header) > untilMs) {
          return new BackupChain(full, intact, tip, Optional.empty());
        }
        tip = header;
      } catch (IOException e) {
        return new BackupChain(full, intact, tip, Optional.of(FileProblem.words(e)));
      }
    }
    return new BackupChain(full, count, tip, Optional.empty());
  }

  @Override
  public Path name() {
    return full.file();
  }

  @Override
  public BackupHeader read(SlotReceiver to) throws IOException {
    new BackupFile(full.file()).read(to);
    for (int number = 1; number <= increments; number++) {
      BackupFile.increment(full.increment(number)).read(to);
    }
    return header;
  }

  long momentMs() {
    return RestoreReceipt.momentMs(header);
  }

  /** Writes the same state as one full backup. It has the same id, so hosts may restore either. */
  public LogSummary writeTo(BackupFile file) throws IOException {
    return file.write(
        header.toBuilder()
            .clearPreviousId()
            .clearPreviousSlot()
            .clearNotReplayed()
            .setEndMs(momentMs())
            .build(),
        this::read);
  }

  @Override
  public String toString() {
    return "the state of %s (%s and %s)"
        .formatted(
            LogSummary.time(momentMs()),
            name().getFileName(),
            LogSummary.count(increments, "increment"));
  }
}
