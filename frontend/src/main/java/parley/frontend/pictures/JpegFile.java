package parley.frontend.pictures;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import parley.proto.v1.ErrorReason;

/** Parses a JPEG: a row of segments, each with a marker, and compressed pixels behind some. */
final class JpegFile {
  private static final int START = 0xd8;
  private static final int END = 0xd9;
  private static final int SCAN = 0xda;
  private static final int JFIF = 0xe0;
  private static final int EXIF = 0xe1;
  private static final int PROFILE = 0xe2;
  private static final int ADOBE = 0xee;

  /** A marker and the length of a segment. */
  private static final int HEAD_BYTES = 4;

  /** Precedes each part of a color profile, with the part's number and the number of all parts. */
  private static final ByteBuffer PROFILE_NAME =
      ByteBuffer.wrap("ICC_PROFILE\0".getBytes(StandardCharsets.ISO_8859_1));

  private JpegFile() {}

  static BareFile strip(byte[] file) throws UnreadablePictureException {
    // Some programs write no end mark, and some files have lost it. A second one does no harm.
    ByteBuffer in = ByteBuffer.wrap(Arrays.copyOf(file, file.length + 2));
    in.put(file.length, (byte) 0xff).put(file.length + 1, (byte) END).position(2);
    ByteArrayOutputStream out = new ByteArrayOutputStream(in.remaining());
    out.write(file, 0, 2);
    SortedMap<Integer, ByteBuffer> profile = new TreeMap<>();
    int orientation = 1;
    int scans = 0;
    int marker = marker(in);
    while (marker != END) {
      int start = in.position() - 2;
      int length = in.getShort(in.position()) & 0xffff;
      if (length > in.remaining() && scans > 0) {
        break; // a progressive JPEG was cut between two scans, and can be drawn with less detail
      }
      BareFile.skip(in, length);
      int end = in.position();
      int next = marker(in);
      if (marker == SCAN) {
        scans++;
        while (isPixels(next)) {
          next = marker(in);
        }
        end = in.position() - 2;
      }
      ByteBuffer content = in.slice(start + HEAD_BYTES, end - start - HEAD_BYTES);
      if (marker <= JFIF || marker == ADOBE) {
        out.write(in.array(), start, end - start);
      } else if (marker == EXIF && orientation == 1) {
        orientation = Exif.orientation(content);
      } else if (marker == PROFILE) {
        addPart(profile, content);
      }
      if (isFrame(marker) && content.get(5) == 4) {
        throw new UnreadablePictureException(
            ErrorReason.PICTURE_UNSUPPORTED,
            "this JPEG has the four colors of printers (CMYK); save it with RGB, and send it"
                + " again");
      }
      marker = next;
    }
    out.write(0xff);
    out.write(END);
    return new BareFile(
        "jpeg", out.toByteArray(), orientation, scans, join(profile.values()), false);
  }

  /** Adds a part of a color profile. Other programs use the same marker for other things. */
  private static void addPart(SortedMap<Integer, ByteBuffer> profile, ByteBuffer content) {
    int name = PROFILE_NAME.limit();
    if (content.limit() > name + 2 && content.slice(0, name).equals(PROFILE_NAME)) {
      profile.put(content.get(name) & 0xff, content.position(name + 2));
    }
  }

  private static byte[] join(Collection<ByteBuffer> parts) {
    ByteBuffer all = ByteBuffer.allocate(parts.stream().mapToInt(ByteBuffer::remaining).sum());
    parts.forEach(all::put);
    return all.array();
  }

  /** Moves behind the next marker: one or more bytes 0xff, and then another byte. */
  private static int marker(ByteBuffer in) {
    int marker = 0;
    while (marker != 0xff) {
      marker = in.get() & 0xff;
    }
    while (marker == 0xff) {
      marker = in.get() & 0xff;
    }
    return marker;
  }

  /**
   * Returns whether these bytes belong to pixels. These have a 0 behind each 0xff, and numbered
   * marks in between.
   */
  private static boolean isPixels(int marker) {
    return marker == 0 || marker >= 0xd0 && marker < START;
  }

  private static boolean isFrame(int marker) {
    return marker >= 0xc0 && marker < 0xd0 && marker % 4 != 0 || marker == 0xc0;
  }
}
