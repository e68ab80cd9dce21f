package parley.frontend.pictures;

import java.awt.AlphaComposite;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.awt.image.DataBufferInt;
import java.util.Arrays;

/**
 * Makes a picture smaller while its rows arrive, so that the large one need not fit into memory.
 * Each new pixel is the mean of the area that it covers.
 */
final class Shrinker {
  /** Alpha, red, green and blue. */
  private static final int CHANNELS = 4;

  /** The rows that are converted at once. */
  private static final int ROWS = 64;

  private final PictureSize from;
  private final PictureSize to;
  private final BufferedImage drawn;
  private final int[] pixels;

  /** One old row in the new width. Colors are multiplied by alpha, since nobody sees the others. */
  private final float[] row;

  /** The part of the next new row that has arrived. */
  private final float[] sums;

  private int rowsRead;
  private int rowsDrawn;

  /**
   * @param to must not be larger
   */
  Shrinker(PictureSize from, PictureSize to, boolean hasAlpha) {
    this.from = from;
    this.to = to;
    drawn = new BufferedImage(to.width(), to.height(), type(hasAlpha));
    pixels = ((DataBufferInt) drawn.getRaster().getDataBuffer()).getData();
    row = new float[CHANNELS * (to.width() + 1)];
    sums = new float[row.length];
  }

  /** Draws a picture in another size, which must not be larger, and with a byte for each color. */
  static BufferedImage shrink(BufferedImage pixels, PictureSize size) {
    Shrinker shrinker =
        new Shrinker(PictureSize.of(pixels), size, pixels.getColorModel().hasAlpha());
    shrinker.add(pixels);
    return shrinker.drawn;
  }

  private static int type(boolean hasAlpha) {
    return hasAlpha ? BufferedImage.TYPE_INT_ARGB : BufferedImage.TYPE_INT_RGB;
  }

  /** Returns the new picture. It is complete when all rows have been added. */
  BufferedImage drawn() {
    return drawn;
  }

  /** Returns whether there is nothing to see. */
  boolean isBlank() {
    return Arrays.stream(pixels).allMatch(pixel -> (pixel & 0xffffff) == 0);
  }

  /** Adds the next rows: a picture of the old width. */
  void add(BufferedImage rows) {
    BufferedImage some =
        new BufferedImage(from.width(), ROWS, type(rows.getColorModel().hasAlpha()));
    int[] argb = ((DataBufferInt) some.getRaster().getDataBuffer()).getData();
    int opaque = rows.getColorModel().hasAlpha() ? 0 : 0xff000000;
    Graphics2D graphics = some.createGraphics();
    graphics.setComposite(AlphaComposite.Src);
    for (int y = 0; y < rows.getHeight(); y += ROWS) {
      graphics.drawImage(rows, 0, -y, null);
      for (int i = 0; i < Math.min(ROWS, rows.getHeight() - y); i++) {
        readRow(argb, i * from.width(), opaque);
        addRow();
      }
    }
    graphics.dispose();
  }

  /**
   * Reads a row. Old pixel x covers the columns from x * to.width to (x + 1) * to.width, and new
   * pixel i those from i * from.width to (i + 1) * from.width. So an old pixel lies in two new ones
   * at most.
   */
  private void readRow(int[] argb, int start, int opaque) {
    Arrays.fill(row, 0);
    int at = 0;
    int room = from.width();
    for (int x = start; x < start + from.width(); x++) {
      int pixel = argb[x] | opaque;
      int share = Math.min(room, to.width());
      addPixel(at, pixel, share);
      room -= share;
      if (room == 0) {
        at += CHANNELS;
        addPixel(at, pixel, to.width() - share);
        room = from.width() - to.width() + share;
      }
    }
  }

  private void addPixel(int at, int pixel, int share) {
    float weight = (pixel >>> 24) * (float) share;
    row[at] += weight;
    row[at + 1] += weight * (pixel >> 16 & 0xff);
    row[at + 2] += weight * (pixel >> 8 & 0xff);
    row[at + 3] += weight * (pixel & 0xff);
  }

  /** Distributes a row among the new ones, in the same way. */
  private void addRow() {
    long top = (long) rowsRead * to.height();
    long border = (rowsDrawn + 1L) * from.height();
    rowsRead++;
    int share = (int) Math.min(to.height(), border - top);
    addToSums(share);
    if (top + to.height() >= border) {
      drawRow();
      addToSums(to.height() - share);
    }
  }

  private void addToSums(int share) {
    for (int i = 0; i < sums.length; i++) {
      sums[i] += row[i] * share;
    }
  }

  private void drawRow() {
    float area = (float) from.width() * from.height();
    for (int x = 0; x < to.width(); x++) {
      int at = CHANNELS * x;
      float alpha = Math.max(sums[at], Float.MIN_NORMAL);
      pixels[rowsDrawn * to.width() + x] =
          Math.round(sums[at] / area) << 24
              | Math.round(sums[at + 1] / alpha) << 16
              | Math.round(sums[at + 2] / alpha) << 8
              | Math.round(sums[at + 3] / alpha);
    }
    rowsDrawn++;
    Arrays.fill(sums, 0);
  }
}
