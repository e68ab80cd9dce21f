package parley.frontend.mastodon.entities;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.List;
import parley.proto.v1.Post;

/** Converts announced posts into Mastodon's Announcements. */
public final class AnnouncementEntities {
  private AnnouncementEntities() {}

  /**
   * Converts posts into Announcements, and leaves out those whose authors are unknown.
   *
   * @param dismissed the indexes of those that the user has read
   */
  public static JsonArray announcements(Entities entities, List<Post> posts, List<Long> dismissed) {
    return Json.array(
        posts.stream()
            .filter(entities::isKnown)
            .map(post -> announcement(entities, post, dismissed.contains(post.getIndex())))
            .toList());
  }

  /** An Announcement has no warning and no attachments. So it leads to a post that has them. */
  private static JsonObject announcement(Entities entities, Post post, boolean isRead) {
    JsonObject status = Entities.unboosted(entities.status(post));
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
            Entities.cancellationHtml(post)
                + Html.of(
                    AddressPrefix.withGroup(post, text.strip()), entities.origin(), entities::user),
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
