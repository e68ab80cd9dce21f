package parley.frontend.pictures;

import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import parley.common.host.PictureFolder;

/**
 * The file that hosts keep of a picture. It has 16 random bytes, the length of the small picture in
 * 4 bytes, and both pictures. A document takes the place of the large picture, and has no small
 * one.
 *
 * <p>Hosts name a file by its hash. The random bytes give each upload a file of its own. Example:
 * Alice and Bob upload the same photo. If both shared one file, Alice's removal would delete Bob's
 * picture.
 */
public final class PictureFile {
  /** The longest file, as a user sends it and as hosts keep it. */
  public static final int BYTES_MAX = PictureFolder.FILE_BYTES_MAX;

  private static final int RANDOM_BYTES = 16;

  /** The offset of a document's content. */
  public static final int HEADER_BYTES = RANDOM_BYTES + Integer.BYTES;

  private static final SecureRandom RANDOM = new SecureRandom();

  private PictureFile() {}

  static byte[] join(byte[] small, byte[] large) {
    byte[] random = new byte[RANDOM_BYTES];
    RANDOM.nextBytes(random);
    return ByteBuffer.allocate(HEADER_BYTES + small.length + large.length)
        .put(random)
        .putInt(small.length)
        .put(small)
        .put(large)
        .array();
  }

  /** Creates the file for a document. */
  public static byte[] ofDocument(byte[] content) {
    return join(new byte[0], content);
  }

  /** Returns false for a document, which must not be served without authorization. */
  public static boolean isPicture(byte[] file) {
    return smallEnd(file) > HEADER_BYTES;
  }

  /** Returns the small picture, a JPEG or PNG. */
  public static byte[] small(byte[] file) {
    return Arrays.copyOfRange(file, HEADER_BYTES, smallEnd(file));
  }

  /** Returns the large picture, a JPEG, PNG or moving GIF. */
  public static byte[] large(byte[] file) {
    return Arrays.copyOfRange(file, smallEnd(file), file.length);
  }

  /** Returns the media type of one of the two pictures. */
  public static String type(byte[] picture) {
    return switch (picture[0]) {
      case (byte) 0x89 -> "image/png";
      case 'G' -> "image/gif";
      default -> "image/jpeg";
    };
  }

  private static int smallEnd(byte[] file) {
    return HEADER_BYTES + ByteBuffer.wrap(file).getInt(RANDOM_BYTES);
  }
}
