package parley.frontend.mastodon.request;

import com.google.common.collect.Lists;
import com.google.gson.JsonArray;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import parley.frontend.mastodon.entities.AnnouncementEntities;
import parley.frontend.mastodon.entities.Entities;
import parley.proto.v1.ListAnnouncementsRequest;
import parley.proto.v1.ListAnnouncementsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;

/** Reads announcements for endpoints and streams. Never blocks. */
public final class AnnouncementLookup {
  private AnnouncementLookup() {}

  /** Reads the current announcements. */
  public static CompletionStage<ListAnnouncementsResponse> readAsync(AppRequest request) {
    return request.callAsync(
        ParleyGrpc.getListAnnouncementsMethod(),
        ListAnnouncementsRequest.newBuilder().setViewer(request.viewer()).build());
  }

  /** Converts the announcements that pass a filter, the oldest first. */
  public static CompletionStage<JsonArray> entitiesAsync(
      AppRequest request, ListAnnouncementsResponse all, Predicate<Post> filter) {
    List<Post> posts = Lists.reverse(all.getPostsList()).stream().filter(filter).toList();
    return request
        .read()
        .namingAsync(Entities.names(posts))
        .thenApply(entities ->
            AnnouncementEntities.announcements(entities, posts, all.getDismissedList()));
  }
}
