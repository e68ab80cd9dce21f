package parley.frontend.push;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Shorts;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Encrypts one message, so that only its phone can read it. Use an object only once. */
final class Encryption {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int SALT_BYTES = 16;
  private static final int KEY_BYTES = 16;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;

  /** A message is one record. Push services take no more than this. */
  private static final int RECORD_BYTES = 4_096;

  private static final byte[] LAST_RECORD = {2};
  private static final byte[] NO_PADDING = {0, 0};

  private final KeyPair own;
  private final byte[] salt;

  Encryption(KeyPair own, byte[] salt) {
    this.own = own;
    this.salt = salt;
  }

  /** Draws the key and the salt for a new message. */
  static Encryption draw() {
    byte[] salt = new byte[SALT_BYTES];
    RANDOM.nextBytes(salt);
    return new Encryption(P256.draw(), salt);
  }

  byte[] salt() {
    return salt;
  }

  byte[] point() {
    return P256.point(own.getPublic());
  }

  /** Returns the body in the encoding {@code aes128gcm}, which has the salt and the point. */
  byte[] standard(byte[] phone, byte[] auth, byte[] text) throws GeneralSecurityException {
    byte[] point = point();
    byte[] secret = derive(auth, shared(phone), Bytes.concat(label("WebPush: info"), phone, point));
    return Bytes.concat(
        salt,
        Ints.toByteArray(RECORD_BYTES),
        new byte[] {(byte) point.length},
        point,
        seal(secret, "aes128gcm", new byte[0], Bytes.concat(text, LAST_RECORD)));
  }

  /** Returns the body in the encoding {@code aesgcm}. Headers must tell the salt and the point. */
  byte[] older(byte[] phone, byte[] auth, byte[] text) throws GeneralSecurityException {
    byte[] secret = derive(auth, shared(phone), label("Content-Encoding: auth"));
    byte[] context = Bytes.concat(label("P-256"), withLength(phone), withLength(point()));
    return seal(secret, "aesgcm", context, Bytes.concat(NO_PADDING, text));
  }

  private byte[] shared(byte[] phone) throws GeneralSecurityException {
    KeyAgreement agreement = KeyAgreement.getInstance("ECDH");
    agreement.init(own.getPrivate());
    agreement.doPhase(P256.key(phone), true);
    return agreement.generateSecret();
  }

  private byte[] seal(byte[] secret, String encoding, byte[] context, byte[] padded)
      throws GeneralSecurityException {
    byte[] key =
        derive(salt, secret, Bytes.concat(label("Content-Encoding: " + encoding), context));
    byte[] nonce = derive(salt, secret, Bytes.concat(label("Content-Encoding: nonce"), context));
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        Cipher.ENCRYPT_MODE,
        new SecretKeySpec(Arrays.copyOf(key, KEY_BYTES), "AES"),
        new GCMParameterSpec(TAG_BITS, Arrays.copyOf(nonce, NONCE_BYTES)));
    return cipher.doFinal(padded);
  }

  /** Returns the first 32 bytes of HKDF (RFC 5869). */
  private static byte[] derive(byte[] salt, byte[] secret, byte[] purpose)
      throws GeneralSecurityException {
    return hmac(hmac(salt, secret), Bytes.concat(purpose, new byte[] {1}));
  }

  static byte[] hmac(byte[] key, byte[] data) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(key, "HmacSHA256"));
    return mac.doFinal(data);
  }

  private static byte[] label(String text) {
    return (text + '\0').getBytes(US_ASCII);
  }

  private static byte[] withLength(byte[] point) {
    return Bytes.concat(Shorts.toByteArray((short) point.length), point);
  }
}
