package parley.frontend.mastodon.endpoints;

import static parley.frontend.mastodon.entities.Json.object;

import com.google.common.collect.Lists;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import parley.frontend.error.AppErrors;
import parley.frontend.mastodon.entities.NotificationEntities;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.mastodon.request.ForwardPage;
import parley.frontend.mastodon.request.NotificationLookup;
import parley.frontend.mastodon.request.PageLinks;
import parley.frontend.notifications.NotificationKind;
import parley.frontend.web.Response;
import parley.proto.v1.ListNotificationsRequest;
import parley.proto.v1.ListNotificationsResponse;
import parley.proto.v1.Notification;
import parley.proto.v1.Range;
import parley.proto.v1.User;

/**
 * Lists and dismisses a user's notifications. An announcement is listed as a mention: some apps
 * take a push only as a signal to fetch this list, and others never ask for announcements.
 */
final class NotificationEndpoints {

  /** The limit of {@code parley.v1}, which stands for this many or more. */
  private static final int UNREAD_MAX = 100;

  private NotificationEndpoints() {}

  static CompletionStage<Response> list(AppRequest request) {
    PageLinks links = PageLinks.of(request, NotificationLookup.PAGE_MAX);
    var asked = NotificationLookup.question(request, kinds(request)).setRange(links.range());
    return NotificationLookup.readAsync(request, asked.setPageSize(links.limit()).build())
        .thenCompose(page ->
            NotificationLookup.entitiesAsync(
                    request, page.getNotificationsList(), page.getUsersList())
                .thenApply(found ->
                    links.answer(
                        Lists.transform(page.getNotificationsList(), Notification::getIndex),
                        found.list(),
                        !page.getNextPageToken().isEmpty())));
  }

  static Response one(AppRequest request) {
    return find(request, request.id()).list().get(0).response();
  }

  /**
   * Reads one notification. An app asks for it when its phone rings. So this also finds messages
   * that no list has, because they are no longer the newest of their talks.
   */
  static NotificationEntities find(AppRequest request, long id) {
    String self = request.self();
    return MessageEndpoints.orMessage(
        request,
        id,
        () -> {
          ListNotificationsResponse page = newest(request, PageLinks.only(id));
          return entity(request, id, page.getNotificationsList(), page.getUsersList());
        },
        found ->
            entity(request, id, NotificationEntities.ofMessage(found.message(), self), List.of()));
  }

  private static NotificationEntities entity(
      AppRequest request, long id, List<Notification> found, List<User> known) {
    NotificationEntities one = entities(request, found, known);
    if (one.known().isEmpty()) {
      throw unknown(id);
    }
    return one;
  }

  private static RuntimeException unknown(long id) {
    return AppErrors.notFound("no notification has the id " + id);
  }

  /**
   * Returns the kinds that the app wants. Mastodon has more, and some of its names stand for two.
   */
  static List<Notification.Kind> kinds(AppRequest request) {
    if (!request.form().value("account_id").isEmpty()) {
      throw AppErrors.impossible("notifications cannot be listed for one account_id");
    }
    List<String> wanted = request.form().all("types");
    List<String> unwanted = request.form().all("exclude_types");
    return NotificationKind.IN_APPS.stream()
        .filter(kind -> wanted.isEmpty() || wanted.contains(NotificationKind.mastodonType(kind)))
        .filter(kind -> !unwanted.contains(NotificationKind.mastodonType(kind)))
        .toList();
  }

  private static ListNotificationsResponse newest(AppRequest request, Range range) {
    return request.await(() -> NotificationLookup.readWithoutMessagesAsync(request, range, 1));
  }

  /** Returns the pages that answer a request. Reading them blocks. */
  static ForwardPage.Source<Notification> source(
      AppRequest request, ListNotificationsRequest.Builder question) {
    return (size, token) -> {
      ListNotificationsRequest asked = ForwardPage.forPage(question.build(), size, token);
      ListNotificationsResponse page =
          request.await(() -> NotificationLookup.readAsync(request, asked));
      return new ForwardPage<>(
          page.getNotificationsList(), page.getNextPageToken(), page.getUsersList());
    };
  }

  /** Returns the same pages without the groups that recur. Use the result once. */
  private static ForwardPage.Source<Notification> distinct(
      ForwardPage.Source<Notification> source) {
    Set<String> seen = new HashSet<>();
    return source.filter(one -> !one.hasSummary() || seen.add(one.getSummary().getKey()));
  }

  /** Converts notifications for apps. */
  static NotificationEntities entities(
      AppRequest request, List<Notification> all, List<User> known) {
    return request.await(() -> NotificationLookup.entitiesAsync(request, all, known));
  }

  /**
   * Counts by reading, because the count of {@code parley.v1} includes kinds that apps lack, and
   * neither messages nor announcements.
   */
  static Response countUnread(AppRequest request) {
    return countUnread(request, NotificationLookup.question(request, kinds(request)));
  }

  static Response countUnread(AppRequest request, ListNotificationsRequest.Builder question) {
    question.setWithoutDetails(true).getRangeBuilder().setAfter(readIndex(request));
    return Response.json(
        object("count", ForwardPage.first(distinct(source(request, question)), UNREAD_MAX).size()));
  }

  /** Returns the index up to which the user has read the notifications. */
  static long readIndex(AppRequest request) {
    Range empty = Range.newBuilder().setBefore(1).build();
    return newest(request, empty).getReadIndex();
  }

  static Response clear(AppRequest request) {
    var all = NotificationLookup.question(request, NotificationKind.IN_APPS);
    List<Notification> newest = source(request, all).read(1, "").items();
    return newest.isEmpty() ? Response.json(object()) : clear(request, newest.get(0).getIndex());
  }

  private static Response clear(AppRequest request, long upTo) {
    MarkerEndpoints.markRead(request, mark -> mark.setClearedIndex(upTo));
    return Response.json(object());
  }

  /**
   * Hides the oldest notification. Others cannot be hidden alone, because Parley only stores an
   * index up to which all are hidden.
   *
   * @param grouped if the notification has one of these kinds, the older members of its group go
   *     with it
   */
  static Response dismiss(AppRequest request, long id, Notification.Kind... grouped) {
    ListNotificationsRequest.Builder upToIt =
        NotificationLookup.question(request, NotificationKind.IN_APPS)
            .addAllGroupedKinds(List.of(grouped))
            .setRange(Range.newBuilder().setBefore(id + 1));
    List<Notification> found = ForwardPage.first(distinct(source(request, upToIt)), 2);
    if (found.isEmpty() || found.get(0).getIndex() != id) {
      throw unknown(id);
    }
    if (found.size() > 1) {
      throw AppErrors.impossible("only the oldest notification can be dismissed, or all of them");
    }
    return clear(request, id);
  }
}
