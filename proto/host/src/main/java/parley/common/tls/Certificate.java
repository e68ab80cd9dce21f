package parley.common.tls;

import static parley.common.tls.Der.value;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import javax.security.auth.x500.X500Principal;

/**
 * Creates X.509 certificates, because Java can only read them. It supports the few forms of RFC
 * 5280 that this cluster uses, with keys of the curve P-256.
 */
final class Certificate {
  /**
   * All certificates have this name, whatever a host's address is. Hosts only check the signature
   * of the cluster's key.
   */
  static final String NAME = "host.parley";

  /** A second name, see {@link HostCertificate#provesWrites}. */
  static final String PROVES_WRITES = "proves-writes.parley";

  // Valid at any time, because clocks may be wrong.
  private static final String NOT_BEFORE = "000101000000Z";
  private static final String NOT_AFTER = "20991231235959Z";

  private static final int SHORT_TIME = 0x17;
  private static final int LONG_TIME = 0x18;

  private static final byte[] VERSION_3 = {Der.INTEGER, 1, 2};
  // 2.5.29.19, critical. MAY_SIGN allows the certificate to sign others.
  private static final byte[] BASIC_CONSTRAINTS = {6, 3, 85, 29, 19, 1, 1, -1};
  private static final byte[] MAY_SIGN = {Der.SEQUENCE, 3, 1, 1, -1};

  private Certificate() {}

  /** Creates a certificate that signs itself and others. */
  static X509Certificate ofAuthority(KeyPair keys, String name) throws GeneralSecurityException {
    X500Principal self = new X500Principal("CN=" + name);
    return signed(self, keys.getPrivate(), self, keys.getPublic(), maySign());
  }

  /**
   * Creates a cross-certificate: whoever trusts the issuer then trusts the other authority, too.
   */
  static X509Certificate ofSuccessor(
      X509Certificate successor, X509Certificate issuer, PrivateKey issuerKey)
      throws GeneralSecurityException {
    return signed(
        issuer.getSubjectX500Principal(),
        issuerKey,
        successor.getSubjectX500Principal(),
        successor.getPublicKey(),
        maySign());
  }

  private static byte[] maySign() {
    return value(Der.SEQUENCE, BASIC_CONSTRAINTS, value(Der.OCTETS, MAY_SIGN));
  }

  /** Creates a certificate for either end of a connection between hosts. */
  static X509Certificate ofHost(
      PublicKey key, String name, X509Certificate authority, PrivateKey authorityKey)
      throws GeneralSecurityException {
    return signed(
        authority.getSubjectX500Principal(),
        authorityKey,
        new X500Principal("CN=" + name),
        key,
        Der.domainNames(NAME, PROVES_WRITES));
  }

  private static X509Certificate signed(
      X500Principal issuer,
      PrivateKey issuerKey,
      X500Principal subject,
      PublicKey key,
      byte[] extension)
      throws GeneralSecurityException {
    byte[] content =
        value(
            Der.SEQUENCE,
            value(Der.PART, VERSION_3),
            value(Der.INTEGER, new BigInteger(127, new SecureRandom()).toByteArray()),
            Der.algorithm(),
            issuer.getEncoded(),
            value(Der.SEQUENCE, time(SHORT_TIME, NOT_BEFORE), time(LONG_TIME, NOT_AFTER)),
            subject.getEncoded(),
            key.getEncoded(),
            value(Der.PART + 3, value(Der.SEQUENCE, extension)));
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(Der.signed(content, issuerKey)));
  }

  private static byte[] time(int kind, String text) {
    return value(kind, text.getBytes(StandardCharsets.US_ASCII));
  }
}
