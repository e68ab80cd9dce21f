package parley.frontend.fake;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.awaitility.Awaitility;

/**
 * A phone behind a {@link FakePushService}. It checks the sender's signature, and opens both
 * encodings. It shares no code with the sender.
 */
public final class FakePhone {
  private static final int POINT_BYTES = 65;
  private static final int BODY_BYTES_MAX = 4_096;

  private final String origin;
  private final String path;
  private final KeyPair keys;
  private final byte[] auth = new byte[16];
  private final List<Ring> rings = new CopyOnWriteArrayList<>();
  private final List<Ring> attempts = new CopyOnWriteArrayList<>();
  private final AtomicReference<Runnable> meanwhile = new AtomicReference<>(() -> {});
  private volatile Reply reply = new Reply(201, Map.of());

  /**
   * A message that the phone has opened.
   *
   * @param headers by their names in lower case
   * @param serverKey the key that has signed the request, in base64url
   * @param claims the signed part of the request
   * @param sealed the body as it came, in base64
   */
  public record Ring(
      JsonObject json,
      Map<String, String> headers,
      String serverKey,
      JsonObject claims,
      String sealed) {
    /** Returns a field of the message, such as {@code title}. */
    public String text(String field) {
      return json.get(field).getAsString();
    }

    public long id() {
      return json.get("notification_id").getAsLong();
    }
  }

  /** The push service's response. */
  public record Reply(int status, Map<String, String> headers) {
    static final Reply NONE = new Reply(0, Map.of());
  }

