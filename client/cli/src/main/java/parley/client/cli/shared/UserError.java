package parley.client.cli.shared;

/**
 * A command has failed. The message is one line that names the problem and, if there is one, the
 * remedy.
 */
public final class UserError extends Exception {

  private final int exitCode;

  private UserError(int exitCode, String message, Throwable cause) {
    super(message, cause);
    this.exitCode = exitCode;
  }

  public UserError(String message, Throwable cause) {
    this(ExitCode.FAILURE, message, cause);
  }

  public UserError(String message) {
    this(message, null);
  }

  /** Creates the error for a command that nobody answered in time. */
  public static UserError unreachable(String message) {
    return new UserError(ExitCode.UNREACHABLE, message, null);
  }

  public int exitCode() {
    return exitCode;
  }
}
