package parley.log;

import parley.log.PostCommands.Post;

/** The commands about retention and pending deletions. See {@link Command}. */
public interface RetentionCommands {
  /**
   * Replaces the retention rule of the entry's group, or of the community. See {@link
   * RetentionPolicy}.
   *
   * @param days 0 ends the rule
   * @param interimDays applies until a day after {@code tick}; 0 for no deletion
   * @param tick the clock's present tick; 0 without a clock
   * @param replaces the index of the rule in force; 0 for none
   */
  record SetRetention(int days, int interimDays, long tick, long replaces) implements Command {}

  /**
   * Starts, advances, suspends or resumes the clock of the {@link RetentionPolicy}.
   *
   * @param cluster the cluster's identity, which a restore changes
   * @param jumped whether retention is suspended because the cluster's time has jumped
   * @param restored whether it is suspended because the cluster was restored
   * @param replaces the index of the last such command; 0 for none
   * @param timeMs as in {@link Post}
   */
  record SetRetentionClock(
      long tick, long cluster, boolean jumped, boolean restored, long replaces, long timeMs)
      implements Command {
    public boolean isSuspended() {
      return jumped || restored;
    }
  }

  /**
   * Retention has examined the log up to an index.
   *
   * @param rule the index of a {@link SetRetention}, or {@link #UNPINNED}
   */
  record MarkExpired(long rule, long throughIndex) implements Command {
    /** Stands for the ends of pins, whose posts a rule may have passed over. */
    public static final long UNPINNED = 0;
  }

  /**
   * Takes one step in the {@link PendingDeletion} of a user, or of the entry's group.
   *
   * @param name empty for a group
   * @param tick the retention clock's tick at which the wait begins
   * @param byAdministrator whether an administrator or a host begins it
   */
  record SetDeletion(String name, Step step, long tick, boolean byAdministrator)
      implements Command {
    /** In the order of the numbers in {@code log.proto}. */
    public enum Step {
      WAIT,
      UNDO,
      ERASE
    }

    /** Creates a step that ends the wait. */
    public SetDeletion(String name, Step step) {
      this(name, step, 0, false);
    }
  }
}
