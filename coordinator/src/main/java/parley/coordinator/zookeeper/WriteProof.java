package parley.coordinator.zookeeper;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import parley.common.tls.ClusterKey;
import parley.coordinator.tls.HostCredentials;

/**
 * Tells a host's processes from the other users of its machine, who have the same address. A
 * session shows ZooKeeper a secret that derives from the cluster key.
 *
 * <p>The client port is plaintext, so each secret names its session, and ends with it. It uses the
 * scheme {@code digest}, because a peer of an older release would close the connection for a new
 * one. Thread-safe.
 */
public final class WriteProof {
  /** For hosts without a key, whose address is their only proof. */
  public static final WriteProof NONE = new WriteProof(List::of);

  private static final String SCHEME = "digest";
  private static final Pattern SESSION = Pattern.compile("([0-9a-f]{1,16}):");

  private final Supplier<List<ClusterKey>> keys;

  WriteProof(Supplier<List<ClusterKey>> keys) {
    this.keys = keys;
  }

  /** Returns the proof of a process, which follows its keys. */
  public static WriteProof of(Optional<HostCredentials> credentials) {
    return credentials.map(own -> new WriteProof(own::acceptedKeys)).orElse(NONE);
  }

  /**
   * Returns a task that sends the secrets that a session has not sent yet. Run it when the session
   * has connected, and again while a change of the key is possible. It does not block.
   */
  Runnable senderFor(ZooKeeper session) {
    Set<String> sent = new HashSet<>();
    return () -> {
      long id = session.getSessionId();
      // No caller may go on to a write while another is still about to send.
      synchronized (sent) {
        for (String secret : id == 0 ? List.<String>of() : secrets(id)) {
          if (sent.add(secret)) {
            session.addAuthInfo(SCHEME, secret.getBytes(StandardCharsets.US_ASCII));
          }
        }
      }
    };
  }

  /**
   * Tells whether a client has shown the key, or needs none.
   *
   * @param isAlive tells whether a session exists
   */
  public boolean isGivenBy(List<Id> client, LongPredicate isAlive) {
    return keys.get().isEmpty() || client.stream().anyMatch(id -> isValid(id, isAlive));
  }

  private boolean isValid(Id id, LongPredicate isAlive) {
    Matcher name = SESSION.matcher(id.getId());
    if (!id.getScheme().equals(SCHEME) || !name.lookingAt()) {
      return false;
    }
    long session = Long.parseUnsignedLong(name.group(1), 16);
    byte[] given = id.getId().getBytes(StandardCharsets.US_ASCII);
    return isAlive.test(session)
        && secrets(session).stream().anyMatch(it -> MessageDigest.isEqual(digest(it), given));
  }

  private List<String> secrets(long session) {
    String name = Long.toHexString(session);
    return keys.get().stream()
        .map(key -> name + ":" + key.derive("ZooKeeper session " + name))
        .toList();
  }

  /** Returns the form in which the peers pass a secret on to their leader. */
  private static byte[] digest(String secret) {
    try {
      return DigestAuthenticationProvider.generateDigest(secret)
          .getBytes(StandardCharsets.US_ASCII);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has ZooKeeper's digest, but not this one", e);
    }
  }
}
