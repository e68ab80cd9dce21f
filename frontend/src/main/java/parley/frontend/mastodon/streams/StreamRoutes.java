package parley.frontend.mastodon.streams;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import parley.frontend.mastodon.request.Routes;
import parley.frontend.web.Response;
import parley.proto.v1.User;

/** Connects the paths of Mastodon's streaming API with {@link LiveTimelines}. */
public final class StreamRoutes {
  private static final List<String> STREAM_PATHS =
      List.of(
          "user",
          "user/notification",
          "public",
          "public/local",
          "public/remote",
          "hashtag",
          "hashtag/local",
          "list",
          "direct");

  /** Serves public streams, which may show any post. Any thread may call it. */
  public interface AllNotices {
    /**
     * Lets a user's home timelines report the edits and deletions of all public posts for a time.
     */
    void require(String user, CompletionStage<?> until);
  }

  private StreamRoutes() {}

  /**
   * Adds the streams.
   *
   * @param mayBeBlocked see {@code MastodonApi.addTo}
   */
  public static void addTo(
      Routes routes, BiPredicate<String, User> mayBeBlocked, AllNotices allNotices) {
    SharedStatuses statuses = new SharedStatuses(mayBeBlocked);
    routes.addLive(
        "GET /api/v1/streaming",
        request ->
            LiveTimelines.open(request, statuses, allNotices, request.form().value("stream")));
    STREAM_PATHS.forEach(path ->
        routes.addLive(
            "GET /api/v1/streaming/" + path,
            request -> LiveTimelines.open(request, statuses, allNotices, path.replace('/', ':'))));
    routes.addImmediate(
        "GET /api/v1/streaming/health", request -> Response.text("text/plain", "OK"));
  }
}
