package parley.common.terminal;

/** Explains why a port can't be opened, and what to do. The kernel only names the error. */
public final class PortProblem {
  private PortProblem() {}

  /**
   * Returns whether this user lacks the right to open ports below 1024.
   *
   * @param answer the kernel's, which an exception contains
   */
  public static boolean isForbidden(String answer) {
    return answer.endsWith("Permission denied");
  }

  /** Returns the reason and the remedy. They fit one port and several ones. */
  public static String words(String answer) {
    if (isForbidden(answer)) {
      return "permission denied; type sysctl net.ipv4.ip_unprivileged_port_start=80, or start the"
          + " host as root, which hands on the right";
    }
    return answer.contains("already in use")
        ? "another program listens there; end it (ss -ltnp)"
        : answer;
  }
}
