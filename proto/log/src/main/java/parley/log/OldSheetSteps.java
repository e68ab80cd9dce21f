package parley.log;

import parley.log.SheetCommands.SheetStep;
import parley.proto.store.SheetAction;
import parley.proto.store.SheetAction.Notice;

/** Reads the shared fields of a step in the log formats 30 to 35. */
final class OldSheetSteps {
  /** Added to a user's id in the progress of a notice, which then lies after all answers. */
  private static final long AFTER_ANSWERS = 1L << 62;

  private OldSheetSteps() {}

  static SheetAction action(SheetStep step) {
    SheetAction.Builder action = SheetAction.newBuilder();
    switch (step.kind()) {
      case REMIND -> action.getRemindBuilder().setAskedMs(step.round()).setNextUser(step.next());
      case CHANGED -> action.setChanged(notice(step));
      case DELETED -> action.setDeleted(notice(step));
      case CANCELLED -> action.setCancelled(notice(step));
      case CLOSE ->
          action
              .getCloseBuilder()
              .setReadIndex(step.round())
              .addAllTotals(step.totals())
              .setVoters(step.voters());
      case RELEASE -> action.getReleaseBuilder();
      case REMOVED -> action.getRemoveBuilder().setAnswer(step.round());
      case FREED -> action.getFreedBuilder().setReadIndex(step.round()).addAllLost(step.totals());
      case LIST -> action.getLimitsBuilder().setReadIndex(step.round()).addAllPlaces(step.totals());
    }
    return action.build();
  }

  private static Notice.Builder notice(SheetStep step) {
    Notice.Builder notice = Notice.newBuilder().setRevision(step.round());
    return step.next() < AFTER_ANSWERS
        ? notice.setNextAnswer(step.next())
        : notice.setNextUser(step.next() - AFTER_ANSWERS);
  }
}
