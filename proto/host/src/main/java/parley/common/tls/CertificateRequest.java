package parley.common.tls;

import static parley.common.tls.Der.value;

import java.security.GeneralSecurityException;
import java.security.KeyPair;

/**
 * Creates requests for a certificate authority: PKCS #10 for one domain name, and a key of P-256.
 */
public final class CertificateRequest {
  private static final byte[] VERSION_1 = {Der.INTEGER, 1, 0};
  // 1.2.840.113549.1.9.14
  private static final byte[] EXTENSIONS = {6, 9, 42, -122, 72, -122, -9, 13, 1, 9, 14};

  private CertificateRequest() {}

  /** Returns a request in DER, signed by the key. */
  public static byte[] of(String domainName, KeyPair keys) throws GeneralSecurityException {
    byte[] extensions = value(Der.SEQUENCE, Der.domainNames(domainName));
    byte[] attribute = value(Der.SEQUENCE, EXTENSIONS, value(Der.SET, extensions));
    byte[] nobody = value(Der.SEQUENCE); // the name is in the extension
    byte[] content =
        value(
            Der.SEQUENCE,
            VERSION_1,
            nobody,
            keys.getPublic().getEncoded(),
            value(Der.PART, attribute));
    return Der.signed(content, keys.getPrivate());
  }
}
