package parley.frontend.mastodon;

import com.google.common.collect.Lists;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import parley.frontend.web.Response;
import parley.proto.v1.ListAnnouncementsRequest;
import parley.proto.v1.ListAnnouncementsResponse;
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
    CompletionStage<List<Post>> all = read(request);
    return all.thenCompose(
        posts ->
            request
                .naming(Entities.names(posts))
                .thenCombine(
                    posts.isEmpty() || request.viewer().isEmpty()
                        ? CompletableFuture.completedStage(0L)
                        : NotificationEndpoints.furthestRead(request),
                    (entities, readIndex) ->
                        Response.json(entities.announcements(Lists.reverse(posts), readIndex))));
  }

  private static CompletionStage<List<Post>> read(AppRequest request) {
    return request
        .call(
            ParleyGrpc.getListAnnouncementsMethod(),
            ListAnnouncementsRequest.newBuilder().setViewer(request.viewer()).build())
        .thenApply(ListAnnouncementsResponse::getPostsList);
  }

  /** Reads the announcement at an index; the list is empty if there is none. */
  static CompletionStage<List<Post>> find(AppRequest request, long index) {
    return read(request)
        .thenApply(all -> all.stream().filter(post -> post.getIndex() == index).toList());
  }

  /** Only checks the token. Apps call this whenever they show an announcement. */
  static CompletionStage<Response> dismiss(AppRequest request) {
    return AccountEndpoints.token(request).thenApply(token -> Response.json(Json.object()));
  }
}
