package parley.log;

import com.google.protobuf.ByteString;

/**
 * The commands about the whole community: its settings, its assets and its restores. See {@link
 * Command}.
 */
public interface SettingsCommands {
  /**
   * Replaces all settings of the community.
   *
   * @param replaces the index of the settings that the sender has changed; 0 for the first ones.
   *     The outcome is {@link Outcome#OUT_OF_SEQUENCE} if there are newer ones
   */
  record SetCommunity(CommunitySettings settings, long replaces) implements Command {}

  /** Replaces the {@link Asset} with this ordinal. Empty content removes it. */
  record SetAsset(int kind, ByteString content) implements Command {
    /** Returns the length of the content, which erasure keeps. */
    public int bytes() {
      return content.size();
    }
  }

  /**
   * Records that the cluster was restored from the backup with this id.
   *
   * @param momentMs the moment that was restored; 0 if unknown
   */
  record NoteRestore(long backup, long momentMs) implements Command {}

  /**
   * Begins to sign everybody out after a restore, or stores the progress.
   *
   * @param replaces the index of the {@link NoteRestore}, or of the previous step
   * @param nextUser all users with lower ids have been signed out
   */
  record SignOutEverybody(long replaces, int nextUser, boolean finished) implements Command {}
}
