package parley.frontend.notifications;

import static parley.frontend.notifications.MastodonForm.NOT_IN_APPS;
import static parley.frontend.notifications.MastodonForm.inAppsAs;
import static parley.frontend.notifications.MastodonForm.inAppsAsMessage;
import static parley.frontend.notifications.NotificationSource.command;
import static parley.frontend.notifications.NotificationSource.sheetStep;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import parley.frontend.i18n.HealthText;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.SheetText;
import parley.frontend.i18n.Text;
import parley.log.Command;
import parley.log.GroupRole;
import parley.log.PostCommands.React;
import parley.log.PostingKind;
import parley.log.RecordKind;
import parley.log.ScheduledPosts;
import parley.log.SeriesRecords;
import parley.proto.store.SheetAction.KindCase;
import parley.proto.v1.Notification;
import parley.proto.v1.Notification.Kind;

/**
 * The table of the kinds of notification. Lists, unread counts, push, email and the Mastodon API
 * all follow it.
 *
 * <p>A row has the name of its {@link Kind}. It lists the entries that cause it, its subject, its
 * form in Mastodon apps, its words for push and email, and its traits. An entry has the first kind
 * whose source matches, so the general sources come last.
 */
public enum NotificationKind {
  LIKED(
      command(React.class, react -> react.kind() == React.Kind.LIKE).in(PostingKind.LIKE_NOTICES),
      Subject.ACTOR,
      inAppsAs("favourite"),
      it ->
          it.reaction(
              it.group().isEmpty()
                  ? Text.of("{name} liked your post", it.name())
                  : Text.of("{name} liked your post in {group}", it.name(), it.group())),
      Trait.GROUPABLE),
  BOOSTED(
      command(React.class).in(PostingKind.BOOST_NOTICES),
      Subject.ACTOR,
      inAppsAs("reblog"),
      it -> it.reaction(Text.of("{name} boosted your post", it.name())),
      Trait.GROUPABLE),
  WAITS(
      command(Command.CreateUser.class),
      Subject.ACTOR,
      inAppsAs("admin.sign_up"),
      it -> it.official(Text.of("{name} wants to join", it.name()))),
  FOLLOW_REQUEST(
      command(Command.RequestFollow.class).in(PostingKind.REQUEST_NOTICES),
      Subject.ACTOR,
      inAppsAs("follow_request"),
      it -> it.aboutUser(Text.of("{name} asked to follow you", it.name()), "/follow-requests")),
  GROUP_REQUEST(
      command(Command.SetMembership.class, set -> set.role() == GroupRole.REQUESTED),
      Subject.MEMBER,
      NOT_IN_APPS,
      it -> it.official(Text.of("{name} wants to join {group}", it.name(), it.group()))),
  GROUP_JOINED(
      command(Command.SetMembership.class),
      Subject.MEMBER,
      NOT_IN_APPS,
      it ->
          it.notification().getAbout().isEmpty()
              ? it.withAlert(Ring.GROUP_JOINED)
                  .official(Text.of("{name} joined {group}", it.name(), it.group()))
              : it.official(Text.of("{name} was added to {group}", it.name(), it.group()))),
  REPORTED(
      command(Command.Report.class),
      Subject.REPORT,
      inAppsAs("admin.report"),
      it ->
          it.official(Text.of("{name} reported {other}", it.name(), it.notification().getAbout()))),
  // Apps could not load this notification, so it has an alert that they do not subscribe to.
  REPORT_CLOSED(
      command(Command.CloseReport.class),
      Subject.REPORT_RESULT,
      NOT_IN_APPS,
      it -> it.withAlert(Ring.REPORT_CLOSED).official(Text.of("Your report was reviewed")),
      Trait.ON_REQUEST),
  MODERATED(
      command(Command.RemovePost.class),
      Subject.RULE,
      NOT_IN_APPS,
      it ->
          it.official(
              it.group().isEmpty()
                  ? Text.of("An administrator deleted a post of yours")
                  : Text.of("A post of yours in {group} was deleted", it.group()))),
  SECOND_FACTORS_RESET(
      command(Command.RemoveSecondFactors.class),
      Subject.NOTHING,
      NOT_IN_APPS,
      it -> it.official(Text.of("An administrator removed your second factor"))),
  POLL_CLOSED(
      command(Command.EndPoll.class),
      Subject.POLL,
      inAppsAs("poll"),
      it ->
          it.pollEnd(
              it.post().getPoll().hasSheet()
                  ? Text.of("A sign-up has ended")
                  : Text.of("A poll has ended")),
      Trait.ON_REQUEST),
  SHEET_REMINDER(
      command(Command.Step.class, step -> step.is(KindCase.REMIND) || step.is(KindCase.REFUSED)),
      Subject.POLL,
      inAppsAs("mention").fromOrganizer().withHintIfFull(),
      it -> it.aboutPost(Text.of("{name} is waiting for your answer", it.organizer())),
      Trait.ON_REQUEST,
      Trait.URGENT),
  SHEET_CHANGED(
      sheetStep(KindCase.CHANGED),
      Subject.POLL,
      inAppsAs("update").fromOrganizer(),
      it -> it.aboutSheetParts(Text.of("{name} changed a sign-up", it.organizer())),
      Trait.ON_REQUEST,
      Trait.URGENT),
  SHEET_DELETED(
      sheetStep(KindCase.DELETED),
      Subject.ACTOR,
      inAppsAsMessage((language, it) -> SheetText.deleted(it.getUser())),
      it -> it.forAll(SheetText.deleted(it.name()), Text.verbatim(it.group()), "/notifications"),
      Trait.ON_REQUEST,
      Trait.URGENT),
  SHEET_CANCELLED(
      sheetStep(KindCase.CANCELLED),
      Subject.POLL,
      inAppsAs("update").fromOrganizer(),
      it ->
          it.forAll(
              Text.of("{name} cancelled a sign-up", it.organizer()),
              Ring.cut(SheetText.title(it.post())),
              Ring.url(it.post())),
      Trait.ON_REQUEST,
      Trait.URGENT),
  SHEET_ANSWER_REMOVED(
      sheetStep(KindCase.REMOVE),
      Subject.POLL,
      inAppsAs("mention")
          .fromOrganizer()
          .withHint(it -> Text.of("{name} removed your answer from a sign-up", it.getUser())),
      it -> it.aboutSheet(Text.of("{name} removed your answer from a sign-up", it.organizer())),
      Trait.ON_REQUEST,
      Trait.URGENT),
  SHEET_ANSWER_GIVEN(
      sheetStep(KindCase.ANSWERED),
      Subject.POLL,
      inAppsAs("mention").fromOrganizer().withHint(it -> SheetText.answerGiven(it.getUser())),
      it -> it.aboutSheet(SheetText.answerGiven(it.organizer())),
      Trait.ON_REQUEST,
      Trait.URGENT),
  SHEET_PLACE_FREED(
      sheetStep(KindCase.FREED),
      Subject.POLL,
      inAppsAs("mention").withHint(it -> SheetText.withSubjects(SheetText.vacancy(it), it)),
      it -> it.aboutSheetParts(SheetText.vacancy(it.notification())),
      Trait.ON_REQUEST,
      Trait.URGENT),
  SHEET_PLACE_GIVEN(
      sheetStep(KindCase.PROMOTED),
      Subject.POLL,
      inAppsAs("mention").withHint(it -> SheetText.withSubjects(SheetText.placeGiven(), it)),
      it -> it.aboutSheetParts(SheetText.placeGiven()),
      Trait.ON_REQUEST,
      Trait.URGENT),
  SERIES_STOPPED(
      command(Command.Put.class, SeriesRecords::isWrite),
      Subject.SERIES,
      inAppsAsMessage((language, it) -> SheetText.seriesStopped(it.getUser())),
      it ->
          it.forAll(
              SheetText.seriesStopped(it.name()),
              Text.verbatim(it.group()),
              Ring.eventsUrl(it.group())),
      Trait.ON_REQUEST,
      Trait.URGENT),
  SERIES_CHANGED(
      sheetStep(KindCase.SERIES_CHANGED),
      Subject.DATES,
      inAppsAsMessage((language, it) -> SheetText.datesChanged(it.getDates())),
      it ->
          it.forAll(
              SheetText.datesChanged(it.notification().getDates()),
              Text.verbatim(it.group()),
              Ring.eventsUrl(it.group())),
      Trait.ON_REQUEST),
  SCHEDULE_FAILED(
      command(Command.class, ScheduledPosts::isWrite),
      Subject.ACTOR,
      inAppsAsMessage((language, it) -> Text.of("A scheduled post was not published")),
      it -> it.official(Text.of("A scheduled post was not published")),
      Trait.ON_REQUEST),
  SERVER_HEALTH(
      command(Command.Put.class, RecordKind.SERVER_HEALTH::isStoredBy),
      Subject.HEALTH,
      inAppsAsMessage(MastodonForm::healthReport),
      it ->
          it.forAll(
              HealthText.title(it.notification()),
              Ring.cut(String.join("; ", it.notification().getProblemsList())),
              "/cluster"),
      Trait.ON_REQUEST,
      Trait.URGENT),
  MESSAGE(
      command(Command.TalkMessage.class).readApart(),
      Subject.ACTOR,
      inAppsAs("mention"),
      it -> it.message(Text.of("{name} sent you a message", it.name())),
      Trait.URGENT),
  QUOTED(
      NotificationSource.QUOTE,
      Subject.ACTOR,
      inAppsAs("quote"),
      it -> it.aboutPost(Text.of("{name} quoted your post", it.name())),
      Trait.ON_REQUEST,
      Trait.URGENT),
  POSTED(
      NotificationSource.POST_ALERT,
      Subject.ACTOR,
      inAppsAs("status"),
      it ->
          it.aboutPost(
              it.group().isEmpty()
                  ? Text.of("{name} posted", it.name())
                  : Text.of("{name} posted in {group}", it.name(), it.group())),
      Trait.ON_REQUEST),
  REPLY(
      NotificationSource.REPLY,
      Subject.ACTOR,
      inAppsAs("mention"),
      it ->
          it.aboutPost(
              it.group().isEmpty()
                  ? Text.of("{name} replied to you", it.name())
                  : Text.of("{name} replied to you in {group}", it.name(), it.group())),
      Trait.URGENT),
  MENTION(
      NotificationSource.ANY_POST,
      Subject.ACTOR,
      inAppsAs("mention"),
      it ->
          it.aboutPost(
              it.group().isEmpty()
                  ? Text.of("{name} mentioned you", it.name())
                  : Text.of("{name} mentioned you in {group}", it.name(), it.group())),
      Trait.URGENT),
  FOLLOWED(
      command(Command.Follow.class).in(PostingKind.FOLLOW_NOTICES),
      Subject.ACTOR,
      inAppsAs("follow"),
      it -> it.aboutUser(Text.of("{name} followed you", it.name()), Ring.url(it.actor().getName())),
      Trait.GROUPABLE);

