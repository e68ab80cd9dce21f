package parley.common.config;

import java.io.IOException;
import java.util.List;
import parley.common.terminal.Utf8Input;

/** Recognizes the single host that {@code parley setup} configures. Any thread may call it. */
public final class SetupHost {
  public static final Host HOST = new Host(1, "127.0.0.1");

  /** The line of zoo.cfg that distinguishes this host from one that an operator has configured. */
  public static final String MARKER = "# Written by parley setup.";

  private SetupHost() {}

  /** Returns whether setup has written the configuration, and its hosts are unchanged. */
  public static boolean matches(ClusterConfig config) throws IOException {
    return List.copyOf(config.hosts().values()).equals(List.of(HOST))
        && Utf8Input.text(config.zooCfg()).contains(MARKER);
  }

  /**
   * Keeps such a host from publishing a new cluster, which anybody could read and join. Setup
   * itself turns HTTPS off before it creates one.
   *
   * @throws ConfigException if the host is public and has no data
   */
  public static void requireData(ClusterConfig config, HostFolder folder)
      throws ConfigException, IOException {
    Settings settings = config.settings();
    boolean isPublic = settings.httpsListensOnAll() || !settings.httpsName().isEmpty();
    // With a rescued copy, the timeline service refuses to start, and has better advice.
    if (isPublic && folder.lacksDatabase() && !folder.hasRescuedCopy() && matches(config)) {
      throw new ConfigException(
          "%s: the community's data is missing, and an empty community would be open to everybody. Restore a backup with parley restore, or a destination with parley setup --restore. To start over, move %s away if it exists, and run parley setup."
              .formatted(folder.timeline(), folder.path()));
    }
  }
}
