package parley.frontend.v1.notifications;

import static parley.frontend.v1.notifications.NotificationSource.command;
import static parley.frontend.v1.notifications.NotificationSource.sheetStep;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.log.Command;
import parley.log.GroupRole;
import parley.log.PostCommands.React;
import parley.log.PostingKind;
import parley.log.RecordKind;
import parley.log.ScheduledPosts;
import parley.log.SeriesRecords;
import parley.proto.store.SheetAction.KindCase;
import parley.proto.v1.Notification.Kind;

/**
 * The table of the kinds of notification. Lists, unread counts, push and email all follow it.
 *
 * @param source the entries that cause this kind
 * @param subject what a notification tells about such an entry
 */
record NotificationKind(
    Kind kind,
    NotificationSource source,
    NotificationSubject subject,
    Audience audience,
    Urgency urgency) {

  /** Which clients get a kind. */
  enum Audience {
    ALL,
    /** Those that name it, see {@link KnownKinds}. Released clients cannot show a new kind. */
    ON_REQUEST
  }

  /** The category for push and email. */
  enum Urgency {
    ORDINARY,
    /** Still pushed when a phone takes no others, and mailed while it is unread. */
    URGENT
  }

  /** An entry has the first kind whose source matches, so the general sources come last. */
  static final List<NotificationKind> ROWS =
      List.of(
          new NotificationKind(
              Kind.LIKED,
              command(React.class, react -> react.kind() == React.Kind.LIKE)
                  .in(PostingKind.LIKE_NOTICES),
              NotificationSubject.ACTOR,
              Audience.ALL,
              Urgency.ORDINARY),
          new NotificationKind(
              Kind.BOOSTED,
              command(React.class).in(PostingKind.BOOST_NOTICES),
              NotificationSubject.ACTOR,
              Audience.ALL,
              Urgency.ORDINARY),
          new NotificationKind(
              Kind.WAITS,
              command(Command.CreateUser.class),
              NotificationSubject.ACTOR,
              Audience.ALL,
              Urgency.ORDINARY),
          new NotificationKind(
              Kind.FOLLOW_REQUEST,
              command(Command.RequestFollow.class).in(PostingKind.REQUEST_NOTICES),
              NotificationSubject.ACTOR,
              Audience.ALL,
              Urgency.ORDINARY),
          new NotificationKind(
              Kind.GROUP_REQUEST,
              command(Command.SetMembership.class, set -> set.role() == GroupRole.REQUESTED),
              NotificationSubject.MEMBER,
              Audience.ALL,
              Urgency.ORDINARY),
          new NotificationKind(
              Kind.GROUP_JOINED,
              command(Command.SetMembership.class),
              NotificationSubject.MEMBER,
              Audience.ALL,
              Urgency.ORDINARY),
          new NotificationKind(
              Kind.REPORTED,
              command(Command.Report.class),
              NotificationSubject.REPORT,
              Audience.ALL,
              Urgency.ORDINARY),
          new NotificationKind(
              Kind.REPORT_CLOSED,
              command(Command.CloseReport.class),
              NotificationSubject.REPORT_RESULT,
              Audience.ON_REQUEST,
              Urgency.ORDINARY),
          new NotificationKind(
              Kind.MODERATED,
              command(Command.RemovePost.class),
              NotificationSubject.RULE,
              Audience.ALL,
              Urgency.ORDINARY),
          new NotificationKind(
              Kind.SECOND_FACTORS_RESET,
              command(Command.RemoveSecondFactors.class),
              NotificationSubject.NOTHING,
              Audience.ALL,
              Urgency.ORDINARY),
          new NotificationKind(
              Kind.POLL_CLOSED,
              command(Command.EndPoll.class),
              NotificationSubject.POLL,
              Audience.ON_REQUEST,
              Urgency.ORDINARY),
          new NotificationKind(
              Kind.SHEET_REMINDER,
              sheetStep(KindCase.REMIND),
              NotificationSubject.POLL,
              Audience.ON_REQUEST,
              Urgency.URGENT),
          new NotificationKind(
              Kind.SHEET_CHANGED,
              sheetStep(KindCase.CHANGED),
              NotificationSubject.POLL,
              Audience.ON_REQUEST,
              Urgency.URGENT),
          new NotificationKind(
              Kind.SHEET_DELETED,
              sheetStep(KindCase.DELETED),
              NotificationSubject.ACTOR,
              Audience.ON_REQUEST,
              Urgency.URGENT),
          new NotificationKind(
              Kind.SHEET_CANCELLED,
              sheetStep(KindCase.CANCELLED),
              NotificationSubject.POLL,
              Audience.ON_REQUEST,
              Urgency.URGENT),
          new NotificationKind(
              Kind.SHEET_ANSWER_REMOVED,
              sheetStep(KindCase.REMOVE),
              NotificationSubject.POLL,
              Audience.ON_REQUEST,
              Urgency.URGENT),
          new NotificationKind(
              Kind.SHEET_PLACE_FREED,
              sheetStep(KindCase.FREED),
              NotificationSubject.POLL,
              Audience.ON_REQUEST,
              Urgency.URGENT),
          new NotificationKind(
              Kind.SHEET_PLACE_GIVEN,
              sheetStep(KindCase.PROMOTED),
              NotificationSubject.POLL,
              Audience.ON_REQUEST,
              Urgency.URGENT),
          new NotificationKind(
              Kind.SERIES_STOPPED,
              command(Command.Put.class, SeriesRecords::isWrite),
              NotificationSubject.SERIES,
              Audience.ON_REQUEST,
              Urgency.URGENT),
          new NotificationKind(
              Kind.SCHEDULE_FAILED,
              command(Command.class, ScheduledPosts::isWrite),
              NotificationSubject.ACTOR,
              Audience.ON_REQUEST,
              Urgency.ORDINARY),
          new NotificationKind(
              Kind.SERVER_HEALTH,
              command(Command.Put.class, RecordKind.SERVER_HEALTH::isStoredBy),
              NotificationSubject.HEALTH,
              Audience.ON_REQUEST,
              Urgency.URGENT),
          new NotificationKind(
              Kind.MESSAGE,
              command(Command.TalkMessage.class).readApart(),
              NotificationSubject.ACTOR,
              Audience.ALL,
              Urgency.URGENT),
          new NotificationKind(
              Kind.QUOTED,
              NotificationSource.QUOTE,
              NotificationSubject.ACTOR,
              Audience.ON_REQUEST,
              Urgency.URGENT),
          new NotificationKind(
              Kind.POSTED,
              NotificationSource.POST_ALERT,
              NotificationSubject.ACTOR,
              Audience.ON_REQUEST,
              Urgency.ORDINARY),
          new NotificationKind(
              Kind.REPLY,
              NotificationSource.REPLY,
              NotificationSubject.ACTOR,
              Audience.ALL,
              Urgency.URGENT),
          new NotificationKind(
              Kind.MENTION,
              NotificationSource.ANY_POST,
              NotificationSubject.ACTOR,
              Audience.ALL,
              Urgency.URGENT),
          new NotificationKind(
              Kind.FOLLOWED,
              command(Command.Follow.class).in(PostingKind.FOLLOW_NOTICES),
              NotificationSubject.ACTOR,
              Audience.ALL,
              Urgency.ORDINARY));

  private static final Map<Kind, NotificationKind> BY_KIND =
      Maps.uniqueIndex(ROWS, NotificationKind::kind);

  static NotificationKind of(Kind kind) {
    return Optional.ofNullable(BY_KIND.get(kind))
        .orElseThrow(
            () -> new IllegalArgumentException("%s has no row: add one to ROWS".formatted(kind)));
  }

  /** Classifies an entry among the notifications of a user. */
  static NotificationKind of(Posting posting, String user) {
    for (NotificationKind row : ROWS) {
      if (row.source.matches().test(posting, user)) {
        return row;
      }
    }
    throw new IllegalArgumentException("entry %d notifies nobody".formatted(posting.index()));
  }

  static Set<Kind> where(Predicate<NotificationKind> test) {
    return ROWS.stream()
        .filter(test)
        .map(NotificationKind::kind)
        .collect(Collectors.toUnmodifiableSet());
  }
}
