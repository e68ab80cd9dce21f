package parley.frontend.mastodon;

import com.google.common.collect.Lists;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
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
        .thenApply(entities -> announcements(entities, posts, all.getDismissedList()));
  }

  static Response dismiss(AppRequest request) {
    MarkerEndpoints.markRead(request, mark -> mark.setAnnouncement(request.id()));
    return Response.json(Json.object());
  }

  /**
   * Converts posts into Announcements, and leaves out those whose authors are unknown.
   *
   * @param dismissed the indexes of those that the user has read
   */
  private static JsonArray announcements(
      Entities entities, List<Post> posts, List<Long> dismissed) {
    return Json.array(
        posts.stream()
            .filter(entities::isKnown)
            .map(post -> announcement(entities, post, dismissed.contains(post.getIndex())))
            .toList());
  }

  /** An Announcement has no warning and no attachments. So it leads to a post that has them. */
  private static JsonObject announcement(Entities entities, Post post, boolean isRead) {
    JsonObject status = entities.status(post);
    String link = "\n" + status.get("url").getAsString();
    String text =
        !post.getWarning().isEmpty()
            ? post.getWarning() + link
            : post.getText()
                + (post.getPicturesCount() + post.getDocumentsCount() > 0 || post.hasPoll()
                    ? link
                    : "");
    return Json.object(
        "id", status.get("id"),
        "content",
            Html.of(GroupAddress.prepend(post, text.strip()), entities.origin(), entities::user),
        "starts_at", null,
        "ends_at", null,
        "all_day", false,
        "published_at", status.get("created_at"),
        "updated_at", Entities.version(status).get("created_at"),
        "read", isRead,
        "mentions", status.get("mentions"),
        "statuses", List.of(),
        "tags", status.get("tags"),
        "emojis", List.of(),
        "reactions", List.of());
  }
}
