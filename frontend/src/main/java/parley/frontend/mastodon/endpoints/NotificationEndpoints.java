package parley.frontend.mastodon.endpoints;

import static parley.frontend.mastodon.entities.Json.object;

import com.google.common.collect.Lists;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.function.Function;
import parley.frontend.error.AppErrors;
import parley.frontend.mastodon.entities.NotificationEntities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.NotificationLookup;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.web.Response;
import parley.proto.v1.ListNotificationsResponse;
import parley.proto.v1.Notification;
import parley.proto.v1.Range;

/**
 * Lists and dismisses a user's notifications. An announcement is listed as a mention: some apps
 * take a push only as a signal to fetch this list, and others never ask for announcements.
 */
final class NotificationEndpoints {

  /** The limit of {@code parley.v1}, which stands for this many or more. */
  private static final int UNREAD_MAX = 100;

  private NotificationEndpoints() {}

  static Response list(AppRequest request) {
    return list(request, all -> all);
  }

  /**
   * Answers with a page of notifications.
   *
   * @param form makes the body of the answer from them
   */
  static Response list(AppRequest request, Function<JsonArray, JsonElement> form) {
    PageLinks pageLinks = PageLinks.of(request, NotificationLookup.PAGE_MAX);
    ListNotificationsResponse page =
        read(request, pageLinks.range(), pageLinks.limit(), kinds(request));
    return pageLinks.answer(
        Lists.transform(page.getNotificationsList(), Notification::getIndex),
        form.apply(entities(request, page.getNotificationsList())),
        !page.getNextPageToken().isEmpty());
  }

  static Response one(AppRequest request) {
    return Response.json(find(request, request.id()));
  }

  /**
   * Reads one notification. An app asks for it when its phone rings. So this also finds messages
   * that no list has, because they are no longer the newest of their talks.
   */
  static JsonObject find(AppRequest request, long id) {
    String self = request.self();
    return MessageEndpoints.orMessage(
        request,
        id,
        () -> entity(request, id, newest(request, PageLinks.only(id)).getNotificationsList()),
        found -> entity(request, id, NotificationEntities.ofMessage(found.message(), self)));
  }

  private static JsonObject entity(AppRequest request, long id, List<Notification> found) {
    JsonArray one = entities(request, found);
    if (one.isEmpty()) {
      throw unknown(id);
    }
    return one.get(0).getAsJsonObject();
  }

  private static RuntimeException unknown(long id) {
    return AppErrors.notFound("no notification has the id " + id);
  }

  /**
   * Returns the kinds that the app wants. Mastodon has more, and some of its names stand for two.
   */
  private static List<Notification.Kind> kinds(AppRequest request) {
    if (!request.value("account_id").isEmpty()) {
      throw AppErrors.impossible("notifications cannot be listed for one account_id");
    }
    List<String> wanted = request.all("types");
    List<String> unwanted = request.all("exclude_types");
    return NotificationLookup.KINDS.stream()
        .filter(kind -> wanted.isEmpty() || wanted.contains(NotificationEntities.type(kind)))
        .filter(kind -> !unwanted.contains(NotificationEntities.type(kind)))
        .toList();
  }

  private static ListNotificationsResponse newest(AppRequest request, Range range) {
    return request.await(() -> NotificationLookup.readWithoutMessagesAsync(request, range, 1));
  }

  private static ListNotificationsResponse read(
      AppRequest request, Range range, int limit, List<Notification.Kind> kinds) {
    return request.await(() -> NotificationLookup.readAsync(request, range, limit, kinds));
  }

  /** Converts notifications for apps. */
  private static JsonArray entities(AppRequest request, List<Notification> all) {
    return request.await(() -> NotificationLookup.entitiesAsync(request, all));
  }

  /**
   * Counts by reading, because the count of {@code parley.v1} includes kinds that apps lack, and
   * neither messages nor announcements.
   */
  static Response countUnread(AppRequest request) {
    List<Notification.Kind> kinds = kinds(request);
    Range unread = Range.newBuilder().setAfter(readIndex(request)).build();
    return Response.json(
        object("count", read(request, unread, UNREAD_MAX, kinds).getNotificationsCount()));
  }

  /** Returns the index up to which the user has read the notifications. */
  static long readIndex(AppRequest request) {
    return newest(request, Range.getDefaultInstance()).getReadIndex();
  }

  static Response clear(AppRequest request) {
    ListNotificationsResponse newest =
        read(request, Range.getDefaultInstance(), 1, NotificationLookup.KINDS);
    return newest.getNotificationsCount() == 0
        ? Response.json(object())
        : clear(request, newest.getNotifications(0).getIndex());
  }

  private static Response clear(AppRequest request, long upTo) {
    MarkerEndpoints.markRead(request, mark -> mark.setClearedIndex(upTo));
    return Response.json(object());
  }

  /**
   * Hides the oldest notification. Others cannot be hidden alone, because Parley only stores an
   * index up to which all are hidden.
   */
  static Response dismiss(AppRequest request, long id) {
    List<Notification> found =
        read(request, Range.newBuilder().setBefore(id + 1).build(), 2, NotificationLookup.KINDS)
            .getNotificationsList();
    if (found.isEmpty() || found.get(0).getIndex() != id) {
      throw unknown(id);
    }
    if (found.size() > 1) {
      throw AppErrors.impossible("only the oldest notification can be dismissed, or all of them");
    }
    return clear(request, id);
  }
}
