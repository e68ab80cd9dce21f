package parley.timelineservice.backup.saving;

import java.io.IOException;
import parley.proto.store.BackupHeader;
import parley.timelineservice.backup.file.SlotReceiver;

/** The log of a running host, from which backups and increments are made. */
interface LiveLog {
  /**
   * Returns the header for a backup that begins now.
   *
   * @throws IOException if the host's log may be outdated
   */
  BackupHeader header() throws IOException;

  /** Passes on the log from a slot to a consistent end, which is not before {@code upToSlot}. */
  void copy(long fromSlot, long upToSlot, SlotReceiver to) throws IOException;
}
