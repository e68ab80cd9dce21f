package parley.client.v1;

import java.util.Optional;

/**
 * A picture, a video or a sound file that a user has uploaded. Every host serves its file over HTTP
 * at {@link #path}, and a small preview at {@code /media/NAME/small}.
 *
 * @param id identifies the picture when its user shows it
 * @param name 64 hexadecimal digits
 * @param width in pixels
 * @param height in pixels
 * @param description describes the picture for people who can't see it; may be empty
 * @param clip present for a video or a sound file
 */
public record Picture(
    long id, String name, int width, int height, String description, Optional<Clip> clip) {

  /** A video (H.264 and AAC in MP4) or a sound file (AAC in M4A). */
  public record Clip(boolean soundOnly, int durationMs, int sizeBytes) {}

  /** Returns the file's address at any host, such as {@code /media/NAME.mp4}. It needs no token. */
  public String path() {
    return "/media/" + name + clip.map(it -> it.soundOnly() ? ".m4a" : ".mp4").orElse("");
  }

  /** Returns the same picture with another description, for a post that will show it. */
  public Picture withDescription(String other) {
    return new Picture(id, name, width, height, other, clip);
  }
}
