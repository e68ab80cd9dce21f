package parley.frontend.https;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import parley.common.tls.Der;

/**
 * A server's certificate with its key. It reads files as authorities' tools write them, and as
 * people save them. They are in PEM, in any order, with any text around, in one file or in two.
 *
 * @param chain the server's own certificate, each one followed by that of its issuer
 * @param key the key of the first certificate
 */
record ServerIdentity(List<X509Certificate> chain, PrivateKey key) {
  // The parts that older forms of keys lack, in DER.
  private static final byte[] VERSION_0 = HexFormat.of().parseHex("020100");
  private static final byte[] RSA = HexFormat.of().parseHex("06092a864886f70d0101010500");
  private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");

  /**
   * Writes certificate and key into one file, from which {@link #read} can read both.
   *
   * @param authority the authority from which the certificate is
   */
  void write(Path file, URI authority) throws IOException {
    List<PemBlock> blocks = new ArrayList<>();
    blocks.add(PemBlock.note(PemBlock.AUTHORITY, authority.toString()));
    blocks.add(new PemBlock(PemBlock.PRIVATE_KEY, key.getEncoded()));
    try {
      for (X509Certificate certificate : chain) {
        blocks.add(new PemBlock(PemBlock.CERTIFICATE, certificate.getEncoded()));
      }
    } catch (CertificateEncodingException e) {
      throw new IOException("a certificate that was read cannot be written", e);
    }
    PemBlock.write(file, blocks);
  }

  /**
   * Reads certificate and key.
   *
   * @throws IOException if they cannot be used; the message is for people
   */
  static ServerIdentity read(Path certificateFile, Path keyFile) throws IOException {
    List<X509Certificate> certificates = certificates(certificateFile);
    List<PemBlock> keys = PemBlock.read(keyFile, PemBlock.PRIVATE_KEY);
    if (keys.isEmpty()) {
      throw new IOException(
          "%1$s has no private key in PEM; if it is in another form, type: openssl pkey -in %1$s -out NEW_FILE"
              .formatted(keyFile));
    }
    if (keys.stream().allMatch(PemBlock::isEncrypted)) {
      throw new IOException(
          "%1$s is encrypted, and a service has nobody who types the password; store it without one: openssl pkey -in %1$s -out NEW_FILE"
              .formatted(keyFile));
    }
    for (X509Certificate own : certificates) {
      for (PemBlock block : keys) {
        Optional<PrivateKey> key = keyOf(own.getPublicKey(), block);
        if (key.isPresent()) {
          return new ServerIdentity(chain(own, certificates), key.get());
        }
      }
    }
    throw new IOException(
        "%1$s is not the key of %2$s; it is the right one if these print the same: openssl pkey -pubout -in %1$s; openssl x509 -noout -pubkey -in %2$s"
            .formatted(keyFile, certificateFile));
  }

  private static List<X509Certificate> certificates(Path file) throws IOException {
    List<X509Certificate> certificates = new ArrayList<>();
    for (PemBlock block : PemBlock.read(file, PemBlock.CERTIFICATE)) {
      try {
        certificates.add(
            (X509Certificate)
                CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(block.content())));
      } catch (CertificateException | IllegalArgumentException e) {
        throw new IOException("a certificate in %s is damaged; copy it anew".formatted(file), e);
      }
    }
    if (certificates.isEmpty()) {
      throw new IOException(
          "%1$s has no certificate in PEM; if it is in another form, type: openssl x509 -in %1$s -out NEW_FILE"
              .formatted(file));
    }
    return certificates;
  }

  /** Returns the key in this block, if it belongs to the certificate with this public key. */
  private static Optional<PrivateKey> keyOf(PublicKey certified, PemBlock block) {
    try {
      byte[] content = block.content();
      byte[] encoded =
          block.kind().equals(PemBlock.PRIVATE_KEY) ? content : pkcs8(certified, content);
      PrivateKey key =
          KeyFactory.getInstance(certified.getAlgorithm())
              .generatePrivate(new PKCS8EncodedKeySpec(encoded));
      return belongTogether(certified, key) ? Optional.of(key) : Optional.empty();
    } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
      return Optional.empty(); // The key is encrypted or damaged, or of another algorithm.
    }
  }

  /**
   * Converts an older key, in PKCS#1 or SEC 1, because Java reads only PKCS#8. That form also names
   * the algorithm, which the certificate has.
   */
  private static byte[] pkcs8(PublicKey certified, byte[] key)
      throws GeneralSecurityException, IOException {
    byte[][] algorithm = {RSA};
    if (certified instanceof ECKey onCurve) {
      AlgorithmParameters curve = AlgorithmParameters.getInstance("EC");
      curve.init(onCurve.getParams());
      algorithm = new byte[][] {EC, curve.getEncoded()};
    }
    return Der.value(
        Der.SEQUENCE, VERSION_0, Der.value(Der.SEQUENCE, algorithm), Der.value(Der.OCTETS, key));
  }

  private static boolean belongTogether(PublicKey certified, PrivateKey key)
      throws GeneralSecurityException {
    if (certified instanceof RSAKey one && key instanceof RSAKey other) {
      return one.getModulus().equals(other.getModulus());
    }
    Signature trial =
        Signature.getInstance(certified instanceof ECKey ? "SHA256withECDSA" : key.getAlgorithm());
    trial.initSign(key);
    byte[] signed = trial.sign();
    trial.initVerify(certified);
    return trial.verify(signed);
  }

  /**
   * Sorts the certificates. Clients need each one before that of its issuer, but files may have any
   * order.
   */
  private static List<X509Certificate> chain(X509Certificate own, List<X509Certificate> all) {
    List<X509Certificate> left = new ArrayList<>(all);
    List<X509Certificate> chain = new ArrayList<>();
    for (Optional<X509Certificate> next = Optional.of(own); next.isPresent(); ) {
      X509Certificate last = next.get();
      chain.add(last);
      left.removeIf(last::equals);
      next =
          left.stream()
              .filter(
                  other -> other.getSubjectX500Principal().equals(last.getIssuerX500Principal()))
              .findFirst();
    }
    return chain;
  }
}
