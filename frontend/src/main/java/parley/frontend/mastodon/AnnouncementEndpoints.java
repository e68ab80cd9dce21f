package parley.frontend.mastodon;

import com.google.common.collect.Lists;
import com.google.gson.JsonArray;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import parley.frontend.web.Response;
import parley.proto.v1.ListAnnouncementsRequest;
import parley.proto.v1.ListAnnouncementsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;

/**
 * Lists the announcements of administrators. An announcement is read once the user dismisses it.
 */
final class AnnouncementEndpoints {
  private AnnouncementEndpoints() {}

  /** Lists announcements, the oldest first. */
  static Response list(AppRequest request) {
    ListAnnouncementsResponse all = request.await(() -> readAsync(request));
    return Response.json(request.await(() -> entitiesAsync(request, all, post -> true)));
  }

  /** Reads the current announcements. */
  static CompletionStage<ListAnnouncementsResponse> readAsync(AppRequest request) {
    return request.callAsync(
        ParleyGrpc.getListAnnouncementsMethod(),
        ListAnnouncementsRequest.newBuilder().setViewer(request.viewer()).build());
  }

  /** Converts the announcements that pass a filter, the oldest first. */
  static CompletionStage<JsonArray> entitiesAsync(
      AppRequest request, ListAnnouncementsResponse all, Predicate<Post> filter) {
    List<Post> posts = Lists.reverse(all.getPostsList()).stream().filter(filter).toList();
    return request
        .namingAsync(Entities.names(posts))
        .thenApply(entities -> entities.announcements(posts, all.getDismissedList()));
  }

  static Response dismiss(AppRequest request) {
    MarkerEndpoints.markRead(request, mark -> mark.setAnnouncement(request.id()));
    return Response.json(Json.object());
  }
}
