package parley.frontend.replicas;

import parley.log.Command;

/** Learns the outcomes of commands, in the order in which the commands were added to their lane. */
public interface OutcomeListener {

  /**
   * The primary has applied the command and a majority has it on disk, or it was not sent.
   *
   * @param command with the time that the primary gave it, if it has one
   * @param index the index of the command; 0 if it failed. It is also 0 if the first answer was
   *     lost and no replica remembers the index
   */
  void onOutcome(Command command, Verdict verdict, long index);
}
