package parley.frontend.mastodon.entities;

import com.google.gson.JsonObject;
import java.util.Locale;
import parley.proto.v1.Document;
import parley.proto.v1.Post;

/**
 * Presents a post's documents as links to the web UI, because some apps show nothing for an unknown
 * attachment type. A link grants no access by itself.
 */
record DocumentLinks(String origin, Post post) {
  /**
   * Returns a paragraph for each document. The clip keeps apps from taking "#1.pdf" for a hashtag.
   */
  String html() {
    StringBuilder html = new StringBuilder();
    for (int i = 0; i < post.getDocumentsCount(); i++) {
      Document document = post.getDocuments(i);
      html.append(
          "<p>%s (%s)</p>"
              .formatted(Html.link(url(i), "📎 " + document.getName()), size(document)));
    }
    return html.toString();
  }

  /** Returns a PreviewCard for the first document; null if there is none. */
  JsonObject card() {
    if (post.getDocumentsCount() == 0) {
      return null;
    }
    Document first = post.getDocuments(0);
    return PreviewCard.of(url(0), first.getName(), size(first));
  }

  /** Must not end in a number, which Ice Cubes would open as the id of a status. */
  private String url(int position) {
    return origin + "/documents/" + post.getIndex() + "/" + position + "/file";
  }

  private static String size(Document document) {
    int kilobytes = (document.getSizeBytes() + 1_023) / 1_024;
    return kilobytes < 1_000
        ? kilobytes + " KB"
        : String.format(Locale.ROOT, "%.1f MB", kilobytes / 1_024.0);
  }
}
