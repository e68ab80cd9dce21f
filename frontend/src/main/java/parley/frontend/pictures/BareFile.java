package parley.frontend.pictures;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import parley.common.host.PictureFormats;
import parley.proto.v1.ErrorReason;

/**
 * A user's file without everything that does not describe pixels. Decoders see nothing else,
 * because some reserve as much memory as a text or a palette claims to need.
 *
 * @param format the name that {@link javax.imageio.ImageIO} uses
 * @param orientation how to turn the picture, from 1 to 8, as in EXIF
 * @param scans how often the decoder goes over all pixels
 * @param profile the ICC profile of the colors; empty for none
 * @param isCut whether the file ends within its pixels, so that the decoder may fail at the end
 */
record BareFile(
    String format, byte[] bytes, int orientation, int scans, byte[] profile, boolean isCut) {
  static final String ADVICE = "; send " + PictureFormats.NAMES;

  static BareFile of(byte[] file) throws UnreadablePictureException {
    ByteBuffer in = ByteBuffer.wrap(file);
    String start = new String(file, 0, Math.min(file.length, 12), StandardCharsets.ISO_8859_1);
    try {
      if (start.startsWith("\u00ff\u00d8\u00ff")) {
        return JpegFile.strip(file);
      } else if (start.startsWith("\u0089PNG\r\n\u001a\n")) {
        return PngFile.strip(in);
      } else if (start.startsWith("GIF8")) {
        return GifFile.strip(file);
      } else if (start.startsWith("RIFF") && start.startsWith("WEBP", 8)) {
        return WebpFile.strip(in);
      }
    } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
      throw tooShort();
    }
    throw new UnreadablePictureException(
        ErrorReason.PICTURE_UNSUPPORTED,
        file.length == 0
            ? "the file is empty" + ADVICE
            : "Parley cannot read " + name(start) + ADVICE);
  }

  static UnreadablePictureException tooShort() {
    return new UnreadablePictureException(
        ErrorReason.PICTURE_DAMAGED, "the file is damaged or incomplete: it ends too early");
  }

  /** Returns whether this is a GIF of several pictures. */
  boolean isMoving() {
    return format.equals("gif") && scans > 1;
  }

  /** Skips a length that the file names. */
  static void skip(ByteBuffer in, int length) {
    if (length < 0 || length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    in.position(in.position() + length);
  }

  /** Names formats that phones send, because people do not recognize them. */
  private static String name(String start) {
    if (!start.startsWith("ftyp", 4)) {
      return "this file";
    }
    String brand = start.substring(8);
    return brand.startsWith("avi") ? "AVIF" : brand.matches("(?:he|mif|msf).*") ? "HEIC" : "videos";
  }
}
