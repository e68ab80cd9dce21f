package parley.frontend.mastodon.entities;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import parley.frontend.i18n.HealthText;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.SheetText;
import parley.frontend.i18n.Text;
import parley.proto.v1.Notification;
import parley.proto.v1.Poll;
import parley.proto.v1.Post;
import parley.proto.v1.TalkMessage;

/** Decides whether and how apps show each kind of notification. Stateless. */
public final class NotificationTypes {
  /** The kinds that apps get. */
  public static final List<Notification.Kind> KINDS =
      Arrays.stream(Notification.Kind.values()).filter(kind -> find(kind).isPresent()).toList();

  /** The same for a request's known_kinds. */
  public static final List<String> KNOWN_KINDS =
      KINDS.stream().map(Notification.Kind::name).toList();

  private NotificationTypes() {}

  /** Returns Mastodon's name for one of the {@link #KINDS}. */
  public static String type(Notification.Kind kind) {
    return find(kind)
        .orElseThrow(
            () -> new IllegalArgumentException("Mastodon has no such notifications: " + kind));
  }

  private static Optional<String> find(Notification.Kind kind) {
    return switch (kind) {
      case REPLY,
          MENTION,
          MESSAGE,
          SCHEDULE_FAILED,
          SERVER_HEALTH,
          SHEET_REMINDER,
          SHEET_DELETED,
          SHEET_ANSWER_REMOVED,
          SHEET_PLACE_FREED,
          SHEET_PLACE_GIVEN,
          SERIES_STOPPED ->
          Optional.of("mention");
      case SHEET_CHANGED, SHEET_CANCELLED -> Optional.of("update");
      case QUOTED -> Optional.of("quote");
      case LIKED -> Optional.of("favourite");
      case BOOSTED -> Optional.of("reblog");
      case POSTED -> Optional.of("status");
      case FOLLOWED -> Optional.of("follow");
      case FOLLOW_REQUEST -> Optional.of("follow_request");
      case WAITS -> Optional.of("admin.sign_up");
      case REPORTED -> Optional.of("admin.report");
      case POLL_CLOSED -> Optional.of("poll");
      // Mastodon has no type for these, or needs an account that has acted.
      case MODERATED,
          SECOND_FACTORS_RESET,
          REPORT_CLOSED,
          GROUP_REQUEST,
          GROUP_JOINED,
          KIND_UNSPECIFIED,
          UNRECOGNIZED ->
          Optional.empty();
    };
  }

  /**
   * Mastodon has no notification for a failed post or a deleted sheet, so apps get a direct status
   * from its author. Other news of a sheet come from the organizer who has acted.
   */
  public static Notification explained(Language language, Notification notification) {
    return switch (notification.getKind()) {
      case SCHEDULE_FAILED ->
          withMessage(language, notification, Text.of("A scheduled post was not published"));
      case SERVER_HEALTH -> {
        String title = HealthText.title(notification).in(language);
        String text = title + "\n\n" + HealthText.details(notification, language);
        yield withMessage(language, notification, Text.verbatim(text.strip()));
      }
      case SHEET_DELETED ->
          withMessage(language, notification, SheetText.deleted(notification.getUser()));
      case SHEET_REMINDER -> withFullHint(language, fromOrganizer(notification));
      case SHEET_CHANGED, SHEET_CANCELLED -> fromOrganizer(notification);
      case SHEET_ANSWER_REMOVED -> {
        Notification removal = fromOrganizer(notification);
        yield withHint(
            language,
            removal,
            Text.of("{name} removed your answer from a sign-up", removal.getUser()));
      }
      case SHEET_PLACE_FREED ->
          withHint(
              language,
              notification,
              SheetText.withSubjects(SheetText.vacancy(notification), notification));
      case SHEET_PLACE_GIVEN -> withHint(language, notification, SheetText.placeGiven());
      case SERIES_STOPPED ->
          withMessage(language, notification, SheetText.seriesStopped(notification.getUser()));
      default -> notification;
    };
  }

  private static Notification fromOrganizer(Notification notification) {
    return notification.getAbout().isEmpty()
        ? notification
        : notification.toBuilder().setUser(notification.getAbout()).build();
  }

  /** Apps show a reminder as a bare mention, and some show a refused vote as cast. */
  private static Notification withFullHint(Language language, Notification reminder) {
    Poll poll = reminder.getPost().getPoll();
    if (poll.getEnded()
        || poll.getOwnChoicesCount() > 0
        || poll.getOptionsList().stream().noneMatch(SheetText::isFull)) {
      return reminder;
    }
    Text hint = Text.of("You are not signed up. An answer with a full option is not saved.");
    return withHint(language, reminder, hint);
  }

  private static Notification withHint(Language language, Notification notification, Text hint) {
    Post post = notification.getPost();
    return notification.toBuilder()
        .setPost(post.toBuilder().setText(hint.in(language) + "\n\n" + post.getText()))
        .build();
  }

  private static Notification withMessage(Language language, Notification notification, Text text) {
    return notification.toBuilder()
        .setMessage(
            TalkMessage.newBuilder()
                .setIndex(notification.getIndex())
                .setAuthor(notification.getUser())
                .setCreateTime(notification.getTime())
                .setText(text.in(language)))
        .build();
  }
}
