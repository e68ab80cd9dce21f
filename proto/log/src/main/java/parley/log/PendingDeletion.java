package parley.log;

import parley.log.RetentionPolicy.Clock;

/**
 * The deletion of a user or a group that waits for the retention clock. Nothing is erased before
 * the step {@code ERASE}, and nothing is undone after it. Example ({@code PendingDeletionTest}):
 *
 * <ol>
 *   <li>A deletion begins at tick 10. At tick 1,019, the worker finds it due, and sends ERASE.
 *   <li>An administrator's UNDO reaches the log first. The ERASE has no effect, even if another
 *       deletion of that name has begun meanwhile.
 *   <li>In the other order, the UNDO is refused, and any primary's worker completes the erasure.
 * </ol>
 *
 * @param entry the {@link Command.SetDeletion} at {@code index} that has begun the wait
 */
public record PendingDeletion(long index, Entry entry) {
  /** Outcomes in the log depend on it. */
  public static final int DAYS = 7;

  /** Returns the user or the group that an entry deletes. No user has the name of a group. */
  public static String nameIn(Entry entry) {
    return entry.group().isNone() ? entry.command().user() : entry.group().name();
  }

  public String name() {
    return nameIn(entry);
  }

  public boolean isByAdministrator() {
    return command().byAdministrator();
  }

  /** Returns how many ticks the deletion still waits; 0 if its time is over. */
  public long ticksToWait(Clock clock) {
    return Math.max(0, clock.ticksUntilAge(command().tick(), DAYS));
  }

  /** Returns the same wait in minutes. It takes longer if the clock pauses. */
  public int minutesToWait(Clock clock) {
    return (int) RetentionPolicy.TICK.multipliedBy(ticksToWait(clock)).toMinutes();
  }

  /** Returns whether its time is over, and retention is not suspended. */
  public boolean isDue(Clock clock) {
    return ticksToWait(clock) == 0 && !clock.last().isSuspended();
  }

  private Command.SetDeletion command() {
    return (Command.SetDeletion) entry.command();
  }
}
