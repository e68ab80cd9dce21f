package parley.timelineservice.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import parley.timelineservice.state.values.Account;
import parley.timelineservice.state.values.Change;

/** What storage keeps of the changes, done in the plainest way. */
public final class StateModel {

  private final List<Change> elements = new ArrayList<>();

  /** Takes in the changes of one slot. */
  public void write(List<Change> changes) {
    for (Change change : changes) {
      if (change instanceof Change.TextRemoved && elements.contains(change)) {
        throw new IllegalStateException("removed twice: " + change);
      }
      elements.removeIf(element -> replaces(change, element));
      if (!(change instanceof Change.Unfollowed
          || change instanceof Change.Unmuted
          || change instanceof Change.ForceEnded
          || change instanceof Change.SeatEnded
          || change instanceof Change.PostEdited
          || change instanceof Change.AccountStands a && a.account().equals(Account.NONE)
          || change instanceof Change.OutcomeForgotten
          || change instanceof Change.WriterForgotten
          || change instanceof Change.ReactionForgotten
          || change instanceof Change.SignUpPartReplaced
          || change instanceof Change.PicturesHidden)) {
        elements.add(change);
      }
    }
  }

  private static boolean replaces(Change change, Change element) {
    if (change instanceof Change.Unfollowed c && element instanceof Change.Followed e) {
      return c.follower() == e.follower() && c.followee() == e.followee();
    }
    if (change instanceof Change.Unmuted c && element instanceof Change.Muted e) {
      return c.user() == e.user() && c.other() == e.other();
    }
    if (change instanceof Change.ForceEnded c && element instanceof Change.CameIntoForce e) {
      return c.index() == e.index();
    }
    if (change instanceof Change.SeatStands c && element instanceof Change.SeatStands e) {
      return c.user() == e.user() && c.talk() == e.talk();
    }
    if (change instanceof Change.SeatEnded c && element instanceof Change.SeatStands e) {
      return c.user() == e.user() && c.talk() == e.talk();
    }
    if (change instanceof Change.ReactionForgotten c && element instanceof Change.ReactionBegun e) {
      return c.index() == e.index();
    }
    if (change instanceof Change.AccountStands c && element instanceof Change.AccountStands e) {
      return c.user() == e.user();
    }
    if (change instanceof Change.ProducerAdvanced c
        && element instanceof Change.ProducerAdvanced e) {
      return c.producerId() == e.producerId();
    }
    if (change instanceof Change.OutcomeForgotten c && element instanceof Change.OutcomeKept e) {
      return c.producerId() == e.producerId() && c.sequence() == e.sequence();
    }
    if (change instanceof Change.WriterForgotten c && element instanceof Change.WriterAdvanced e) {
      return c.author() == e.author() && c.writer() == e.writer() && c.index() == e.index();
    }
    if (change instanceof Change.ProducerFenced c) {
      return element instanceof Change.ProducerAdvanced s && s.producerId() == c.producerId()
          || element instanceof Change.OutcomeKept k && k.producerId() == c.producerId();
    }
    return false;
  }

  /**
   * Producers come before the outcomes that need them, writers and reactions in the order of their
   * indexes.
   */
  public List<Change> state() {
    return elements.stream()
        .sorted(
            Comparator.<Change, Boolean>comparing(element -> element instanceof Change.OutcomeKept)
                .thenComparingLong(StateModel::index))
        .toList();
  }

  private static long index(Change element) {
    return element instanceof Change.WriterAdvanced writer
        ? writer.index()
        : element instanceof Change.ReactionBegun reaction ? reaction.index() : 0;
  }
}
