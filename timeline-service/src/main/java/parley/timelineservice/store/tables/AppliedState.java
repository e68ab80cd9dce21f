package parley.timelineservice.store.tables;

import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.StateMachine;

/**
 * How far the state tables have come: a part of the one row of table {@code replica}.
 *
 * @param appliedSlot the state tables have the effects of every slot up to this one (R9)
 * @param appliedIndex the index of the last command that took effect
 * @param posts how many posts took effect, including removed ones
 * @param digest {@link AppliedSlot#digest} of the last slot
 * @param logFormat {@link AppliedSlot#format} of the last slot
 */
public record AppliedState(
    long appliedSlot, long appliedIndex, long posts, long digest, int logFormat) {

  static final AppliedState NEW = new AppliedState(0, 0, 0, 0, 0);

  /** Returns a state machine at this point, into which the tables are still to be restored. */
  StateMachine newStateMachine() {
    return new StateMachine(appliedSlot, appliedIndex, posts, digest, logFormat);
  }

  /** Returns the state once this slot's effects are written. */
  AppliedState after(AppliedSlot slot) {
    if (slot.slot() != appliedSlot + 1 || slot.firstIndex() != appliedIndex + 1) {
      throw new IllegalStateException(
          "effects of slot %d from index %d after those of slot %d up to index %d"
              .formatted(slot.slot(), slot.firstIndex(), appliedSlot, appliedIndex));
    }
    return new AppliedState(
        slot.slot(), slot.lastIndex(), slot.posts(), slot.digest(), slot.format());
  }
}
