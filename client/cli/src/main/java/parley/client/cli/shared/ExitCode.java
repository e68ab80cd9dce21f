package parley.client.cli.shared;

/** The exit statuses of all commands. Scripts depend on these numbers. */
public final class ExitCode {

  public static final int OK = 0;
  public static final int FAILURE = 1;
  public static final int USAGE = 2;

  /** No frontend answered in time. The command may have had an effect. */
  public static final int UNREACHABLE = 4;

  /** Ctrl-C ended the command before it was done. Shells use the same number. */
  public static final int INTERRUPTED = 130;

  private ExitCode() {}
}
