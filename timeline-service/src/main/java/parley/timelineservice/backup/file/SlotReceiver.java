package parley.timelineservice.backup.file;

import java.io.IOException;
import parley.proto.store.LogSlots;

/** Receives a log in order, some slots at a time. */
public interface SlotReceiver {
  void onSlots(LogSlots slots) throws IOException;
}
