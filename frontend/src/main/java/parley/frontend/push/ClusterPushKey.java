package parley.frontend.push;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import parley.log.Command;

/** The key by which push services know the cluster (VAPID, RFC 8292). Any thread may call. */
public final class ClusterPushKey {
  /** Apple refuses more than a day, and clocks may be wrong in both directions. */
  private static final int VALID_HOURS = 12;

  private static final int REMEMBERED_MAX = 1_000;
  private static final String HEADER = "{\"typ\":\"JWT\",\"alg\":\"ES256\"}";

  private final Command.SetPushKey key;

  /** Proofs by their claims, which change once an hour. Apple wants no new ones more often. */
  private final Cache<String, String> proofs =
      Caffeine.newBuilder().executor(Runnable::run).maximumSize(REMEMBERED_MAX).build();

  /** Takes the key from the log, with its private part. */
  public ClusterPushKey(Command.SetPushKey key) {
    this.key = key;
  }

  /** Returns the command that proposes the first key. */
  public static Command.SetPushKey draw() {
    return draw(ByteString.EMPTY);
  }

  /** Returns the command that proposes a successor of this public key. */
  public static Command.SetPushKey draw(ByteString replaces) {
    KeyPair pair = P256.draw();
    return new Command.SetPushKey(
        ByteString.copyFrom(pair.getPrivate().getEncoded()),
        ByteString.copyFrom(P256.point(pair.getPublic())),
        replaces);
  }

  /** Returns the public part of a key as apps and browsers want it. */
  public static String publicText(Command.SetPushKey key) {
    return base64(key.publicKey().toByteArray());
  }

  /** Tells whether this is the key of that command. */
  public boolean isThatOf(Command.SetPushKey other) {
    return key.publicKey().equals(other.publicKey());
  }

  String publicText() {
    return publicText(key);
  }

  /**
   * Returns a signed JSON Web Token for a push service.
   *
   * @param contact where the people of the push service find those of the cluster
   * @param nowMs the cluster's time
   */
  String proof(Endpoint endpoint, Optional<String> contact, long nowMs)
      throws GeneralSecurityException {
    JsonObject json = new JsonObject();
    json.addProperty("aud", endpoint.origin());
    json.addProperty(
        "exp", TimeUnit.HOURS.toSeconds(TimeUnit.MILLISECONDS.toHours(nowMs) + VALID_HOURS));
    contact.ifPresent(uri -> json.addProperty("sub", uri));
    String claims = json.toString();
    String proof = proofs.getIfPresent(claims);
    if (proof == null) {
      proof = sign(base64(HEADER.getBytes(UTF_8)) + "." + base64(claims.getBytes(UTF_8)));
      proofs.put(claims, proof);
    }
    return proof;
  }

  private String sign(String text) throws GeneralSecurityException {
    Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
    signature.initSign(
        KeyFactory.getInstance("EC")
            .generatePrivate(new PKCS8EncodedKeySpec(key.privateKey().toByteArray())));
    signature.update(text.getBytes(UTF_8));
    return text + "." + base64(signature.sign());
  }

  static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