  /** What a notification is about. That decides which fields it has. */
  public enum Subject {
    /** The user who has acted, and a post if there is one. */
    ACTOR,
    /**
     * A poll or a sheet, its author, and a manager who has acted. The notification ends with the
     * post, and a reminder also when the event is moved or cancelled.
     */
    POLL,
    /** A member of a group, and who has added that member. */
    MEMBER,
    REPORT,
    REPORT_RESULT,
    /** The rule that an unnamed administrator has applied. */
    RULE,
    /** The problems of the hosts. */
    HEALTH,
    /** A series, by its author and its group. */
    SERIES,
    /** The changed dates of a series, its author, and a manager who has acted. */
    DATES,
    NOTHING
  }

  /** What sets some kinds apart. */
  public enum Trait {
    /** Only clients that name it get it. Released clients cannot show a new kind. */
    ON_REQUEST,
    /** Still pushed when a phone takes no others, and mailed while it is unread. */
    URGENT,
    /** A client may ask for one notification in place of all for the same post or period. */
    GROUPABLE
  }

  private static final List<NotificationKind> ROWS = List.of(values());

  /** The kinds that Mastodon apps get. */
  public static final List<Kind> IN_APPS = where(row -> row.mastodon.type().isPresent());

  /** The kinds with {@link Trait#GROUPABLE}. */
  public static final List<Kind> GROUPABLE = where(row -> row.is(Trait.GROUPABLE));

