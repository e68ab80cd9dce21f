package parley.frontend.replicas;

import parley.log.Command;
import parley.log.Outcome;

/** Learns the outcomes of commands, in the order in which the commands were added to their lane. */
public interface OutcomeListener {

  /**
   * The primary has applied the command, and a majority has it on disk.
   *
   * @param command with the time that the primary gave it, if it has one
   * @param index the index of the command; 0 if it failed. It is also 0 if the first answer was
   *     lost and no replica remembers the index
   */
  void onOutcome(Command command, Outcome outcome, long index);

  /** A post or an edit was not sent. */
  default void onDenied(Command command, Denial why) {
    onOutcome(command, Outcome.NOT_IN_GROUP, 0);
  }
}
