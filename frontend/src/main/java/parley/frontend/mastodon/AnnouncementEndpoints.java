package parley.frontend.mastodon;

import com.google.common.collect.Lists;
import com.google.gson.JsonArray;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import parley.frontend.web.Response;
import parley.proto.v1.ListAnnouncementsRequest;
import parley.proto.v1.ListAnnouncementsResponse;
import parley.proto.v1.MarkReadRequest;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;

/**
 * Lists the announcements of administrators. An announcement is read once the user dismisses it.
 */
final class AnnouncementEndpoints {
  private AnnouncementEndpoints() {}

  /** Lists announcements, the oldest first. */
  static CompletionStage<Response> list(AppRequest request) {
    return read(request)
        .thenCompose(all -> entities(request, all, post -> true))
        .thenApply(Response::json);
  }

  /** Reads the current announcements. */
  static CompletionStage<ListAnnouncementsResponse> read(AppRequest request) {
    return request.call(
        ParleyGrpc.getListAnnouncementsMethod(),
        ListAnnouncementsRequest.newBuilder().setViewer(request.viewer()).build());
  }

  /** Converts the announcements that pass a filter, the oldest first. */
  static CompletionStage<JsonArray> entities(
      AppRequest request, ListAnnouncementsResponse all, Predicate<Post> filter) {
    List<Post> posts = Lists.reverse(all.getPostsList()).stream().filter(filter).toList();
    return request
        .naming(Entities.names(posts))
        .thenApply(entities -> entities.announcements(posts, all.getDismissedList()));
  }

  static CompletionStage<Response> dismiss(AppRequest request) {
    return request
        .call(
            ParleyGrpc.getMarkReadMethod(),
            MarkReadRequest.newBuilder()
                .setUser(request.self())
                .setAnnouncement(request.id())
                .build())
        .thenApply(done -> Response.json(Json.object()));
  }
}
