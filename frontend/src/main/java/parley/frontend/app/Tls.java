package parley.frontend.app;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import parley.common.config.Settings;
import parley.common.host.KeyMode;
import parley.frontend.https.PublicCertificate;

/**
 * The protection of this frontend's connections.
 *
 * @param stores this host's certificate for timeline services, and the authority that it trusts
 * @param hostName the name in the certificates of all hosts
 * @param clients the certificate for clients; empty for plaintext
 * @param ports the ports for HTTPS; empty if {@code web.port} is the only one
 * @param keyMode what the cluster key, or its lack, allows
 * @param admits takes the address of a client, and the one to which it has connected
 */
public record Tls(
    ChannelCredentials stores,
    String hostName,
    Optional<PublicCertificate> clients,
    Optional<HttpsPorts> ports,
    KeyMode keyMode,
    BiPredicate<InetAddress, InetSocketAddress> admits) {
  /** No protection. */
  public static final Tls NONE =
      new Tls(InsecureChannelCredentials.create(), "parley", Optional.empty(), Optional.empty());

  /** Admits every client, and allows all that a cluster key allows. */
  public Tls(
      ChannelCredentials stores,
      String hostName,
      Optional<PublicCertificate> clients,
      Optional<HttpsPorts> ports) {
    this(stores, hostName, clients, ports, KeyMode.KEYED, (client, port) -> true);
  }

  /**
   * Returns a warning about ports that are not open yet, or else about the certificate for clients.
   *
   * @param nowMs cluster time; 0 if it is unknown
   * @return one line for people; empty if there is nothing to do
   */
  String warning(long nowMs) {
    return ports
        .map(HttpsPorts::warning)
        .filter(warning -> !warning.isEmpty())
        .or(() -> clients.map(shown -> shown.warning(nowMs)))
        .orElse("");
  }

  /** Returns what this host lacks to keep a closed community secret. */
  List<String> secrecyWarnings(Settings settings) {
    List<String> warnings = new ArrayList<>();
    if (clients.isEmpty() && settings.webPlaintext()) {
      warnings.add(
          "Passwords, tokens and posts cross the network readable by others: set up HTTPS, unless"
              + " you trust the network.");
    } else if (clients.isEmpty() && settings.webProxies().isEmpty()) {
      warnings.add(
          "People on other machines can't sign in, unless a proxy on this host adds HTTPS: set up"
              + " HTTPS, or set web.plaintext=yes in parley.conf for a network that you trust.");
    }
    if (keyMode != KeyMode.KEYED) {
      warnings.add("The hosts have " + keyMode.notice() + ".");
    }
    return warnings;
  }
}
