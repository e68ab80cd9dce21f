package parley.frontend.pictures;

import java.awt.image.BufferedImage;
import java.util.function.DoubleToIntFunction;

/**
 * Describes a picture by its few slowest waves of color, in a text of some 30 characters. Apps show
 * them until the picture is loaded, or while it is hidden. The format is that of blurha.sh.
 */
final class BlurHash {
  private static final String DIGITS =
      "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz#$%*+,-.:;=?@[]^_{|}~";

  /** Slow waves need few pixels. */
  private static final int SAMPLE = 32;

  /** The waves along the longer side and the shorter one. */
  private static final int MANY = 4;

  private static final int FEW = 3;

  private static final int COLORS = 3;

  private final int width;
  private final int height;

  /** Red, green and blue of each pixel, as linear light. */
  private final double[][] light;

  private BlurHash(BufferedImage pixels) {
    width = pixels.getWidth();
    height = pixels.getHeight();
    light = new double[COLORS][width * height];
    for (int i = 0; i < width * height; i++) {
      int pixel = pixels.getRGB(i % width, i / width);
      for (int color = 0; color < COLORS; color++) {
        // Transparent parts show a white page.
        double alpha = (pixel >>> 24) / 255.0;
        double shade = (pixel >> 8 * (2 - color) & 0xff) / 255.0;
        light[color][i] = toLight(alpha * shade + 1 - alpha);
      }
    }
  }

  static String of(BufferedImage picture) {
    PictureSize size = PictureSize.of(picture);
    BufferedImage sample =
        Shrinker.shrink(
            picture,
            new PictureSize(Math.min(SAMPLE, size.width()), Math.min(SAMPLE, size.height())));
    boolean isUpright = size.height() > size.width();
    return new BlurHash(sample).encode(isUpright ? FEW : MANY, isUpright ? MANY : FEW);
  }

  private String encode(int across, int down) {
    double[][] waves = new double[across * down][];
    double highest = 0;
    for (int i = 0; i < waves.length; i++) {
      waves[i] = wave(i % across, i / across);
      for (int color = 0; color < COLORS && i > 0; color++) {
        highest = Math.max(highest, Math.abs(waves[i][color]));
      }
    }
    int scale = (int) Math.max(0, Math.min(82, Math.floor(highest * 166 - 0.5)));
    StringBuilder hash = new StringBuilder();
    append(hash, across - 1 + (down - 1) * 9, 1);
    append(hash, scale, 1);
    append(hash, join(waves[0], 256, BlurHash::toShade), 4);
    for (int i = 1; i < waves.length; i++) {
      append(hash, join(waves[i], 19, value -> toStep(value * 166 / (scale + 1))), 2);
    }
    return hash.toString();
  }

  /** Returns how much of each color is in a wave with so many half periods. */
  private double[] wave(int across, int down) {
    double[] sums = new double[COLORS];
    int factor = across + down == 0 ? 1 : 2;
    for (int y = 0; y < height; y++) {
      double inColumn = factor * Math.cos(Math.PI * down * y / height) / (width * height);
      for (int x = 0; x < width; x++) {
        double part = inColumn * Math.cos(Math.PI * across * x / width);
        for (int color = 0; color < COLORS; color++) {
          sums[color] += part * light[color][y * width + x];
        }
      }
    }
    return sums;
  }

  private static int join(double[] colors, int base, DoubleToIntFunction digit) {
    int number = 0;
    for (double color : colors) {
      number = number * base + digit.applyAsInt(color);
    }
    return number;
  }

  private static int toStep(double value) {
    double root = Math.copySign(Math.sqrt(Math.abs(value)), value);
    return (int) Math.max(0, Math.min(18, Math.floor(root * 9 + 9.5)));
  }

  private static void append(StringBuilder hash, int number, int digits) {
    for (int divisor = (int) Math.pow(DIGITS.length(), digits - 1);
        divisor > 0;
        divisor /= DIGITS.length()) {
      hash.append(DIGITS.charAt(number / divisor % DIGITS.length()));
    }
  }

  private static double toLight(double shade) {
    return shade <= 0.04045 ? shade / 12.92 : Math.pow((shade + 0.055) / 1.055, 2.4);
  }

  private static int toShade(double light) {
    double inRange = Math.max(0, Math.min(1, light));
    double shade =
        inRange <= 0.0031308 ? inRange * 12.92 : 1.055 * Math.pow(inRange, 1 / 2.4) - 0.055;
    return (int) (shade * 255 + 0.5);
  }
}
