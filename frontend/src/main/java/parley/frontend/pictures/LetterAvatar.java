package parley.frontend.pictures;

import java.awt.image.BufferedImage;
import java.awt.image.IndexColorModel;
import java.awt.image.WritableRaster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/**
 * Draws avatars for users without a picture: a letter on a colour, as the page does ({@code avatar}
 * in {@code widgets/person.js}). Apps need a file, and most of them read no SVG.
 */
public final class LetterAvatar {
  private static final Pattern NAME = Pattern.compile("[\\w.-]+");

  /** The letters with which names begin, from the top of the file to its end. */
  private static final String LETTERS = "-.0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ_";

  /** The colours of {@code tone-0} to {@code tone-11} in {@code profile.css}. */
  private static final int[] TONES = {
    0xa13d3d, 0xa3501f, 0x856000, 0x5d7016, 0x2f7a3c, 0x13766a, 0x1b7191, 0x3465a8, 0x5657b0,
    0x7a4ba6, 0x9a3f86, 0xa53a5e
  };

  private static final int DEPTH = 4;

  /**
   * Square fields with one letter each. A host may have no fonts, so the letters come from a file.
   * The value of each pixel says how much of it the letter covers.
   */
  private static final WritableRaster FIELDS = readFields();

  /** All avatars that were drawn so far. Each takes less than 1 KB. */
  private static final Map<Kind, byte[]> DRAWN = new ConcurrentHashMap<>();

  /**
   * There is one avatar for each pair of these.
   *
   * @param letter a position in {@link #LETTERS}
   * @param tone a position in {@link #TONES}
   */
  private record Kind(int letter, int tone) {}

  private LetterAvatar() {}

  /**
   * Returns the avatar as a PNG file; empty if no user can have this name. The first call loads
   * much of Java's image library, so do not wait for it.
   */
  public static Optional<byte[]> of(String name) {
    if (!NAME.matcher(name).matches()) {
      return Optional.empty();
    }
    int letter = LETTERS.indexOf(Character.toUpperCase(name.charAt(0)));
    return Optional.of(DRAWN.computeIfAbsent(new Kind(letter, tone(name)), LetterAvatar::draw));
  }

  private static int tone(String name) {
    int sum = 7;
    for (char letter : name.toLowerCase(Locale.ROOT).toCharArray()) {
      sum = (sum * 31 + letter) % 9_973;
    }
    return sum % TONES.length;
  }

  private static byte[] draw(Kind kind) {
    int side = FIELDS.getWidth();
    WritableRaster field =
        FIELDS.createWritableChild(0, kind.letter * side, side, side, 0, 0, null);
    BufferedImage avatar = new BufferedImage(colours(TONES[kind.tone]), field, false, null);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (MemoryCacheImageOutputStream output = new MemoryCacheImageOutputStream(file)) {
      ImageIO.write(avatar, "png", output);
    } catch (IOException e) {
      throw new UncheckedIOException("memory cannot be written", e);
    }
    return file.toByteArray();
  }

  /** Returns all steps from a colour to white. */
  private static IndexColorModel colours(int tone) {
    int last = (1 << DEPTH) - 1;
    int[] steps = new int[last + 1];
    for (int i = 0; i <= last; i++) {
      for (int shift = 0; shift < 24; shift += 8) {
        int part = tone >> shift & 0xff;
        steps[i] |= part + (0xff - part) * i / last << shift;
      }
    }
    return new IndexColorModel(DEPTH, steps.length, steps, 0, false, -1, FIELDS.getTransferType());
  }

  private static WritableRaster readFields() {
    try (InputStream file = LetterAvatar.class.getResourceAsStream("letters.png")) {
      return ImageIO.read(file).getRaster();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read letters.png from Parley's own files", e);
    }
  }
}
