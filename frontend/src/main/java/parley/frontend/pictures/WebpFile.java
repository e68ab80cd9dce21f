package parley.frontend.pictures;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import parley.proto.v1.ErrorReason;

/**
 * Parses a WebP: a row of chunks, each with its name and its length.
 *
 * <p>It accepts only pictures compressed with loss. The decoder for all others, and for
 * transparency, repeats a step over all pixels as often as the file says. A few bytes could keep it
 * busy for hours.
 */
final class WebpFile {
  private static final int HEADER_BYTES = 12;

  private WebpFile() {}

  static BareFile strip(ByteBuffer file) throws UnreadablePictureException {
    ByteBuffer in = file.order(ByteOrder.LITTLE_ENDIAN).position(HEADER_BYTES);
    byte[] picture = null;
    int orientation = 1;
    byte[] profile = {};
    boolean isCut = false;
    while (in.remaining() > 8) {
      int start = in.position();
      String name = StandardCharsets.ISO_8859_1.decode(in.slice(start, 4)).toString();
      int told = in.getInt(start + 4);
      in.position(start + 8);
      isCut = told > in.remaining();
      int length = isCut ? in.remaining() : told;
      BareFile.skip(in, length);
      switch (name) {
        case "VP8 " -> picture = Arrays.copyOfRange(in.array(), start, in.position());
        case "EXIF" -> orientation = Exif.orientation(in.slice(start + 8, length));
        case "ICCP" -> profile = Arrays.copyOfRange(in.array(), start + 8, in.position());
        case "VP8L", "ALPH", "ANMF" ->
            throw new UnreadablePictureException(
                ErrorReason.PICTURE_UNSUPPORTED,
                "Parley reads no WebP that moves, is transparent or is compressed without loss"
                    + BareFile.ADVICE);
        default -> {}
      }
      // An odd length is followed by one more byte.
      BareFile.skip(in, Math.min(length & 1, in.remaining()));
    }
    if (picture == null) {
      throw new IllegalArgumentException("no picture");
    }
    byte[] bare =
        ByteBuffer.allocate(HEADER_BYTES + picture.length)
            .order(ByteOrder.LITTLE_ENDIAN)
            .put(in.array(), 0, 4)
            .putInt(4 + picture.length)
            .put(in.array(), 8, 4)
            .put(picture)
            .array();
    return new BareFile("webp", bare, orientation, 1, profile, isCut);
  }
}
