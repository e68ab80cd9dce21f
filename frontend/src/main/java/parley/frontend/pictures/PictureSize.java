package parley.frontend.pictures;

import java.awt.image.BufferedImage;

/** The size of a picture, in pixels. */
public record PictureSize(int width, int height) {
  /** The most pixels of a picture as a user sends it. Phones take photos of 24.5 million. */
  public static final int SENT_MAX = 25_000_000;

  /**
   * The limit for the pixels of the large picture. It counts the area, not the longer side, so that
   * a long chat stays readable. The page has the same limit ({@code drafts/picture-upload.js}).
   */
  private static final int LARGE = 2_048 * 2_048;

  /** The limit for a side of the large picture. Some browsers and phones show no longer ones. */
  private static final int LARGE_SIDE = 16_384;

  private static final int SMALL = 640;

  static PictureSize of(BufferedImage pixels) {
    return new PictureSize(pixels.getWidth(), pixels.getHeight());
  }

  /** Returns the size of the large picture that is made of one of this size. */
  PictureSize large() {
    return scaled(Math.min(Math.sqrt(LARGE / (double) area()), (double) LARGE_SIDE / longer()));
  }

  /**
   * Returns the size of the small picture for a large one of this size. Lists show the middle of a
   * long one, so its shorter side keeps half of the limit.
   */
  public PictureSize small() {
    return scaled(Math.max((double) SMALL / longer(), SMALL / 2.0 / Math.min(width, height)));
  }

  /** Returns the same shape, made smaller if the factor is below 1. */
  PictureSize scaled(double factor) {
    return new PictureSize(scaled(width, factor), scaled(height, factor));
  }

  long area() {
    return (long) width * height;
  }

  private int longer() {
    return Math.max(width, height);
  }

  private static int scaled(int length, double factor) {
    return (int) Math.max(1, Math.round(length * Math.min(1, factor)));
  }
}
