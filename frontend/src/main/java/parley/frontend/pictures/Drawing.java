package parley.frontend.pictures;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.AffineTransform;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/** Draws the two pictures that people see, and compresses them. */
final class Drawing {
  private static final float QUALITY = 0.85f;
  private static final double PREVIEW_SIDE_MAX = 800;

  private Drawing() {}

  /**
   * Makes the hosts' file from the large picture.
   *
   * @param orientation see {@link BareFile}
   */
  static TranscodedPicture transcode(BufferedImage pixels, int orientation) {
    BufferedImage large = withoutAlpha(turn(pixels, orientation));
    while (true) {
      PictureSize size = PictureSize.of(large);
      byte[] file = PictureFile.join(small(large), compress(large));
      if (file.length <= PictureFile.BYTES_MAX) {
        return new TranscodedPicture(file, size.width(), size.height(), BlurHash.of(large), false);
      }
      // A transparent picture full of noise may be too long. Draw it smaller.
      large = Shrinker.shrink(large, size.scaled(0.5));
    }
  }

  /** Draws on white, because a JPEG is far smaller than a PNG, and logos expect a light page. */
  static TranscodedPicture transcodePreview(BufferedImage pixels, int orientation) {
    double factor = PREVIEW_SIDE_MAX / Math.max(pixels.getWidth(), pixels.getHeight());
    PictureSize size = PictureSize.of(pixels).scaled(factor);
    BufferedImage opaque =
        new BufferedImage(size.width(), size.height(), BufferedImage.TYPE_INT_RGB);
    Graphics2D graphics = opaque.createGraphics();
    graphics.drawImage(Shrinker.shrink(pixels, size), 0, 0, Color.WHITE, null);
    graphics.dispose();
    return transcode(opaque, orientation);
  }

  /** Draws and compresses the small picture. */
  static byte[] small(BufferedImage large) {
    return compress(withoutAlpha(Shrinker.shrink(large, PictureSize.of(large).small())));
  }

  private static BufferedImage turn(BufferedImage pixels, int orientation) {
    int width = pixels.getWidth();
    int height = pixels.getHeight();
    AffineTransform turn =
        switch (orientation) {
          case 2 -> new AffineTransform(-1, 0, 0, 1, width, 0);
          case 3 -> new AffineTransform(-1, 0, 0, -1, width, height);
          case 4 -> new AffineTransform(1, 0, 0, -1, 0, height);
          case 5 -> new AffineTransform(0, 1, 1, 0, 0, 0);
          case 6 -> new AffineTransform(0, 1, -1, 0, height, 0);
          case 7 -> new AffineTransform(0, -1, -1, 0, height, width);
          case 8 -> new AffineTransform(0, -1, 1, 0, 0, width);
          default -> new AffineTransform();
        };
    if (turn.isIdentity()) {
      return pixels;
    }
    boolean isUpright = orientation < 5;
    BufferedImage turned = blank(pixels, isUpright ? width : height, isUpright ? height : width);
    Graphics2D graphics = turned.createGraphics();
    graphics.drawImage(pixels, turn, null);
    graphics.dispose();
    return turned;
  }

  /** Removes the alpha channel if nothing is transparent. Most screenshots have one for nothing. */
  private static BufferedImage withoutAlpha(BufferedImage pixels) {
    if (isTransparent(pixels)) {
      return pixels;
    }
    BufferedImage opaque =
        new BufferedImage(pixels.getWidth(), pixels.getHeight(), BufferedImage.TYPE_INT_RGB);
    pixels.copyData(opaque.getRaster());
    return opaque;
  }

  private static boolean isTransparent(BufferedImage pixels) {
    int[] row = new int[pixels.getWidth()];
    for (int y = 0; y < pixels.getHeight() && pixels.getColorModel().hasAlpha(); y++) {
      pixels.getRGB(0, y, row.length, 1, row, 0, row.length);
      for (int pixel : row) {
        if (pixel >>> 24 < 0xff) {
          return true;
        }
      }
    }
    return false;
  }

  private static BufferedImage blank(BufferedImage like, int width, int height) {
    return new BufferedImage(
        width,
        height,
        like.getColorModel().hasAlpha() ? BufferedImage.TYPE_INT_ARGB : BufferedImage.TYPE_INT_RGB);
  }

  private static byte[] compress(BufferedImage pixels) {
    return compress(pixels, pixels.getColorModel().hasAlpha() ? "png" : "jpeg");
  }

  static byte[] compress(BufferedImage pixels, String format) {
    ImageWriter writer = ImageIO.getImageWritersByFormatName(format).next();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (MemoryCacheImageOutputStream output = new MemoryCacheImageOutputStream(out)) {
      writer.setOutput(output);
      ImageWriteParam wish = writer.getDefaultWriteParam();
      if (format.equals("jpeg")) {
        wish.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
        wish.setCompressionQuality(QUALITY);
      }
      writer.write(null, new IIOImage(pixels, null, null), wish);
    } catch (IOException e) {
      throw new UncheckedIOException("memory cannot be written", e);
    } finally {
      writer.dispose();
    }
    return out.toByteArray();
  }
}
