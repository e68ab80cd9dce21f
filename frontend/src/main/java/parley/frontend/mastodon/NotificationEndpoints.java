package parley.frontend.mastodon;

import static parley.frontend.mastodon.Json.object;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import parley.frontend.web.Response;
import parley.proto.v1.ListHomeTimelineRequest;
import parley.proto.v1.ListNotificationsRequest;
import parley.proto.v1.ListNotificationsResponse;
import parley.proto.v1.MarkReadRequest;
import parley.proto.v1.Notification;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.Range;
import parley.proto.v1.Report;
import parley.proto.v1.TalkMessage;

/**
 * Lists a user's notifications, and stores how far the user has read. An announcement is listed as
 * a mention: some apps take a push only as a signal to fetch this list, and others never ask for
 * announcements.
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
          Notification.Kind.BOOSTED,
          Notification.Kind.FOLLOWED,
          Notification.Kind.WAITS,
          Notification.Kind.REPORTED);

  private static final String HOME = "home";
  private static final String NOTIFICATIONS = "notifications";

  private final LongSupplier clusterMs;

  /**
   * @param clusterMs cluster time
   */
  NotificationEndpoints(LongSupplier clusterMs) {
    this.clusterMs = clusterMs;
  }

  static CompletionStage<Response> list(AppRequest request) {
    return list(request, all -> all);
  }

  /**
   * Answers with a page of notifications.
   *
   * @param form makes the body of the answer from them
   */
  static CompletionStage<Response> list(AppRequest request, Function<JsonArray, JsonElement> form) {
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    return read(request, pageLinks.range(), pageLinks.limit(), kinds(request))
        .thenCompose(
            found -> {
              List<Long> indexes =
                  found.getNotificationsList().stream().map(Notification::getIndex).toList();
              return entities(request, found.getNotificationsList())
                  .thenApply(
                      all ->
                          pageLinks.answer(
                              indexes, form.apply(all), !found.getNextPageToken().isEmpty()));
            });
  }

  static CompletionStage<Response> one(AppRequest request) {
    return find(request, request.id()).thenApply(Response::json);
  }

  /**
   * Reads one notification. An app asks for it when its phone rings. So this also finds messages
   * that no list has, because they are no longer the newest of their talks.
   */
  static CompletionStage<JsonObject> find(AppRequest request, long id) {
    String self = request.self();
    CompletionStage<JsonObject> listed =
        readWithoutMessages(request, PageLinks.only(id), 1)
            .thenCompose(found -> entity(request, id, found.getNotificationsList()));
    return MessageEndpoints.orMessage(
        request, id, listed, found -> entity(request, id, of(found.message(), self)));
  }

  private static CompletionStage<JsonObject> entity(
      AppRequest request, long id, List<Notification> found) {
    return entities(request, found)
        .thenApply(
            one -> {
              if (one.isEmpty()) {
                throw unknown(id);
              }
              return one.get(0).getAsJsonObject();
            });
  }

  /** Returns the notification of a message; none for the user's own one. */
  static List<Notification> of(TalkMessage message, String self) {
    return message.getAuthor().equals(self)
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
    return AppRequest.notFound("no notification has the id " + id);
  }

  /**
   * Returns the kinds that the app wants. Mastodon has more, and some of its names stand for two.
   */
  private static List<Notification.Kind> kinds(AppRequest request) {
    if (!request.value("account_id").isEmpty()) {
      throw AppRequest.impossible("notifications cannot be listed for one account_id");
    }
    List<String> wanted = request.all("types");
    List<String> unwanted = request.all("exclude_types");
    return KINDS.stream()
        .filter(kind -> wanted.isEmpty() || wanted.contains(Entities.type(kind)))
        .filter(kind -> !unwanted.contains(Entities.type(kind)))
        .toList();
  }

  /** Reads the newest notifications of a range, or its oldest. */
  static CompletionStage<ListNotificationsResponse> readWithoutMessages(
      AppRequest request, Range range, int limit) {
    return read(
        request,
        range,
        limit,
        KINDS.stream().filter(kind -> kind != Notification.Kind.MESSAGE).toList());
  }

  private static CompletionStage<ListNotificationsResponse> read(
      AppRequest request, Range range, int limit, List<Notification.Kind> kinds) {
    if (kinds.isEmpty()) {
      return CompletableFuture.completedStage(ListNotificationsResponse.getDefaultInstance());
    }
    ListNotificationsRequest.Builder question =
        ListNotificationsRequest.newBuilder()
            .setUser(request.self())
            .setPageSize(limit)
            .setRange(range)
            .addAllKinds(kinds);
    return MessageEndpoints.withThemIfAllowed(
        allowed ->
            request.call(
                ParleyGrpc.getListNotificationsMethod(),
                question
                    .setWithMessages(allowed && kinds.contains(Notification.Kind.MESSAGE))
                    .setWithAnnouncements(kinds.contains(Notification.Kind.MENTION))
                    .build()));
  }

  /** Converts notifications for apps. */
  static CompletionStage<JsonArray> entities(AppRequest request, List<Notification> all) {
    Stream<String> users =
        all.stream()
            .flatMap(
                each ->
                    Stream.concat(
                        Stream.of(each.getUser(), each.getAbout()),
                        Entities.names(each.getMessage())))
            .filter(name -> !name.isEmpty());
    List<Post> posts =
        all.stream().filter(Notification::hasPost).map(Notification::getPost).toList();
    CompletionStage<Map<Long, Report>> reports =
        all.stream().anyMatch(each -> each.getKind() == Notification.Kind.REPORTED)
            ? ReportEndpoints.newest(request, PAGE_MAX)
            : CompletableFuture.completedStage(Map.of());
    return request
        .naming(Stream.concat(users, Entities.names(posts)))
        .thenCombine(reports, (entities, byIndex) -> entities.notifications(all, byIndex));
  }

  /**
   * Counts by reading, because the count of {@code parley.v1} includes kinds that apps lack, and
   * neither messages nor announcements.
   */
  static CompletionStage<Response> countUnread(AppRequest request) {
    List<Notification.Kind> kinds = kinds(request);
    return notificationsRead(request)
        .thenCompose(
            index -> read(request, Range.newBuilder().setAfter(index).build(), UNREAD_MAX, kinds))
        .thenApply(unread -> Response.json(object("count", unread.getNotificationsCount())));
  }

  private static CompletionStage<Long> notificationsRead(AppRequest request) {
    return readWithoutMessages(request, Range.getDefaultInstance(), 1)
        .thenApply(ListNotificationsResponse::getReadIndex);
  }

  private static CompletionStage<Long> homeRead(AppRequest request) {
    return request
        .call(
            ParleyGrpc.getListHomeTimelineMethod(),
            ListHomeTimelineRequest.newBuilder().setUser(request.self()).setPageSize(1).build())
        .thenApply(found -> found.getReadIndex());
  }

  static CompletionStage<Response> clear(AppRequest request) {
    return read(request, Range.getDefaultInstance(), 1, KINDS)
        .thenCompose(
            newest ->
                newest.getNotificationsCount() == 0
                    ? CompletableFuture.completedStage(Response.json(object()))
                    : clear(request, newest.getNotifications(0).getIndex()));
  }

  private static CompletionStage<Response> clear(AppRequest request, long upTo) {
    return request
        .call(
            ParleyGrpc.getMarkReadMethod(),
            MarkReadRequest.newBuilder().setUser(request.self()).setClearedIndex(upTo).build())
        .thenApply(done -> Response.json(object()));
  }

  /**
   * Hides the oldest notification. Others cannot be hidden alone, because Parley only stores an
   * index up to which all are hidden.
   */
  static CompletionStage<Response> dismiss(AppRequest request, long id) {
    return read(request, Range.newBuilder().setBefore(id + 1).build(), 2, KINDS)
        .thenCompose(
            found -> {
              if (found.getNotificationsCount() == 0
                  || found.getNotifications(0).getIndex() != id) {
                throw unknown(id);
              }
              if (found.getNotificationsCount() > 1) {
                throw AppRequest.impossible(
                    "only the oldest notification can be dismissed, or all of them");
              }
              return clear(request, id);
            });
  }

  /** Answers with the indexes up to which the user has read. */
  CompletionStage<Response> markers(AppRequest request) {
    List<String> wanted = request.all("timeline");
    return markers(request, wanted.isEmpty() ? List.of(HOME, NOTIFICATIONS) : wanted);
  }

  private CompletionStage<Response> markers(AppRequest request, List<String> timelines) {
    CompletionStage<Long> home =
        timelines.contains(HOME) ? homeRead(request) : CompletableFuture.completedStage(0L);
    CompletionStage<Long> notifications =
        timelines.contains(NOTIFICATIONS)
            ? notificationsRead(request)
            : CompletableFuture.completedStage(0L);
    return home.thenCombine(
        notifications,
        (homeIndex, notificationsIndex) -> {
          JsonObject markers = new JsonObject();
          addMarker(markers, HOME, homeIndex);
          addMarker(markers, NOTIFICATIONS, notificationsIndex);
          return Response.json(markers);
        });
  }

  private void addMarker(JsonObject markers, String timeline, long readIndex) {
    if (readIndex > 0) {
      markers.add(
          timeline,
          object(
              "last_read_id", Long.toString(readIndex),
              "version", 0,
              "updated_at", Entities.time(clusterMs.getAsLong())));
    }
  }

  CompletionStage<Response> mark(AppRequest request) {
    long home = lastRead(request, HOME);
    long notifications = lastRead(request, NOTIFICATIONS);
    CompletionStage<?> marked =
        home + notifications == 0
            ? CompletableFuture.completedStage(null)
            : request.call(
                ParleyGrpc.getMarkReadMethod(),
                MarkReadRequest.newBuilder()
                    .setUser(request.self())
                    .setIndex(home)
                    .setNotificationsIndex(notifications)
                    .build());
    return marked.thenCompose(done -> markers(request));
  }

  /** Reads a marker; 0 if the app has sent none. */
  private static long lastRead(AppRequest request, String timeline) {
    String id = request.value(timeline + "[last_read_id]");
    return id.isEmpty() ? 0 : AppRequest.id(id);
  }
}