  FakePhone(String origin, String path) {
    this.origin = origin;
    this.path = path;
    new Random(path.hashCode()).nextBytes(auth);
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      keys = generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  public String endpoint() {
    return origin + path;
  }

  /** Returns the public key in base64url. */
  public String p256dh() {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(point());
  }

  /** Returns the private key as a hexadecimal number. */
  public String privateKey() {
    return "%064x".formatted(((ECPrivateKey) keys.getPrivate()).getS());
  }

  /** Returns the secret in base64url. */
  public String auth() {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(auth);
  }

  /** Returns a SetPushRequest in the text format, without alerts. */
  public String request(String user) {
    return "user: '%s' endpoint: '%s' p256dh: '%s' auth: '%s'"
        .formatted(user, endpoint(), p256dh(), auth());
  }

  /** Lets the service answer so from now on. Only with 2xx does the phone ring. */
  public void answer(int status, Map<String, String> headers) {
    reply = new Reply(status, headers);
  }

  public void answer(int status) {
    answer(status, Map.of());
  }

  /** Lets something happen while the sender waits for the next answer. */
  public void beforeNextAnswer(Runnable event) {
    meanwhile.set(event);
  }

  /** Lets the service take requests from now on, and never answer them. */
  public void hang() {
    reply = Reply.NONE;
  }

  /** Returns the messages that the service has accepted, in order. */
  public List<Ring> rings() {
    return List.copyOf(rings);
  }

  /** Returns these and all others. */
  public List<Ring> attempts() {
    return List.copyOf(attempts);
  }

  /** Waits until the phone has rung at least so often, and returns {@link #rings}. */
  public List<Ring> await(int count) {
    return Awaitility.await().until(this::rings, all -> all.size() >= count);
  }

  /** Does the same in the {@link Simulation}. */
  public List<Ring> runUntilRung(int count) {
    return Simulation.runUntil(this::rings, all -> all.size() >= count);
  }

  Reply take(Map<String, String> headers, byte[] body) throws GeneralSecurityException {
    assertThat(body.length).isLessThanOrEqualTo(BODY_BYTES_MAX);
    assertThat(headers.get("ttl")).matches("\\d+");
    assertThat(headers.getOrDefault("topic", "none")).matches("[\\w-]{1,32}");
    assertThat(headers.get("content-encoding")).isIn("aes128gcm", "aesgcm");
    boolean isStandard = headers.get("content-encoding").equals("aes128gcm");
    String authorization = headers.get("authorization");
    String proof = find(isStandard ? "^vapid t=" : "^WebPush ", authorization);
    String serverKey =
        isStandard ? find(", ?k=", authorization) : find("p256ecdsa=", headers.get("crypto-key"));
    byte[] text = isStandard ? openStandard(body) : openOlder(headers, body);
    Ring ring =
        new Ring(
            json(text),
            headers,
            serverKey,
            verify(proof, serverKey),
            Base64.getEncoder().encodeToString(body));
    Reply now = reply;
    if (now.status() / 100 == 2) {
      rings.add(ring);
    }
    attempts.add(ring);
    meanwhile.getAndSet(() -> {}).run();
    return now;
  }

  private JsonObject verify(String proof, String serverKey) throws GeneralSecurityException {
    String[] parts = proof.split("\\.", -1);
    assertThat(json(bytes(parts[0])).get("alg").getAsString()).isEqualTo("ES256");
    Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
    signature.initVerify(key(bytes(serverKey)));
    signature.update((parts[0] + "." + parts[1]).getBytes(UTF_8));
    assertThat(signature.verify(bytes(parts[2]))).as("the signature is right").isTrue();
    JsonObject claims = json(bytes(parts[1]));
    assertThat(claims.get("aud").getAsString()).isEqualTo(origin);
    if (claims.has("sub")) {
      assertThat(claims.get("sub").getAsString())
          .matches("(https://|mailto:.+@)[a-z\\d.-]+\\.[a-z]+([:/].*)?")
          .doesNotContainPattern("\\.local(host)?\\b");
    }
    return claims;
  }

  private byte[] openStandard(byte[] body) throws GeneralSecurityException {
    ByteBuffer in = ByteBuffer.wrap(body);
    byte[] salt = next(in, 16);
    assertThat(in.getInt()).isGreaterThanOrEqualTo(body.length);
    byte[] sender = next(in, in.get());
    byte[] secret = hkdf(auth, agree(sender), "WebPush: info", Bytes.concat(point(), sender), 32);
    byte[] padded = decrypt(salt, secret, "aes128gcm", new byte[0], next(in, in.remaining()));
    return Arrays.copyOf(padded, Bytes.lastIndexOf(padded, (byte) 2));
  }

  private byte[] openOlder(Map<String, String> headers, byte[] body)
      throws GeneralSecurityException {
    byte[] salt = bytes(find("^salt=", headers.get("encryption")));
    byte[] sender = bytes(find("^dh=", headers.get("crypto-key")));
    byte[] secret = hkdf(auth, agree(sender), "Content-Encoding: auth", new byte[0], 32);
    byte[] length = {0, POINT_BYTES};
    byte[] context = Bytes.concat("P-256\0".getBytes(UTF_8), length, point(), length, sender);
    byte[] padded = decrypt(salt, secret, "aesgcm", context, body);
    return Arrays.copyOfRange(padded, 2 + ByteBuffer.wrap(padded).getShort(), padded.length);
  }

  private static byte[] decrypt(
      byte[] salt, byte[] secret, String encoding, byte[] context, byte[] sealed)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        Cipher.DECRYPT_MODE,
        new SecretKeySpec(hkdf(salt, secret, "Content-Encoding: " + encoding, context, 16), "AES"),
        new GCMParameterSpec(128, hkdf(salt, secret, "Content-Encoding: nonce", context, 12)));
    return cipher.doFinal(sealed);
  }

  private static byte[] hkdf(byte[] salt, byte[] secret, String label, byte[] context, int length) {
    byte[] key = Hashing.hmacSha256(salt).hashBytes(secret).asBytes();
    byte[] info = Bytes.concat((label + "\0").getBytes(UTF_8), context, new byte[] {1});
    return Arrays.copyOf(Hashing.hmacSha256(key).hashBytes(info).asBytes(), length);
  }

  private byte[] agree(byte[] sender) throws GeneralSecurityException {
    KeyAgreement agreement = KeyAgreement.getInstance("ECDH");
    agreement.init(keys.getPrivate());
    agreement.doPhase(key(sender), true);
    return agreement.generateSecret();
  }

  /** In X.509, all keys of P-256 differ only in the point at their end. */
  private PublicKey key(byte[] point) throws GeneralSecurityException {
    byte[] own = keys.getPublic().getEncoded();
    byte[] other = Bytes.concat(Arrays.copyOf(own, own.length - POINT_BYTES), point);
    return KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(other));
  }

  private byte[] point() {
    byte[] own = keys.getPublic().getEncoded();
    return Arrays.copyOfRange(own, own.length - POINT_BYTES, own.length);
  }

  private static String find(String before, String header) {
    Matcher found = Pattern.compile(before + "([\\w.-]+)").matcher(header);
    assertThat(found.find()).as("%s in %s", before, header).isTrue();
    return found.group(1);
  }

  private static byte[] next(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  private static byte[] bytes(String base64) {
    return Base64.getUrlDecoder().decode(base64);
  }

  private static JsonObject json(byte[] text) {
    return JsonParser.parseString(new String(text, UTF_8)).getAsJsonObject();
  }
}
