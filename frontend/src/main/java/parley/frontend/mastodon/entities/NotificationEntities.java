package parley.frontend.mastodon.entities;

import static parley.frontend.mastodon.entities.Json.id;
import static parley.frontend.mastodon.entities.Json.object;
import static parley.frontend.mastodon.entities.Json.time;

import com.google.common.hash.Hashing;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import parley.log.NoticeGroup;
import parley.log.PostingKind;
import parley.proto.v1.Notification;
import parley.proto.v1.Report;
import parley.proto.v1.TalkMessage;
import parley.proto.v1.User;

/** Converts notifications, and the reports in them, into Mastodon's objects. */
public record NotificationEntities(Entities entities) {
  /** Begins the group key of a single notification, which ends with its id. */
  public static final String GROUP = "ungrouped-";

  /** Converts a report into Mastodon's. Its category and its rules are part of its text. */
  public JsonObject report(Report report, User reported) {
    return object(
        "id",
        id(report.getIndex()),
        "action_taken",
        false,
        "action_taken_at",
        null,
        "category",
        report.getRulesCount() == 0 ? "other" : "violation",
        "comment",
        report.getText(),
        "forwarded",
        false,
        "created_at",
        time(report.getCreateTime()),
        "status_ids",
        report.getPostsList().stream().map(post -> id(post.getIndex())).toList(),
        "rule_ids",
        report.getRulesCount() == 0
            ? null
            : report.getRulesList().stream().map(String::valueOf).toList(),
        "target_account",
        entities.accounts().account(reported));
  }

  /**
   * Converts notifications, and leaves out those whose users are unknown. A report outlasts its
   * users.
   *
   * @param reports by index. Any other report is shown without its text and its posts
   */
  public JsonArray notifications(List<Notification> notifications, Map<Long, Report> reports) {
    return Json.array(
        notifications.stream()
            .filter(
                each ->
                    each.getKind() == Notification.Kind.REPORTED
                        || entities.users().containsKey(each.getUser()))
            .filter(each -> !each.hasPost() || entities.isKnown(each.getPost()))
            .map(each -> notification(each, reports))
            .toList());
  }

  private JsonObject notification(Notification notification, Map<Long, Report> reports) {
    JsonObject entity =
        object(
            "id", id(notification.getIndex()),
            "group_key", groupKey(notification),
            "type", type(notification.getKind()),
            "created_at", time(notification.getTime()),
            "account", entities.accounts().account(orDeleted(notification.getUser())));
    if (notification.hasPost()) {
      entity.add("status", entities.status(notification.getPost()));
    } else if (notification.hasMessage()) {
      entity.add("status", entities.messages().status(notification.getMessage()));
    }
    if (notification.getKind() == Notification.Kind.REPORTED) {
      long index = notification.getIndex();
      Report bare =
          Report.newBuilder().setIndex(index).setCreateTime(notification.getTime()).build();
      entity.add(
          "report", report(reports.getOrDefault(index, bare), orDeleted(notification.getAbout())));
    }
    return entity;
  }

  /**
   * Returns a user, or a placeholder with a negative id, which no user has. The id depends on the
   * name, because apps and grouped notifications keep one account for each id.
   */
  private User orDeleted(String name) {
    long id = Hashing.farmHashFingerprint64().hashUnencodedChars(name).asLong() | Long.MIN_VALUE;
    return entities
        .users()
        .getOrDefault(
            name,
            User.newBuilder().setId(id).setName(name).setDisplayName(name + " (deleted)").build());
  }

  /** Apps add a streamed notification to the group with this key. */
  private static String groupKey(Notification notification) {
    long post = notification.getPost().getIndex();
    return switch (notification.getKind()) {
      case LIKED -> new NoticeGroup(PostingKind.LIKE_NOTICES, post).key();
      case BOOSTED -> new NoticeGroup(PostingKind.BOOST_NOTICES, post).key();
      case FOLLOWED ->
          NoticeGroup.ofFollowAt(TimeUnit.SECONDS.toMillis(notification.getTime().getSeconds()))
              .key();
      default -> GROUP + notification.getIndex();
    };
  }

  /** Returns Mastodon's name for a kind of notifications. */
  public static String type(Notification.Kind kind) {
    return switch (kind) {
      case REPLY, MENTION, MESSAGE, SCHEDULE_FAILED -> "mention";
      case QUOTED -> "quote";
      case LIKED -> "favourite";
      case BOOSTED -> "reblog";
      case POSTED -> "status";
      case FOLLOWED -> "follow";
      case FOLLOW_REQUEST -> "follow_request";
      case WAITS -> "admin.sign_up";
      case REPORTED -> "admin.report";
      case POLL_CLOSED -> "poll";
      case MODERATED,
          SECOND_FACTORS_RESET,
          REPORT_CLOSED,
          GROUP_REQUEST,
          GROUP_JOINED,
          KIND_UNSPECIFIED,
          UNRECOGNIZED ->
          throw new IllegalArgumentException("Mastodon has no such notifications: " + kind);
    };
  }

  /** Returns the notification of a message; none for the user's own one, or in a muted talk. */
  public static List<Notification> ofMessage(TalkMessage message, String self) {
    return message.getAuthor().equals(self) || message.getThreadMuted()
        ? List.of()
        : List.of(
            Notification.newBuilder()
                .setKind(Notification.Kind.MESSAGE)
                .setIndex(message.getIndex())
                .setUser(message.getAuthor())
                .setTime(message.getCreateTime())
                .setMessage(message)
                .build());
  }
}
