package parley.common.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.util.Arrays;
import java.util.Objects;

/**
 * Writes and reads DER, the format of certificates, requests for them and keys. Java only reads
 * whole certificates and keys. Signatures are by keys of the curve P-256.
 */
public final class Der {
  static final int INTEGER = 0x02;
  static final int SET = 0x31;

  /** The first of the kinds whose meaning depends on their position. */
  static final int PART = 0xa0;

  public static final int OCTETS = 0x04;
  public static final int SEQUENCE = 0x30;

  private static final int BITS = 0x03;
  private static final int DNS_NAME = 0x82;

  // 1.2.840.10045.4.3.2
  private static final byte[] ECDSA_WITH_SHA256 = {6, 8, 42, -122, 72, -50, 61, 4, 3, 2};
  // 2.5.29.17
  private static final byte[] OTHER_NAMES = {6, 3, 85, 29, 17};

  private Der() {}

  /** Joins parts to a value: kind, length, content. */
  public static byte[] value(int kind, byte[]... parts) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      content.writeBytes(part);
    }
    int length = content.size();
    ByteArrayOutputStream whole = new ByteArrayOutputStream();
    whole.write(kind);
    if (length < 0x80) {
      whole.write(length);
    } else {
      byte[] bytes = BigInteger.valueOf(length).toByteArray();
      int from = bytes[0] == 0 ? 1 : 0;
      whole.write(0x80 + bytes.length - from);
      whole.write(bytes, from, bytes.length - from);
    }
    whole.writeBytes(content.toByteArray());
    return whole.toByteArray();
  }

  /**
   * Returns the content of the first value: what {@link #value} has joined.
   *
   * @throws IndexOutOfBoundsException if the value is not complete
   */
  public static byte[] content(byte[] value) {
    int from = 2;
    int length = value[1] & 0xff;
    if (length >= 0x80) {
      from += length - 0x80;
      length = new BigInteger(1, Arrays.copyOfRange(value, 2, from)).intValueExact();
    }
    return Arrays.copyOfRange(
        value, from, Objects.checkFromIndexSize(from, length, value.length) + length);
  }

  /** Returns the extension with the domain names of a certificate. */
  static byte[] domainNames(String... names) {
    byte[][] encoded =
        Arrays.stream(names)
            .map(name -> value(DNS_NAME, name.getBytes(StandardCharsets.US_ASCII)))
            .toArray(byte[][]::new);
    return value(SEQUENCE, OTHER_NAMES, value(OCTETS, value(SEQUENCE, encoded)));
  }

  /** Returns the identifier of the algorithm of {@link #signed}. */
  static byte[] algorithm() {
    return value(SEQUENCE, ECDSA_WITH_SHA256);
  }

  /** Adds a signature to a value. */
  static byte[] signed(byte[] content, PrivateKey key) throws GeneralSecurityException {
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(key);
    signature.update(content);
    return value(SEQUENCE, content, algorithm(), value(BITS, new byte[] {0}, signature.sign()));
  }
}
