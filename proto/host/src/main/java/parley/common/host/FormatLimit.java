package parley.common.host;

import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.log.EntryCodec;

/** Interprets the setting {@code format.max}, which keeps a rollback possible. Thread-safe. */
public final class FormatLimit {
  private FormatLimit() {}

  /** Returns the newest log format that a host with these settings allows. */
  public static int of(ClusterConfig config) {
    return Math.min(EntryCodec.FORMAT, config.settings().formatMax());
  }

  /** Fails if the limit is below the oldest format at which a cluster serves. */
  public static void check(ClusterConfig config) throws ConfigException {
    if (of(config) < EntryCodec.FLOOR_FORMAT) {
      throw new ConfigException(
          ("%s has format.max=%d, but this release needs log format %d, and a rollback reaches only"
                  + " one release back. Stop all hosts, remove format.max, install this release on"
                  + " each, and start them (see upgrading.md).")
              .formatted(config.parleyConf(), of(config), EntryCodec.FLOOR_FORMAT));
    }
  }
}
