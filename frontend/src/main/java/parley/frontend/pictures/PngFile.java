package parley.frontend.pictures;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import parley.proto.v1.ErrorReason;

/** Parses a PNG: a row of chunks, each with its length, its name and a checksum. */
final class PngFile {
  private static final int SIGNATURE_BYTES = 8;

  /** Length, name and checksum. */
  private static final int FRAME_BYTES = 12;

  /** Size, palette, transparent colors, pixels, end. */
  private static final Set<String> NEEDED = Set.of("IHDR", "PLTE", "tRNS", "IDAT", "IEND");

  /** Longer color profiles have tables for printers. */
  private static final int PROFILE_BYTES_MAX = 4 << 20;

  private PngFile() {}

  static BareFile strip(ByteBuffer in) throws UnreadablePictureException {
    ByteArrayOutputStream out = new ByteArrayOutputStream(in.remaining());
    out.write(in.array(), 0, SIGNATURE_BYTES);
    in.position(SIGNATURE_BYTES);
    int orientation = 1;
    byte[] profile = {};
    String name = "";
    boolean hasPixels = false;
    boolean isCut = false;
    while (!name.equals("IEND")) {
      int start = in.position();
      name = in.remaining() < FRAME_BYTES ? "" : name(in.slice(start + 4, 4));
      hasPixels |= name.equals("IDAT");
      int length = name.isEmpty() ? 0 : in.getInt(start);
      isCut = hasPixels && length > in.remaining() - FRAME_BYTES;
      if (isCut) {
        out.write(in.array(), start, in.remaining());
        break;
      }
      BareFile.skip(in, length);
      BareFile.skip(in, FRAME_BYTES);
      if (NEEDED.contains(name)) {
        out.write(in.array(), start, FRAME_BYTES + length);
      } else if (name.equals("eXIf")) {
        orientation = Exif.orientation(in.slice(start + 8, length));
      } else if (name.equals("iCCP")) {
        profile = profile(in.slice(start + 8, length));
      } else if (name.equals("acTL")) {
        throw new UnreadablePictureException(
            ErrorReason.PICTURE_UNSUPPORTED,
            "Parley reads no PNG that moves; send a GIF, or a single picture");
      }
    }
    // An interlaced picture that was cut has holes everywhere.
    boolean isInterlaced = in.get(SIGNATURE_BYTES + 20) != 0;
    return new BareFile("png", out.toByteArray(), orientation, 1, profile, isCut && !isInterlaced);
  }

  private static String name(ByteBuffer bytes) {
    return StandardCharsets.ISO_8859_1.decode(bytes).toString();
  }

  /** Unpacks a color profile. Before it stand its name, a 0, and another 0 for the packing. */
  private static byte[] profile(ByteBuffer chunk) {
    int nameLength = 0;
    while (nameLength < chunk.limit() - 2 && chunk.get(nameLength) != 0) {
      nameLength++;
    }
    Inflater inflater = new Inflater();
    byte[] profile = new byte[PROFILE_BYTES_MAX];
    try {
      inflater.setInput(chunk.position(Math.min(nameLength + 2, chunk.limit())));
      return Arrays.copyOf(profile, inflater.inflate(profile));
    } catch (DataFormatException e) {
      return new byte[0];
    } finally {
      inflater.end();
    }
  }
}
