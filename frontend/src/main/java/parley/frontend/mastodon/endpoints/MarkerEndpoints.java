package parley.frontend.mastodon.endpoints;

import static parley.frontend.mastodon.entities.Json.object;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.web.Response;
import parley.proto.v1.ListHomeTimelineRequest;
import parley.proto.v1.MarkReadRequest;
import parley.proto.v1.ParleyGrpc;

/** Stores how far a user has read the home timeline and the notifications. */
final class MarkerEndpoints {
  private static final String HOME = "home";
  private static final String NOTIFICATIONS = "notifications";

  private final LongSupplier clusterMs;

  /**
   * @param clusterMs cluster time
   */
  MarkerEndpoints(LongSupplier clusterMs) {
    this.clusterMs = clusterMs;
  }

  /** Answers with the indexes up to which the user has read. */
  Response read(AppRequest request) {
    List<String> wanted = request.form().all("timeline");
    JsonObject markers = new JsonObject();
    if (wanted.isEmpty() || wanted.contains(HOME)) {
      ListHomeTimelineRequest newest =
          ListHomeTimelineRequest.newBuilder().setUser(request.self()).setPageSize(1).build();
      addMarker(
          markers,
          HOME,
          request.call(ParleyGrpc.getListHomeTimelineMethod(), newest).getReadIndex());
    }
    if (wanted.isEmpty() || wanted.contains(NOTIFICATIONS)) {
      addMarker(markers, NOTIFICATIONS, NotificationEndpoints.readIndex(request));
    }
    return Response.json(markers);
  }

  private void addMarker(JsonObject markers, String timeline, long readIndex) {
    if (readIndex > 0) {
      markers.add(
          timeline,
          object(
              "last_read_id", Long.toString(readIndex),
              "version", 0,
              "updated_at", Json.time(clusterMs.getAsLong())));
    }
  }

  Response update(AppRequest request) {
    long home = lastRead(request, HOME);
    long notifications = lastRead(request, NOTIFICATIONS);
    if (home + notifications > 0) {
      markRead(request, mark -> mark.setIndex(home).setNotificationsIndex(notifications));
    }
    return read(request);
  }

  /** Calls MarkRead for the app's user. */
  static void markRead(AppRequest request, UnaryOperator<MarkReadRequest.Builder> marks) {
    request.call(
        ParleyGrpc.getMarkReadMethod(),
        marks.apply(MarkReadRequest.newBuilder().setUser(request.self())).build());
  }

  /** Reads a marker; 0 if the app has sent none, or no id. The other marker still applies. */
  private static long lastRead(AppRequest request, String timeline) {
    return request.form().ids(timeline + "[last_read_id]").stream().findFirst().orElse(0L);
  }
}
