package parley.common.terminal;

/**
 * Tells whether standard input and output are terminals. Java can't find this out, so {@code
 * scripts/parley} passes it as properties.
 */
public final class Terminals {

  private static final String IN = "parley.stdin.terminal";
  private static final String OUT = "parley.stdout.terminal";
  private static final String ERR = "parley.stderr.terminal";

  private Terminals() {}

  /** Tells whether a person types the input and sees the output, so that lines can be edited. */
  public static boolean isInteractive() {
    return isIn() && isOut();
  }

  /** Tells whether a person types the input. */
  public static boolean isIn() {
    return Boolean.getBoolean(IN);
  }

  /** Tells whether a person sees standard output. */
  public static boolean isOut() {
    return Boolean.getBoolean(OUT);
  }

  /** Tells whether a person sees standard error. */
  public static boolean isErr() {
    return Boolean.getBoolean(ERR);
  }
}
