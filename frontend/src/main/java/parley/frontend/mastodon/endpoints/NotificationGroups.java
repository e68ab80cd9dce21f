package parley.frontend.mastodon.endpoints;

import com.google.common.collect.Lists;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.frontend.error.AppErrors;
import parley.frontend.mastodon.entities.Entities;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.entities.NotificationEntities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.ForwardPage;
import parley.frontend.mastodon.request.NotificationLookup;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.web.Response;
import parley.log.NoticeGroup;
import parley.proto.v1.ListNotificationsRequest;
import parley.proto.v1.Notification;
import parley.proto.v1.Notification.Kind;
import parley.proto.v1.Notification.Summary;

/**
 * Shows notifications in the second form of Mastodon's API, which has groups. See {@link
 * NoticeGroup}. Any other notification is a group of its own.
 */
final class NotificationGroups {
  private static final List<Kind> GROUPABLE = List.of(Kind.LIKED, Kind.BOOSTED, Kind.FOLLOWED);

  private NotificationGroups() {}

  static Response list(AppRequest request) {
    PageLinks links = PageLinks.of(request, NotificationLookup.PAGE_MAX);
    ForwardPage<Notification> page =
        NotificationEndpoints.source(request, question(request).setRange(links.range()))
            .read(links.limit(), "");
    List<Long> covered =
        page.items().stream()
            .flatMap(one -> Stream.of(newestOnPage(one), oldestOnPage(one)))
            .sorted(Comparator.reverseOrder())
            .toList();
    List<Notification> newestFirst =
        page.items().stream()
            .sorted(Comparator.comparingLong(NotificationGroups::newestOnPage).reversed())
            .toList();
    return links.answer(covered, results(request, newestFirst), !page.next().isEmpty());
  }

  private static long newestOnPage(Notification one) {
    return one.hasSummary() ? one.getSummary().getPageNewestIndex() : one.getIndex();
  }

  private static long oldestOnPage(Notification one) {
    return one.hasSummary() ? one.getSummary().getPageOldestIndex() : one.getIndex();
  }

  static Response countUnread(AppRequest request) {
    return NotificationEndpoints.countUnread(request, question(request));
  }

  private static ListNotificationsRequest.Builder question(AppRequest request) {
    List<String> types = request.all("grouped_types");
    return NotificationLookup.question(request, NotificationEndpoints.kinds(request))
        .addAllGroupedKinds(
            GROUPABLE.stream()
                .filter(kind -> types.isEmpty() || types.contains(NotificationEntities.type(kind)))
                .toList());
  }

  static Response one(AppRequest request) {
    return Response.json(
        namesGroup(request)
            ? results(request, List.of(newestMember(request)))
            : results(
                request,
                Json.array(List.of(NotificationEndpoints.find(request, id(request)))),
                Map.of()));
  }

  static Response accounts(AppRequest request) {
    if (!namesGroup(request)) {
      JsonObject found = NotificationEndpoints.find(request, id(request));
      return Response.json(Json.array(List.of(found.get("account"))));
    }
    PageLinks links = PageLinks.of(request, NotificationLookup.PAGE_MAX);
    ForwardPage<Notification> page =
        NotificationEndpoints.source(request, members(request).setRange(links.range()))
            .read(links.limit(), "");
    List<String> names = Lists.transform(page.items(), Notification::getUser);
    return links.answer(
        Lists.transform(page.items(), Notification::getIndex),
        Json.array(accountsOf(request.naming(names.stream()), names)),
        !page.next().isEmpty());
  }

  static Response dismiss(AppRequest request) {
    if (!namesGroup(request)) {
      return NotificationEndpoints.dismiss(request, id(request));
    }
    Notification newest = newestMember(request);
    return NotificationEndpoints.dismiss(request, newest.getIndex(), newest.getKind());
  }

  private static boolean namesGroup(AppRequest request) {
    return NoticeGroup.parse(request.http().part("id")).isPresent();
  }

  private static ListNotificationsRequest.Builder members(AppRequest request) {
    return NotificationLookup.question(request, GROUPABLE).setGroupKey(request.http().part("id"));
  }

  private static Notification newestMember(AppRequest request) {
    return NotificationEndpoints.source(request, members(request).addAllGroupedKinds(GROUPABLE))
        .read(1, "")
        .items()
        .stream()
        .findFirst()
        .orElseThrow(
            () ->
                AppErrors.notFound(
                    "no notification has the group key " + request.http().part("id")));
  }

  private static List<JsonObject> accountsOf(Entities named, List<String> names) {
    return names.stream()
        .map(named.users()::get)
        .filter(Objects::nonNull)
        .map(named.accounts()::account)
        .toList();
  }

  /** Returns the id of the notification whose group is in the path. */
  private static long id(AppRequest request) {
    return AppRequest.id(
        request.http().part("id").replaceFirst("^" + NotificationEntities.GROUP, ""));
  }

  private static JsonObject results(AppRequest request, List<Notification> page) {
    return results(
        request,
        NotificationEndpoints.entities(request, page),
        page.stream()
            .filter(Notification::hasSummary)
            .collect(Collectors.toMap(Notification::getIndex, Notification::getSummary)));
  }

  /** Converts Notifications into GroupedNotificationsResults, which have each entity once. */
  private static JsonObject results(
      AppRequest request, JsonArray notifications, Map<Long, Summary> summaries) {
    Entities sampled =
        summaries.isEmpty()
            ? request.entities()
            : request.naming(
                summaries.values().stream().flatMap(summary -> summary.getUsersList().stream()));
    Map<JsonElement, JsonElement> accounts = new LinkedHashMap<>();
    Map<JsonElement, JsonElement> statuses = new LinkedHashMap<>();
    JsonArray groups = new JsonArray();
    for (JsonElement each : notifications) {
      JsonObject notification = each.getAsJsonObject();
      Summary summary = summaries.get(notification.get("id").getAsLong());
      List<JsonObject> sample =
          summary == null ? List.of() : accountsOf(sampled, summary.getUsersList());
      if (sample.isEmpty()) {
        sample = List.of(notification.getAsJsonObject("account"));
      }
      sample.forEach(account -> accounts.put(account.get("id"), account));
      JsonObject group = summary == null ? single(notification) : group(summary);
      group.add("type", notification.get("type"));
      group.add(
          "sample_account_ids", Json.array(Lists.transform(sample, account -> account.get("id"))));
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

  private static JsonObject single(JsonObject notification) {
    return Json.object(
        "group_key", NotificationEntities.GROUP + notification.get("id").getAsString(),
        "notifications_count", 1,
        "most_recent_notification_id", notification.get("id").getAsLong(),
        "page_min_id", notification.get("id"),
        "page_max_id", notification.get("id"),
        "latest_page_notification_at", notification.get("created_at"));
  }

  private static JsonObject group(Summary summary) {
    return Json.object(
        "group_key", summary.getKey(),
        "notifications_count", summary.getCount(),
        "most_recent_notification_id", summary.getNewestIndex(),
        "page_min_id", Json.id(summary.getPageOldestIndex()),
        "page_max_id", Json.id(summary.getPageNewestIndex()),
        "latest_page_notification_at", Json.time(summary.getPageNewestTime()));
  }
}
