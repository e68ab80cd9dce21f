package parley.frontend.web;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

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
  private static final Pattern STREAMS =
      Pattern.compile("/v1/users/[^/?]+/home/events(?:$|[?#])|/api/v1/streaming(?!/health)");

  private static final Pattern CURSOR = Pattern.compile("cursor=[^&]");

  private final StreamAdmission admission = new StreamAdmission();

  private final Router.Handler handler;

  /** Creates a queue before a handler whose results never fail. */
  StreamQueue(Router.Handler handler) {
    this.handler = handler;
  }

  /** Returns false for a CORS preflight, which would make its client wait twice. */
  static boolean isStream(HttpRequest head) {
    return !head.method().equals(HttpMethod.OPTIONS) && STREAMS.matcher(head.uri()).lookingAt();
  }

  void yieldWhile(BooleanSupplier hasUrgentWork) {
    admission.yieldWhile(hasUrgentWork);
  }

  CompletionStage<Response> answer(Request request, boolean isServing) {
    CompletableFuture<Response> actual = new CompletableFuture<>();
    admission.admit(
        request.authorization(),
        request.timers(),
        request.ended(),
        () -> handler.answer(request).thenAccept(actual::complete));
    return isServing && admission.isCrowded() && isResumed(request)
        ? CompletableFuture.completedStage(
            Response.live("text/event-stream", client -> begin(client, actual)))
        : actual;
  }

  /** To a client without a cursor, status 200 means that the stream has begun. */
  private static boolean isResumed(Request request) {
    return request.path().startsWith("/v1/") && CURSOR.matcher(request.uri()).find();
  }

  private static void begin(Response.Outlet client, CompletionStage<Response> actual) {
    // Some proxies pass the headers on only with the first bytes of the body.
    client.add(": queued\n\n");
    actual.thenAccept(
        response -> {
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
