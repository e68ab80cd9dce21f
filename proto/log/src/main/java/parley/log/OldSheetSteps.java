package parley.log;

import java.util.List;
import parley.log.SheetCommands.SheetStep;
import parley.log.SheetCommands.SheetStep.Kind;
import parley.log.SheetCommands.SheetWork;
import parley.proto.store.SheetAction;
import parley.proto.store.SheetAction.Notice;

/** Converts between named steps and the shared fields of the log formats 30 to 35. */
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

  static SheetStep of(SheetWork work) {
    SheetAction it = work.action();
    return switch (it.getKindCase()) {
      case REMIND ->
          step(
              work,
              Kind.REMIND,
              it.getRemind().getAskedMs(),
              it.getRemind().getNextUser(),
              List.of());
      case CHANGED -> step(work, Kind.CHANGED, it.getChanged());
      case DELETED -> step(work, Kind.DELETED, it.getDeleted());
      case CANCELLED -> step(work, Kind.CANCELLED, it.getCancelled());
      case CLOSE ->
          step(work, Kind.CLOSE, it.getClose().getReadIndex(), 0, it.getClose().getTotalsList());
      case RELEASE -> step(work, Kind.RELEASE, 0, 0, List.of());
      case REMOVE -> step(work, Kind.REMOVED, it.getRemove().getAnswer(), 0, List.of());
      case FREED ->
          step(work, Kind.FREED, it.getFreed().getReadIndex(), 0, it.getFreed().getLostList());
      case LIMITS ->
          step(work, Kind.LIST, it.getLimits().getReadIndex(), 0, it.getLimits().getPlacesList());
      case PROMOTED, KIND_NOT_SET ->
          throw new IllegalArgumentException("no older format has the step " + it.getKindCase());
    };
  }

  private static SheetStep step(SheetWork work, Kind kind, Notice notice) {
    long next =
        notice.hasNextUser() ? AFTER_ANSWERS + notice.getNextUser() : notice.getNextAnswer();
    return step(work, kind, notice.getRevision(), next, List.of());
  }

  private static SheetStep step(
      SheetWork work, Kind kind, long round, long next, List<Integer> totals) {
    return new SheetStep(
        work.author(),
        work.index(),
        kind,
        work.replaces(),
        round,
        next,
        work.told(),
        totals,
        work.action().getClose().getVoters(),
        work.by(),
        work.timeMs());
  }
}
