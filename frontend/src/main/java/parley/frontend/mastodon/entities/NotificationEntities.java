package parley.frontend.mastodon.entities;

import static parley.frontend.mastodon.entities.Json.id;
import static parley.frontend.mastodon.entities.Json.object;
import static parley.frontend.mastodon.entities.Json.time;

import com.google.common.collect.Lists;
import com.google.common.hash.Hashing;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import parley.frontend.notifications.NotificationKind;
import parley.log.NoticeGroup;
import parley.log.PostingKind;
import parley.proto.v1.Notification;
import parley.proto.v1.Report;
import parley.proto.v1.TalkMessage;
import parley.proto.v1.User;

/**
 * Converts notifications, and the reports in them, into Mastodon's objects. It leaves out those
 * whose users are unknown, but a report outlasts its users.
 *
 * @param reports by index. Any other report is shown without its text and its posts
 */
public record NotificationEntities(
    Entities entities, List<Notification> all, Map<Long, Report> reports) {
  /** Begins the group key of a single notification, which ends with its id. */
  public static final String GROUP = "ungrouped-";

  /** Converts a report into Mastodon's. Its category and its rules are part of its text. */
  public static JsonObject report(Entities entities, Report report, User reported) {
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

  /** Returns the notifications that have an entity. */
  public List<Notification> known() {
    return all.stream()
        .filter(each ->
            each.getKind() == Notification.Kind.REPORTED
                || entities.users().containsKey(each.getUser()))
        .filter(each -> !each.hasPost() || entities.isKnown(each.getPost()))
        .toList();
  }

  /** Returns the Notifications. */
  public List<JsonText> list() {
    return known().stream().map(this::notification).toList();
  }

  /** Returns the Account of the user who acts in a notification. */
  public JsonText account(Notification notification) {
    return entities.accounts().account(orDeleted(notification.getUser()));
  }

  private JsonText notification(Notification one) {
    JsonText plain =
        JsonText.object(
                "id",
                id(one.getIndex()),
                "group_key",
                groupKey(one),
                "type",
                NotificationKind.mastodonType(one.getKind()),
                "created_at",
                time(one.getTime()))
            .with("account", account(one));
    return withReport(status(one).map(status -> plain.with("status", status)).orElse(plain), one);
  }

  private JsonText withReport(JsonText entity, Notification one) {
    return report(one).map(report -> entity.with("report", JsonText.of(report))).orElse(entity);
  }

  private Optional<JsonText> status(Notification one) {
    if (one.hasPost()) {
      return Optional.of(entities.status(one.getPost()));
    }
    return one.hasMessage()
        ? Optional.of(entities.messages().status(one.getMessage()))
        : Optional.empty();
  }

  private Optional<JsonObject> report(Notification one) {
    if (one.getKind() != Notification.Kind.REPORTED) {
      return Optional.empty();
    }
    Report bare = Report.newBuilder().setIndex(one.getIndex()).setCreateTime(one.getTime()).build();
    return Optional.of(
        report(entities, reports.getOrDefault(one.getIndex(), bare), orDeleted(one.getAbout())));
  }

  /** Returns the GroupedNotificationsResults, which have each entity once. */
  public JsonText grouped() {
    Map<Long, JsonText> accounts = new LinkedHashMap<>();
    Map<Long, JsonText> statuses = new LinkedHashMap<>();
    List<JsonText> groups = new ArrayList<>();
    for (Notification one : known()) {
      List<User> found =
          one.getSummary().getUsersList().stream()
              .map(entities.users()::get)
              .filter(Objects::nonNull)
              .toList();
      List<User> sample = found.isEmpty() ? List.of(orDeleted(one.getUser())) : found;
      sample.forEach(
          user -> accounts.computeIfAbsent(user.getId(), _ -> entities.accounts().account(user)));
      JsonText group = group(one, one.hasSummary() ? one.getSummary() : alone(one), sample);
      long statusId = one.hasPost() ? one.getPost().getIndex() : one.getMessage().getIndex();
      if (statusId != 0) {
        statuses.computeIfAbsent(statusId, _ -> status(one).orElseThrow());
        group = group.with("status_id", JsonText.id(statusId));
      }
      groups.add(withReport(group, one));
    }
    return JsonText.of("accounts", JsonText.array(List.copyOf(accounts.values())))
        .with("statuses", JsonText.array(List.copyOf(statuses.values())))
        .with("notification_groups", JsonText.array(groups));
  }

  private static Notification.Summary alone(Notification one) {
    return Notification.Summary.newBuilder()
        .setKey(GROUP + one.getIndex())
        .setCount(1)
        .setNewestIndex(one.getIndex())
        .setPageOldestIndex(one.getIndex())
        .setPageNewestIndex(one.getIndex())
        .setPageNewestTime(one.getTime())
        .build();
  }

  private static JsonText group(Notification one, Notification.Summary summary, List<User> sample) {
    return JsonText.object(
        "group_key", summary.getKey(),
        "notifications_count", summary.getCount(),
        "most_recent_notification_id", summary.getNewestIndex(),
        "page_min_id", id(summary.getPageOldestIndex()),
        "page_max_id", id(summary.getPageNewestIndex()),
        "latest_page_notification_at", time(summary.getPageNewestTime()),
        "type", NotificationKind.mastodonType(one.getKind()),
        "sample_account_ids", Lists.transform(sample, user -> id(user.getId())));
  }

  /**
   * Returns a user, or a placeholder with a negative id, which no user has. The id depends on the
   * name, because apps and grouped notifications keep one account for each id.
   */
  private User orDeleted(String name) {
    if (entities.users().containsKey(name)) {
      return entities.users().get(name);
    }
    long id = Hashing.farmHashFingerprint64().hashUnencodedChars(name).asLong() | Long.MIN_VALUE;
    return User.newBuilder().setId(id).setName(name).setDisplayName(name + " (deleted)").build();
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
