package parley.frontend.mastodon.streams;

import static java.util.stream.Collectors.toMap;

import com.google.common.collect.Sets;
import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import parley.frontend.mastodon.request.AnnouncementLookup;
import parley.frontend.mastodon.request.AppRequest;
import parley.proto.v1.ListAnnouncementsResponse;
import parley.proto.v1.Post;
import parley.proto.v1.WatchHomeTimelineResponse;

/**
 * Finds the new, edited and deleted announcements for one live connection. When an event of the
 * home timeline concerns an announcement, it reads the list again and compares it with the previous
 * one. On the connection's thread only, one call at a time.
 */
final class AnnouncementStream {
  private final AppRequest request;

  /** The authors of the announcements at the last read, by index. */
  private Map<Long, String> authors = Map.of();

  AnnouncementStream(AppRequest request) {
    this.request = request;
  }

  /** Reads the announcements that exist already. They cause no event until they change. */
  CompletionStage<Void> open() {
    return AnnouncementLookup.readAsync(request).thenAccept(this::remember);
  }

  /**
   * Reports what an event of the home timeline has changed.
   *
   * @param send takes the name and the payload of each of Mastodon's events
   */
  CompletionStage<Void> onEvent(
      WatchHomeTimelineResponse event, BiConsumer<String, JsonElement> send) {
    if (!concernsAnnouncement(event)) {
      return CompletableFuture.completedStage(null);
    }
    long edited = event.getEdited().getIndex();
    return AnnouncementLookup.readAsync(request)
        .thenCompose(current -> {
          Map<Long, String> before = authors;
          remember(current);
          Sets.difference(before.keySet(), authors.keySet())
              .forEach(index -> send.accept("announcement.delete", new JsonPrimitive(index)));
          return AnnouncementLookup.entitiesAsync(
              request,
              current,
              post -> post.getIndex() == edited || !before.containsKey(post.getIndex()));
        })
        .thenAccept(changed -> changed.forEach(each -> send.accept("announcement", each)));
  }

  private boolean concernsAnnouncement(WatchHomeTimelineResponse event) {
    WatchHomeTimelineResponse.Removal removed = event.getRemoved();
    return event.getAnnouncementIndex() != 0
        || event.getGroupsChanged()
        || authors.containsKey(event.getEdited().getIndex())
        || authors.containsKey(removed.getIndex())
        || removed.getIndex() == 0 && authors.containsValue(removed.getAuthor());
  }

  private void remember(ListAnnouncementsResponse announcements) {
    authors = announcements.getPostsList().stream().collect(toMap(Post::getIndex, Post::getAuthor));
  }
}
