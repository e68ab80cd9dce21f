package parley.frontend.preview;

import com.google.common.net.UrlEscapers;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Describes YouTube's videos and playlists by its oEmbed endpoint, because their pages show unknown
 * fetchers no metadata. The embedded player in the response is ignored.
 */
record YouTube(String endpoint) {
  static final YouTube PUBLIC = new YouTube("https://www.youtube.com/oembed");

  private static final Pattern LINK =
      Pattern.compile(
          "https?://(youtu\\.be/[\\w-]+"
              + "|((www|m|music)\\.)?youtube\\.com/(watch|playlist|(shorts|live)/[\\w-]+))/?([?#].*)?");

  /** Returns the URL that describes the link; empty if it is no video or playlist. */
  Optional<WebUrl> oEmbedOf(WebUrl link) {
    String sent = link.toString().replaceFirst("#.*", "");
    return Optional.of(sent)
        .filter(LINK.asMatchPredicate())
        .map(UrlEscapers.urlFormParameterEscaper()::escape)
        .flatMap(escaped -> WebUrl.parse(endpoint + "?format=json&url=" + escaped));
  }

  /** Reads a response of the endpoint. The channel's name becomes the description. */
  static PageSummary summary(String json) throws IOException {
    try {
      JsonObject video = JsonParser.parseString(json).getAsJsonObject();
      return new PageSummary(
          text(video, "title"),
          text(video, "author_name"),
          WebUrl.parse(text(video, "thumbnail_url")).stream().toList());
    } catch (JsonParseException | IllegalStateException e) {
      throw new IOException("YouTube's response is not oEmbed", e);
    }
  }

  private static String text(JsonObject video, String name) {
    JsonElement value = video.get(name);
    return value != null && value.isJsonPrimitive() ? value.getAsString() : "";
  }
}
