package parley.frontend.push;

import static java.nio.charset.StandardCharsets.UTF_8;
import static parley.frontend.push.ClusterPushKey.base64;

import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import parley.frontend.i18n.Language;
import parley.frontend.outbound.OutboundClient;

/**
 * One message for one phone.
 *
 * @param contact see {@link PushSettings#contact(String, String)}
 * @param accessToken by which an app finds its account; may be empty
 * @param nowMs the cluster's time
 */
public record PushRequest(
    ClusterPushKey key,
    Optional<String> contact,
    Subscription subscription,
    String accessToken,
    PushMessage message,
    Language language,
    long nowMs) {

  /** Push services keep a message so long for a phone that is off. */
  public static final long KEPT_MS = TimeUnit.DAYS.toMillis(2);

  /** In base64url, these are the 32 characters that RFC 8030 allows for a topic. */
  private static final int TOPIC_BYTES = 24;

  /** Encrypts and signs the message, and returns the whole request of HTTP. */
  OutboundClient.Request encode(Endpoint endpoint) throws GeneralSecurityException {
    Map<String, String> headers = new LinkedHashMap<>();
    headers.put("Content-Type", "application/octet-stream");
    headers.put("TTL", Long.toString(TimeUnit.MILLISECONDS.toSeconds(KEPT_MS)));
    headers.put("Urgency", message.isUrgent() ? "high" : "normal");
    if (!message.topic().isEmpty()) {
      headers.put("Topic", hashedTopic());
    }
    byte[] body = seal(endpoint, headers);
    return new OutboundClient.Request(
        "POST", URI.create(endpoint.origin() + endpoint.target()), headers, body);
  }

  /**
   * Hides the topic from the push service, which never learns the subscription's secret. All hosts
   * compute the same hash. The endpoint is part of it, because apps may reuse their secret.
   */
  private String hashedTopic() throws GeneralSecurityException {
    byte[] text =
        String.join("\n", "topic", subscription.endpoint(), message.topic()).getBytes(UTF_8);
    byte[] hash = Encryption.hmac(subscription.auth().toByteArray(), text);
    return base64(Arrays.copyOf(hash, TOPIC_BYTES));
  }

  /** Returns the body, and adds the headers that differ between the two encodings. */
  private byte[] seal(Endpoint endpoint, Map<String, String> headers)
      throws GeneralSecurityException {
    String proof = key.proof(endpoint, contact, nowMs);
    byte[] phone = subscription.p256dh().toByteArray();
    byte[] auth = subscription.auth().toByteArray();
    byte[] text = message.encode(subscription.origin(), accessToken, language);
    Encryption encryption = Encryption.draw();
    if (subscription.standard()) {
      headers.put("Content-Encoding", "aes128gcm");
      headers.put("Authorization", "vapid t=" + proof + ",k=" + key.publicText());
      return encryption.standard(phone, auth, text);
    }
    headers.put("Content-Encoding", "aesgcm");
    headers.put("Encryption", "salt=" + base64(encryption.salt()));
    headers.put(
        "Crypto-Key", "dh=" + base64(encryption.point()) + ";p256ecdsa=" + key.publicText());
    headers.put("Authorization", "WebPush " + proof);
    return encryption.older(phone, auth, text);
  }
}
