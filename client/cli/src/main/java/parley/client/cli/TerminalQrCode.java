package parley.client.cli;

import java.util.ArrayList;
import java.util.List;

/** Draws a QR code with block characters, two rows a line, so that its modules are square. */
final class TerminalQrCode {

  /** Half of the standard's margin, so that a code with a secret fits into 24 lines. */
  private static final int MARGIN = 2;

  /** Empty, lower half, upper half, full. */
  private static final String BLOCKS = " \u2584\u2580\u2588";

  private TerminalQrCode() {}

  /** Returns the lines for dark text on a light background. In {@code rows}, '1' is dark. */
  static List<String> lines(List<String> rows) {
    List<String> lines = new ArrayList<>();
    for (int y = -MARGIN; y < rows.size() + MARGIN; y += 2) {
      StringBuilder line = new StringBuilder();
      for (int x = -MARGIN; x < rows.size() + MARGIN; x++) {
        line.append(BLOCKS.charAt((isDark(rows, x, y) ? 2 : 0) + (isDark(rows, x, y + 1) ? 1 : 0)));
      }
      lines.add(line.toString());
    }
    return lines;
  }

  private static boolean isDark(List<String> rows, int x, int y) {
    return y >= 0 && y < rows.size() && rows.get(y).startsWith("1", x);
  }
}
