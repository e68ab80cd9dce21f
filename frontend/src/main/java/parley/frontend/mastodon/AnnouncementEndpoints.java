package parley.frontend.mastodon;

import com.google.common.collect.Lists;
import com.google.gson.JsonArray;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import parley.frontend.web.Response;
import parley.proto.v1.ListAnnouncementsRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;

/**
 * Lists the announcements of administrators. Parley does not store who has read which. So one
 * counts as read when the user has read past its index, in the home timeline or in the
 * notifications.
 */
final class AnnouncementEndpoints {
  private AnnouncementEndpoints() {}

  /** Lists announcements, the oldest first. */
  static CompletionStage<Response> list(AppRequest request) {
    return read(request).thenCompose(posts -> entities(request, posts)).thenApply(Response::json);
  }

  /** Reads the current announcements, the oldest first. */
  static CompletionStage<List<Post>> read(AppRequest request) {
    return request
        .call(
            ParleyGrpc.getListAnnouncementsMethod(),
            ListAnnouncementsRequest.newBuilder().setViewer(request.viewer()).build())
        .thenApply(found -> Lists.reverse(found.getPostsList()));
  }

  /** Converts announcements for the app's user. */
  static CompletionStage<JsonArray> entities(AppRequest request, List<Post> posts) {
    return request
        .naming(Entities.names(posts))
        .thenCombine(
            posts.isEmpty() || request.viewer().isEmpty()
                ? CompletableFuture.completedStage(0L)
                : NotificationEndpoints.furthestRead(request),
            (entities, readIndex) -> entities.announcements(posts, readIndex));
  }

  /** Only checks the token. Apps call this whenever they show an announcement. */
  static CompletionStage<Response> dismiss(AppRequest request) {
    return AccountEndpoints.token(request).thenApply(token -> Response.json(Json.object()));
  }
}
