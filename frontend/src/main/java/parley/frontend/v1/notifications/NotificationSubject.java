package parley.frontend.v1.notifications;

import parley.frontend.v1.pages.PostingPage.Posting;
import parley.log.Command;
import parley.proto.v1.Notification;
import parley.proto.v1.Report;

/** What a notification is about. That decides which fields it has. */
enum NotificationSubject {
  /** The user who has acted, and a post if there is one. */
  ACTOR,
  /**
   * A poll or a sheet, its author, and a manager who has acted. The notification ends with the
   * post.
   */
  POLL,
  /** A member of a group, and who has added that member. */
  MEMBER,
  REPORT,
  REPORT_RESULT,
  /** The rule that an unnamed administrator has applied. */
  RULE,
  NOTHING;

  boolean isGone(Posting posting) {
    return this == POLL && posting.post().isEmpty();
  }

  /** Begins the notification for an entry of a kind with this subject. */
  Notification.Builder describe(Posting posting) {
    Notification.Builder notification = Notification.newBuilder();
    return switch (this) {
      case ACTOR -> notification.setUser(posting.user());
      case POLL ->
          notification
              .setUser(posting.user())
              .setAbout(posting.command() instanceof Command.SheetStep step ? step.by() : "");
      case MEMBER -> {
        var set = (Command.SetMembership) posting.command();
        boolean isByManager = !set.name().equals(set.member());
        yield notification
            .setUser(set.member())
            .setAbout(isByManager ? set.name() : posting.deed().by());
      }
      case REPORT ->
          notification
              .setUser(posting.user())
              .setAbout(((Command.Report) posting.command()).about());
      case REPORT_RESULT -> {
        var close = (Command.CloseReport) posting.command();
        yield notification
            .setUser(posting.user())
            .setAbout(close.about())
            .setReportResult(Report.Result.valueOf(close.result().name()));
      }
      case RULE -> notification.setRule(posting.deed().rule());
      case NOTHING -> notification;
    };
  }
}
