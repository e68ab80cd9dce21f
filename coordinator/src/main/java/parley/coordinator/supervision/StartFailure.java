package parley.coordinator.supervision;

/**
 * A process cannot run. The message says why, and what to do, in one line for the person who starts
 * it.
 *
 * <p>{@link HostProcess#run} prints only {@link #getMessage()}, and exits with {@link
 * #exitStatus()}.
 */
public final class StartFailure extends Exception {
  /** Bad arguments or configuration. */
  public static final int MISUSED = 2;

  /** Everything else. */
  public static final int FAILED = 1;

  private final int exitStatus;

  /** Creates a failure with one of the exit statuses above. */
  public StartFailure(int exitStatus, String message) {
    super(message);
    this.exitStatus = exitStatus;
  }

  /** Returns the exit status of the process; never 0. */
  public int exitStatus() {
    return exitStatus;
  }
}
