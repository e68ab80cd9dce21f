package parley.frontend.mastodon;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.grpc.StatusRuntimeException;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import parley.frontend.web.Response;
import parley.proto.v1.Notification;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Range;
import parley.proto.v1.WatchHomeTimelineRequest;
import parley.proto.v1.WatchHomeTimelineResponse;

/**
 * Sends an app posts and notifications as they come, as server-sent events or as messages of a web
 * socket. One object for each connection, on its thread only.
 *
 * <p>{@code parley.v1} streams home timelines, but not the public one. So this class asks for new
 * public posts whenever the home timeline sends a message. It sends one at least every 5 s. A slow
 * client gets fewer such messages, and so fewer public posts, too. The home timeline also tells of
 * all deleted posts, and when there are new notifications, which this class reads.
 *
 * <p>Each read has the app's token. All streams of a connection end with its home timeline, and so
 * when its user is out.
 */
final class LiveTimelines {
  private static final String HOME = "user";
  private static final List<String> NOTIFICATIONS = List.of(HOME, "user:notification");

  /** These streams stay silent, because Parley lacks them. */
  private static final List<String> SILENT =
      List.of("direct", "public:remote", "public:remote:media");

  /** Apps show a stream in each column, and have not more columns. */
  private static final int PUBLIC_STREAMS_MAX = 20;

  /** Apps load further ones themselves when the user looks. */
  private static final int NOTIFICATIONS_AT_ONCE = 5;

  private static final String TYPE = "text/event-stream";

  private final AppRequest request;

  /** The streams to which the app has subscribed, without public ones. */
  private final Set<String> streams = new HashSet<>();

  /** The public streams to which the app has subscribed, by {@link #name}. */
  private final Map<List<String>, PublicStream> publicStreams = new LinkedHashMap<>();

  /** Null until the answer has begun. */
  private Response.Outlet client;

  /** The index of the newest notification. */
  private long newestNotification;

  /** The app needs no notification up to this index. */
  private long knownNotification;

  private boolean readingNotifications;

  private LiveTimelines(AppRequest request) {
    this.request = request;
  }

  /**
   * Opens a live answer. A web socket can subscribe to other streams later.
   *
   * @param stream Mastodon's name for it. If it is empty, a web socket has no stream yet, and any
   *     other client gets the home timeline
   */
  static CompletionStage<Response> open(AppRequest request, String stream) {
    LiveTimelines live = new LiveTimelines(request);
    String self = request.self();
    if (!stream.isEmpty()) {
      live.subscribe(stream, request.value("tag"));
    } else if (!request.http().opensSocket()) {
      live.subscribe(HOME, "");
    }
    // Read the newest notification before the answer begins, so that the app gets all later ones.
    return NotificationEndpoints.read(request, Range.getDefaultInstance(), 1)
        .thenCompose(
            newest -> {
              newest.getNotificationsList().forEach(live::begin);
              return request.http().stream(
                  ParleyGrpc.getWatchHomeTimelineMethod(),
                  WatchHomeTimelineRequest.newBuilder()
                      .setUser(self)
                      .setWithBoosts(true)
                      .setFewerReplies(true)
                      .setWithOwn(true)
                      .setWithInbox(true)
                      .build(),
                  TYPE,
                  live::onHomeEvent);
            })
        .thenApply(events -> Response.live(TYPE, client -> live.begin(events, client)));
  }

  private void begin(Notification newest) {
    newestNotification = newest.getIndex();
    knownNotification = newest.getIndex();
  }

  private void begin(Response events, Response.Outlet outlet) {
    client = outlet;
    client.onText(this::reply);
    tellPublic();
    events.live().accept(client);
  }

  /**
   * Subscribes to a stream.
   *
   * @throws StatusRuntimeException if there is no such stream
   */
  private void subscribe(String stream, String tag) {
    if (PublicStream.has(stream)) {
      if (publicStreams.size() == PUBLIC_STREAMS_MAX) {
        throw AppRequest.impossible(
            "this connection has %d public streams already".formatted(PUBLIC_STREAMS_MAX));
      }
      publicStreams.computeIfAbsent(
          name(stream, tag), name -> new PublicStream(request, stream, tag));
    } else if (SILENT.contains(stream) || NOTIFICATIONS.contains(stream)) {
      streams.add(stream);
    } else {
      throw AppRequest.impossible(
          "there is no live stream '%s', only '%s', 'public' and 'hashtag'"
              .formatted(stream, HOME));
    }
  }

