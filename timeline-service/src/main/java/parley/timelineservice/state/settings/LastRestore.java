package parley.timelineservice.state.settings;

import parley.log.SettingsCommands.NoteRestore;
import parley.log.SettingsCommands.SignOutEverybody;

/**
 * The last restore in the log, and the last step of the sign-out after it. Immutable.
 *
 * @param index that of the note; 0 for none
 * @param timeMs the cluster time of the note
 * @param signOutIndex 0 before the first step
 */
public record LastRestore(
    long index, long timeMs, NoteRestore note, long signOutIndex, SignOutEverybody signOut) {
  static final LastRestore NONE = new LastRestore(0, 0, new NoteRestore(0, 0));

  LastRestore(long index, long timeMs, NoteRestore note) {
    this(index, timeMs, note, 0, new SignOutEverybody(0, 0, false));
  }

  /** Returns whether it has restored the backup with this id. */
  public boolean isOf(long backup) {
    return index != 0 && note.backup() == backup;
  }

  LastRestore after(long stepIndex, SignOutEverybody step) {
    return new LastRestore(index, timeMs, note, stepIndex, step);
  }
}
