package parley.frontend.mastodon.endpoints;

import parley.frontend.mastodon.entities.Json;
import parley.frontend.mastodon.request.AnnouncementLookup;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.web.Response;
import parley.proto.v1.ListAnnouncementsResponse;

/**
 * Lists the announcements of administrators. An announcement is read once the user dismisses it.
 */
final class AnnouncementEndpoints {
  private AnnouncementEndpoints() {}

  /** Lists announcements, the oldest first. */
  static Response list(AppRequest request) {
    ListAnnouncementsResponse all = request.await(() -> AnnouncementLookup.readAsync(request));
    return Response.json(
        request.await(() -> AnnouncementLookup.entitiesAsync(request, all, post -> true)));
  }

  static Response dismiss(AppRequest request) {
    MarkerEndpoints.markRead(request, mark -> mark.setAnnouncement(request.id()));
    return Response.json(Json.object());
  }
}
