package parley.frontend.pictures;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.nio.ByteBuffer;

/** A community's logo as a square PNG on white, which browsers and phones accept as an icon. */
public final class LogoFile {
  private static final int SIDE_MAX = 512;

  /** Even noise of this size takes only 111 KB. */
  private static final int SIDE_MIN = 192;

  private static final int SIDE_STEP = 64;
  private static final int WIDTH_OFFSET = 16;

  private LogoFile() {}

  /** Returns the width and height of such a file, in pixels. */
  public static int side(ByteBuffer png) {
    return png.getInt(png.position() + WIDTH_OFFSET);
  }

  /** Returns the largest square whose file fits. It shows the whole picture. */
  static byte[] of(BufferedImage picture, int bytesMax) {
    for (int side = SIDE_MAX; ; side -= SIDE_STEP) {
      byte[] png = Drawing.compress(square(picture, side), "png");
      if (png.length <= bytesMax || side == SIDE_MIN) {
        return png;
      }
    }
  }

  private static BufferedImage square(BufferedImage picture, int side) {
    double factor = (double) side / Math.max(picture.getWidth(), picture.getHeight());
    int width = (int) Math.max(1, Math.round(factor * picture.getWidth()));
    int height = (int) Math.max(1, Math.round(factor * picture.getHeight()));
    BufferedImage square = new BufferedImage(side, side, BufferedImage.TYPE_INT_RGB);
    Graphics2D graphics = square.createGraphics();
    graphics.setBackground(Color.WHITE);
    graphics.clearRect(0, 0, side, side);
    graphics.setRenderingHint(
        RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_BICUBIC);
    graphics.drawImage(
        factor < 1 ? Shrinker.shrink(picture, new PictureSize(width, height)) : picture,
        (side - width) / 2,
        (side - height) / 2,
        width,
        height,
        null);
    graphics.dispose();
    return square;
  }
}