  /** Returns how messages name the stream. */
  private static List<String> name(String stream, String tag) {
    return tag.isEmpty() ? List.of(stream) : List.of(stream, tag);
  }

  /** Handles a message of the app. Returns an error for it, or an empty text. */
  private String reply(String message) {
    JsonObject wish = new JsonObject();
    try {
      if (JsonParser.parseString(message) instanceof JsonObject object) {
        wish = object;
      }
    } catch (JsonParseException e) {
      // The app gets the same answer as for an object without these fields.
    }
    String stream = text(wish, "stream");
    String tag = text(wish, "tag");
    switch (text(wish, "type")) {
      case "subscribe" -> {
        try {
          subscribe(stream, tag);
        } catch (StatusRuntimeException e) {
          return error(e.getStatus().getDescription());
        }
        tellPublic();
        return "";
      }
      case "unsubscribe" -> {
        streams.remove(stream);
        publicStreams.remove(name(stream, tag));
        return "";
      }
      default -> {
        return error("a message is {\"type\":\"subscribe\",\"stream\":\"%s\"}".formatted(HOME));
      }
    }
  }

  private static String text(JsonObject wish, String field) {
    return wish.get(field) instanceof JsonPrimitive text ? text.getAsString() : "";
  }

  private static String error(String problem) {
    return Json.object("error", problem, "status", 400).toString();
  }

  /**
   * Converts an event for the app's home timeline. Returns an empty text if Mastodon has no such
   * event, or if the app does not want it.
   */
  private CompletionStage<String> onHomeEvent(WatchHomeTimelineResponse event) {
    tellPublic();
    newestNotification = Math.max(newestNotification, event.getInbox().getNewestIndex());
    tellNotifications();
    long removed = event.getRemoved().getIndex();
    if (removed != 0 && client != null) {
      publicStreams.keySet().forEach(name -> tell("delete", new JsonPrimitive(removed), name));
    }
    if (!streams.contains(HOME)) {
      return CompletableFuture.completedStage("");
    }
    if (event.hasPost()) {
      return request
          .statuses(List.of(event.getPost()))
          .thenApply(posts -> posts.isEmpty() ? "" : text("update", posts.get(0), List.of(HOME)));
    }
    return CompletableFuture.completedStage(
        removed == 0 ? "" : text("delete", new JsonPrimitive(removed), List.of(HOME)));
  }

  /** Reads and sends new public posts. */
  private void tellPublic() {
    if (client != null) {
      publicStreams.forEach(
          (name, stream) ->
              stream.read(
                  post -> {
                    if (publicStreams.containsKey(name)) {
                      tell("update", post, name);
                    }
                  }));
    }
  }

  /** Reads and sends new notifications. */
  private void tellNotifications() {
    if (Collections.disjoint(streams, NOTIFICATIONS)) {
      knownNotification = newestNotification;
    }
    if (client == null || readingNotifications || newestNotification <= knownNotification) {
      return;
    }
    readingNotifications = true;
    long newest = newestNotification;
    Range range = Range.newBuilder().setAfter(knownNotification).setBefore(newest + 1).build();
    NotificationEndpoints.read(request, range, NOTIFICATIONS_AT_ONCE)
        .thenCompose(found -> NotificationEndpoints.entities(request, found))
        .thenAccept(
            found -> {
              knownNotification = newest;
              for (int i = found.size() - 1; i >= 0; i--) {
                JsonElement notification = found.get(i);
                NOTIFICATIONS.stream()
                    .filter(streams::contains)
                    .forEach(stream -> tell("notification", notification, List.of(stream)));
              }
            })
        .whenComplete(
            (done, why) -> {
              readingNotifications = false;
              if (why == null) {
                tellNotifications(); // further ones may have come meanwhile
              } // after a failure, the next event reads the same ones again
            });
  }

  private void tell(String event, JsonElement data, List<String> name) {
    client.add(text(event, data, name));
  }

  private String text(String event, JsonElement data, List<String> name) {
    return request.http().opensSocket()
        ? Json.object("stream", name, "event", event, "payload", data.toString()).toString()
        : "event: %s\ndata: %s\n\n".formatted(event, data);
  }
}
