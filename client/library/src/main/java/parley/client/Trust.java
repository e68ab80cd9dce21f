package parley.client;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Decides which servers a client accepts as frontends: any server at the address, or only one whose
 * certificate is trusted and has the right name. Immutable.
 */
public final class Trust {

  /** Accepts any server, in plaintext. Passwords and tokens go only to this machine. */
  public static final Trust ANYBODY = new Trust(InsecureChannelCredentials.create());

  /** Accepts any server, and also sends passwords and tokens to it in plaintext. */
  public static final Trust THE_NETWORK = new Trust(InsecureChannelCredentials.create());

  private static final int FRONTEND_PORT = 3055;
  private static final int TLS_PORT = 3057;

  private static final Pattern PEM =
      Pattern.compile("-----BEGIN (?:X509 )?CERTIFICATE-----([^-]+)-----END");

  private final ChannelCredentials credentials;
  private final Optional<X509TrustManager> manager;

  private Trust(ChannelCredentials credentials) {
    this.credentials = credentials;
    this.manager = Optional.empty();
  }

  private Trust(X509TrustManager manager) {
    this.credentials = TlsChannelCredentials.newBuilder().trustManager(manager).build();
    this.manager = Optional.of(manager);
  }

  /** Accepts servers with a certificate from an authority that this machine trusts. */
  public static Trust ofThisMachine() {
    // With null, Java uses its own list of authorities.
    return new Trust(manager(null));
  }

  /**
   * Accepts servers with a certificate from certain authorities.
   *
   * @param authorities a file with their certificates, in PEM or DER
   * @throws IOException if the file can't be read
   * @throws IllegalArgumentException if the file has no usable certificate
   */
  public static Trust in(Path authorities) throws IOException {
    byte[] file = Files.readAllBytes(authorities);
    try {
      List<Certificate> certificates = certificates(file);
      if (certificates.isEmpty()) {
        throw new CertificateException("it is empty");
      }
      KeyStore trusted = KeyStore.getInstance("PKCS12");
      trusted.load(null, null);
      for (Certificate certificate : certificates) {
        trusted.setCertificateEntry("authority-" + trusted.size(), certificate);
      }
      return new Trust(manager(trusted));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          authorities + " has no usable certificate in PEM or DER", e);
    }
  }

  private static List<Certificate> certificates(byte[] file) throws CertificateException {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    List<Certificate> certificates = new ArrayList<>();
    // A block in PEM is ASCII, whatever surrounds it. Without its NULs, UTF-16 reads the same.
    String text = new String(file, StandardCharsets.ISO_8859_1).replace("\0", "");
    Matcher block = PEM.matcher(text);
    while (block.find()) {
      byte[] der = Base64.getMimeDecoder().decode(block.group(1));
      certificates.add(factory.generateCertificate(new ByteArrayInputStream(der)));
    }
    if (certificates.isEmpty()) {
      certificates.addAll(factory.generateCertificates(new ByteArrayInputStream(file)));
    }
    return certificates;
  }

  private static X509TrustManager manager(KeyStore trusted) {
    try {
      TrustManagerFactory managers = TrustManagerFactory.getInstance("PKIX");
      managers.init(trusted);
      return Stream.of(managers.getTrustManagers())
          .filter(X509TrustManager.class::isInstance)
          .map(X509TrustManager.class::cast)
          .findFirst()
          .orElseThrow();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java knows PKIX, but not this one", e);
    }
  }

  /** Tells whether channels are encrypted. */
  public boolean hasTls() {
    return manager.isPresent();
  }

  /** Tells whether passwords and tokens may go to other machines. */
  boolean letsSecretsOut() {
    return hasTls() || this == THE_NETWORK;
  }

  /** Returns the default port of frontends for such clients. */
  public int defaultPort() {
    return hasTls() ? TLS_PORT : FRONTEND_PORT;
  }

  /** Returns the credentials for a gRPC channel. */
  public ChannelCredentials credentials() {
    return credentials;
  }

  /** Returns the judge of certificates; empty in plaintext. */
  Optional<X509TrustManager> manager() {
    return manager;
  }
}
