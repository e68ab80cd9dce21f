package parley.timelineservice.query;

import parley.log.Entry;
import parley.log.GroupRole;
import parley.log.Poll;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.Visibility;

/** What a reader of a sign-up sheet may do there, beyond answering. */
record SheetRights(boolean organizes, boolean seesNames) {
  private static final SheetRights NONE = new SheetRights(false, false);

  /** Returns the caller's present rights, which are none if the entry has no sheet. */
  static SheetRights of(TimelineReads reads, Visibility visibility, Entry post) {
    int caller = visibility.callerId();
    if (caller == Users.UNKNOWN || !visibility.standing(caller).isMember()) {
      return NONE;
    }
    boolean isAuthor = reads.community().users().id(post.command().user()) == caller;
    boolean manages = visibility.role(post.group().id()) == GroupRole.MANAGER;
    return Poll.in(post.command())
        .flatMap(Poll::sheet)
        .map(
            sheet ->
                new SheetRights(
                    isAuthor || manages,
                    isAuthor || sheet.getNamesShared() || manages && sheet.getManagersSeeNames()))
        .orElse(NONE);
  }

  /** Removing an answer and listing who has not answered would reveal names. */
  boolean managesAnswers() {
    return organizes && seesNames;
  }
}
