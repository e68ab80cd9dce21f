package parley.frontend.push;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import java.util.Optional;
import parley.proto.store.PushSubscription;

/**
 * Where and how a phone is reached, and what it wants. The components are those of {@code
 * PushSubscription} in {@code log.proto}.
 */
public record Subscription(
    String endpoint,
    ByteString p256dh,
    ByteString auth,
    boolean standard,
    List<String> alerts,
    String policy,
    String origin,
    boolean ring) {

  /** The length of {@link #auth}. */
  public static final int AUTH_BYTES = 16;

  /** Returns whether these bytes can be a phone's {@link #p256dh}. */
  public static boolean isKey(ByteString p256dh) {
    return P256.isPoint(p256dh.toByteArray());
  }

  /** Reads the bytes of a command. Returns empty if they end a subscription, or are overwritten. */
  public static Optional<Subscription> decode(ByteString encoded) {
    PushSubscription stored;
    try {
      stored = PushSubscription.parseFrom(encoded);
    } catch (InvalidProtocolBufferException overwritten) {
      return Optional.empty();
    }
    return Optional.of(
            new Subscription(
                stored.getEndpoint(),
                stored.getP256Dh(),
                stored.getAuth(),
                stored.getStandard(),
                List.copyOf(stored.getAlertsList()),
                stored.getPolicy(),
                stored.getOrigin(),
                stored.getRing()))
        .filter(subscription -> !subscription.endpoint.isEmpty());
  }

  /** Returns the bytes for a command. */
  public ByteString encode() {
    return PushSubscription.newBuilder()
        .setEndpoint(endpoint)
        .setP256Dh(p256dh)
        .setAuth(auth)
        .setStandard(standard)
        .addAllAlerts(alerts)
        .setPolicy(policy)
        .setOrigin(origin)
        .setRing(ring)
        .build()
        .toByteString();
  }

  /** Returns the subscription of the same phone with other wishes. */
  public Subscription wishing(List<String> newAlerts, String newPolicy, boolean rings) {
    return new Subscription(endpoint, p256dh, auth, standard, newAlerts, newPolicy, origin, rings);
  }
}
