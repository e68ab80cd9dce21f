package parley.frontend.pictures;

import java.awt.color.CMMException;
import java.awt.color.ColorSpace;
import java.awt.color.ICC_Profile;
import java.awt.color.ProfileDataException;
import java.awt.image.BufferedImage;
import java.awt.image.ColorConvertOp;
import java.awt.image.WritableRaster;
import java.util.Arrays;

/**
 * Converts a picture's colors to sRGB. Many screens show more colors, and photos for them name
 * these colors in other numbers.
 */
final class ColorProfile {
  private static final int[] COLORS = {0, 1, 2};

  private ColorProfile() {}

  /**
   * Converts the colors of a picture in place. Does nothing if the profile cannot be used, as
   * browsers do.
   *
   * @param colors how many colors the file has for a pixel: 1 or 3
   * @param profile an ICC profile; empty for none
   */
  static void convert(BufferedImage pixels, int colors, byte[] profile) {
    if (profile.length == 0) {
      return;
    }
    try {
      ICC_Profile from = ICC_Profile.getInstance(profile);
      if (from.getNumComponents() == colors) {
        ICC_Profile to = ICC_Profile.getInstance(ColorSpace.CS_sRGB);
        new ColorConvertOp(new ICC_Profile[] {from, to}, null)
            .filter(bands(pixels, Arrays.copyOf(COLORS, colors)), bands(pixels, COLORS));
      }
    } catch (IllegalArgumentException | CMMException | ProfileDataException e) {
      // The numbers stay what they are, and are taken for sRGB.
    }
  }

  private static WritableRaster bands(BufferedImage pixels, int[] bands) {
    WritableRaster raster = pixels.getRaster();
    return raster.createWritableChild(0, 0, raster.getWidth(), raster.getHeight(), 0, 0, bands);
  }
}
