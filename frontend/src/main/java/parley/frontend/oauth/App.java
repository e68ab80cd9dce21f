package parley.frontend.oauth;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import parley.frontend.error.AppErrors;

/**
 * An app that has registered. No host stores it. Its {@code client_id} contains this record, with a
 * public key. The {@code client_secret} is the private key. So every host knows every app, and can
 * open a text that was {@link #seal sealed} for it.
 *
 * @param name the app's own choice, which nobody has checked
 * @param redirects the addresses to which its users may return after they have signed in
 */
public record App(String name, List<String> redirects, String key) {
  /** Shows the code to users, who copy it to the app. */
  public static final String BY_HAND = "urn:ietf:wg:oauth:2.0:oob";

  private static final String CURVE = "X25519";
  private static final int KEY_BYTES = 44;
  private static final int NAME_LENGTH_MAX = 60;
  private static final int REDIRECTS_LENGTH_MAX = 2_000;

  /**
   * Matches addresses of pages and apps. It excludes schemes that a browser would run or show as
   * part of this page. It also excludes characters that hide where an address leads.
   */
  private static final Pattern REDIRECT =
      Pattern.compile(
          "(?!(javascript|data|vbscript|blob|file|about):)[a-z][a-z0-9+.-]*:[!-~&&[^#@\\\\]]+",
          Pattern.CASE_INSENSITIVE);

  /** The answer to an app that registers. */
  public record Registration(App app, String secret) {}

  public App {
    if (redirects.isEmpty()
        || !redirects.stream().allMatch(each -> REDIRECT.matcher(each).matches())
        || String.join("", redirects).length() > REDIRECTS_LENGTH_MAX) {
      throw AppErrors.impossible("users cannot be sent to these redirect_uris: " + redirects);
    }
    name = name.replaceAll("\\p{Cntrl}", " ").strip();
    name = name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX));
  }

  public static Registration register(String name, List<String> redirects) {
    KeyPair keys = newKeys();
    return new Registration(
        new App(name, redirects, encode(keys.getPublic().getEncoded())),
        encode(keys.getPrivate().getEncoded()));
  }

  /** Returns the {@code client_id}. */
  public String id() {
    return encode(
        String.join("\n", key, name, String.join("\n", redirects))
            .getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the app of a {@code client_id}. */
  public static App of(String id) {
    return find(id).orElseThrow(() -> AppErrors.impossible("this client_id is unknown"));
  }

  /** Returns the app of a {@code client_id}; empty for any other text. */
  public static Optional<App> find(String id) {
    try {
      String[] parts = new String(decode(id), StandardCharsets.UTF_8).split("\n", 3);
      return parts.length == 3
          ? Optional.of(new App(parts[1], List.of(parts[2].split("\n")), parts[0]))
          : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Returns whether this is the app's {@code client_secret}. */
  public boolean hasSecret(String secret) {
    return open(seal(id()), secret).isPresent();
  }

  /** Encrypts a text for this app. Only its secret can open it. */
  String seal(String text) {
    try {
      KeyPair once = newKeys();
      byte[] half = once.getPublic().getEncoded();
      Cipher cipher = cipher(Cipher.ENCRYPT_MODE, once.getPrivate(), decode(key), half);
      byte[] sealed = cipher.doFinal(text.getBytes(StandardCharsets.UTF_8));
      return encode(ByteBuffer.allocate(half.length + sealed.length).put(half).put(sealed).array());
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw AppErrors.impossible("this client_id is unknown: " + e.getMessage());
    }
  }

  /** Opens a sealed text; empty if it was not sealed for this secret. */
  static Optional<String> open(String sealed, String secret) {
    try {
      byte[] bytes = decode(sealed);
      byte[] half = Arrays.copyOf(bytes, KEY_BYTES);
      PrivateKey own =
          KeyFactory.getInstance(CURVE).generatePrivate(new PKCS8EncodedKeySpec(decode(secret)));
      byte[] text =
          cipher(Cipher.DECRYPT_MODE, own, half, half)
              .doFinal(bytes, KEY_BYTES, Math.max(0, bytes.length - KEY_BYTES));
      return Optional.of(new String(text, StandardCharsets.UTF_8));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * @param half the public key for this text alone; it makes each key unique, so no initial value
   *     is needed
   */
  private static Cipher cipher(int mode, PrivateKey own, byte[] other, byte[] half)
      throws GeneralSecurityException {
    KeyAgreement agreement = KeyAgreement.getInstance(CURVE);
    agreement.init(own);
    agreement.doPhase(
        KeyFactory.getInstance(CURVE).generatePublic(new X509EncodedKeySpec(other)), true);
    byte[] key = digest(agreement.generateSecret(), half);
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(128, new byte[12]));
    return cipher;
  }

  private static KeyPair newKeys() {
    try {
      return KeyPairGenerator.getInstance(CURVE).generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has " + CURVE, e);
    }
  }

  /** Returns the SHA-256 of all parts together. */
  static byte[] digest(byte[]... parts) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      Arrays.stream(parts).forEach(digest::update);
      return digest.digest();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private static byte[] decode(String text) {
    return Base64.getUrlDecoder().decode(text);
  }
}
