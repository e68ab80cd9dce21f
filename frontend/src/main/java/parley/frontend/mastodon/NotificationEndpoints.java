package parley.frontend.mastodon;

import static parley.frontend.mastodon.Json.object;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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

/** Lists a user's notifications, and stores how far the user has read. */
final class NotificationEndpoints {
  private static final int PAGE_MAX = 80;

  /** The limit of {@code parley.v1}, which stands for this many or more. */
  private static final int UNREAD_MAX = 100;

  /** MODERATED is missing, because Mastodon's notifications need an account that has acted. */
  private static final List<Notification.Kind> KINDS =
      List.of(
          Notification.Kind.REPLY,
          Notification.Kind.MENTION,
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
    PageLinks pageLinks = PageLinks.of(request, PAGE_MAX);
    return read(request, pageLinks.range(), pageLinks.limit(), kinds(request))
        .thenCompose(
            found -> {
              List<Long> indexes =
                  found.getNotificationsList().stream().map(Notification::getIndex).toList();
              return entities(request, found)
                  .thenApply(
                      all -> pageLinks.answer(indexes, all, !found.getNextPageToken().isEmpty()));
            });
  }

  static CompletionStage<Response> one(AppRequest request) {
    long id = request.id();
    return read(request, Range.newBuilder().setAfter(id - 1).setBefore(id + 1).build(), 1)
        .thenCompose(found -> entities(request, found))
        .thenApply(
            found -> {
              if (found.isEmpty()) {
                throw unknown(id);
              }
              return Response.json(found.get(0));
            });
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
  static CompletionStage<ListNotificationsResponse> read(
      AppRequest request, Range range, int limit) {
    return read(request, range, limit, KINDS);
  }

  private static CompletionStage<ListNotificationsResponse> read(
      AppRequest request, Range range, int limit, List<Notification.Kind> kinds) {
    return kinds.isEmpty()
        ? CompletableFuture.completedStage(ListNotificationsResponse.getDefaultInstance())
        : request.call(
            ParleyGrpc.getListNotificationsMethod(),
            ListNotificationsRequest.newBuilder()
                .setUser(request.self())
                .setPageSize(limit)
                .setRange(range)
                .addAllKinds(kinds)
                .build());
  }

  /** Converts notifications for apps. */
  static CompletionStage<JsonArray> entities(AppRequest request, ListNotificationsResponse found) {
    List<Notification> all = found.getNotificationsList();
    Stream<String> users =
        all.stream()
            .flatMap(each -> Stream.of(each.getUser(), each.getAbout()))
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

  /** Counts by reading, because the count of {@code parley.v1} includes kinds that apps lack. */
  static CompletionStage<Response> countUnread(AppRequest request) {
    List<Notification.Kind> kinds = kinds(request);
    return newest(request)
        .thenCompose(
            newest ->
                newest.getUnread() == 0
                    ? CompletableFuture.completedStage(0)
                    : read(
                            request,
                            Range.newBuilder().setAfter(newest.getReadIndex()).build(),
                            UNREAD_MAX,
                            kinds)
                        .thenApply(ListNotificationsResponse::getNotificationsCount))
        .thenApply(count -> Response.json(object("count", count)));
  }

  private static CompletionStage<ListNotificationsResponse> newest(AppRequest request) {
    return read(request, Range.getDefaultInstance(), 1);
  }

  static CompletionStage<Response> clear(AppRequest request) {
    return newest(request)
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
  static CompletionStage<Response> dismiss(AppRequest request) {
    long id = request.id();
    return read(request, Range.newBuilder().setBefore(id + 1).build(), 2)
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
        timelines.contains(HOME)
            ? request
                .call(
                    ParleyGrpc.getListHomeTimelineMethod(),
                    ListHomeTimelineRequest.newBuilder()
                        .setUser(request.self())
                        .setPageSize(1)
                        .build())
                .thenApply(found -> found.getReadIndex())
            : CompletableFuture.completedStage(0L);
    CompletionStage<Long> notifications =
        timelines.contains(NOTIFICATIONS)
            ? newest(request).thenApply(ListNotificationsResponse::getReadIndex)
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
