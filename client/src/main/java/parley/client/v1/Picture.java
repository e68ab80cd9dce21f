package parley.client.v1;

/**
 * A picture that a user has uploaded. Every host serves its file over HTTP at {@code /media/NAME},
 * and a smaller one at {@code /media/NAME/small}.
 *
 * @param id identifies the picture when its user shows it
 * @param name 64 hexadecimal digits
 * @param width in pixels
 * @param height in pixels
 * @param description describes the picture for people who can't see it; may be empty
 */
public record Picture(long id, String name, int width, int height, String description) {

  /** Returns the same picture with another description, for a post that will show it. */
  public Picture withDescription(String other) {
    return new Picture(id, name, width, height, other);
  }
}
