package parley.frontend.pictures;

import java.awt.Rectangle;
import java.awt.Transparency;
import java.awt.color.ColorSpace;
import java.awt.image.BufferedImage;
import java.awt.image.ColorModel;
import java.awt.image.ComponentColorModel;
import java.awt.image.WritableRaster;
import java.io.IOException;
import java.util.Locale;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.ImageTypeSpecifier;
import parley.proto.v1.ErrorReason;

/** Decodes pictures within limits of memory and time, even if their files lie about their size. */
final class PixelReader {
  /** The limit for all scans together. A file of 1 KB may have thousands. */
  private static final long SCANNED_PIXELS_MAX = 20L * PictureSize.SENT_MAX;

  /** The limit for a side, because decoders keep some whole lines in memory. */
  private static final int SIDE_MAX = 32_767;

  /** The memory for decoded pixels. Photos of 12 million pixels fit. Larger ones take turns. */
  private static final int BYTES_MAX = 40 << 20;

  private static final int WORK_S = 10;

  private PixelReader() {}

  /** Reads pixels with a decoder. */
  interface Reading<T> {
    T read(ImageReader reader) throws IOException;
  }

  /** Lets somebody read a file with its decoder, within a limited time. */
  static <T> T decode(BareFile file, Reading<T> reading) throws UnreadablePictureException {
    ImageReader reader = ImageIO.getImageReadersByFormatName(file.format()).next();
    try (TimedInput input = new TimedInput(file.bytes(), WORK_S)) {
      reader.setInput(input, false, true);
      return reading.read(reader);
    } catch (IOException | RuntimeException | AssertionError e) {
      // Decoders wrap what the input throws.
      for (Throwable cause = e; cause != null; cause = cause.getCause()) {
        if (cause instanceof UnreadablePictureException reason) {
          throw reason;
        }
      }
      // Decoders fail in many ways, and their messages are for programmers.
      throw new UnreadablePictureException(
          ErrorReason.PICTURE_DAMAGED,
          "this %s is damaged or of a rare kind; save it anew, and send it again"
              .formatted(file.format().toUpperCase(Locale.ROOT)),
          e);
    } finally {
      reader.dispose();
    }
  }

  /** Returns the large picture, before it is turned. */
  static BufferedImage read(BareFile file) throws UnreadablePictureException {
    return decode(file, reader -> read(reader, file));
  }

  private static BufferedImage read(ImageReader reader, BareFile file) throws IOException {
    PictureSize size = new PictureSize(reader.getWidth(0), reader.getHeight(0));
    checkSize(size, file);
    ImageTypeSpecifier type = reader.getImageTypes(0).next();
    ColorModel colors = type.getColorModel();
    Shrinker shrinker = new Shrinker(size, size.large(), colors.hasAlpha());
    int rows = BYTES_MAX / size.width() / Math.max(1, colors.getPixelSize() / Byte.SIZE);
    ImageReadParam wish = reader.getDefaultReadParam();
    for (int y = 0; y < size.height(); y += rows) {
      Rectangle part = new Rectangle(0, y, size.width(), Math.min(rows, size.height() - y));
      wish.setSourceRegion(part);
      wish.setDestination(type.createBufferedImage(part.width, part.height));
      try {
        reader.read(0, wish);
      } catch (IOException e) {
        if (!file.isCut()) {
          throw e;
        }
        // The rows that are missing stay blank.
      }
      shrinker.add(withColors(wish.getDestination()));
    }
    if (file.isCut() && shrinker.isBlank()) {
      throw BareFile.tooShort();
    }
    ColorProfile.convert(shrinker.drawn(), colors.getNumColorComponents(), file.profile());
    return shrinker.drawn();
  }

  /**
   * Shows gray with transparency as colors. Java takes it for linear light, and would draw it too
   * bright.
   */
  private static BufferedImage withColors(BufferedImage pixels) {
    WritableRaster gray = pixels.getRaster();
    if (gray.getNumBands() != 2) {
      return pixels;
    }
    return new BufferedImage(
        new ComponentColorModel(
            ColorSpace.getInstance(ColorSpace.CS_sRGB),
            true,
            false,
            Transparency.TRANSLUCENT,
            gray.getTransferType()),
        gray.createWritableChild(
            0, 0, gray.getWidth(), gray.getHeight(), 0, 0, new int[] {0, 0, 0, 1}),
        false,
        null);
  }

  private static void checkSize(PictureSize size, BareFile file) throws UnreadablePictureException {
    if (size.area() > PictureSize.SENT_MAX || Math.max(size.width(), size.height()) > SIDE_MAX) {
      throw new UnreadablePictureException(
          ErrorReason.PICTURE_TOO_LARGE,
          "the picture has %,d x %,d pixels; Parley reads up to %d million, and %,d on a side"
              .formatted(size.width(), size.height(), PictureSize.SENT_MAX / 1_000_000, SIDE_MAX));
    }
    if (size.area() * file.scans() > SCANNED_PIXELS_MAX) {
      throw new UnreadablePictureException(
          ErrorReason.PICTURE_TOO_LARGE,
          "the picture is made of %,d layers, which are too many; save it anew, and send it again"
              .formatted(file.scans()));
    }
  }
}
