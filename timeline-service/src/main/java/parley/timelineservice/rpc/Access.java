package parley.timelineservice.rpc;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ServerCredentials;
import java.net.InetAddress;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Decides which addresses may connect to a timeline service, and how hosts recognise each other.
 *
 * @param admits asked for the address of each connection before anything is read from it; must not
 *     block
 * @param server the credentials that this host shows to callers, and expects of them
 * @param channels the same for the hosts that it calls
 * @param name the name in the certificates of all hosts
 * @param keyMismatch names the hosts that have another cluster key, in one line for operators
 * @param unfinishedKeyChange a line for operators while this host accepts two keys
 */
public record Access(
    Predicate<InetAddress> admits,
    ServerCredentials server,
    ChannelCredentials channels,
    String name,
    Supplier<Optional<String>> keyMismatch,
    Supplier<Optional<String>> unfinishedKeyChange) {

  /** Uses no certificates. A host is known by its address alone. */
  public static Access byAddress(Predicate<InetAddress> admits) {
    return new Access(
        admits,
        InsecureServerCredentials.create(),
        InsecureChannelCredentials.create(),
        "parley",
        Optional::empty,
        Optional::empty);
  }

  boolean hasCertificate() {
    return !(server instanceof InsecureServerCredentials);
  }
}
