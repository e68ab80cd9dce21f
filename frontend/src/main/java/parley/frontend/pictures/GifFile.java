package parley.frontend.pictures;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Parses a GIF: a palette, then pictures, with notes before each. */
final class GifFile {
  private static final int HEADER_BYTES = 13;
  private static final int PICTURE = 0x2c;
  private static final int NOTE = 0x21;
  private static final int END = 0x3b;

  /** The note that names the transparent color, and how long a picture is shown. */
  private static final int SHOWING = 0xf9;

  /** The beginning of the note that says how often to repeat all pictures. */
  private static final ByteBuffer REPEATING =
      ByteBuffer.wrap("!\u00ff\u000bNETSCAPE2.0\3\1".getBytes(StandardCharsets.ISO_8859_1));

  private GifFile() {}

  static BareFile strip(byte[] file) {
    // If the file was cut, these zeros fill its last palette or block, and end it.
    ByteBuffer in = ByteBuffer.wrap(Arrays.copyOf(file, file.length + 0x400));
    ByteArrayOutputStream out = new ByteArrayOutputStream(in.remaining());
    in.position(HEADER_BYTES);
    skipPalette(in, in.get(10));
    out.write(in.array(), 0, in.position());
    int pictures = 0;
    while (true) {
      int start = in.position();
      int kind = in.get();
      if (kind == PICTURE) {
        in.position(start + 10);
        skipPalette(in, in.get(start + 9));
      } else if (kind != NOTE) {
        break;
      }
      in.get(); // how long the first codes are, or the kind of the note
      skipBlocks(in);
      if (in.position() > file.length && pictures > 0) {
        break; // the animation ends before this picture, which is not complete
      }
      if (kind == PICTURE) {
        pictures++;
      }
      if (kind == PICTURE || isNeeded(in.slice(start, in.position() - start))) {
        out.write(in.array(), start, in.position() - start);
      }
    }
    if (pictures == 0) {
      throw new IllegalArgumentException("no picture");
    }
    out.write(END);
    return new BareFile("gif", out.toByteArray(), 1, pictures, new byte[0], false);
  }

  private static boolean isNeeded(ByteBuffer note) {
    return (note.get(1) & 0xff) == SHOWING
        || note.limit() == REPEATING.limit() + 3
            && note.slice(0, REPEATING.limit()).equals(REPEATING);
  }

  /**
   * Skips a palette.
   *
   * @param flags whether there is one, and how long it is
   */
  private static void skipPalette(ByteBuffer in, int flags) {
    if ((flags & 0x80) != 0) {
      BareFile.skip(in, 3 << (flags & 7) + 1);
    }
  }

  private static void skipBlocks(ByteBuffer in) {
    int length = in.get() & 0xff;
    while (length > 0) {
      BareFile.skip(in, length);
      length = in.get() & 0xff;
    }
  }
}
