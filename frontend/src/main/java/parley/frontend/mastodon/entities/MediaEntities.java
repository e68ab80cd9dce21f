package parley.frontend.mastodon.entities;

import static parley.frontend.mastodon.entities.Json.id;
import static parley.frontend.mastodon.entities.Json.object;

import com.google.gson.JsonObject;
import parley.frontend.pictures.ClipFile;
import parley.frontend.pictures.PictureSize;
import parley.frontend.pictures.RedraftKey;
import parley.proto.v1.Clip;
import parley.proto.v1.Picture;

/**
 * Converts pictures and clips into Mastodon's objects, with addresses at the {@link
 * Entities#origin}.
 */
public record MediaEntities(String origin) {
  String address(Picture picture) {
    return origin + "/media/" + picture.getName();
  }

  /** Converts a picture or a clip into a MediaAttachment. */
  public JsonObject attachment(Picture picture) {
    return attachmentAt(picture, address(picture));
  }

  /**
   * Does the same for the picture's owner, with addresses that outlast the deletion of its post.
   *
   * @param token the owner's token
   */
  public JsonObject ownAttachment(Picture picture, String token) {
    String key = RedraftKey.of(token, picture.getName());
    return attachmentAt(picture, origin + RedraftKey.folder(key) + picture.getName());
  }

  private JsonObject attachmentAt(Picture picture, String address) {
    if (isProcessing(picture)) {
      return attachment(picture, "unknown", null, null, null);
    }
    PictureSize size = new PictureSize(picture.getWidth(), picture.getHeight());
    String preview = address + "/small";
    JsonObject original = size(size);
    JsonObject meta = object("original", original, "small", size(size.small()));
    if (!picture.hasClip()) {
      return attachment(picture, "image", address, preview, meta);
    }
    Clip clip = picture.getClip();
    double seconds = clip.getDurationMs() / 1_000.0;
    JsonObject played = clip.getSoundOnly() ? new JsonObject() : original;
    played.addProperty("duration", seconds);
    played.addProperty("bitrate", 8_000L * clip.getSizeBytes() / Math.max(1, clip.getDurationMs()));
    meta.add("original", played);
    meta.addProperty("duration", seconds);
    String url = address + ClipFile.extension(clip.getSoundOnly());
    return attachment(picture, clip.getSoundOnly() ? "audio" : "video", url, preview, meta);
  }

  /** Returns whether this is a clip that is not converted yet. */
  public static boolean isProcessing(Picture picture) {
    return picture.hasClip() && picture.getClip().getState() != Clip.State.READY;
  }

  private static JsonObject attachment(
      Picture picture, String type, String url, String preview, JsonObject meta) {
    return object(
        "id",
        id(picture.getId()),
        "type",
        type,
        "url",
        url,
        "preview_url",
        preview,
        "remote_url",
        null,
        "preview_remote_url",
        null,
        "text_url",
        null,
        "meta",
        meta,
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
