package parley.frontend.push;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static parley.frontend.push.ClusterPushKey.base64;

import com.google.common.primitives.Bytes;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * One message for one phone.
 *
 * @param accessToken by which an app finds its account; may be empty
 * @param nowMs the cluster's time
 */
public record PushRequest(
    ClusterPushKey key,
    Subscription subscription,
    String accessToken,
    PushMessage message,
    long nowMs) {

  /** Push services keep a message so long for a phone that is off. */
  public static final long KEPT_MS = TimeUnit.DAYS.toMillis(2);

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
      lines.add("Topic: " + message.topic());
    }
    byte[] body = seal(endpoint, lines);
    lines.add("Content-Length: " + body.length);
    return Bytes.concat((String.join("\r\n", lines) + "\r\n\r\n").getBytes(US_ASCII), body);
  }

  /** Returns the body, and adds the headers that differ between the two encodings. */
  private byte[] seal(Endpoint endpoint, List<String> lines) throws GeneralSecurityException {
    // RFC 8292 wants a contact with https, even if the page has none.
    String contact = subscription.origin().replaceFirst("^http:", "https:");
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
