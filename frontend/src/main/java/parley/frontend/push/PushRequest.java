package parley.frontend.push;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static parley.frontend.push.ClusterPushKey.base64;

import com.google.common.primitives.Bytes;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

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
    long nowMs) {

  /** Push services keep a message so long for a phone that is off. */
  public static final long KEPT_MS = TimeUnit.DAYS.toMillis(2);

  /** In base64url, these are the 32 characters that RFC 8030 allows for a topic. */
  private static final int TOPIC_BYTES = 24;

  /** Encrypts and signs the message, and returns the whole request of HTTP. */
  byte[] encode(Endpoint endpoint) throws GeneralSecurityException {
    List<String> lines = new ArrayList<>();
    lines.add("POST " + endpoint.target() + " HTTP/1.1");
    lines.add("Host: " + endpoint.service());
    lines.add("User-Agent: Parley");
    lines.add("Content-Type: application/octet-stream");
    lines.add("TTL: " + TimeUnit.MILLISECONDS.toSeconds(KEPT_MS));
    lines.add("Urgency: " + (message.isUrgent() ? "high" : "normal"));
    if (!message.topic().isEmpty()) {
      lines.add("Topic: " + hashedTopic());
    }
    byte[] body = seal(endpoint, lines);
    lines.add("Content-Length: " + body.length);
    return Bytes.concat((String.join("\r\n", lines) + "\r\n\r\n").getBytes(US_ASCII), body);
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
  private byte[] seal(Endpoint endpoint, List<String> lines) throws GeneralSecurityException {
    String proof = key.proof(endpoint, contact, nowMs);
    byte[] phone = subscription.p256dh().toByteArray();
    byte[] auth = subscription.auth().toByteArray();
    byte[] text = message.encode(subscription.origin(), accessToken);
    Encryption encryption = Encryption.draw();
    if (subscription.standard()) {
      lines.add("Content-Encoding: aes128gcm");
      lines.add("Authorization: vapid t=" + proof + ",k=" + key.publicText());
      return encryption.standard(phone, auth, text);
    }
    lines.add("Content-Encoding: aesgcm");
    lines.add("Encryption: salt=" + base64(encryption.salt()));
    lines.add("Crypto-Key: dh=" + base64(encryption.point()) + ";p256ecdsa=" + key.publicText());
    lines.add("Authorization: WebPush " + proof);
    return encryption.older(phone, auth, text);
  }
}
