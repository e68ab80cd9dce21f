package parley.frontend.mastodon.entities;

import com.google.gson.JsonObject;
import java.net.URI;
import java.util.List;
import parley.proto.v1.LinkPreview;
import parley.proto.v1.Picture;

/** Creates Mastodon's PreviewCard. It never embeds a site's content. */
final class PreviewCard {
  private PreviewCard() {}

  /** Names the host as the provider, because apps show that name in place of the host. */
  static JsonObject of(LinkPreview preview, MediaEntities media) {
    JsonObject card = of(preview.getUrl(), preview.getTitle(), preview.getDescription());
    card.addProperty("provider_name", URI.create(preview.getUrl()).getHost());
    if (preview.hasPicture()) {
      Picture picture = preview.getPicture();
      card.addProperty("image", media.address(picture));
      card.addProperty("width", picture.getWidth());
      card.addProperty("height", picture.getHeight());
      card.addProperty("blurhash", picture.getBlurhash());
    }
    return card;
  }

  static JsonObject of(String url, String title, String description) {
    return Json.object(
        "url",
        url,
        "title",
        title,
        "description",
        description,
        "type",
        "link",
        "language",
        null,
        "authors",
        List.of(),
        "author_name",
        "",
        "author_url",
        "",
        "provider_name",
        "",
        "provider_url",
        "",
        "html",
        "",
        "width",
        0,
        "height",
        0,
        "image",
        null,
        "image_description",
        "",
        "embed_url",
        "",
        "blurhash",
        null,
        "published_at",
        null);
  }
}
