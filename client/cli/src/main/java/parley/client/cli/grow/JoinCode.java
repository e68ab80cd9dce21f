package parley.client.cli.grow;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import parley.client.cli.shared.UserError;

/**
 * Authenticates both ends of a {@link Link}, for one run of the leading command.
 *
 * @param pin 128 bits of the SHA-256 of the first machine's TLS key, in hex
 * @param secret 128 random bits in hex, which a new machine sends only to that key
 */
record JoinCode(String pin, String secret) {
  static JoinCode create(X509Certificate certificate) {
    byte[] random = new byte[16];
    new SecureRandom().nextBytes(random);
    return new JoinCode(pinOf(certificate), HexFormat.of().formatHex(random));
  }

  static JoinCode parse(String text) throws UserError {
    if (!text.matches("[0-9a-f]{64}")) {
      throw new UserError(
          "the code must have 64 hex digits; copy the whole command that the first machine prints");
    }
    return new JoinCode(text.substring(0, 32), text.substring(32));
  }

  private static String pinOf(X509Certificate certificate) {
    return Hashing.sha256()
        .hashBytes(certificate.getPublicKey().getEncoded())
        .toString()
        .substring(0, 32);
  }

  String text() {
    return pin + secret;
  }

  boolean hasSecret(String other) {
    return MessageDigest.isEqual(
        secret.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns a context that trusts only the pinned key. */
  SSLContext clientContext() {
    try {
      SSLContext context = SSLContext.getInstance(Link.PROTOCOL);
      context.init(null, new TrustManager[] {new PinnedKey(pin)}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java lacks TLS 1.3", e);
    }
  }

  private record PinnedKey(String pin) implements X509TrustManager {
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      if (!pinOf(chain[0]).equals(pin)) {
        throw new CertificateException("its key does not match the code");
      }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      throw new CertificateException("only servers are pinned");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
