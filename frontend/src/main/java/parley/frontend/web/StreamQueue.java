package parley.frontend.web;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import parley.frontend.loop.Congestion;

/**
 * Opens live streams in turn, and keeps their clients from giving up meanwhile. Each connection
 * calls on its own thread. Example ({@code StreamQueueTest}):
 *
 * <ol>
 *   <li>A tab resumes at a cursor, behind thousands of others. Without a response, it would leave
 *       after 8 s, and queue again elsewhere.
 *   <li>It gets status 200 at once, and then heartbeats. A host without a primary does not do this,
 *       so its clients move on.
 *   <li>Its turn comes, and its events follow. If it is refused instead, the response ends, and its
 *       next request gets the status.
 * </ol>
 */
final class StreamQueue {
  /** More streams than these get no frequent heartbeats, which would cost too much. */
  static final int FEW_STREAMS_MAX = 1_000;

  private static final Pattern CURSOR = Pattern.compile("cursor=[^&]");

  private final StreamAdmission admission = new StreamAdmission();
  private final AtomicInteger streams = new AtomicInteger();
  private final Router.Handler handler;
  private final Congestion congestion;

  /** Creates a queue before a handler whose results never fail. */
  StreamQueue(Router.Handler handler, Congestion congestion) {
    this.handler = handler;
    this.congestion = congestion;
  }

  CompletionStage<Response> answer(Request request, boolean isServing) {
    streams.incrementAndGet();
    var _ = request.ended().thenRun(streams::decrementAndGet);
    CompletableFuture<Response> actual = new CompletableFuture<>();
    admission.admit(
        request.authorization(),
        request.timers(),
        request.ended(),
        () -> {
          congestion.onWaiting(admission.waitingOwners());
          return handler.answer(request).thenAccept(actual::complete);
        });
    congestion.onWaiting(admission.waitingOwners());
    return isServing && congestion.isBehind() && isResumed(request)
        ? CompletableFuture.completedStage(
            Response.live("text/event-stream", client -> begin(client, actual)))
        : actual;
  }

  boolean hasManyStreams() {
    return streams.get() > FEW_STREAMS_MAX;
  }

  /** Returns whether many streams are open, or a crowd is arriving. */
  boolean hasCrowd() {
    return hasManyStreams() || congestion.isBehind();
  }

  /** To a client without a cursor, status 200 means that the stream has begun. */
  private static boolean isResumed(Request request) {
    return request.path().startsWith("/v1/") && CURSOR.matcher(request.uri()).find();
  }

  private static void begin(Response.Outlet client, CompletionStage<Response> actual) {
    // Some proxies pass the headers on only with the first bytes of the body.
    client.add(": queued\n\n");
    actual.thenAccept(response -> {
      if (response.live() != null) {
        response.live().accept(client);
      } else {
        String error = new String(response.body(), StandardCharsets.UTF_8);
        client.add(
            ": %d %s\n\n".formatted(response.status(), error.lines().findFirst().orElse("")));
        client.end();
      }
    });
  }
}
