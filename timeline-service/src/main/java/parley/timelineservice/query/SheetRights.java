package parley.timelineservice.query;

import parley.log.Entry;
import parley.log.GroupRole;
import parley.log.Poll;
import parley.proto.store.Sheet;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.reads.Visibility;

/** What a reader of a sign-up sheet may do there, beyond answering. */
record SheetRights(boolean organizes, boolean seesNames) {
  private static final SheetRights NONE = new SheetRights(false, false);

  /** Returns the caller's present rights, which are none if the entry has no sheet. */
  static SheetRights of(TimelineReads reads, Visibility visibility, Entry post) {
    return Poll.in(post.command())
        .flatMap(Poll::sheet)
        .map(sheet -> of(reads, visibility, post.command().user(), post.group().id(), sheet))
        .orElse(NONE);
  }

  /** Does the same for a sheet of an author in a group, which need not be posted yet. */
  static SheetRights of(
      TimelineReads reads, Visibility visibility, String author, int group, Sheet sheet) {
    int caller = visibility.callerId();
    if (caller == Users.UNKNOWN || !visibility.standing(caller).isMember()) {
      return NONE;
    }
    boolean isAuthor = reads.community().users().id(author) == caller;
    boolean manages = visibility.role(group) == GroupRole.MANAGER;
    return new SheetRights(
        isAuthor || manages,
        isAuthor || sheet.getNamesShared() || manages && sheet.getManagersSeeNames());
  }

  /** Removing an answer and listing who has not answered would reveal names. */
  boolean managesAnswers() {
    return organizes && seesNames;
  }
}
