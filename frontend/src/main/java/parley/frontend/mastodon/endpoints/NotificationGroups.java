package parley.frontend.mastodon.endpoints;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.entities.NotificationEntities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.web.Response;

/**
 * Shows notifications in the second form of Mastodon's API, which has groups. Parley groups none,
 * so each group has one notification.
 */
final class NotificationGroups {
  private NotificationGroups() {}

  static Response list(AppRequest request) {
    return NotificationEndpoints.list(request, NotificationGroups::results);
  }

  static Response one(AppRequest request) {
    JsonObject found = NotificationEndpoints.find(request, id(request));
    return Response.json(results(Json.array(List.of(found))));
  }

  static Response accounts(AppRequest request) {
    JsonObject found = NotificationEndpoints.find(request, id(request));
    return Response.json(Json.array(List.of(found.get("account"))));
  }

  static Response dismiss(AppRequest request) {
    return NotificationEndpoints.dismiss(request, id(request));
  }

  /** Returns the id of the notification whose group is in the path. */
  private static long id(AppRequest request) {
    return AppRequest.id(
        request.http().part("id").replaceFirst("^" + NotificationEntities.GROUP, ""));
  }

  /** Converts Notifications into GroupedNotificationsResults, which have each entity once. */
  private static JsonObject results(JsonArray notifications) {
    Map<JsonElement, JsonElement> accounts = new LinkedHashMap<>();
    Map<JsonElement, JsonElement> statuses = new LinkedHashMap<>();
    JsonArray groups = new JsonArray();
    for (JsonElement each : notifications) {
      JsonObject notification = each.getAsJsonObject();
      JsonObject account = notification.getAsJsonObject("account");
      accounts.put(account.get("id"), account);
      JsonObject group =
          Json.object(
              "group_key", notification.get("group_key"),
              "type", notification.get("type"),
              "notifications_count", 1,
              "most_recent_notification_id", notification.get("id").getAsLong(),
              "page_min_id", notification.get("id"),
              "page_max_id", notification.get("id"),
              "latest_page_notification_at", notification.get("created_at"),
              "sample_account_ids", List.of(account.get("id")));
      if (notification.get("status") instanceof JsonObject status) {
        statuses.put(status.get("id"), status);
        group.add("status_id", status.get("id"));
      }
      if (notification.has("report")) {
        group.add("report", notification.get("report"));
      }
      groups.add(group);
    }
    return Json.object(
        "accounts", List.copyOf(accounts.values()),
        "statuses", List.copyOf(statuses.values()),
        "notification_groups", groups);
  }
}
