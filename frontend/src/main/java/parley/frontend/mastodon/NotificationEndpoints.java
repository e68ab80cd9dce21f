package parley.frontend.mastodon;

import static parley.frontend.mastodon.Json.object;

import com.google.common.collect.Lists;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import parley.frontend.i18n.Text;
import parley.frontend.web.Response;
import parley.proto.v1.ListNotificationsRequest;
import parley.proto.v1.ListNotificationsResponse;
import parley.proto.v1.Notification;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Range;
import parley.proto.v1.Report;
import parley.proto.v1.TalkMessage;

/**
 * Lists and dismisses a user's notifications. An announcement is listed as a mention: some apps
 * take a push only as a signal to fetch this list, and others never ask for announcements.
 */
final class NotificationEndpoints {
  private static final int PAGE_MAX = 80;

  /** The limit of {@code parley.v1}, which stands for this many or more. */
  private static final int UNREAD_MAX = 100;

  /** MODERATED is missing, because Mastodon's notifications need an account that has acted. */
  private static final List<Notification.Kind> KINDS =
      List.of(
          Notification.Kind.REPLY,
          Notification.Kind.MENTION,
          Notification.Kind.MESSAGE,
          Notification.Kind.LIKED,
          Notification.Kind.POLL_CLOSED,
          Notification.Kind.SCHEDULE_FAILED,
          Notification.Kind.BOOSTED,
          Notification.Kind.FOLLOWED,
          Notification.Kind.FOLLOW_REQUEST,
          Notification.Kind.POSTED,
          Notification.Kind.WAITS,
          Notification.Kind.REPORTED);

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
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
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
        found -> entity(request, id, of(found.message(), self)));
  }

  private static JsonObject entity(AppRequest request, long id, List<Notification> found) {
    JsonArray one = entities(request, found);
    if (one.isEmpty()) {
      throw unknown(id);
    }
    return one.get(0).getAsJsonObject();
  }

  /** Returns the notification of a message; none for the user's own one, or in a muted talk. */
  static List<Notification> of(TalkMessage message, String self) {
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
    return KINDS.stream()
        .filter(kind -> wanted.isEmpty() || wanted.contains(NotificationEntities.type(kind)))
        .filter(kind -> !unwanted.contains(NotificationEntities.type(kind)))
        .toList();
  }

  /** Reads the newest notifications of a range, or its oldest. */
  static CompletionStage<ListNotificationsResponse> readWithoutMessagesAsync(
      AppRequest request, Range range, int limit) {
    return readAsync(
        request,
        range,
        limit,
        KINDS.stream().filter(kind -> kind != Notification.Kind.MESSAGE).toList());
  }

  private static ListNotificationsResponse newest(AppRequest request, Range range) {
    return request.await(() -> readWithoutMessagesAsync(request, range, 1));
  }

  private static ListNotificationsResponse read(
      AppRequest request, Range range, int limit, List<Notification.Kind> kinds) {
    return request.await(() -> readAsync(request, range, limit, kinds));
  }

  private static CompletionStage<ListNotificationsResponse> readAsync(
      AppRequest request, Range range, int limit, List<Notification.Kind> kinds) {
    if (kinds.isEmpty()) {
      return CompletableFuture.completedStage(ListNotificationsResponse.getDefaultInstance());
    }
    ListNotificationsRequest.Builder question =
        ListNotificationsRequest.newBuilder()
            .setUser(request.self())
            .setPageSize(limit)
            .setRange(range)
            .setWithTimedEvents(
                kinds.contains(Notification.Kind.POLL_CLOSED)
                    || kinds.contains(Notification.Kind.SCHEDULE_FAILED))
            .setWithPostAlerts(kinds.contains(Notification.Kind.POSTED))
            .addAllKinds(kinds);
    return MessageEndpoints.withThemIfAllowed(
        allowed ->
            request.callAsync(
                ParleyGrpc.getListNotificationsMethod(),
                question
                    .setWithMessages(allowed && kinds.contains(Notification.Kind.MESSAGE))
                    .setWithAnnouncements(kinds.contains(Notification.Kind.MENTION))
                    .build()));
  }

  /** Converts notifications for apps. */
  private static JsonArray entities(AppRequest request, List<Notification> all) {
    return request.await(() -> entitiesAsync(request, all));
  }

  static CompletionStage<JsonArray> entitiesAsync(AppRequest request, List<Notification> all) {
    Stream<String> users =
        all.stream()
            .flatMap(
                each ->
                    Stream.concat(
                        Stream.of(each.getUser(), each.getAbout()),
                        MessageEntities.names(each.getMessage())))
            .filter(name -> !name.isEmpty());
    List<Post> posts =
        all.stream().filter(Notification::hasPost).map(Notification::getPost).toList();
    CompletionStage<Map<Long, Report>> reports =
        all.stream().anyMatch(each -> each.getKind() == Notification.Kind.REPORTED)
            ? ReportEndpoints.newestAsync(request, PAGE_MAX)
            : CompletableFuture.completedStage(Map.of());
    return request
        .namingAsync(Stream.concat(users, Entities.names(posts)))
        .thenCombine(
            reports,
            (entities, byIndex) ->
                new NotificationEntities(entities)
                    .notifications(
                        Lists.transform(all, each -> explained(request, each)), byIndex));
  }

  /**
   * Mastodon has no notification for a failed post, so apps get a direct status from its author.
   */
  private static Notification explained(AppRequest request, Notification notification) {
    if (notification.getKind() != Notification.Kind.SCHEDULE_FAILED) {
      return notification;
    }
    return notification.toBuilder()
        .setMessage(
            TalkMessage.newBuilder()
                .setIndex(notification.getIndex())
                .setAuthor(notification.getUser())
                .setCreateTime(notification.getTime())
                .setText(Text.of("A scheduled post was not published").in(request.language())))
        .build();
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
    ListNotificationsResponse newest = read(request, Range.getDefaultInstance(), 1, KINDS);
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
        read(request, Range.newBuilder().setBefore(id + 1).build(), 2, KINDS)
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