  final MastodonForm mastodon;
  final Function<Ring.Words, Ring> words;
  private final Kind kind = Kind.valueOf(name());
  private final NotificationSource source;
  private final Subject subject;
  private final Set<Trait> traits;

  NotificationKind(
      NotificationSource source,
      Subject subject,
      MastodonForm mastodon,
      Function<Ring.Words, Ring> words,
      Trait... traits) {
    this.source = source;
    this.subject = subject;
    this.mastodon = mastodon;
    this.words = words;
    this.traits = Set.of(traits);
  }

  /** Returns the row of a kind, or throws {@link IllegalArgumentException} if it has none. */
  public static NotificationKind of(Kind kind) {
    return valueOf(kind.name());
  }

  /** Classifies an entry among the notifications of a user. */
  public static NotificationKind of(NotificationSource.Entry entry, String user) {
    for (NotificationKind row : ROWS) {
      if (row.source.matches().test(entry, user)) {
        return row;
      }
    }
    throw new IllegalArgumentException("entry %d notifies nobody".formatted(entry.index()));
  }

  /** Returns the kinds whose rows pass a test, in the order of {@link Kind}. */
  public static List<Kind> where(Predicate<NotificationKind> test) {
    return ROWS.stream().filter(test).map(NotificationKind::kind).sorted().toList();
  }

  /** Returns Mastodon's name for one of the kinds {@link #IN_APPS}. */
  public static String mastodonType(Kind kind) {
    return of(kind)
        .mastodon
        .type()
        .orElseThrow(
            () -> new IllegalArgumentException("Mastodon has no such notifications: " + kind));
  }

  /** Adds what Mastodon apps cannot tell from a notification's type. */
  public static Notification explainedForApps(Language language, Notification notification) {
    return of(notification.getKind()).mastodon.explanation().apply(language, notification);
  }

  public Kind kind() {
    return kind;
  }

  public NotificationSource source() {
    return source;
  }

  public Subject subject() {
    return subject;
  }

  public boolean is(Trait trait) {
    return traits.contains(trait);
  }
}
