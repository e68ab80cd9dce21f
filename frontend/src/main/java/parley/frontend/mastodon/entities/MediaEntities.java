package parley.frontend.mastodon.entities;

import static parley.frontend.mastodon.entities.Json.id;
import static parley.frontend.mastodon.entities.Json.object;

import com.google.gson.JsonObject;
import parley.frontend.pictures.PictureSize;
import parley.proto.v1.Picture;

/** Converts pictures into Mastodon's objects, with addresses at the {@link Entities#origin}. */
public record MediaEntities(String origin) {
  String address(Picture picture) {
    return origin + "/media/" + picture.getName();
  }

  /** Converts a picture into a MediaAttachment. */
  public JsonObject attachment(Picture picture) {
    PictureSize size = new PictureSize(picture.getWidth(), picture.getHeight());
    return object(
        "id",
        id(picture.getId()),
        "type",
        "image",
        "url",
        address(picture),
        "preview_url",
        address(picture) + "/small",
        "remote_url",
        null,
        "preview_remote_url",
        null,
        "text_url",
        null,
        "meta",
        object("original", size(size), "small", size(size.small())),
        "description",
        picture.getDescription().isEmpty() ? null : picture.getDescription(),
        "blurhash",
        picture.getBlurhash().isEmpty() ? null : picture.getBlurhash());
  }

  private static JsonObject size(PictureSize size) {
    return object(
        "width",
        size.width(),
        "height",
        size.height(),
        "size",
        size.width() + "x" + size.height(),
        "aspect",
        (double) size.width() / size.height());
  }
}
