package parley.common.config;

/**
 * The configuration has a mistake. The message is one line for the person who starts a service. It
 * names the mistake and the remedy.
 *
 * <p>Main methods print only {@link #getMessage()}, without a stack trace, and exit with status 2.
 */
public final class ConfigException extends Exception {
  /**
   * Creates the exception. The message names the file, key, value and remedy, as far as they apply.
   */
  public ConfigException(String message) {
    // The message may quote the file, which may contain anything.
    super(message.replaceAll("\\p{Cntrl}", "\uFFFD"));
  }
}
