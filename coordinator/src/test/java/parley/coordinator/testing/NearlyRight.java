package parley.coordinator.testing;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Files and znodes as a typing error, a broken disk or a stranger may leave them. */
public final class NearlyRight {
  private static final String[] PIECES = {
    "\0",
    "\n",
    "=",
    "\\u00",
    "-1",
    "99999999999999999999",
    ":",
    "{",
    "[[[[",
    "\u00e9",
    "server.1=",
    "\"",
    " "
  };

  private NearlyRight() {}

  /** Draws a seed and prints it; {@code -Dseed=N} repeats one. */
  public static int freshSeed() {
    int seed = Integer.getInteger("seed", new Random().nextInt(1_000_000));
    System.out.println("nearly right: seed " + seed);
    return seed;
  }

  /** Returns so many variants of a text. */
  public static Stream<byte[]> of(String text, int variants, int seed) {
    Random random = new Random(seed);
    return IntStream.range(0, variants)
        .mapToObj(i -> changed(text.getBytes(StandardCharsets.UTF_8), random));
  }

  private static byte[] changed(byte[] text, Random random) {
    byte[] changed = text;
    for (int changes = 1 + random.nextInt(4); changes > 0; changes--) {
      int from = random.nextInt(changed.length + 1);
      int to = from + random.nextInt(Math.min(changed.length - from, 30) + 1);
      ByteArrayOutputStream next = new ByteArrayOutputStream();
      next.write(changed, 0, from);
      switch (random.nextInt(5)) {
        case 0 -> next.write(random.nextInt(256));
        case 1 ->
            next.writeBytes(PIECES[random.nextInt(PIECES.length)].getBytes(StandardCharsets.UTF_8));
        case 2 -> {
          next.write(changed, from, to - from);
          next.write(changed, from, to - from);
        }
        case 3 -> to = changed.length;
        default -> {
          // The part is missing.
        }
      }
      next.write(changed, to, changed.length - to);
      changed = next.toByteArray();
    }
    return changed;
  }
}
