package parley.common.host;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.util.stream.Stream;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.Host;
import parley.common.config.Settings;

/** Decides whether a cluster may hold passwords and private data, which need its key. */
public enum KeyMode {
  /** The hosts have a cluster key. */
  KEYED(""),
  /** The hosts have no key, and their traffic never leaves this machine. */
  LABORATORY(
      "no cluster key: every user of this machine can read and change all data (see parley certs)"),
  /** The hosts have no key, and are on several machines. They accept nothing private. */
  PUBLIC(
      "no cluster key: everything is public, traffic between hosts is plaintext, and passwords are"
          + " refused (see parley certs)");

  /** The step that {@link #PUBLIC} hosts lack, for the end of a refusal. */
  public static final String MISSING_STEP =
      "run 'parley certs' on one host, copy its cluster.p12 beside zoo.cfg on the others, and"
          + " restart all hosts";

  private final String notice;

  KeyMode(String notice) {
    this.notice = notice;
  }

  /** Returns the mode in which a host would start now. May wait for the name service. */
  public static KeyMode of(ClusterConfig config) {
    return of(config, Files.exists(config.folder().resolve(ClusterConfig.KEY_FILE)));
  }

  /** Returns the mode of a process that has read its key, or has found none. */
  public static KeyMode of(ClusterConfig config, boolean hasKey) {
    if (hasKey) {
      return KEYED;
    }
    boolean isLocal =
        config.hosts().size() == 1
            || config.hosts().values().stream().allMatch(KeyMode::isLoopback);
    return isLocal ? LABORATORY : PUBLIC;
  }

  /** Tells whether only its own machine can reach a host. May wait for the name service. */
  public static boolean isLoopback(Host host) {
    try {
      return Stream.of(InetAddress.getAllByName(host.address()))
          .allMatch(InetAddress::isLoopbackAddress);
    } catch (UnknownHostException elsewhere) {
      return false;
    }
  }

  /** Fails if the settings let people sign in, or keep people out, and the key is missing. */
  public static void requireKeyForSettings(ClusterConfig config) throws ConfigException {
    Settings settings = config.settings();
    if ((settings.oidc().isOn() || settings.ownNamesOnly()) && of(config) == PUBLIC) {
      String setting = settings.oidc().isOn() ? "oidc.issuer" : "hw2.accounts=own";
      throw new ConfigException(refusal(config.parleyConf() + " has " + setting) + ".");
    }
  }

  /**
   * Returns the refusal of {@link #PUBLIC} hosts.
   *
   * @param what a clause, such as "parley.conf has oidc.issuer"
   */
  public static String refusal(String what) {
    return "%s, which hosts on several machines allow only with a cluster key: %s"
        .formatted(what, MISSING_STEP);
  }

  /** Returns what operators should know about this mode, in one line; empty with a key. */
  public String notice() {
    return notice;
  }
}
